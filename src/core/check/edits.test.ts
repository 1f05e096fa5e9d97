import { describe, expect, it } from 'vitest'
import { millis } from '../base/ids.ts'
import { parseScenarioFile } from '../scenario/file.ts'
import { hasBrokenRaftAssumptions } from '../simulation/interventions/intervention-traits.ts'
import type { SimulationConfig } from '../simulation/model/script.ts'
import { EDIT_RUNS, setField, setLog, setTimer, setVariable } from '../simulation/testing/edit-runs.ts'
import { RecordingTestSimulation } from '../simulation/testing/observed-run.ts'
import {
  type Act,
  crash,
  cut,
  disk,
  ELECT_S1,
  pause,
  put,
  restart,
  resume,
  shortRun,
  timeOut,
} from '../simulation/testing/short-scripts.ts'
import type { NonFatalCheckerFinding } from './properties.ts'
import { RunChecker } from './run-checker.ts'

/** Runs until `ms`, and lists the kinds of violation. None of them may end the run. */
function play(setup: SimulationConfig, ms = 600) {
  const run = new RecordingTestSimulation(setup)
  const { world } = run
  const checker = new RunChecker(world)
  const notes: NonFatalCheckerFinding[] = []
  while (world.nextAt() <= millis(ms) && world.advance()) {
    expect(checker.afterEvent(world)).toBeNull()
    notes.push(...checker.findings)
  }
  expect(world.halted).toBeNull()
  const violations = notes.map(({ kind }) => kind)
  return { run, world, notes, violations, servers: world.hosts.map(({ server }) => server) }
}

const logs = ['111', '111', '111']

describe.for([{}, { pipeline: 4 }, { maxEntries: 1 }, { snapshotAt: 2 }])('with %j', (settings) => {
  it.for([1, 2, 9, 1_000_000_000])('a nextIndex of %i repairs itself', (value) => {
    const { world, violations, servers } = play(
      shortRun({ logs, settings: { ...settings, noOp: true } }, ELECT_S1, [
        125,
        setVariable(1, 'nextIndex', value, 2),
      ]),
    )
    expect(servers[0]?.peers[0]).toMatchObject({ nextIndex: 5, matchIndex: 4 })
    expect(violations).toEqual([])
    expect(hasBrokenRaftAssumptions(world)).toBe(false)
  })
})

it('a matchIndex that is too high commits on a minority', () => {
  const { run, world, violations } = play(EDIT_RUNS['matchIndex too high'], 100)
  expect(run.factsOfKind('Committed')).toMatchObject([{ last: 4, lostBy: [2] }])
  expect(violations).toEqual(['CommittedStays'])
  expect(hasBrokenRaftAssumptions(world)).toBe(true)
})

// S1 asks for votes at 1 ms and leads from 21 ms. At 31 ms, S2 acknowledges entry 3, and S3 rejects it.
it.for<[number, Act, boolean]>([
  [5, setField([1, 2, 1], 'lastLogIndex', 1), true],
  [5, setField([1, 2, 1], 'lastLogTerm', 2), false],
  [15, setField([2, 1, 1], 'term', 7), true],
  [25, setField([1, 2, 2], 'term', 1), true],
  [25, setField([1, 2, 2], 'term', 3), false],
  [25, setField([1, 2, 2], 'leaderCommit', 3), false],
  [25, setField([1, 2, 2], 'prevLogIndex', 2), true],
  [25, setField([1, 2, 2], 'prevLogIndex', 4), false],
  [25, setField([1, 2, 2], 'prevLogTerm', 0), true],
  [25, setField([1, 3, 2], 'prevLogTerm', 0), false],
  [35, setField([2, 1, 2], 'lastVouchedIndex', 1), true],
  [35, setField([2, 1, 2], 'lastVouchedIndex', 4), false],
  [35, setField([3, 1, 2], 'lastVouchedIndex', 4), true],
  [35, setField([3, 1, 2], 'success', true), false],
  [35, setLog(3, 2, [1, 1]), true],
  [35, setLog(3, 2, [2]), false],
  [35, setLog(2, 3, []), false],
  [35, setLog(1, 4, [2]), false],
  [35, setVariable(1, 'matchIndex', 2, 2), true],
  [35, setVariable(1, 'matchIndex', 2, 3), false],
])('at %i ms, Raft tolerates %j: %s', ([ms, edit, isTolerated]) => {
  const { run, violations } = play(shortRun({ logs: ['111', '111', '1'] }, ELECT_S1, [ms, edit]), 200)
  expect(run.facts.filter(({ fact }) => 'isTolerated' in fact)).toMatchObject([{ fact: { isTolerated } }])
  if (isTolerated) expect(violations).toEqual([])
})

