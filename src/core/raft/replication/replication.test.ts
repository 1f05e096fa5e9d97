import { describe, expect, it } from 'vitest'
import { logIndex, term } from '../../base/ids.ts'
import type { AppendEntries } from '../model/messages.ts'
import { nextServerTimerDeadline } from '../model/server.ts'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVoteReply,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

/** The newest AppendEntries that a leader sent to S2. */
function newest(bench: ServerTestBench): AppendEntries {
  const request = bench.sent('AppendEntries').findLast(({ to }) => to === 2)
  if (request === undefined) throw new Error('nothing was sent to S2')
  return request
}

/** A leader S1 that has `known` entries acknowledged by S2, and has sent it the rest. */
function leaderWith(log: string, known: number, settings = {}): ServerTestBench {
  const bench = createLeaderBench({ term: 4, log, settings })
  const ack = { ...newest(bench.wait(50_000)), entries: [], prevLogIndex: logIndex(known) }
  bench.receive(buildAppendEntriesReply(ack))
  return bench.clearEffects()
}

describe('sending entries (§5.3)', () => {
  it('a command goes to every follower at once', () => {
    const bench = createLeaderBench({ term: 4, log: '11', servers: 5 }).receive(buildClientRequest())
    const request = { term: 4, prevLogIndex: 2, prevLogTerm: 1, entries: [{ index: 3, term: 4 }] }
    expect(bench.sent('AppendEntries')).toMatchObject([2, 3, 4, 5].map((to) => ({ to, ...request })))
  })

  it('persists the entry before sending it (§5.1)', () => {
    const { effects } = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest())
    expect(effects[0]).toMatchObject({ kind: 'stored', log: '114' })
  })

  it('sends empty heartbeats to up-to-date followers at each interval', () => {
    const bench = createLeaderBench({ term: 4, log: '11', settings: { heartbeatInterval: 50_000 } })
    bench.wait(49_999)
    expect(bench.effects).toEqual([])
    bench.wait(1)
    expect(bench.sent('AppendEntries')).toMatchObject(
      [2, 3].map((to) => ({ to, prevLogIndex: 2, entries: [] })),
    )
    expect(bench.factsOfKind('HeartbeatsSent')).toMatchObject([{ to: [2, 3], behind: [] }])
  })

  it('a heartbeat carries the entries that a follower has not acknowledged', () => {
    const bench = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest())
    const request = newest(bench)
    bench.receive(buildAppendEntriesReply(request)).clearEffects().wait(50_000)
    const sent = bench.sent('AppendEntries').map(({ to, entries }) => [to, entries.length])
    expect(sent).toEqual([
      [2, 0],
      [3, 1],
    ])
    expect(bench.factsOfKind('HeartbeatsSent')).toMatchObject([{ to: [2, 3], behind: [3] }])
  })

  it('any AppendEntries postpones the follower’s next heartbeat (§5.2)', () => {
    const bench = createLeaderBench({ term: 4 })
    bench.wait(30_000).receive(buildClientRequest()).clearEffects()
    bench.wait(20_000)
    expect(bench.effects).toEqual([])
    bench.wait(30_000)
    expect(bench.sent('AppendEntries')).toHaveLength(2)
  })

  it('an unanswered request is repeated after each rpcTimeout (§5.1)', () => {
    const settings = { heartbeatInterval: 10_000_000, rpcTimeout: 80_000 }
    const bench = createLeaderBench({ term: 4, settings }).receive(buildClientRequest())
    bench.receive(buildAppendEntriesReply(newest(bench)))
    for (let round = 1; round <= 30; round++) {
      bench.clearEffects().wait(79_999)
      expect(bench.effects).toEqual([])
      bench.wait(1)
      expect(bench.sent('AppendEntries')).toMatchObject([{ to: 3, prevLogIndex: 0, entries: [{ index: 1 }] }])
      expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ to: 3, why: 'Unanswered' }])
    }
  })

  it('one request carries at most maxEntries; the rest follows on the acknowledgment', () => {
    const bench = createLeaderBench({ term: 4, log: '1'.repeat(7), settings: { maxEntries: 3 } })
    const conflict = { conflictTerm: null, conflictIndex: 1 }
    bench.receive(buildAppendEntriesReply(newest(bench.wait(50_000)), { conflict }))
    const received: number[][] = []
    for (let request = newest(bench); request.entries.length > 0;) {
      received.push(request.entries.map(({ index }) => index))
      bench.clearEffects().receive(buildAppendEntriesReply(request))
      if (bench.sent('AppendEntries').length === 0) break
      request = newest(bench)
    }
    expect(received).toEqual([[1, 2, 3], [4, 5, 6], [7]])
  })
})

