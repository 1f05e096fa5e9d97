import { describe, expect, it } from 'vitest'
import { logIndex, serverId, term } from '../../base/ids.ts'
import { splitByTestSize } from '../../base/testing/test-size.ts'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'
import {
  buildInstallSnapshotReply,
  createSnapshotSenderBench,
  deliverEmptyLogRefusal,
  lastMessageSentToServer2,
} from '../testing/snapshot-fixtures.ts'

describe('sending a snapshot (§7)', () => {
  it.each([
    { next: 1, kind: 'InstallSnapshot' },
    { next: 3, kind: 'InstallSnapshot' },
    { next: 4, kind: 'AppendEntries' },
    { next: 5, kind: 'AppendEntries' },
  ] as const)('with entries through 3 compacted, nextIndex $next leads to $kind', ({ next, kind }) => {
    const bench = createLeaderBench({ term: 7, log: '112233', base: 3 }).wait(50_000)
    const request = lastMessageSentToServer2(bench, 'AppendEntries')
    bench.clearEffects()
    bench.receive(buildAppendEntriesReply(request, { conflict: { conflictTerm: null, conflictIndex: next } }))
    expect(bench.effects.flatMap((effect) => (effect.kind === 'sent' ? [effect.message.kind] : []))).toEqual([
      kind,
    ])
    if (kind === 'AppendEntries') expect(lastMessageSentToServer2(bench, kind).prevLogIndex).toBe(next - 1)
  })

  it.each([
    {
      backUp: 'term',
      conflict: { conflictTerm: 1, conflictIndex: 4 },
      why: 'a term that the snapshot hides',
    },
    { backUp: 'term', conflict: { conflictTerm: 2, conflictIndex: 4 }, why: 'the term at its end' },
    { backUp: 'one', conflict: { conflictTerm: 2, conflictIndex: 2 }, why: 'one entry at a time' },
  ] as const)('switches to the snapshot when backing up by $backUp: $why', ({ backUp, conflict }) => {
    const bench = createLeaderBench({ term: 7, log: '112233', base: 4, settings: { backUp } }).wait(50_000)
    while (bench.peer(2).mode !== 'snapshot') {
      const request = lastMessageSentToServer2(bench, 'AppendEntries')
      const at = Math.min(conflict.conflictIndex, request.prevLogIndex)
      bench.receive(buildAppendEntriesReply(request, { conflict: { ...conflict, conflictIndex: at } }))
    }
    expect(lastMessageSentToServer2(bench, 'InstallSnapshot')).toMatchObject({
      lastIncludedIndex: 4,
      lastIncludedTerm: 2,
    })
  })

  it('includes the fields of Figure 13', () => {
    const bench = createSnapshotSenderBench()
    const { snapshot } = bench.server
    const place = { lastIncludedIndex: 3, lastIncludedTerm: 2, offset: 0, bytes: 100, done: true }
    expect(lastMessageSentToServer2(bench, 'InstallSnapshot')).toMatchObject({
      term: 7,
      leaderId: 1,
      ...place,
      snapshot,
    })
    expect(bench.factsOfKind('SnapshotSent')).toMatchObject([
      { to: 2, why: 'TooFarBehind', bytes: 100, total: 100 },
    ])
  })

  it('sends only empty heartbeats during the transfer', () => {
    const bench = createSnapshotSenderBench().clearEffects().receive(buildClientRequest()).wait(50_000)
    const sent = bench.sent('AppendEntries').filter(({ to }) => to === 2)
    expect(sent).toMatchObject([{ prevLogIndex: 3, prevLogTerm: 2, entries: [] }])
  })

  it('sends the snapshot when entries are compacted before a retry', () => {
    const bench = createLeaderBench({ term: 7, log: '1', settings: { snapshotAt: 2 } }).receive(
      buildClientRequest(),
    )
    acknowledgeEntries(bench, 3).wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(2)
    bench.clearEffects().wait(80_000)
    expect(lastMessageSentToServer2(bench, 'InstallSnapshot')).toMatchObject({ lastIncludedIndex: 2 })
  })
})

