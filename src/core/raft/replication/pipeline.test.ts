import { describe, expect, it } from 'vitest'
import { logIndex, type ServerId } from '../../base/ids.ts'
import type { AppendEntries } from '../model/messages.ts'
import { nextServerTimerDeadline } from '../model/server.ts'
import { BASIC_RAFT_SETTINGS, type RaftSettings } from '../model/settings.ts'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'

const SILENT = { heartbeatInterval: 10_000_000, rpcTimeout: 80_000 }

/** The first and last index of each non-empty AppendEntries sent to S2. */
const sentRanges = (bench: ServerTestBench) =>
  withEntries(bench).map(({ prevLogIndex, entries }) => [prevLogIndex + 1, prevLogIndex + entries.length])

const withEntries = (bench: ServerTestBench): AppendEntries[] =>
  bench.sent('AppendEntries').filter(({ to, entries }) => to === 2 && entries.length > 0)

function last(bench: ServerTestBench): AppendEntries {
  const found = bench.sent('AppendEntries').findLast(({ to }) => to === 2)
  if (found === undefined) throw new Error('nothing was sent to S2')
  return found
}

const requests = (...serials: readonly number[]) => serials.map((serial) => buildClientRequest(serial))

/** A leader that does not know yet how far S2's log matches. It has sent S2 its first command. */
const probing = (pipeline: number, start: TestServerOptions = {}) =>
  createLeaderBench({
    term: 4,
    servers: 2,
    ...start,
    settings: { ...SILENT, pipeline, ...start.settings },
  }).receive(...requests(1))

/** A leader in replicate mode, after S2 has acknowledged the first command. */
const replicating = (pipeline: number, start: TestServerOptions = {}) => {
  const bench = probing(pipeline, start)
  return bench.receive(buildAppendEntriesReply(last(bench))).clearEffects()
}

const refusal = (conflictIndex: number) => ({ conflict: { conflictTerm: null, conflictIndex } })

describe('probe mode sends one message at a time (Thesis §10.2.2)', () => {
  it('new commands wait for the answer to the first', () => {
    const bench = probing(3).receive(...requests(2, 3))
    expect(sentRanges(bench)).toEqual([[1, 1]])
    expect(bench.factsOfKind('PipelineFull')).toMatchObject([{ to: 2, inFlight: 1 }, {}])
    expect(bench.peer(2).mode).toBe('probe')
  })

  it('an acknowledgment switches to replicate mode and sends the backlog', () => {
    const bench = probing(3).receive(...requests(2, 3))
    bench.receive(buildAppendEntriesReply(last(bench)))
    expect(sentRanges(bench)).toEqual([
      [1, 1],
      [2, 3],
    ])
    expect(bench.factsOfKind('ModeChanged')).toMatchObject([
      { follower: 2, mode: 'replicate', why: 'Matched' },
    ])
    expect(bench.peer(2)).toMatchObject({ mode: 'replicate', matchIndex: 1, nextIndex: 4 })
  })

  it('a refusal lowers nextIndex and sends one more probe', () => {
    const bench = probing(3, { log: '11', settings: { maxEntries: 1 } })
    bench.clearEffects().receive(buildAppendEntriesReply({ ...last(probing(3, { log: '11' })) }, refusal(1)))
    expect(sentRanges(bench)).toEqual([[1, 1]])
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', nextIndex: 1 })
  })

  it('keeps probing after a reply that acknowledges less than nextIndex - 1', () => {
    const bench = createLeaderBench({
      term: 4,
      log: '1122',
      servers: 2,
      settings: { ...SILENT, pipeline: 3 },
    })
    bench.receive(...requests(1)).handle({ kind: 'Heartbeat' })
    expect(last(bench)).toMatchObject({ prevLogIndex: 0, entries: [] })
    bench.receive(buildAppendEntriesReply(last(bench)))
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', nextIndex: 5, matchIndex: 0 })
  })

  it('a successful heartbeat also switches to replicate mode', () => {
    const bench = createLeaderBench({ term: 4, log: '11', servers: 2, settings: { ...SILENT, pipeline: 3 } })
    bench.handle({ kind: 'Heartbeat' }).receive(buildAppendEntriesReply(last(bench)))
    expect(bench.peer(2)).toMatchObject({ mode: 'replicate', nextIndex: 3, matchIndex: 2 })
  })
})

