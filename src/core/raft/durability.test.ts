import { describe, expect, it } from 'vitest'
import { logIndex, term } from '../base/ids.ts'
import { acknowledgeEntries } from './testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  buildRequestVoteReply,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
  type TestServerOptions,
} from './testing/server-test-bench.ts'

/** A leader that has sent one entry and is still writing it to disk. */
function slow(start: TestServerOptions = {}): ServerTestBench {
  const bench = createLeaderBench({ term: 4, ...start })
  bench.slowDisk = true
  return bench.receive(buildClientRequest())
}

function written(
  bench: ServerTestBench,
  upTo: number,
  logVersion = bench.server.logVersion,
): ServerTestBench {
  return bench.handle({ kind: 'Written', term: bench.server.currentTerm, upTo: logIndex(upTo), logVersion })
}

describe('an entry counts for the leader itself once it is on its own disk (Thesis §10.2.1)', () => {
  it.each([
    { servers: 1, acks: [], own: true, why: 'alone, its disk decides' },
    { servers: 2, acks: [2], own: true, why: 'of two, both' },
    { servers: 3, acks: [2], own: true, why: 'of three, its disk and one more' },
    { servers: 3, acks: [2, 3], own: false, why: 'of three, the two others' },
    { servers: 4, acks: [2, 3], own: true, why: 'of four, its disk and two more' },
    { servers: 5, acks: [2, 3, 4], own: false, why: 'of five, three others' },
  ])('$servers servers: $why', ({ servers, acks, own }) => {
    const bench = slow({ servers })
    for (const id of acks) {
      expect(bench.server.commitIndex).toBe(0)
      acknowledgeEntries(bench, id)
    }
    expect(bench.server.commitIndex).toBe(own ? 0 : 1)
    written(bench, 1)
    expect(bench.server.commitIndex).toBe(1)
    const holders = own ? [1, ...acks] : acks
    expect(bench.factsOfKind('Committed')).toMatchObject([{ storedOn: holders }])
    expect(bench.sent('ClientReply')).toHaveLength(1)
  })

  it('commits only up to the written index', () => {
    const bench = slow({ servers: 1 }).receive(buildClientRequest(2), buildClientRequest(3))
    expect(written(bench, 2).server.commitIndex).toBe(2)
    expect(written(bench, 3).server.commitIndex).toBe(3)
    expect(bench.factsOfKind('WriteDone')).toMatchObject([{ upTo: 2 }, { upTo: 3 }])
  })

  it('writing an entry from an earlier term commits nothing (§5.4.2)', () => {
    const bench = createLeaderBench({ term: 4, log: '12', servers: 2 })
    acknowledgeEntries(bench, 2, 2)
    bench.server.durableIndex = logIndex(1)
    expect(written(bench, 2).server.commitIndex).toBe(0)
  })

  it('out-of-order completions never lower durableIndex', () => {
    const bench = slow({ servers: 1 }).receive(buildClientRequest(2))
    written(written(bench, 2), 1)
    expect(bench.server).toMatchObject({ durableIndex: 2, commitIndex: 2 })
  })

  it('also applies to a new leader’s no-op (§8)', () => {
    const bench = createFollowerBench({ servers: 1, settings: { noOp: true } })
    bench.slowDisk = true
    bench.handle({ kind: 'ElectionTimeout' })
    expect(bench.server).toMatchObject({ role: 'candidate', commitIndex: 0 })
    expect(written(bench, 0).server).toMatchObject({ role: 'leader', commitIndex: 0 })
    expect(written(bench, 1).server.commitIndex).toBe(1)
  })
})