const chunked: TestServerOptions = { settings: { snapshotChunk: 40 } }

describe('sending in chunks (Figure 13)', () => {
  it('sends each chunk after the previous reply and marks the last as done', () => {
    const bench = createSnapshotSenderBench(chunked)
    for (let i = 0; i < 3; i++)
      bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
    expect(bench.sent('InstallSnapshot')).toMatchObject([
      { offset: 0, bytes: 40, done: false },
      { offset: 40, bytes: 40, done: false },
      { offset: 80, bytes: 20, done: true },
    ])
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', matchIndex: 3, nextIndex: 4, sending: null })
  })

  it('retries an unanswered chunk (§5.1)', () => {
    const bench = createSnapshotSenderBench({
      settings: { ...chunked.settings, heartbeatInterval: 10_000_000 },
    })
    bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
    for (let round = 0; round < 10; round++) {
      bench.clearEffects().wait(80_000)
      expect(bench.sent('InstallSnapshot')).toMatchObject([{ offset: 40 }])
      expect(bench.factsOfKind('SnapshotSent')).toMatchObject([{ why: 'Unanswered' }])
    }
  })

  it('sends the next chunk once after duplicate replies', () => {
    const bench = createSnapshotSenderBench(chunked)
    const first = lastMessageSentToServer2(bench, 'InstallSnapshot')
    const second = lastMessageSentToServer2(bench.wait(80_000), 'InstallSnapshot')
    bench.clearEffects().receive(buildInstallSnapshotReply(first), buildInstallSnapshotReply(second))
    expect(bench.sent('InstallSnapshot')).toMatchObject([{ offset: 40 }])
    expect(bench.factsOfKind('SnapshotReplyIgnored')).toHaveLength(1)
  })

  it('completes even if every reply takes longer than rpcTimeout', () => {
    const bench = createSnapshotSenderBench(chunked)
    for (let i = 0; i < 3; i++) {
      const request = lastMessageSentToServer2(bench, 'InstallSnapshot')
      bench.wait(80_000).receive(buildInstallSnapshotReply(request))
    }
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', matchIndex: 3 })
  })

  it('a follower that lost chunks gets them again', () => {
    const bench = createSnapshotSenderBench(chunked).receive(
      buildInstallSnapshotReply(
        lastMessageSentToServer2(createSnapshotSenderBench(chunked), 'InstallSnapshot'),
      ),
    )
    bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot'), 0))
    expect(lastMessageSentToServer2(bench, 'InstallSnapshot')).toMatchObject({ offset: 0 })
  })

  it('a stale reply does not lower the offset', () => {
    const bench = createSnapshotSenderBench(chunked)
    const first = lastMessageSentToServer2(bench, 'InstallSnapshot')
    bench.receive(
      buildInstallSnapshotReply(first),
      buildInstallSnapshotReply(
        lastMessageSentToServer2(bench.receive(buildInstallSnapshotReply(first)), 'InstallSnapshot'),
      ),
    )
    bench.clearEffects().receive(buildInstallSnapshotReply(first), buildInstallSnapshotReply(first, 0))
    expect(bench.sent('InstallSnapshot')).toEqual([])
    expect(bench.peer(2).sending?.offset).toBe(80)
  })

  it('finishes the current snapshot before sending a newer one', () => {
    const bench = createSnapshotSenderBench({ settings: { ...chunked.settings, snapshotAt: 2 } })
    bench.receive(buildClientRequest())
    acknowledgeEntries(bench, 3).wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(6)
    for (let i = 0; i < 3; i++)
      bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
    const sent = bench
      .sent('InstallSnapshot')
      .map(({ lastIncludedIndex, offset }) => [lastIncludedIndex, offset])
    expect(sent).toEqual([
      [3, 0],
      [3, 40],
      [3, 80],
      [6, 0],
    ])
    expect(bench.peer(2)).toMatchObject({ matchIndex: 3, mode: 'snapshot' })
  })
})