describe('replicate mode advances nextIndex without waiting for replies (Thesis §10.2.2)', () => {
  it('sends each command immediately in its own message', () => {
    const bench = replicating(4).receive(...requests(2, 3, 4))
    expect(sentRanges(bench)).toEqual([
      [2, 2],
      [3, 3],
      [4, 4],
    ])
    expect(bench.peer(2)).toMatchObject({ nextIndex: 5, matchIndex: 1 })
  })

  it.each([
    { pipeline: 1, sent: [[2, 2]] },
    {
      pipeline: 2,
      sent: [
        [2, 2],
        [3, 3],
      ],
    },
  ])('waits when $pipeline messages are in flight', ({ pipeline, sent }) => {
    const bench = replicating(pipeline).receive(...requests(2, 3, 4, 5))
    expect(sentRanges(bench)).toEqual(sent)
    expect(bench.factsOfKind('PipelineFull')[0]).toMatchObject({ to: 2, inFlight: pipeline })
    const [first] = withEntries(bench)
    if (first === undefined) throw new Error('nothing was sent')
    bench.clearEffects().receive(buildAppendEntriesReply(first))
    expect(sentRanges(bench)).toEqual([[sent.length + 2, 5]])
  })

  it('fills the pipeline from a long log', () => {
    const bench = createLeaderBench({
      term: 4,
      log: '1'.repeat(9),
      servers: 2,
      settings: { ...SILENT, pipeline: 3, maxEntries: 2 },
    })
    bench.handle({ kind: 'Heartbeat' }).receive(buildAppendEntriesReply(last(bench), refusal(1)))
    bench.receive(buildAppendEntriesReply(last(bench)))
    expect(sentRanges(bench)).toEqual([
      [1, 2],
      [3, 4],
      [5, 6],
      [7, 8],
    ])
  })

  it('acknowledgments are cumulative', () => {
    const bench = replicating(4).receive(...requests(2, 3, 4))
    const [first, , third] = withEntries(bench)
    if (first === undefined || third === undefined) throw new Error('three were sent')
    bench.clearEffects().receive(buildAppendEntriesReply(third), buildAppendEntriesReply(first))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 4, nextIndex: 5, inFlight: [], retryDue: Infinity })
    expect(
      bench.effects.some((effect) => effect.kind === 'sent' && effect.message.kind === 'AppendEntries'),
    ).toBe(false)
  })

  it('heartbeats do not count toward the limit and bypass a full pipeline', () => {
    const bench = replicating(1)
      .receive(...requests(2, 3))
      .clearEffects()
      .handle({ kind: 'Heartbeat' })
    expect(last(bench)).toMatchObject({ prevLogIndex: 1, entries: [] })
    const idle = replicating(1)
      .handle({ kind: 'Heartbeat' })
      .handle({ kind: 'Heartbeat' })
      .receive(...requests(2))
    expect(sentRanges(idle)).toEqual([[2, 2]])
  })

  it('without pipelining, each message starts after the last acknowledged entry', () => {
    const bench = replicating(0).receive(...requests(2, 3))
    expect(sentRanges(bench)).toEqual([
      [2, 2],
      [2, 3],
    ])
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', nextIndex: 2, inFlight: [] })
    expect(bench.factsOfKind('ModeChanged')).toEqual([])
  })
})

