import { describe, expect, it } from 'vitest'
import { logIndex, term } from '../base/ids.ts'
import { acknowledgeEntries } from '../raft/testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildPreVote,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
  type TestServerOptions,
} from '../raft/testing/server-test-bench.ts'
import {
  buildInstallSnapshot,
  buildInstallSnapshotReply,
  createSnapshotSenderBench,
  lastMessageSentToServer2,
} from '../raft/testing/snapshot-fixtures.ts'
import { BASIC_CLUSTER_SETTINGS } from '../simulation/model/settings.ts'
import { BUG_IDS, type BugId } from './bugs.ts'

type Settings = NonNullable<TestServerOptions['settings']>

/** A situation in which a server behaves differently depending on whether a bug is on. */
interface Case {
  readonly rule: BugId
  readonly section: string
  readonly name: string
  readonly play: (settings: Settings) => ServerTestBench
  /** Extracts the value to compare with `expected`. */
  readonly observe: (bench: ServerTestBench) => unknown
  readonly expected: readonly [kept: unknown, broken: unknown]
}

const granted = (bench: ServerTestBench) => bench.sent('RequestVoteReply').map((reply) => reply.voteGranted)
const get = buildClientRequest(7, { kind: 'Get', key: 'x' })

/** A server with its whole log in a snapshot, which ends in term 3. */
const compacted = (settings: Settings): ServerTestBench =>
  createFollowerBench({ term: 4, log: '113', base: 3, settings })

/** The leader of term 3 starts a read, and S2 replies to its heartbeat from term 5. */
function readWithHigherTermReply(settings: Settings): ServerTestBench {
  const bench = createLeaderBench({ term: 3, settings: { reads: 'readIndex', ...settings } }).receive(
    buildClientRequest(),
  )
  acknowledgeEntries(bench, 2).clearEffects().receive(get)
  const reply = buildAppendEntriesReply(lastMessageSentToServer2(bench, 'AppendEntries'), { term: 5 })
  return bench.receive({ ...reply, success: false })
}

const lease = { reads: 'lease', heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 } as const

/** Commits an entry, has only `others` acknowledge the next heartbeat, and then sends a Get. */
function readUnderLease(bench: ServerTestBench, ...others: number[]): ServerTestBench {
  bench.receive(buildClientRequest(1))
  for (const id of [2, 3]) acknowledgeEntries(bench, id)
  bench.wait(1000).clearEffects().handle({ kind: 'Heartbeat' })
  const sent = bench.sent('AppendEntries')
  bench.receive(
    ...sent.filter(({ to }) => others.includes(to)).map((request) => buildAppendEntriesReply(request)),
  )
  return bench.receive(get)
}

