import { describe, expect, it } from 'vitest'
import { logIndex, serverId } from '../base/ids.ts'
import { InvariantViolationError } from './model/effects.ts'
import { setCommitIndex } from './replication/commit.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  createFollowerBench,
  createLeaderBench,
} from './testing/server-test-bench.ts'

function impossible(act: () => void): InvariantViolationError {
  try {
    act()
  } catch (error) {
    if (error instanceof InvariantViolationError) return error
    throw error
  }
  throw new Error('nothing was thrown')
}

describe('invariant violations throw (Figure 3)', () => {
  it('two leaders of one term: Election Safety', () => {
    const bench = createLeaderBench({ term: 4 })
    const { invariant, server } = impossible(() => bench.receive(buildAppendEntries({ from: 3, term: 4 })))
    expect(invariant).toEqual({ kind: 'TwoLeaders', term: 4, other: 3 })
    expect(server.id).toBe(1)
  })

  it('a committed entry that would be erased: Leader Completeness', () => {
    const bench = createFollowerBench({ term: 4, log: '1122' })
    bench.receive(buildAppendEntries({ term: 4, log: '1122', prev: 4, leaderCommit: 3 }))
    const { invariant } = impossible(() =>
      bench.receive(buildAppendEntries({ from: 3, term: 5, log: '113', prev: 2 })),
    )
    expect(invariant).toEqual({ kind: 'ErasesCommitted', index: 3, commitIndex: 3, leader: 3 })
    expect(bench.log).toBe('1122')
  })

  it('a reply that acknowledges more entries than the leader has: Leader Append-Only', () => {
    const bench = createLeaderBench({ term: 4, log: '11' })
    const request = buildAppendEntries({ from: 1, term: 4, log: '111', prev: 2 })
    const answer = { ...buildAppendEntriesReply(request), from: serverId(2) }
    const { invariant } = impossible(() => bench.receive(answer))
    expect(invariant).toEqual({ kind: 'AcknowledgedPastLog', follower: 2, acknowledged: 3, lastIndex: 2 })
  })

  it('erasing the first uncommitted entry is allowed', () => {
    const bench = createFollowerBench({ term: 4, log: '1122' })
    bench.receive(buildAppendEntries({ term: 4, log: '1122', prev: 4, leaderCommit: 3 }))
    bench.receive(buildAppendEntries({ from: 3, term: 5, log: '1123', prev: 3 }))
    expect(bench.log).toBe('1123')
    expect(bench.server.commitIndex).toBe(logIndex(3))
  })
})

describe('guards that are unreachable in a correct server', () => {
  it('a decreasing commitIndex', () => {
    const bench = createFollowerBench({ term: 4, log: '1122' })
    setCommitIndex(bench.server, logIndex(3))
    const { invariant } = impossible(() => setCommitIndex(bench.server, logIndex(2)))
    expect(invariant).toEqual({ kind: 'CommitMovesBack', from: 3, to: 2 })
    expect(bench.server.commitIndex).toBe(3)
  })
})
