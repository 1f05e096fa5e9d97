import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseTraceLines } from '../testing/helpers.ts'
import { listTraceFindings } from '../testing/trace-builders.ts'
import { deriveReplayFacts } from './facts.ts'
import { TraceReplay } from './replay.ts'

function listFacts(lines: readonly string[]) {
  const replay = new TraceReplay(parseTraceLines(lines))
  return replay.timeline.events.flatMap((_, event) => deriveReplayFacts(replay, event))
}

/** Lists the changes of role from term 3 on, in playback order. */
const listRoles = (lines: readonly string[]) =>
  new TraceReplay(parseTraceLines(lines)).statusChanges
    .filter(({ event, term }) => event >= 0 && term >= 3)
    .map(({ server, role }) => `S${server} ${role}`)

const ELECTED = ['1 became candidate at term 2', '1 became leader at term 2']
const deposedBy = (type: string) => [
  `1 [term: 2] received a ${type} message with higher term from 2 [term: 3]`,
  '1 became follower at term 3',
  'raft.node: 1 lost leader 1 at term 3',
]
const SUCCESSOR = [
  '2 became candidate at term 3',
  '2 [logterm: 2, index: 5] sent MsgVote request to 1 at term 3',
  '2 received MsgVoteResp from 3 at term 3',
  '2 became leader at term 3',
]
const FALL = { kind: 'TermAdopted', server: 1, role: 'leader', oldTerm: 2, term: 3, from: 2 }

test.for([
  ['MsgVote', 'RequestVote', ['S2 candidate', 'S1 follower', 'S2 leader']],
  ['MsgHeartbeatResp', 'AppendEntriesReply', ['S2 candidate', 'S1 follower', 'S2 leader']],
  ['MsgHeartbeat', 'AppendEntries', ['S2 candidate', 'S2 leader', 'S1 follower']],
] as const)('a leader falls to a %s after its sender has campaigned', ([type, message, roles]) => {
  // The clocks are missing, count whole seconds, or lag on the old leader.
  for (const [oldClock, newClock] of [
    ['', ''],
    ['raft2024/01/01 10:00:05 INFO: ', 'raft2024/01/01 10:00:05 INFO: '],
    ['2024-01-01 10:00:01.5 I | ', '2024-01-01 10:00:05.5 I | '],
  ]) {
    const lines = [
      ...[...ELECTED, ...deposedBy(type)].map((line) => oldClock + line),
      ...SUCCESSOR.map((line) => newClock + line),
    ]
    expect(listRoles(lines)).toEqual(roles)
    expect(listFacts(lines)).toContainEqual(expect.objectContaining({ ...FALL, message }))
    expect(listTraceFindings(lines)).toEqual([])
  }
})

test('a campaign comes first even if the log has only the changes of role', () => {
  const lines = [...ELECTED, ...deposedBy('MsgVote'), ...SUCCESSOR].filter((line) => line.includes('became'))
  expect(listRoles(lines)[0]).toBe('S2 candidate')
})

test('a candidate yields after the winner is elected', () => {
  const lines = ['1 became candidate at term 3', '1 became follower at term 3', ...SUCCESSOR]
  expect(listRoles(lines).slice(-2)).toEqual(['S2 leader', 'S1 follower'])
})

test('an excerpt shows a leader whose election it leaves out', () => {
  const lines = [...deposedBy('MsgVote'), ...SUCCESSOR]
  const [first] = new TraceReplay(parseTraceLines(lines)).statusChanges
  expect(first).toMatchObject({ server: 1, role: 'leader', term: 2 })
  expect(listFacts(lines)).toContainEqual(expect.objectContaining(FALL))
  expect(listTraceFindings(lines)).toEqual([])
})

test('a follower that loses its leader is not taken for one', () => {
  const lines = deposedBy('MsgVote').map((line) => line.replace('leader 1', 'leader 3'))
  expect(listFacts(lines)).toEqual([])
})

const QUORUM_LOST = ['1 stepped down to follower since quorum is not active', '1 became follower at term 2']

test.for([[ELECTED], [[]]])('a leader steps down when it loses its quorum, after %j', ([earlier = []]) => {
  const lines = [...earlier, ...QUORUM_LOST]
  const why = { kind: 'NoQuorum', heard: null }
  expect(listFacts(lines).at(-1)).toMatchObject({ kind: 'SteppedDown', server: 1, term: 2, why })
  expect(listTraceFindings(lines)).toEqual([])
})

test('the output of a test tells the fall too', () => {
  const log = readFileSync(new URL('../testing/etcd-partition.txt', import.meta.url), 'utf8')
  const falls = listFacts(log.split('\n')).filter(({ kind }) => kind === 'TermAdopted')
  expect(falls).toMatchObject([{ ...FALL, message: 'AppendEntries' }])
})
