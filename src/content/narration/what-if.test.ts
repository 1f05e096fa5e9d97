import { expect, test } from 'vitest'
import type { ClusterStateDiff } from '#analysis/compare/state-diff.ts'
import { millis, serverId, term } from '#core/base/ids.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import {
  type ComparedRunOutcome,
  describeComparedRunOutcome,
  describeMinorRunDifference,
  describeWhatIfChanges,
  formatWhatIfQuestion,
} from './what-if.ts'

const [S1, S2] = [serverId(1), serverId(2)]
const none = { added: [], omitted: [], settings: {} }
const stable: ComparedRunOutcome = {
  hasDiverged: true,
  firstLeader: { server: S1, term: 1 },
  lastLeader: { server: S1, term: 1 },
  leaderlessMicros: 0,
  leaderLossCause: null,
  isOldLeaderUnaware: false,
  committed: [2, 2],
  deposed: null,
  term: null,
  state: null,
  log: null,
  lag: null,
  violations: [],
}
const crashed: Fact = { kind: 'ServerCrashed', server: S1, lastIndex: 0 as never, unwritten: 0 }
const newer: Fact = {
  kind: 'TermAdopted',
  server: S1,
  rule: '§5.1',
  oldTerm: term(1),
  term: term(5),
  role: 'leader',
  from: S2,
  message: 'AppendEntriesReply',
}

test.for<readonly [string, Partial<ComparedRunOutcome>]>([
  ['No difference yet.', { hasDiverged: false }],
  ['S1 remains leader.', {}],
  ['S1 remains leader. S2 is in term 4.', { term: { server: S2, inThisRun: 4, inOtherRun: 1 } }],
  ['S1 remains leader. S2 is still in term 1.', { term: { server: S2, inThisRun: 1, inOtherRun: 4 } }],
  ['S1 remains leader. S2 is in term 0.', { term: { server: S2, inThisRun: 0, inOtherRun: 4 } }],
  [
    'S1 remains leader. S2 still believes that it is the leader.',
    { deposed: { server: S2, hasSteppedDown: false } },
  ],
  [
    'S1 remains leader. S2 knows that it is no longer the leader.',
    { deposed: { server: S2, hasSteppedDown: true } },
  ],
  ['S1 remains leader. S2 is down.', { state: { server: S2, is: 'down' } }],
  ['S1 remains leader. There is no S2.', { state: { server: S2, is: 'missing' } }],
  ['S1 remains leader. S2 has only 1 entry.', { log: { server: S2, inThisRun: 1, inOtherRun: 3 } }],
  ['S1 remains leader. 22 entries are committed.', { committed: [22, 23] }],
  ['S1 remains leader. 3 entries are committed.', { committed: [3, 2] }],
  ['S1 remains leader. Only 1 entry is committed.', { committed: [1, 2] }],
  [
    'S1 sees term 5 from S2 and steps down. The cluster has had no leader for 190 ms.',
    { lastLeader: null, leaderLossCause: newer, leaderlessMicros: 190_000 },
  ],
  [
    'S1 crashes. S2 becomes leader in term 2. The cluster had no leader for 182 ms.',
    { lastLeader: { server: S2, term: 2 }, leaderLossCause: crashed, leaderlessMicros: 182_400 },
  ],
  [
    'S2 is leader in term 2, but S1 does not know it yet.',
    { lastLeader: { server: S2, term: 2 }, isOldLeaderUnaware: true },
  ],
  [
    'S2 wins the election in term 5, so S1 steps down.',
    { lastLeader: { server: S2, term: 5 }, leaderLossCause: newer },
  ],
  [
    'S1 is reelected in term 6. The cluster had no leader for 20 ms.',
    { lastLeader: { server: S1, term: 6 }, leaderlessMicros: 20_000 },
  ],
  [
    'Only 1 entry is committed. There is no leader now.',
    { firstLeader: null, lastLeader: null, committed: [1, 2] },
  ],
  ['Election Safety is violated. S1 remains leader.', { violations: ['Election Safety'] }],
])('%s', ([text, outcome]) => {
  expect(
    describeComparedRunOutcome({ ...stable, ...outcome })
      .filter(Boolean)
      .join(' '),
  ).toBe(text)
})

test('falls back to the most significant minor difference', () => {
  const same: ClusterStateDiff = { servers: [], entries: [], messages: [[], []], links: [], network: false }
  expect(describeMinorRunDifference(same)).toBe('Both runs are now the same.')
  expect(describeMinorRunDifference({ ...same, servers: [{ server: S1, fields: ['timer', 'vote'] }] })).toBe(
    'Only details differ, such as votes.',
  )
  expect(describeMinorRunDifference({ ...same, links: [[S1, S2]] })).toBe(
    'Only details differ, such as cut links.',
  )
})

test('phrases a change as a question and as a description', () => {
  const added = [{ at: millis(300), skip: 0, act: { kind: 'Crash', server: S1 } as const }]
  expect(formatWhatIfQuestion({ ...none, added })).toBe('What if S1 crashes?')
  expect(describeWhatIfChanges({ ...none, added })).toBe('At 300.0 ms: S1 crashes')
  expect(formatWhatIfQuestion({ ...none, settings: { preVote: true } })).toBe('What if PreVote is on?')
  expect(describeWhatIfChanges({ ...none, settings: { preVote: true } })).toBe('From the start: PreVote on')
  const switched = [
    { at: millis(300), skip: 0, act: { kind: 'Change', settings: { preVote: true } } as const },
  ]
  expect(formatWhatIfQuestion({ ...none, added: switched })).toBe('What if PreVote is on?')
  expect(describeWhatIfChanges({ ...none, added: switched })).toBe('From 300.0 ms: PreVote on')
  expect(formatWhatIfQuestion({ ...none, added, settings: { sessions: true } })).toBe(
    'What if the settings change: sessions on?',
  )
  expect(formatWhatIfQuestion({ ...none, settings: { reads: 'readIndex' } })).toBe(
    'What if the settings change: reads by ReadIndex?',
  )
  expect(formatWhatIfQuestion(none)).toBe('What if…?')
})
