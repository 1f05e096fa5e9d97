// Whole runs in which a rule of elections is broken, each next to the same run with the rule intact.

import { describe, expect, it } from 'vitest'
import { type Act, cut, ELECT_S1, type Step, shortRun, timeOut } from '../simulation/testing/short-scripts.ts'
import { runChecked } from './testing/checked-run.ts'

/** Returns each server's role, term and vote at `ms`, and the violations so far. */
function play(options: Parameters<typeof shortRun>[0], steps: readonly Step[], ms: number) {
  const { run, violations } = runChecked(shortRun(options, ...steps), ms)
  return {
    servers: run.world.hosts.map(({ server }) => [server.role, server.currentTerm, server.votedFor]),
    violations: violations.map(({ kind }) => kind),
  }
}

describe('a vote from term 1 arrives in term 2 (§5.2)', () => {
  const toS1 = (n: number) => ({ from: 2, to: 1, n, copy: 0 })
  const drop = (n: number): Act => ({ kind: 'Drop', message: toS1(n) })
  const steps: Step[] = [
    [0, cut(1, 3)],
    ELECT_S1,
    [12, { kind: 'Delay', message: toS1(1), by: 50_000 }],
    [18, cut(1, 2)],
    [20, timeOut(2)],
    [21, drop(2)],
    [41, drop(3)],
    [50, timeOut(1)],
  ]

  it('makes a second leader of term 2 with countLateVotes', () => {
    expect(play({ settings: { countLateVotes: true } }, steps, 71)).toEqual({
      servers: [
        ['leader', 2, 1],
        ['leader', 2, 2],
        ['follower', 2, 2],
      ],
      violations: ['ElectionSafety'],
    })
  })

  it('is ignored by correct Raft', () => {
    expect(play({}, steps, 71)).toEqual({
      servers: [
        ['candidate', 2, 1],
        ['leader', 2, 2],
        ['follower', 2, 2],
      ],
      violations: [],
    })
  })
})

it.for([
  [false, 2, []],
  [true, null, ['OneVote']],
] as const)(
  'with clearVoteOnStepDown %s, a candidate that yields has the vote %s (§5.2)',
  ([clearVoteOnStepDown, vote, violations]) => {
    expect(play({ settings: { clearVoteOnStepDown } }, [ELECT_S1, [2, timeOut(2)]], 40)).toEqual({
      servers: [
        ['leader', 1, 1],
        ['follower', 1, vote],
        ['follower', 1, 1],
      ],
      violations,
    })
  },
)

it.for([
  [['111', '2', '2'], false, 'candidate'],
  [['111', '2', '2'], true, 'leader'],
  [['2', '11', '11'], false, 'leader'],
  [['2', '11', '11'], true, 'candidate'],
  [['12', '11', '11'], true, 'leader'],
  [['1', '11', '11'], true, 'candidate'],
] as const)(
  'with the logs %j and compareLengthOnly %s, S1 ends up %s (§5.4.1)',
  ([logs, compareLengthOnly, role]) => {
    const steps: Step[] = [ELECT_S1, [30, timeOut(1)]]
    expect(play({ logs: [...logs], settings: { compareLengthOnly } }, steps, 60).servers[0]?.[0]).toBe(role)
  },
)