describe('successful AppendEntries replies (§5.3; Figure 2, Leaders)', () => {
  it('sets matchIndex to the request’s last index and nextIndex to the one after', () => {
    const bench = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest())
    bench.receive(buildAppendEntriesReply(newest(bench)))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 3, nextIndex: 4 })
    expect(bench.peer(3)).toMatchObject({ matchIndex: 0, nextIndex: 3 })
  })

  it('does not take matchIndex from the current end of the log', () => {
    const bench = createLeaderBench({ term: 4, log: '11' })
    const heartbeat = newest(bench.wait(50_000))
    bench.receive(buildClientRequest(1), buildClientRequest(2)).receive(buildAppendEntriesReply(heartbeat))
    expect(bench.peer(2).matchIndex).toBe(2)
  })

  it('duplicate and reordered replies never lower matchIndex', () => {
    const bench = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest(1))
    const first = newest(bench)
    const second = newest(bench.receive(buildClientRequest(2)))
    bench.receive(
      buildAppendEntriesReply(second),
      buildAppendEntriesReply(first),
      buildAppendEntriesReply(second),
      buildAppendEntriesReply(first),
    )
    expect(bench.peer(2)).toMatchObject({ matchIndex: 4, nextIndex: 5 })
    expect(bench.factsOfKind('MatchAdvanced')).toMatchObject([{ follower: 2, from: 0, to: 4 }])
    expect(bench.factsOfKind('AppendReplyIgnored')).toHaveLength(3)
  })

  it('ignores a reply to a request from an earlier term', () => {
    const bench = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest())
    const old = { ...buildAppendEntriesReply(newest(bench)), requestTerm: term(3) }
    bench.receive(old)
    expect(bench.peer(2).matchIndex).toBe(0)
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'OldTerm' }])
  })

  it('keeps the retry timer when only an earlier request is acknowledged', () => {
    const settings = { heartbeatInterval: 10_000_000, rpcTimeout: 80_000 }
    const bench = createLeaderBench({ term: 4, settings, servers: 2 }).receive(buildClientRequest(1))
    const first = newest(bench)
    bench.receive(buildClientRequest(2)).clearEffects().receive(buildAppendEntriesReply(first))
    expect(bench.peer(2).matchIndex).toBe(1)
    expect(bench.sent('AppendEntries')).toEqual([])
    const again = { prevLogIndex: 1, entries: [{ index: 2 }] }
    expect(bench.wait(80_000).sent('AppendEntries')).toMatchObject([again])
  })

  it('cancels the retry timer when an earlier request covers the whole log', () => {
    const settings = { heartbeatInterval: 10_000_000, rpcTimeout: 80_000 }
    const bench = createLeaderBench({ term: 4, settings, servers: 2 }).receive(buildClientRequest())
    const first = newest(bench)
    const second = newest(bench.wait(80_000))
    expect(second).toMatchObject({ entries: first.entries, rpcId: first.rpcId + 1 })
    bench.receive(buildAppendEntriesReply(first)).clearEffects()
    expect(bench.peer(2)).toMatchObject({ matchIndex: 1, retryDue: Infinity })
    bench.wait(80_000)
    expect(bench.effects).toEqual([])
    expect(nextServerTimerDeadline(bench.server)).toBeGreaterThan(bench.now)
  })

  it.each([
    { why: 'by a follower that was still in the old term', replyTerm: 4 },
    { why: 'by one that has heard of the new term', replyTerm: 6 },
  ])('a reelected leader ignores replies to its earlier term: $why', ({ replyTerm }) => {
    const bench = createLeaderBench({ term: 4, log: '11' }).receive(buildClientRequest())
    const old = newest(bench)
    bench.receive(buildRequestVoteReply({ term: 5, voteGranted: false })).handle({ kind: 'ElectionTimeout' })
    bench.receive(buildRequestVoteReply({ from: 3, term: 6 })).wait(50_000)
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 6 })
    expect(newest(bench).rpcId).toBeLessThanOrEqual(old.rpcId)
    const before = structuredClone(bench.peer(2))
    bench.clearEffects().receive(buildAppendEntriesReply(old, { term: replyTerm }))
    expect(bench.peer(2)).toEqual(before)
    expect(bench.server.commitIndex).toBe(0)
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ follower: 2, why: 'OldTerm' }])
  })

  it('a deposed leader ignores replies', () => {
    const bench = createLeaderBench({ term: 4, log: '11' })
    const request = newest(bench.wait(50_000))
    bench
      .receive(buildRequestVoteReply({ term: 5, voteGranted: false }))
      .clearEffects()
      .receive(buildAppendEntriesReply(request))
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'OldTerm' }])
    expect(bench.server.role).toBe('follower')
  })
})