describe('retransmission (Thesis §10.2.2)', () => {
  it('returns to probe mode when a reordered request is refused', () => {
    const bench = replicating(4).receive(...requests(2, 3, 4))
    const [first, , third] = withEntries(bench)
    if (first === undefined || third === undefined) throw new Error('three were sent')
    bench.clearEffects().receive(buildAppendEntriesReply(third, refusal(2)))
    expect(bench.factsOfKind('ModeChanged')).toMatchObject([{ mode: 'probe', why: 'Refused' }])
    expect(sentRanges(bench)).toEqual([[2, 4]])
    expect(bench.peer(2)).toMatchObject({ matchIndex: 1, nextIndex: 2 })
    bench.receive(buildAppendEntriesReply(first))
    expect(bench.peer(2)).toMatchObject({ mode: 'replicate', matchIndex: 2 })
  })

  it('ignores a duplicate or late refusal', () => {
    const bench = replicating(4).receive(...requests(2, 3))
    const [, second] = withEntries(bench)
    if (second === undefined) throw new Error('two were sent')
    bench.receive(buildAppendEntriesReply(second, refusal(2)))
    const before = structuredClone(bench.peer(2))
    bench.clearEffects().receive(buildAppendEntriesReply(second, refusal(2)))
    expect(bench.peer(2)).toEqual(before)
    bench.receive(buildAppendEntriesReply(second), buildAppendEntriesReply(second, refusal(2)))
    expect(bench.peer(2).matchIndex).toBe(3)
    expect(bench.factsOfKind('AppendReplyIgnored').map(({ why }) => why)).toContain('KnownToMatch')
  })

  it('resends from matchIndex after a timeout', () => {
    const bench = replicating(4)
      .receive(...requests(2, 3))
      .clearEffects()
      .wait(80_000)
    expect(bench.factsOfKind('ModeChanged')).toMatchObject([{ mode: 'probe', why: 'Unanswered' }])
    expect(sentRanges(bench)).toEqual([[2, 3]])
    expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ why: 'Unanswered' }])
  })

  it('restarts the retry timer on progress', () => {
    const bench = replicating(4).receive(...requests(2, 3))
    const [first] = withEntries(bench)
    if (first === undefined) throw new Error('two were sent')
    bench.wait(79_999).receive(buildAppendEntriesReply(first)).clearEffects().wait(79_999)
    expect(bench.effects).toEqual([])
    expect(sentRanges(bench.wait(1))).toEqual([[3, 3]])
  })

  it.each([
    { pipeline: 1, known: false, why: 'probing' },
    { pipeline: 4, known: false, why: 'probing' },
    { pipeline: 1, known: true, why: 'the pipeline is full' },
    { pipeline: 2, known: true, why: 'there is room for more' },
  ])('heartbeat replies do not postpone the retry: $why (pipeline $pipeline)', ({ pipeline, known }) => {
    const start: TestServerOptions = { settings: { heartbeatInterval: 30_000 } }
    const bench = known ? replicating(pipeline, start).receive(...requests(2)) : probing(pipeline, start)
    const lost = sentRanges(bench)
    bench.clearEffects()
    for (let time = 0; time < 160_000; time += 10_000) {
      bench.wait(10_000)
      if (nextServerTimerDeadline(bench.server) <= bench.now) bench.wait(0)
      if (withEntries(bench).length > 0) break
      const heartbeats = bench
        .sent('AppendEntries')
        .filter(({ prevLogIndex }) => prevLogIndex < (known ? 2 : 1))
      bench.clearEffects().receive(...heartbeats.map((rpc) => buildAppendEntriesReply(rpc)))
    }
    expect(sentRanges(bench)[0]).toEqual(lost[0])
  })

  it('an answer to a heartbeat sent after lost entries shows that they are lost', () => {
    const bench = replicating(4)
      .receive(...requests(2))
      .handle({ kind: 'Heartbeat' })
    expect(last(bench)).toMatchObject({ prevLogIndex: 2, entries: [] })
    const heartbeat = last(bench)
    bench.clearEffects().receive(buildAppendEntriesReply(heartbeat, refusal(2)))
    expect(sentRanges(bench)).toEqual([[2, 2]])
  })
})

describe('changing the pipeline depth during a term', () => {
  it.each([
    { from: 0, to: 4 },
    { from: 4, to: 0 },
    { from: 4, to: 1 },
    { from: 1, to: 4 },
  ])('from $from to $to: both lost and new entries are replicated', ({ from, to }) => {
    const s1 = replicating(from)
      .receive(...requests(2, 3, 4))
      .clearEffects()
    const s2 = createFollowerBench({ id: 2, term: 4, servers: 2, log: '4' })
    s1.change({ pipeline: to }).receive(...requests(5))
    exchangeMessages(s1, s2, 40)
    expect([s2.log, s1.server.commitIndex]).toEqual(['44444', 5])
  })
})

/**
 * Exchanges messages between S1 and S2 in 10 ms rounds. `deliveryDelays` returns one delay, in rounds, per
 * delivered copy.
 */
function exchangeMessages(
  s1: ServerTestBench,
  s2: ServerTestBench,
  rounds: number,
  deliveryDelays = (): readonly number[] => [0],
): void {
  const inFlight: { readonly at: number; readonly arrive: () => void }[] = []
  for (let round = 0; round < rounds; round++) {
    s1.wait(10_000)
    for (let i = 0; i < 3 && nextServerTimerDeadline(s1.server) <= s1.now; i++) s1.wait(0)
    for (const request of [...s1.sent('AppendEntries'), ...s1.sent('InstallSnapshot')])
      if (request.to === s2.server.id)
        for (const late of deliveryDelays())
          inFlight.push({ at: round + late, arrive: () => s2.receive(request) })
    s1.clearEffects()
    s2.wait(0)
    for (const answer of [...s2.sent('AppendEntriesReply'), ...s2.sent('InstallSnapshotReply')])
      for (const late of deliveryDelays())
        inFlight.push({ at: round + late, arrive: () => s1.receive(answer) })
    s2.clearEffects()
    for (const { at, arrive } of inFlight.splice(0)) at <= round ? arrive() : inFlight.push({ at, arrive })
  }
}

/** A deterministic linear congruential generator. */
function seededRandom(seed: number): (of: number) => number {
  let state = seed * 2_654_435 + 12_345
  return (of) => {
    state = (state * 69_069 + 1) % 4_294_967_296
    return Math.floor(state / 65_536) % of
  }
}

