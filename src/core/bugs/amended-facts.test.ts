import { describe, expect, it } from 'vitest'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  buildClusterConfiguration,
  buildConfigurationAppendEntries,
  createEstablishedLeaderBench,
} from '../raft/testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  buildPreVote,
  buildPreVoteReply,
  buildRequestVote,
  buildRequestVoteReply,
  createFollowerBench,
  createLeaderBench,
  createPreCandidateBench,
  type TestServerOptions,
} from '../raft/testing/server-test-bench.ts'
import type { BugId } from './bugs.ts'

type Settings = NonNullable<TestServerOptions['settings']>

const get = buildClientRequest(7, { kind: 'Get', key: 'x' })

describe('facts stay accurate with a bug', () => {
  const votes: readonly [string, Partial<Settings>, TestServerOptions, readonly BugId[]][] = [
    ['a second vote', { voteTwice: true }, { votedFor: 2 }, ['voteTwice']],
    ['a vote for a log behind', { voteWithoutComparing: true }, { log: '11' }, ['voteWithoutComparing']],
    [
      'both at once',
      { voteTwice: true, voteWithoutComparing: true },
      { votedFor: 2, log: '11' },
      ['voteTwice', 'voteWithoutComparing'],
    ],
    [
      'a vote for a log behind a snapshot',
      { ignoreSnapshotBoundary: true },
      { log: '11', base: 2 },
      ['ignoreSnapshotBoundary'],
    ],
  ]
  it.each(votes)('%s', (_, settings, start, bugs) => {
    const ask = { from: 3, term: 2, log: '1' }
    for (const kind of ['VoteGranted', 'PreVoteGranted'] as const) {
      const bench = createFollowerBench({ term: 2, settings, ...start })
      bench.receive(kind === 'VoteGranted' ? buildRequestVote(ask) : buildPreVote(ask))
      expect(bench.factsOfKind('BugTriggered').map(({ bug }) => bug)).toEqual(bugs)
      expect(bench.factsOfKind(kind)).toMatchObject([{ bugs }])
    }
  })

  it('a correct vote has no broke field', () => {
    const bench = createFollowerBench({ term: 2 }).receive(buildRequestVote({ term: 2 }))
    expect(Object.keys(bench.factsOfKind('VoteGranted')[0] ?? {})).not.toContain('bugs')
  })

  it('EntriesKnown reports that later entries were erased (§5.3)', () => {
    const late = buildAppendEntries({ log: '1122', prev: 0, count: 1 })
    const known = (truncateAlways: boolean) =>
      createFollowerBench({ term: 2, log: '1122', settings: { truncateAlways } })
        .receive(late)
        .factsOfKind('EntriesKnown')
    expect(known(false)).toEqual([
      { kind: 'EntriesKnown', server: 1, rule: '§5.3', leader: 2, first: 1, last: 1 },
    ])
    expect(known(true)).toMatchObject([{ erasedRest: true }])
  })

  it('CommitHeld reports a minority or joint quorum (§5.4.2)', () => {
    const five = (settings: Settings) => createLeaderBench({ term: 4, log: '12', servers: 5, settings })
    expect(acknowledgeEntries(five({ countMinority: true }), 2, 2).factsOfKind('CommitHeld')).toMatchObject([
      { index: 2, storedBy: 'Minority' },
    ])
    const majority = acknowledgeEntries(acknowledgeEntries(five({}), 2, 2), 3, 2).factsOfKind('CommitHeld')
    expect(majority.map((fact) => Object.keys(fact).includes('storedBy'))).toEqual([false])

    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 2, 4]), { term: 4, log: '4' }),
    )
    bench
      .handle({ kind: 'ElectionTimeout' })
      .receive(...[2, 4].map((from) => buildRequestVoteReply({ from, term: 5 })))
    expect(bench.server.role).toBe('leader')
    acknowledgeEntries(bench, 2, 2)
    expect(bench.factsOfKind('CommitHeld')).toMatchObject([{ index: 2, storedBy: 'Majorities' }])
  })

  it('Committed reports a commit by a minority (§5.2)', () => {
    const five = (settings: Settings) =>
      createLeaderBench({ term: 4, servers: 5, settings }).receive(buildClientRequest()).clearEffects()
    expect(acknowledgeEntries(five({ countMinority: true }), 2).factsOfKind('Committed')).toMatchObject([
      { onMinority: true },
    ])
    const majority = acknowledgeEntries(acknowledgeEntries(five({}), 2), 3).factsOfKind('Committed')
    expect(majority.map((fact) => 'onMinority' in fact)).toEqual([false])
  })

  it('ReadStarted reports a minority or joint quorum (Thesis §6.4)', () => {
    const reading = (settings: Settings) =>
      createEstablishedLeaderBench({ settings: { reads: 'readIndex', ...settings } }).receive(get)
    const majority = reading({}).factsOfKind('ReadStarted')
    expect(majority.map((fact) => Object.keys(fact).includes('askedOf'))).toEqual([false])
    expect(reading({ countMinority: true }).factsOfKind('ReadStarted')).toMatchObject([
      { askedOf: 'Minority' },
    ])

    const joint = createEstablishedLeaderBench({ settings: { reads: 'readIndex', membership: 'joint' } })
    joint.receive(buildChangeMembersRequest([4]), get)
    expect(joint.factsOfKind('ReadStarted')).toMatchObject([{ askedOf: 'Majorities' }])
  })

  it('BecameCandidate reports a pre-vote won with a minority (Thesis §9.6)', () => {
    const asking = (settings: Settings) =>
      createPreCandidateBench({ servers: 5, term: 2, settings }).receive(
        buildPreVoteReply({ from: 2, term: 2 }),
      )
    expect(asking({ countMinority: true }).factsOfKind('BecameCandidate')).toMatchObject([
      { why: 'FewPreVotes' },
    ])
    const enough = asking({}).receive(buildPreVoteReply({ from: 3, term: 2 }))
    expect(enough.factsOfKind('BecameCandidate')).toMatchObject([{ why: 'PreVotes' }])
  })
})