describe('refused AppendEntries requests (§5.3)', () => {
  it('lowers nextIndex and retries immediately', () => {
    const bench = createLeaderBench({ term: 4, log: '1122' })
    const request = newest(bench.wait(50_000))
    bench
      .clearEffects()
      .receive(buildAppendEntriesReply(request, { conflict: { conflictTerm: null, conflictIndex: 2 } }))
    expect(bench.peer(2)).toMatchObject({ nextIndex: 2, matchIndex: 0 })
    expect(bench.sent('AppendEntries')).toMatchObject([{ to: 2, prevLogIndex: 1, entries: [{}, {}, {}] }])
    expect(bench.factsOfKind('NextBackedUp')).toMatchObject([{ from: 5, to: 2, why: 'LogEnds' }])
  })

  it('the same refusal twice moves nextIndex once', () => {
    const bench = createLeaderBench({ term: 4, log: '1122', settings: { backUp: 'one' } })
    const refusal = buildAppendEntriesReply(newest(bench.wait(50_000)), {
      conflict: { conflictTerm: 3, conflictIndex: 3 },
    })
    bench.receive(refusal, refusal)
    expect(bench.peer(2).nextIndex).toBe(4)
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([
      { success: false, why: 'AlreadyBackedUp' },
    ])
  })

  it('ignores a refusal below matchIndex', () => {
    const bench = leaderWith('1122', 4)
    const old = { ...newest(bench.wait(50_000)), prevLogIndex: logIndex(3) }
    bench.receive(buildAppendEntriesReply(old, { conflict: { conflictTerm: null, conflictIndex: 2 } }))
    expect(bench.peer(2)).toMatchObject({ nextIndex: 5, matchIndex: 4 })
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'KnownToMatch' }])
  })

  it('keeps nextIndex above matchIndex', () => {
    const bench = leaderWith('1122', 2)
    bench.receive(
      buildAppendEntriesReply(newest(bench.wait(50_000)), {
        conflict: { conflictTerm: null, conflictIndex: 1 },
      }),
    )
    expect(bench.peer(2)).toMatchObject({ nextIndex: 3, matchIndex: 2 })
  })

  it('steps down on a refusal from a later term (§5.1)', () => {
    const bench = createLeaderBench({ term: 4, log: '1122' })
    bench.receive({ ...buildAppendEntriesReply(newest(bench.wait(50_000)), { term: 6 }), success: false })
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 6 })
  })
})

/** The Log Matching Property: logs with the same term at an index are the same up to there (Figure 3). */
const canCoexist = (s1: string, s2: string): boolean =>
  [...s1].every((digit, i) => digit !== s2[i] || s1.slice(0, i) === s2.slice(0, i))

/** Exchanges messages until S2 has the leader’s whole log. Returns the number of refusals. */
function repair(s1: ServerTestBench, s2: ServerTestBench): number {
  let refusals = 0
  for (let request = newest(s1.wait(50_000)); ; request = newest(s1)) {
    const [reply] = s2.clearEffects().receive(request).sent('AppendEntriesReply')
    if (reply === undefined) throw new Error('no reply')
    if (!reply.success) refusals++
    s1.receive(reply)
    if (s1.peer(2).matchIndex === s1.server.log.length) return refusals
  }
}

