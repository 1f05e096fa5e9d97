import { describe, expect, it } from 'vitest'
import { logIndex, serverId } from '../../base/ids.ts'
import { nextServerTimerDeadline } from '../model/server.ts'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  createEstablishedLeaderBench,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVoteReply,
  createLeaderBench,
} from '../testing/server-test-bench.ts'

const settings = { batchDelay: 20_000, heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }
const requests = (...serials: readonly number[]) => serials.map((serial) => buildClientRequest(serial))

describe('command batching (Thesis §10.2.2)', () => {
  it('sends one message per follower, batchDelay after the first command', () => {
    const bench = createLeaderBench({ term: 4, settings }).receive(...requests(1, 2))
    bench.wait(19_999).receive(...requests(3))
    expect(bench.sent('AppendEntries')).toEqual([])
    expect(bench.factsOfKind('BatchStarted')).toMatchObject([{ due: bench.now + 1 }])
    expect(nextServerTimerDeadline(bench.server)).toBe(bench.now + 1)
    bench.wait(1)
    const entries = [{ index: 1 }, { index: 2 }, { index: 3 }]
    expect(bench.sent('AppendEntries')).toMatchObject([
      { to: 2, entries },
      { to: 3, entries },
    ])
    expect(bench.factsOfKind('BatchSent')).toMatchObject([{ first: 1, last: 3 }])
  })

  it('appends and persists batched commands immediately (§5.3)', () => {
    const bench = createLeaderBench({ term: 4, settings }).receive(...requests(1, 2))
    expect(bench.log).toBe('44')
    expect(bench.effects.filter(({ kind }) => kind === 'stored')).toHaveLength(2)
  })

  it('flushes the batch when batching is disabled', () => {
    const bench = createLeaderBench({ term: 4, settings }).receive(...requests(1, 2))
    const was = { ...bench.settings }
    bench.change({ batchDelay: 0 }).handle({ kind: 'SettingsChanged', was }).wait(0)
    expect(bench.factsOfKind('BatchSent')).toMatchObject([{ first: 1, last: 2 }])
    expect(bench.clearEffects().wait(1_000_000).factsOfKind('BatchSent')).toEqual([])
  })

  it('the next batch begins with the next command', () => {
    const bench = createLeaderBench({ term: 4, settings })
      .receive(...requests(1))
      .wait(20_000)
      .wait(1_000_000)
    expect(bench.factsOfKind('BatchSent')).toHaveLength(1)
    bench
      .clearEffects()
      .receive(...requests(2))
      .wait(20_000)
    expect(bench.factsOfKind('BatchSent')).toHaveLength(1)
  })

  it('sends each command immediately when batchDelay is 0', () => {
    const bench = createLeaderBench({ term: 4 }).receive(...requests(1, 2))
    expect(bench.sent('AppendEntries')).toHaveLength(4)
    expect(bench.factsOfKind('BatchStarted')).toEqual([])
  })

  it('a heartbeat in between carries the collected commands, and no follower gets them twice', () => {
    const bench = createLeaderBench({ term: 4, settings })
      .receive(...requests(1))
      .handle({ kind: 'Heartbeat' })
    expect(bench.sent('AppendEntries')).toMatchObject([
      { entries: [{ index: 1 }] },
      { entries: [{ index: 1 }] },
    ])
    acknowledgeEntries(bench, 2).clearEffects().wait(20_000)
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([3])
    expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ to: 3, first: 1, last: 1 }])
  })

  it('a heartbeat reply does not flush the open batch', () => {
    const bench = createEstablishedLeaderBench({ settings }).handle({ kind: 'Heartbeat' })
    const heartbeats = bench.sent('AppendEntries')
    expect(heartbeats).toHaveLength(2)
    bench.receive(...requests(1)).clearEffects()
    bench.receive(...heartbeats.map((rpc) => buildAppendEntriesReply(rpc)))
    expect(bench.sent('AppendEntries')).toEqual([])
    bench.wait(20_000)
    expect(bench.factsOfKind('BatchSent')).toHaveLength(1)
    expect(bench.sent('AppendEntries')).toMatchObject([{ entries: [{}] }, { entries: [{}] }])
  })

  it('a single-server leader commits immediately', () => {
    const bench = createLeaderBench({ term: 4, servers: 1, settings }).receive(...requests(1))
    expect(bench.server.commitIndex).toBe(1)
  })

  it('a membership change flushes the batch', () => {
    const bench = createEstablishedLeaderBench({ settings }).receive(
      ...requests(1),
      buildChangeMembersRequest([], [3]),
    )
    expect(bench.sent('AppendEntries')).toMatchObject([{ to: 2, entries: [{ index: 2 }, { index: 3 }] }])
  })

  it('a deposed leader sends nothing', () => {
    const bench = createLeaderBench({ term: 4, settings }).receive(
      ...requests(1),
      buildRequestVoteReply({ term: 5, voteGranted: false }),
    )
    expect(bench.server.batchDue).toBe(Infinity)
    bench.clearEffects().wait(20_000)
    expect(bench.sent('AppendEntries')).toEqual([])
  })

  it('still sends the open batch after batchDelay becomes 0', () => {
    const bench = createLeaderBench({ term: 4, settings })
      .receive(...requests(1))
      .change({ batchDelay: 0 })
    bench.receive(...requests(2))
    expect(bench.sent('AppendEntries')).toMatchObject([{ entries: [{}, {}] }, { entries: [{}, {}] }])
    const other = createLeaderBench({ term: 4, settings })
      .receive(...requests(1))
      .change({ batchDelay: 0 })
      .wait(20_000)
    expect(other.sent('AppendEntries')).toHaveLength(2)
  })
})

it('the target of a transfer gets the collected commands at once (Thesis §3.10)', () => {
  const bench = createLeaderBench({ term: 4, settings: { ...settings, maxEntries: 1 } }).receive(
    ...requests(1, 2),
  )
  bench.handle({ kind: 'Transfer', to: serverId(2) })
  const first = bench.sent('AppendEntries')
  expect(first).toMatchObject([{ to: 2, entries: [{ index: 1 }] }])
  bench.clearEffects().receive(...first.map((rpc) => buildAppendEntriesReply(rpc)))
  expect(bench.sent('AppendEntries')).toMatchObject([{ to: 2, entries: [{ index: 2 }] }])
})

it('a follower that lacks older entries does not wait for the batch', () => {
  const bench = createLeaderBench({ term: 4, log: '111', settings: { ...settings, maxEntries: 1 } })
  bench.peer(2).nextIndex = logIndex(2)
  acknowledgeEntries(bench.receive(...requests(1)), 2, 1)
  expect(bench.sent('AppendEntries')).toMatchObject([{ to: 2, entries: [{ index: 2 }] }])
})

it('BatchSent covers only the batch, not a follower’s backlog', () => {
  const bench = createLeaderBench({ term: 4, log: '111', settings })
  bench.peer(3).nextIndex = logIndex(1)
  bench.receive(...requests(1, 2)).wait(20_000)
  expect(bench.factsOfKind('BatchSent')).toMatchObject([{ first: 4, last: 5 }])
})
