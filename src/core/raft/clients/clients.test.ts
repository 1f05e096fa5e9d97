import { describe, expect, it } from 'vitest'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
} from '../testing/server-test-bench.ts'

describe('clients (§8)', () => {
  it('a follower redirects to the leader and appends nothing', () => {
    const bench = createFollowerBench({ term: 4 })
      .receive(buildAppendEntries({ from: 3, term: 4 }))
      .clearEffects()
    bench.receive(buildClientRequest(7))
    expect(bench.sent('ClientReply')).toMatchObject([{ to: 11, serial: 7, leader: 3, result: null }])
    expect(bench.log).toBe('')
    expect(bench.factsOfKind('CommandRedirected')).toMatchObject([{ leader: 3 }])
  })

  it.each([
    ['follower that has heard from no leader', createFollowerBench],
    ['candidate', createCandidateBench],
  ])('a %s replies that it knows no leader', (_, make) => {
    const bench = make({ term: 4 }).receive(buildClientRequest(7))
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, leader: null, result: null }])
  })

  it('a server in a new term forgets the old leader', () => {
    const bench = createFollowerBench({ term: 4 }).receive(buildAppendEntries({ from: 3, term: 4 }))
    bench.wait(200_000).clearEffects().receive(buildClientRequest())
    expect(bench.sent('ClientReply')).toMatchObject([{ leader: null }])
  })

  it('the leader answers when the command is applied, and not before', () => {
    const bench = createLeaderBench({ term: 4 }).receive(
      buildClientRequest(7, { kind: 'Put', key: 'x', value: '3' }),
    )
    expect(bench.sent('ClientReply')).toEqual([])
    const [request] = bench.sent('AppendEntries')
    if (request !== undefined) bench.receive(buildAppendEntriesReply(request))
    expect(bench.sent('ClientReply')).toMatchObject([
      { to: 11, serial: 7, leader: 1, result: { kind: 'Done' } },
    ])
    expect(bench.server.store.get('x')).toBe('3')
  })

  it('a get goes through the log like any command, so it sees what is committed before it', () => {
    const bench = createLeaderBench({ term: 4, servers: 1 })
    bench.receive(buildClientRequest(1, { kind: 'Put', key: 'x', value: '3' }))
    bench.receive(buildClientRequest(2, { kind: 'Get', key: 'x' }))
    expect(bench.log).toBe('44')
    expect(bench.sent('ClientReply')[1]).toMatchObject({ serial: 2, result: { kind: 'Found', value: '3' } })
  })

  it('a follower that applies the command does not answer for the leader', () => {
    const bench = createFollowerBench({ term: 4 })
    const request = buildAppendEntries({ term: 4, log: '4', leaderCommit: 1 })
    const entries = request.entries.map((entry) => ({
      ...entry,
      request: { client: buildClientRequest().from, serial: 1, session: null, firstOpen: 1 },
    }))
    bench.receive({ ...request, entries })
    expect(bench.server.lastApplied).toBe(1)
    expect(bench.sent('ClientReply')).toEqual([])
  })
})

it('a reelected leader does not reply for entries from its earlier term', () => {
  const bench = createLeaderBench({ term: 4, settings: { noOp: true } }).receive(buildClientRequest(7))
  bench.receive(buildRequestVote({ from: 3, term: 5 })).clearEffects()
  bench.handle({ kind: 'ElectionTimeout' }).receive(buildRequestVoteReply({ from: 2, term: 6 }))
  acknowledgeEntries(bench, 2)
  expect(bench.server).toMatchObject({ role: 'leader', commitIndex: 3 })
  expect(bench.sent('ClientReply')).toEqual([])
})