describe('Figure 7: a new leader repairs every follower’s log (§5.3)', () => {
  const LEADER = '1114455666'
  it.each([
    { name: 'a', log: '111445566', byTerm: 1, byOne: 1, after: LEADER },
    { name: 'b', log: '1114', byTerm: 1, byOne: 6, after: LEADER },
    { name: 'c', log: '11144556666', byTerm: 0, byOne: 0, after: '11144556666' },
    { name: 'd', log: '111445566677', byTerm: 0, byOne: 0, after: '111445566677' },
    { name: 'e', log: '1114444', byTerm: 2, byOne: 5, after: LEADER },
    { name: 'f', log: '11122233333', byTerm: 2, byOne: 7, after: LEADER },
  ])('($name) $log: $byTerm refusals by terms, $byOne one by one', ({ log, byTerm, byOne, after }) => {
    for (const [backUp, refusals] of [['term', byTerm] as const, ['one', byOne] as const]) {
      const s1 = createLeaderBench({ term: 8, log: LEADER, settings: { backUp } })
      const s2 = createFollowerBench({ id: 2, term: 7, log })
      expect(repair(s1, s2)).toBe(refusals)
      expect(s2.log).toBe(after)
    }
  })

  it.each([
    { name: 'c', log: '11144556666' },
    { name: 'd', log: '111445566677' },
  ])('($name) loses its extra entries when the leader appends a new one', ({ log }) => {
    const s1 = createLeaderBench({ term: 8, log: LEADER }).receive(buildClientRequest())
    const s2 = createFollowerBench({ id: 2, term: 7, log })
    repair(s1, s2)
    expect(s2.log).toBe(`${LEADER}8`)
  })

  it.each([
    { mine: '1144', theirs: '1122', from: 5, to: 3, why: 'PastTerm' },
    { mine: '1144', theirs: '1', from: 5, to: 2, why: 'LogEnds' },
    { mine: '1244', theirs: '1222', from: 5, to: 3, why: 'ToOwnTerm' },
    { mine: '1224', theirs: '1112', from: 5, to: 4, why: 'PastTerm' },
  ])('$theirs against the leader’s $mine: nextIndex $from → $to, $why', ({ mine, theirs, from, to, why }) => {
    const s1 = createLeaderBench({ term: 8, log: mine })
    const s2 = createFollowerBench({ id: 2, term: 7, log: theirs }).receive(newest(s1.wait(50_000)))
    s1.receive(...s2.sent('AppendEntriesReply'))
    expect(s1.factsOfKind('NextBackedUp')).toMatchObject([{ from, to, why }])
  })

  it('any two logs converge, and backing up by term never takes more refusals than by entry', () => {
    const logs = [
      '',
      '1',
      '11',
      '12',
      '112',
      '1123',
      '1233',
      '1222',
      '2',
      '22',
      '3333',
      '11111',
      '122333',
      '113',
    ]
    for (const mine of logs) {
      for (const theirs of logs.filter((other) => canCoexist(mine, other))) {
        const counts = (['term', 'one'] as const).map((backUp) => {
          const s1 = createLeaderBench({ term: 8, log: mine, settings: { backUp } }).receive(
            buildClientRequest(),
          )
          const s2 = createFollowerBench({ id: 2, term: 7, log: theirs })
          const count = repair(s1, s2)
          expect([backUp, mine, theirs, s2.log]).toEqual([backUp, mine, theirs, `${mine}8`])
          return count
        })
        expect(counts[0]).toBeLessThanOrEqual(counts[1] ?? 0)
      }
    }
  })
})

it('every AppendEntries carries the commit index, even with old entries (Figure 2)', () => {
  const bench = createLeaderBench({ term: 4, servers: 2 }).receive(
    buildClientRequest(1),
    buildClientRequest(2),
  )
  acknowledgeEntries(bench, 2)
  bench.peer(2).nextIndex = logIndex(1)
  expect(newest(bench.handle({ kind: 'Heartbeat' }))).toMatchObject({ prevLogIndex: 0, leaderCommit: 2 })
})

it('reports StillBehind when older entries displace a new command', () => {
  const bench = createLeaderBench({ term: 4, log: '11', servers: 2, settings: { maxEntries: 2 } })
  bench.peer(2).nextIndex = logIndex(1)
  bench.receive(buildClientRequest())
  expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ first: 1, last: 2, why: 'StillBehind' }])
})

it('only a leader sends heartbeats (§5.2)', () => {
  expect(createFollowerBench({ term: 4 }).handle({ kind: 'Heartbeat' }).effects).toEqual([])
})