describe('after an entry gets another command but keeps its term', () => {
  const command = { kind: 'Put', key: 'x', value: '9' } as const
  const commands = [command, { kind: 'Put', key: 'x', value: '1' }]
  const rewrite = (server: number): Act => ({
    kind: 'SetLog',
    server,
    from: 1,
    entries: [{ term: 1, command }],
  })

  it('Log Matching names two servers that hold the entries now', () => {
    const { notes } = play(shortRun({}, ELECT_S1, [30, put()], [90, rewrite(1)]), 90)
    expect(notes).toMatchObject([
      { kind: 'LeaderAppendOnly' },
      { kind: 'LogMatching', servers: [1, 2], commands },
      { kind: 'StateMachineSafety', servers: [1, 1], commands },
    ])
  })

  it('Log Matching holds if no other log has the old entry', () => {
    const setup = shortRun({}, ELECT_S1, [30, cut(1, 2), cut(1, 3), put()], [50, rewrite(1)])
    expect(play(setup, 90).violations).toEqual(['LeaderAppendOnly'])
  })

  it('a paused server violates State Machine Safety only once it applies the entry', () => {
    const edits = [pause(2), rewrite(2), setVariable(2, 'commitIndex', 1)]
    const setup = shortRun({}, ELECT_S1, [30, put()], [90, ...edits], [95, resume(2)])
    expect(play(setup, 94).violations).toEqual(['LogMatching'])
    expect(play(setup, 200).violations).toEqual(['LogMatching', 'StateMachineSafety'])
  })

  it('the other verdicts tell the entries apart', () => {
    const setup = shortRun({}, ELECT_S1, [30, put()], [90, rewrite(2), rewrite(3), timeOut(2)])
    const { notes } = play(setup, 115)
    expect(notes.find(({ kind }) => kind === 'CommittedStays')).toMatchObject({ command: commands[1] })
    expect(notes.find(({ kind }) => kind === 'LeaderCompleteness')).toMatchObject({ commands })
  })
})

it.for<[string, Act[]]>([
  ['UnsafeEdit', [setLog(2, 1, []), setLog(3, 1, [])]],
  ['DataLoss', [2, 3].map((server) => ({ kind: 'RestartWithout', server, loses: 'disk' }))],
  ['ForcedConfiguration', [{ kind: 'ForceConfiguration', survivors: [3] }]],
])('a halt names the broken assumption %s', ([brokenAssumption, faults]) => {
  const { world } = new RecordingTestSimulation(
    shortRun(
      { settings: { noOp: true } },
      ELECT_S1,
      [15, cut(1, 3)],
      [90, cut(1, 2), ...faults],
      [91, timeOut(3)],
      [120, timeOut(3)],
      [150, { kind: 'Heal' }, { kind: 'ChangeMembers', add: [1], remove: [] }],
    ),
  )
  while (world.nextAt() <= millis(600) && world.advance());
  expect(world.halted?.fact).toMatchObject({ kind: 'Impossible', brokenAssumption })
})

it('a leader commits at once on a matchIndex that its follower could have acknowledged', () => {
  const setup = shortRun({ logs }, ELECT_S1, [50, put()], [75, setVariable(1, 'matchIndex', 4, 2)])
  expect(play(setup, 75).servers[0]?.commitIndex).toBe(4)
})

it('clearing a vote is not a violation, but voting again is', () => {
  const clear = setVariable(3, 'votedFor', null)
  expect(play(shortRun({}, ELECT_S1, [15, clear])).violations).toEqual([])
  const twoCandidates = shortRun({}, ELECT_S1, [6, timeOut(2)], [12, clear])
  expect(play(twoCandidates, 17).violations).toEqual(['OneVote'])
})

it('a vote that replaces a cleared one is not tolerated', () => {
  const { run } = play(
    shortRun({}, ELECT_S1, [15, setVariable(3, 'votedFor', null), setVariable(3, 'votedFor', 2)]),
    15,
  )
  expect(run.factsOfKind('VariableEdited')).toMatchObject([{ isTolerated: false }, { isTolerated: false }])
})

it('an edit of persistent state survives a write in progress and a crash', () => {
  const edits = [setLog(2, 2, [1, 1, 1]), setVariable(2, 'currentTerm', 1_000_000)]
  const setup = shortRun({ logs }, [0, disk(2, 20)], ELECT_S1, [15, ...edits], [32, crash(2), restart(2)])
  expect(play(setup, 33).servers[1]).toMatchObject({ currentTerm: 1_000_000, log: { length: 4 } })
})

it('truncating applied entries rolls the state machine back', () => {
  const { servers, violations } = play(
    shortRun({ logs }, ELECT_S1, [30, put()], [150, setLog(2, 3, [])]),
    150,
  )
  expect(servers[1]).toMatchObject({ commitIndex: 2, lastApplied: 2, store: new Map([['x', '1.2']]) })
  expect(violations).toEqual([])
})

it('an edited timer expires on time', () => {
  const { run } = play(shortRun({}, [2, setTimer(3, 5)]), 10)
  expect(run.facts.filter(({ fact }) => fact.kind === 'BecameCandidate')).toMatchObject([
    { at: millis(7), fact: { server: 3 } },
  ])
})

it.for([
  [{ name: 'nextIndex', peer: 2, value: 9 }, true],
  [{ name: 'nextIndex', value: 9 }, false],
  [{ name: 'nextIndex', peer: 2, value: 0 }, false],
  [{ name: 'nextIndex', peer: 1, value: 9 }, false],
  [{ name: 'commitIndex', peer: 2, value: 1 }, false],
  [{ name: 'currentTerm', value: null }, false],
  [{ name: 'votedFor', value: null }, true],
  [{ name: 'role', value: 1 }, false],
] as const)('a file with %j is valid: %s', ([fields, isValid]) => {
  const script = [{ at: 0, act: { kind: 'SetVariable', server: 1, ...fields } }]
  expect(parseScenarioFile(JSON.stringify({ whitewater: 1, seed: 1, script })).ok).toBe(isValid)
})