describe('a completed write covers only the entries that it wrote (Thesis §10.2.1)', () => {
  /** A follower whose entries 3 and 4 have been replaced in memory but not yet on disk. */
  function overwritten(): ServerTestBench {
    const bench = createFollowerBench({ term: 4, log: '1122' })
    bench.slowDisk = true
    return bench.receive(buildAppendEntries({ from: 3, term: 4, log: '1133', prev: 2 }))
  }

  it('truncation lowers durableIndex', () => {
    expect(overwritten().server.durableIndex).toBe(2)
  })

  it('ignores a write that started before the truncation', () => {
    const bench = overwritten()
    written(bench, 4, bench.server.logVersion - 1)
    expect(bench.server.durableIndex).toBe(2)
    expect(bench.factsOfKind('WriteDone')).toEqual([])
    expect(written(bench, 4).server.durableIndex).toBe(4)
  })

  it('still ignores that write after becoming leader', () => {
    const bench = overwritten()
    const { logVersion } = bench.server
    bench
      .handle({ kind: 'ElectionTimeout' })
      .handle({ kind: 'Written', term: bench.server.currentTerm, upTo: logIndex(2), logVersion })
      .receive(buildRequestVoteReply({ from: 2, term: 5 }))
      .receive(buildClientRequest())
    acknowledgeEntries(bench, 2)
    expect(written(bench, 4, logVersion - 1).server.commitIndex).toBe(0)
    expect(written(bench, 4, logVersion).server.commitIndex).toBe(0)
    expect(written(bench, 5, logVersion).server.commitIndex).toBe(5)
  })

  it('appending leaves durableIndex and logVersion unchanged', () => {
    const bench = createFollowerBench({ term: 4, log: '11' })
    bench.slowDisk = true
    const { logVersion } = bench.server
    bench.receive(buildAppendEntries({ term: 4, log: '1122', prev: 2 }))
    expect(bench.server).toMatchObject({ durableIndex: 2, logVersion })
  })

  it('a completed write commits nothing on a follower', () => {
    const bench = written(overwritten(), 4)
    expect(bench.server).toMatchObject({ durableIndex: 4, commitIndex: 0 })
  })
})

it('a finished write commits nothing on a deposed leader (§5.4.2)', () => {
  const bench = createLeaderBench({ term: 4, log: '12' })
  acknowledgeEntries(bench, 2, 2) // of an earlier term, so it commits nothing
  bench.slowDisk = true
  bench.receive(buildAppendEntries({ from: 3, term: 5, log: '15', prev: 1 }))
  expect(written(bench, 2).server).toMatchObject({ durableIndex: 2, commitIndex: 0 })
})

describe('a candidate’s own vote counts once it is on its disk (Figure 2)', () => {
  function newCandidate(): ServerTestBench {
    const bench = createFollowerBench({ term: 1 })
    bench.slowDisk = true
    return bench.handle({ kind: 'ElectionTimeout' })
  }
  const writtenOf = (bench: ServerTestBench, of: number): ServerTestBench =>
    bench.handle({ kind: 'Written', term: term(of), upTo: logIndex(0), logVersion: bench.server.logVersion })

  it('does not win with one other vote until the write completes', () => {
    const bench = newCandidate().receive(buildRequestVoteReply({ from: 2, term: 2 }))
    expect(bench.server.role).toBe('candidate')
    expect(writtenOf(bench, 2).server.role).toBe('leader')
    expect(bench.factsOfKind('OwnVoteWritten')).toMatchObject([{ term: 2, votes: 2, needed: 2 }])
  })

  it('ignores the write from an earlier election', () => {
    const bench = newCandidate()
      .handle({ kind: 'ElectionTimeout' })
      .receive(buildRequestVoteReply({ from: 2, term: 3 }))
    expect(writtenOf(bench, 2).server.role).toBe('candidate')
    expect(bench.factsOfKind('OwnVoteWritten')).toEqual([])
    expect(writtenOf(bench, 3).server.role).toBe('leader')
  })

  it('emits OwnVoteWritten once', () => {
    const bench = writtenOf(writtenOf(newCandidate(), 2), 2)
    expect(bench.factsOfKind('OwnVoteWritten')).toMatchObject([{ votes: 1, needed: 2 }])
  })
})