describe('completing a snapshot transfer (§7)', () => {
  it('advances matchIndex and sends the following entries', () => {
    const bench = createSnapshotSenderBench()
    const request = lastMessageSentToServer2(bench, 'InstallSnapshot')
    bench.receive(buildClientRequest()).clearEffects().receive(buildInstallSnapshotReply(request))
    expect(bench.factsOfKind('SnapshotAcknowledged')).toMatchObject([{ follower: 2, lastIncludedIndex: 3 }])
    expect(bench.peer(2).matchIndex).toBe(3)
    const entries = [{ index: 4 }, { index: 5 }, { index: 6 }]
    expect(lastMessageSentToServer2(bench, 'AppendEntries')).toMatchObject({
      prevLogIndex: 3,
      prevLogTerm: 2,
      entries,
    })
  })

  it('ignores duplicate replies', () => {
    const bench = createSnapshotSenderBench()
    const answer = buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot'))
    const before = structuredClone(bench.receive(answer).peer(2))
    bench.receive(answer, answer)
    expect(bench.peer(2)).toEqual(before)
  })

  it.each([
    { pipeline: 0, why: 'one at a time' },
    { pipeline: 4, why: 'pipelined' },
  ])('recovers from a lost reply through the next heartbeat ($why)', ({ pipeline }) => {
    const bench = createSnapshotSenderBench({ settings: { pipeline } })
      .receive(buildClientRequest())
      .wait(50_000)
    bench
      .clearEffects()
      .receive(buildAppendEntriesReply(lastMessageSentToServer2(bench.wait(50_000), 'AppendEntries')))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 3, sending: null })
    expect(bench.peer(2).mode).not.toBe('snapshot')
    expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ to: 2, why: 'StillBehind' }])
  })

  it.each([
    { pipeline: 0, why: 'one at a time' },
    { pipeline: 4, why: 'pipelined' },
  ])('a late AppendEntries reply does not end the transfer ($why)', ({ pipeline }) => {
    const bench = createLeaderBench({ term: 7, log: '112233', base: 3, settings: { pipeline } }).wait(50_000)
    const late = { ...lastMessageSentToServer2(bench, 'AppendEntries'), prevLogIndex: logIndex(2) }
    deliverEmptyLogRefusal(bench).receive(buildAppendEntriesReply(late))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 2, mode: 'snapshot' })
    bench.clearEffects().wait(80_000).wait(0)
    expect(lastMessageSentToServer2(bench, 'InstallSnapshot')).toMatchObject({
      offset: 0,
      lastIncludedIndex: 3,
    })
  })

  it('ignores a refused AppendEntries during the transfer', () => {
    const bench = createSnapshotSenderBench().wait(50_000).clearEffects()
    const before = structuredClone(bench.peer(2))
    deliverEmptyLogRefusal(
      bench,
      lastMessageSentToServer2(createSnapshotSenderBench().wait(50_000), 'AppendEntries'),
    )
    expect(bench.peer(2)).toMatchObject({ ...before, ackedRpc: expect.any(Number), heardAt: bench.now })
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'SnapshotUnderWay' }])
  })

  it('steps down on a reply from a later term', () => {
    const bench = createSnapshotSenderBench()
    bench.receive({
      ...buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')),
      term: term(8),
      done: false,
    })
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 8 })
  })

  it('ignores a reply to a request from an earlier term', () => {
    const bench = createSnapshotSenderBench()
    const request = lastMessageSentToServer2(bench, 'InstallSnapshot')
    bench.receive({ ...buildInstallSnapshotReply(request), requestTerm: term(6) })
    expect(bench.peer(2)).toMatchObject({ matchIndex: 0, mode: 'snapshot' })
  })

  it('ignores a reply from a non-member', () => {
    const bench = createSnapshotSenderBench()
    const answer = buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot'))
    bench.clearEffects().receive({ ...answer, from: serverId(9) })
    expect(bench.factsOfKind('SnapshotReplyIgnored')).toMatchObject([{ follower: 9 }])
  })
})