const cases: readonly Case[] = [
  {
    rule: 'voteWithoutComparing',
    section: '§5.4.1',
    name: 'a candidate with a shorter log gets the vote',
    play: (settings) =>
      createFollowerBench({ term: 2, log: '112', settings }).receive(
        buildRequestVote({ term: 3, log: '11' }),
      ),
    observe: granted,
    expected: [[false], [true]],
  },
  {
    rule: 'voteWithoutComparing',
    section: '§5.4.1',
    name: 'a candidate with a shorter log gets the pre-vote (Thesis §9.6)',
    play: (settings) =>
      createFollowerBench({ term: 2, log: '112', settings }).receive(buildPreVote({ term: 3, log: '11' })),
    observe: (bench) => bench.sent('PreVoteReply').map((reply) => reply.voteGranted),
    expected: [[false], [true]],
  },
  {
    rule: 'voteTwice',
    section: '§5.2',
    name: 'a second candidate of the term gets the vote, too',
    play: (settings) =>
      createFollowerBench({ term: 2, votedFor: 2, settings }).receive(buildRequestVote({ from: 3, term: 2 })),
    observe: (bench) => [...granted(bench), bench.server.votedFor],
    expected: [
      [false, 2],
      [true, 3],
    ],
  },
  {
    rule: 'voteTwice',
    section: '§5.2',
    name: 'a leader votes again without starting an election timer',
    play: (settings) =>
      createLeaderBench({ term: 2, settings }).receive(buildRequestVote({ from: 3, term: 2 })),
    observe: (bench) => [...granted(bench), bench.server.role, bench.server.electionDue],
    expected: [
      [false, 'leader', Infinity],
      [true, 'leader', Infinity],
    ],
  },
  {
    rule: 'forgetVote',
    section: 'Fig. 2',
    name: 'after a restart it may vote for another in the same term',
    play: (settings) =>
      createFollowerBench({ term: 2, votedFor: 2, settings })
        .handle({ kind: 'Restarted' })
        .receive(buildRequestVote({ from: 3, term: 2 })),
    observe: (bench) => [bench.server.currentTerm, ...granted(bench)],
    expected: [
      [2, false],
      [2, true],
    ],
  },
  {
    rule: 'forgetTerm',
    section: '§5.1',
    name: 'after a restart it takes part in a term that is over',
    play: (settings) =>
      createFollowerBench({ term: 5, votedFor: 2, settings })
        .handle({ kind: 'Restarted' })
        .receive(buildRequestVote({ from: 3, term: 2 })),
    observe: (bench) => [bench.server.currentTerm, ...granted(bench)],
    expected: [
      [5, false],
      [2, true],
    ],
  },
  {
    rule: 'commitOldTerms',
    section: '§5.4.2',
    name: 'an entry of an earlier term is committed on a majority (Figure 8)',
    play: (settings) => acknowledgeEntries(createLeaderBench({ term: 3, log: '12', settings }), 2),
    observe: (bench) => bench.server.commitIndex,
    expected: [0, 2],
  },
  {
    rule: 'truncateAlways',
    section: '§5.3',
    name: 'a late AppendEntries that agrees removes what came after it',
    play: (settings) =>
      createFollowerBench({ term: 2, log: '1122', settings }).receive(
        buildAppendEntries({ log: '1122', prev: 1, count: 1 }),
      ),
    observe: (bench) => bench.log,
    expected: ['1122', '11'],
  },
  {
    rule: 'truncateAlways',
    section: '§5.3',
    name: 'a late heartbeat truncates the log',
    play: (settings) =>
      createFollowerBench({ term: 2, log: '1122', settings }).receive(
        buildAppendEntries({ log: '1122', prev: 3, count: 0 }),
      ),
    observe: (bench) => bench.log,
    expected: ['1122', '112'],
  },
  {
    rule: 'skipConsistencyCheck',
    section: '§5.3',
    name: 'an entry is appended after a mismatched entry',
    play: (settings) =>
      createFollowerBench({ term: 2, log: '11', settings }).receive(
        buildAppendEntries({ term: 3, log: '123', prev: 2 }),
      ),
    observe: (bench) => bench.log,
    expected: ['11', '113'],
  },
  {
    rule: 'countMinority',
    section: '§5.2',
    name: 'a candidate wins with two votes of five',
    play: (settings) =>
      createCandidateBench({ servers: 5, term: 2, settings }).receive(
        buildRequestVoteReply({ from: 3, term: 2 }),
      ),
    observe: (bench) => bench.server.role,
    expected: ['candidate', 'leader'],
  },
  {
    rule: 'countMinority',
    section: '§5.2',
    name: 'a leader commits what two of five store (§5.3)',
    play: (settings) => {
      const bench = createLeaderBench({ servers: 5, term: 2, settings }).receive(buildClientRequest())
      return acknowledgeEntries(bench, 2)
    },
    observe: (bench) => bench.server.commitIndex,
    expected: [0, 1],
  },
  {
    rule: 'countMinority',
    section: '§5.2',
    name: 'a leader reads under a lease from two of five (Thesis §6.4.1)',
    play: (settings) =>
      readUnderLease(createLeaderBench({ servers: 5, term: 2, settings: { ...lease, ...settings } }), 2),
    observe: (bench) => bench.factsOfKind('ReadAnswered').map(({ method }) => method.kind),
    expected: [[], ['lease']],
  },
  {
    rule: 'applyUncommitted',
    section: '§5.3',
    name: 'a follower applies what it has just stored',
    play: (settings) => createFollowerBench({ term: 2, settings }).receive(buildAppendEntries({ log: '12' })),
    observe: ({ server }) => [server.commitIndex, server.lastApplied],
    expected: [
      [0, 0],
      [0, 2],
    ],
  },
  {
    rule: 'applyUncommitted',
    section: '§5.3',
    name: 'a leader answers its client at once (§8)',
    play: (settings) => createLeaderBench({ term: 2, settings }).receive(buildClientRequest()),
    observe: (bench) => bench.sent('ClientReply').length,
    expected: [0, 1],
  },
  {
    rule: 'readBeforeOwnEntry',
    section: 'Thesis §6.4',
    name: 'a new leader starts to answer a get at once',
    play: (settings) =>
      createLeaderBench({ term: 4, log: '11', settings: { reads: 'readIndex', ...settings } }).receive(get),
    observe: (bench) => [bench.factsOfKind('ReadHeld').length, bench.factsOfKind('ReadStarted').length],
    expected: [
      [1, 0],
      [0, 1],
    ],
  },
  {
    rule: 'ignoreSnapshotBoundary',
    section: '§7',
    name: 'a server with nothing but a snapshot votes for one that is behind it',
    play: (settings) => compacted(settings).receive(buildRequestVote({ term: 5, log: '11' })),
    observe: granted,
    expected: [[false], [true]],
  },
  {
    rule: 'acceptStaleSnapshot',
    section: '§7',
    name: 'a stale snapshot rolls the server back',
    play: (settings) => compacted(settings).receive(buildInstallSnapshot({ log: '11' })),
    observe: ({ server }) => [server.commitIndex, server.lastApplied, server.log.length],
    expected: [
      [3, 3, 3],
      [2, 2, 2],
    ],
  },
  {
    rule: 'acceptStaleSnapshot',
    section: '§7',
    name: 'a duplicate snapshot erases later entries',
    play: (settings) => {
      const again = buildInstallSnapshot({ log: '113' })
      const next = buildAppendEntries({ term: 7, log: '1137', prev: 3 })
      return createFollowerBench({ term: 7, settings }).receive(again, next, again)
    },
    observe: (bench) => bench.log,
    expected: ['7', ''],
  },
  {
    rule: 'ignoreTermsInReplies',
    section: '§5.1',
    name: 'a leader stays in its term, but the reply does not confirm its read (Thesis §6.4)',
    play: readWithHigherTermReply,
    observe: (bench) => [
      bench.server.role,
      bench.server.currentTerm,
      bench.factsOfKind('ReadAnswered').length,
    ],
    expected: [
      ['follower', 5, 0],
      ['leader', 3, 0],
    ],
  },
  {
    rule: 'ignoreTermsInReplies',
    section: '§5.1',
    name: 'a snapshot reply does not depose the leader',
    play: (settings) => {
      const bench = createSnapshotSenderBench({ settings })
      const refusal = buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot'), 0)
      return bench.clearEffects().receive({ ...refusal, term: term(9) })
    },
    observe: (bench) => [bench.server.role, bench.sent('InstallSnapshot').length],
    expected: [
      ['follower', 0],
      ['leader', 0],
    ],
  },
]