describe('replication completes despite loss, duplication and reordering (§5.1)', () => {
  const settings = [
    { pipeline: 0, snapshotAt: 0, snapshotChunk: 0 },
    { pipeline: 1, snapshotAt: 0, snapshotChunk: 0 },
    { pipeline: 4, snapshotAt: 0, snapshotChunk: 0 },
    { pipeline: 0, snapshotAt: 3, snapshotChunk: 30 },
    { pipeline: 1, snapshotAt: 3, snapshotChunk: 0 },
    { pipeline: 4, snapshotAt: 3, snapshotChunk: 30 },
  ]
  it.each(settings)('pipeline $pipeline, snapshotAt $snapshotAt, snapshotChunk $snapshotChunk', (given) => {
    const unfinished: number[] = []
    for (let seed = 1; seed <= 40; seed++) {
      const next = seededRandom(seed)
      const deliveryDelays = () => (next(3) === 0 ? [] : next(5) === 0 ? [next(9), next(9)] : [next(9)])
      const base = given.snapshotAt > 0 ? 2 : 0
      const s1 = createLeaderBench({ term: 4, log: '1122', base, settings: { ...given, maxEntries: 2 } })
      const s2 = createFollowerBench({
        id: 2,
        term: 4,
        log: ['', '11', '1133', '3'][seed % 4] ?? '',
        settings: given,
      })
      s2.server.electionDue = Infinity as typeof s2.now
      for (let serial = 1; serial <= 12; serial++) {
        s1.receive(buildClientRequest(serial))
        s2.timeout = 1e9
        exchangeMessages(s1, s2, next(8), deliveryDelays)
      }
      // The network stays as bad as before.
      exchangeMessages(s1, s2, 400, deliveryDelays)
      const { log, commitIndex } = s2.server
      if (log.length !== 16 || commitIndex !== 16 || s1.peer(2 as ServerId).matchIndex !== 16)
        unfinished.push(seed)
      else expect(s2.server.store).toEqual(s1.server.store)
    }
    expect(unfinished).toEqual([])
  })
})

it('repairs a completely divergent log at any pipeline depth', () => {
  for (const pipeline of [0, 1, 2, 8]) {
    const settings = { pipeline, maxEntries: 2 }
    const s1 = createLeaderBench({ term: 4, log: '1122222', servers: 2, settings }).receive(...requests(1))
    const s2 = createFollowerBench({ id: 2, term: 4, servers: 2, log: '333' })
    exchangeMessages(s1, s2, 30)
    expect([pipeline, s2.log, s1.server.commitIndex]).toEqual([pipeline, '11222224', logIndex(8)])
  }
})

it('disabling pipelining returns followers to probe mode', () => {
  const bench = createLeaderBench({ term: 4, settings: { pipeline: 4 } }).receive(buildClientRequest())
  acknowledgeEntries(bench, 2)
  expect(bench.peer(2).mode).toBe('replicate')
  const was = { ...BASIC_RAFT_SETTINGS, pipeline: 4 } as RaftSettings
  bench.change({ pipeline: 0 }).handle({ kind: 'SettingsChanged', was })
  bench.clearEffects().receive(buildClientRequest(2), buildClientRequest(3))
  expect(bench.peer(2)).toMatchObject({ mode: 'probe', nextIndex: 2, inFlight: [] })
  expect(bench.sent('AppendEntries').filter(({ to }) => to === 2)).toMatchObject([
    { prevLogIndex: 1 },
    { prevLogIndex: 1 },
  ])
})

it('keeps probing if all but the last entry is acknowledged', () => {
  const bench = createLeaderBench({ term: 4, log: '1122', servers: 2, settings: { ...SILENT, pipeline: 3 } })
  expect(acknowledgeEntries(bench, 2, 3).peer(2)).toMatchObject({
    mode: 'probe',
    nextIndex: 5,
    matchIndex: 3,
  })
})

it('with lease reads and no pipelining, an acknowledgment triggers the remaining entries (§5.3)', () => {
  const bench = probing(0, { settings: { reads: 'lease', maxEntries: 1 } }).receive(...requests(2))
  const asked = last(bench)
  bench.clearEffects().receive(buildAppendEntriesReply(asked))
  expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ to: 2, first: 2, last: 2, why: 'StillBehind' }])
})

it('tracks only the latest 64 RPCs to an unresponsive follower', () => {
  const bench = createLeaderBench({ term: 4, servers: 2, settings: { pipeline: 3 } })
  for (let i = 0; i < 100; i++) bench.handle({ kind: 'Heartbeat' })
  const { inFlight } = bench.peer(2)
  expect([inFlight.length, inFlight.at(-1)?.rpcId]).toEqual([64, bench.server.lastRpcId])
})