/** Exchanges messages between S1 and S2 until their logs match. Throws if they never do. */
function exchangeMessages(s1: ServerTestBench, s2: ServerTestBench): void {
  for (let round = 0; round < 200; round++) {
    const requests = [...s1.sent('AppendEntries'), ...s1.sent('InstallSnapshot')].filter(({ to }) => to === 2)
    s2.clearEffects().receive(...requests)
    s1.clearEffects().receive(...s2.sent('AppendEntriesReply'), ...s2.sent('InstallSnapshotReply'))
    if (s1.peer(2).matchIndex === s1.server.log.length) return
    if (!s1.effects.some((effect) => effect.kind === 'sent')) s1.wait(50_000)
  }
  throw new Error('they never agree')
}

describe('any two logs converge, wherever they are compacted', () => {
  const logs = ['', '1', '12', '1123', '1222', '22', '3333', '122333', '113']
  const canCoexist = (s1: string, s2: string): boolean =>
    [...s1].every((digit, i) => digit !== s2[i] || s1.slice(0, i) === s2.slice(0, i))

  const cases = [
    { pipeline: 0, snapshotChunk: 0, backUp: 'term' },
    { pipeline: 0, snapshotChunk: 30, backUp: 'one' },
    { pipeline: 1, snapshotChunk: 30, backUp: 'term' },
    { pipeline: 3, snapshotChunk: 0, backUp: 'one' },
    { pipeline: 3, snapshotChunk: 30, backUp: 'term' },
  ] as const

  it.each(splitByTestSize(cases, cases.length))(
    'pipeline $pipeline, chunks of $snapshotChunk, backing up by $backUp',
    { tags: 'sized' },
    (settings) => {
      let count = 0
      for (const mine of logs)
        for (const theirs of logs.filter((other) => canCoexist(mine, other)))
          for (let base = 0; base <= mine.length; base++)
            for (let theirBase = 0; theirBase <= theirs.length; theirBase++) {
              // Entries in a snapshot are committed, so every leader has them.
              if (mine.slice(0, theirBase) !== theirs.slice(0, theirBase)) continue
              const s1 = createLeaderBench({
                term: 8,
                log: mine,
                base,
                settings: { ...settings, maxEntries: 2 },
              })
              const s2 = createFollowerBench({ id: 2, term: 7, log: theirs, base: theirBase })
              exchangeMessages(s1.receive(buildClientRequest()), s2)
              const start = s2.server.log.lastCompactedIndex
              expect([mine, base, theirs, theirBase, s2.log]).toEqual([
                mine,
                base,
                theirs,
                theirBase,
                `${mine}8`.slice(start),
              ])
              expect(start).toBeGreaterThanOrEqual(theirBase)
              count++
            }
      expect(count).toBeGreaterThan(200)
    },
  )
})

it('ignores a reply about the previous snapshot', () => {
  const bench = createSnapshotSenderBench({ settings: { snapshotChunk: 40, snapshotAt: 2 } })
  const old = buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot'))
  acknowledgeEntries(bench.receive(buildClientRequest()), 3).wait(0)
  for (let i = 0; i < 3; i++)
    bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
  bench.clearEffects().receive(old, { ...old, received: 100, done: true })
  expect(bench.peer(2).sending).toMatchObject({ offset: 0, snapshot: { lastIncludedIndex: 6 } })
  expect(bench.sent('InstallSnapshot')).toEqual([])
})

it('pipelined, entries follow a snapshot at once, even if earlier ones are unanswered (Thesis §10.2.2)', () => {
  const bench = createLeaderBench({
    term: 7,
    log: '11223',
    settings: { pipeline: 1, snapshotAt: 1, noOp: true },
  })
  acknowledgeEntries(bench, 3).wait(0).handle({ kind: 'Heartbeat' })
  const request = lastMessageSentToServer2(bench, 'InstallSnapshot')
  bench.receive(buildClientRequest()).clearEffects().receive(buildInstallSnapshotReply(request))
  expect(lastMessageSentToServer2(bench, 'AppendEntries')).toMatchObject({
    prevLogIndex: 6,
    entries: [{ index: 7 }],
  })
})