describe.each(
  cases.map((testCase) => [`${testCase.rule} (${testCase.section}): ${testCase.name}`, testCase] as const),
)('%s', (_, testCase) => {
  it('behaves correctly with the rule intact', () => {
    const bench = testCase.play({})
    expect(testCase.observe(bench)).toEqual(testCase.expected[0])
    expect(bench.factsOfKind('BugTriggered')).toEqual([])
  })

  it('misbehaves and emits BugTriggered with the bug', () => {
    const bench = testCase.play({ [testCase.rule]: true })
    expect(testCase.observe(bench)).toEqual(testCase.expected[1])
    const { rule: bug, section: rule } = testCase
    expect(bench.factsOfKind('BugTriggered')).toEqual([{ kind: 'BugTriggered', server: 1, rule, bug }])
  })
})

describe('a bug has no effect where it does not apply', () => {
  const all = Object.fromEntries(cases.map(({ rule }) => [rule, true]))
  it.each<[string, (settings: Settings) => ServerTestBench]>([
    [
      'a valid vote',
      (settings) => createFollowerBench({ settings }).receive(buildRequestVote({ log: '11' })),
    ],
    [
      'entries that agree',
      (settings) => createFollowerBench({ log: '1', settings }).receive(buildAppendEntries({ log: '112' })),
    ],
    [
      'a real conflict',
      (settings) =>
        createFollowerBench({ log: '111', settings }).receive(
          buildAppendEntries({ log: '122', leaderCommit: 3 }),
        ),
    ],
    [
      'a snapshot that is new',
      (settings) => createFollowerBench({ settings }).receive(buildInstallSnapshot({ log: '11' })),
    ],
    [
      'a first start',
      (settings) => createFollowerBench({ term: 3, votedFor: 2, settings }).handle({ kind: 'Started' }),
    ],
  ])('%s', (_, play) => {
    const { applyUncommitted: _early, ...rest } = all
    expect(play(rest).effects).toEqual(play({}).effects)
  })

  it.each([
    ['a vote', buildRequestVote({ from: 3, term: 2, log: '1' }), 'VoteRefused'],
    ['a pre-vote (Thesis §9.6)', buildPreVote({ from: 3, term: 2, log: '1' }), 'PreVoteRefused'],
  ] as const)('refuses %s to a stale log even with voteTwice', (_, request, refused) => {
    const start = { term: 2, votedFor: 2, log: '11' }
    const summarize = ({ effects, ...bench }: ServerTestBench) => [effects.length, bench.server.votedFor]
    const intact = createFollowerBench(start).receive(request)
    const bench = createFollowerBench({ ...start, settings: { voteTwice: true } }).receive(request)
    expect(bench.factsOfKind('BugTriggered')).toEqual([])
    expect(bench.factsOfKind(refused)).toMatchObject([{ why: { kind: 'LogBehind' } }])
    expect(summarize(bench)).toEqual(summarize(intact))
  })

  it('a lease granted by a real majority', () => {
    const start = { servers: 5, term: 2 }
    const bench = readUnderLease(
      createLeaderBench({ ...start, settings: { ...lease, countMinority: true } }),
      2,
      3,
    )
    expect(bench.effects).toEqual(
      readUnderLease(createLeaderBench({ ...start, settings: lease }), 2, 3).effects,
    )
    expect(bench.factsOfKind('ReadAnswered')).toHaveLength(1)
  })

  it('a short log still refuses later entries without the consistency check (§5.3)', () => {
    const bench = createFollowerBench({ log: '1', settings: { skipConsistencyCheck: true } })
    bench.receive(buildAppendEntries({ log: '112', prev: 2 }))
    expect(bench.factsOfKind('AppendRefused')).toMatchObject([{ why: { kind: 'LogTooShort' } }])
  })
})

it('every rule is intact by default', () => {
  for (const rule of BUG_IDS) expect(BASIC_CLUSTER_SETTINGS[rule]).toBe(false)
})

it('truncateAlways erases committed entries without throwing, so that the checker can report it', () => {
  const bench = createFollowerBench({ term: 2, log: '12', settings: { truncateAlways: true } })
  bench.receive(
    buildAppendEntries({ log: '12', prev: 2, leaderCommit: 2 }),
    buildAppendEntries({ log: '12', prev: 1, count: 0 }),
  )
  expect([bench.log, bench.server.commitIndex]).toEqual(['1', logIndex(2)])
})

it('a reply from a later term is not reported as stale (§5.1)', () => {
  const bench = readWithHigherTermReply({ ignoreTermsInReplies: true })
  expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'LaterTerm' }])
  const sending = createSnapshotSenderBench({ settings: { ignoreTermsInReplies: true } })
  const refusal = buildInstallSnapshotReply(lastMessageSentToServer2(sending, 'InstallSnapshot'), 0)
  sending.clearEffects().receive({ ...refusal, term: term(9) })
  expect(sending.factsOfKind('SnapshotReplyIgnored')).toMatchObject([{ laterTerm: true }])
})

it('forgetTerm resets durableTerm, so the vote in term 1 counts once persisted (§5.1)', () => {
  const bench = createFollowerBench({ term: 5, votedFor: 2, servers: 1, settings: { forgetTerm: true } })
  bench.slowDisk = true
  bench.handle({ kind: 'Restarted' })
  expect(bench.server).toMatchObject({ currentTerm: 0, votedFor: null })
  bench.handle({ kind: 'ElectionTimeout' })
  bench.handle({ kind: 'Written', term: term(1), upTo: logIndex(0), logVersion: 0 })
  expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 1 })
})

it('countMinority (§5.2): a candidate needs at least one vote, if only its own', () => {
  const bench = createFollowerBench({ servers: 1, settings: { countMinority: true } })
  bench.slowDisk = true
  expect(bench.handle({ kind: 'ElectionTimeout' }).server.role).toBe('candidate')
})

it('commitOldTerms does not release a read that awaits a current-term entry (Thesis §6.4)', () => {
  const get = buildClientRequest(1, { kind: 'Get', key: 'x' })
  const bench = createLeaderBench({
    term: 4,
    log: '12',
    settings: { commitOldTerms: true, reads: 'readIndex' },
  }).receive(get)
  expect(acknowledgeEntries(bench, 2).server.commitIndex).toBe(2)
  expect(bench.factsOfKind('ReadStarted')).toEqual([])
})
