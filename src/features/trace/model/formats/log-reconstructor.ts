import type { RecordedLog, RecordedLogEntry } from '../events/parsed-line.ts'

/** What a trace line without log entries reports about a server. */
interface LogSummary {
  readonly node: string
  readonly lastIndex: number | undefined
  readonly term: number | undefined
  readonly isLeader: boolean
  /** The index up to which the line shows that the log matches the leader's, or 0. */
  readonly matchIndex: number
}

/** A log as the first index of each term, in ascending order. Term 0 stands for entries that are unknown. */
interface TermRanges {
  readonly ranges: readonly { readonly from: number; readonly term: number }[]
  readonly lastIndex: number
}

/** Longer stretches of entries are left unknown, so that a corrupt index cannot exhaust memory. */
const MAX_LISTED_ENTRIES = 2000

/**
 * Reconstructs logs for formats that record only the last index. It assumes that a leader appends entries of
 * its own term, and that a follower whose log changes has a prefix of its leader's log.
 */
export class LogReconstructor {
  private readonly logs = new Map<string, TermRanges>()
  /** The leader's log for each term. */
  private readonly leaders = new Map<number, TermRanges>()

  /** Updates a server's log and returns the changed suffix, `undefined` for no change, or `null` if it is unknown. */
  update({ node, lastIndex, term, isLeader, matchIndex }: LogSummary): RecordedLog | null | undefined {
    if (lastIndex === undefined || term === undefined) {
      this.logs.delete(node)
      return null
    }
    const old = this.logs.get(node)
    const log = { ranges: this.inferRanges(old, { node, lastIndex, term, isLeader, matchIndex }), lastIndex }
    this.logs.set(node, log)
    if (isLeader) this.leaders.set(term, log)
    if (old?.ranges === log.ranges && old.lastIndex === lastIndex) return undefined
    return findChangedSuffix(old, log)
  }

  /** Returns `count` entries after index `prev` from the log of the term's leader, or `null` if too many. */
  entriesSent(term: number, prev: number, count: number): RecordedLogEntry[] | null {
    return count > MAX_LISTED_ENTRIES ? null : listEntries(this.leaders.get(term)?.ranges ?? [], prev, count)
  }

  /** Returns the terms of a server's entries after a line. They are the same array if nothing suggests a change. */
  private inferRanges(
    old: TermRanges | undefined,
    { lastIndex, term, isLeader, matchIndex }: LogSummary & { lastIndex: number; term: number },
  ): TermRanges['ranges'] {
    const leader = this.leaders.get(term)
    if (old !== undefined && lastIndex > old.lastIndex) {
      // Without a leader, the first entries come from bootstrapping the cluster.
      const isBootstrap = leader === undefined && old.lastIndex === 0 && term <= 1
      return isLeader || isBootstrap ? extendWithTerm(old, term) : (leader?.ranges ?? [])
    }
    const ranges = old?.ranges ?? []
    if (isLeader || leader === undefined) return ranges
    const matched = Math.min(matchIndex, lastIndex, leader.lastIndex)
    return termAt(ranges, matched) === termAt(leader.ranges, matched) ? ranges : leader.ranges
  }
}

/** Returns the ranges of a log after entries of `term` are appended to it. */
function extendWithTerm({ ranges, lastIndex }: TermRanges, term: number): TermRanges['ranges'] {
  const kept = ranges.filter(({ from }) => from <= lastIndex)
  return kept.at(-1)?.term === term ? kept : [...kept, { from: lastIndex + 1, term }]
}

/** Lists the entries in which a log differs from `old`. Without `old`, or if they are too many, it gives only the end. */
function findChangedSuffix(old: TermRanges | undefined, { ranges, lastIndex }: TermRanges): RecordedLog {
  const onlyEnd = { from: lastIndex + 1, previousTerm: termAt(ranges, lastIndex), entries: [], length: 0 }
  if (old === undefined) return onlyEnd
  const lowest = Math.max(0, lastIndex - MAX_LISTED_ENTRIES)
  let same = Math.min(old.lastIndex, lastIndex)
  while (same > lowest && termAt(old.ranges, same) !== termAt(ranges, same)) same--
  if (same < lowest) return onlyEnd
  return { from: same + 1, entries: listEntries(ranges, same, lastIndex - same), length: lastIndex - same }
}

const termAt = (ranges: TermRanges['ranges'], index: number): number =>
  ranges.findLast(({ from }) => from <= index)?.term ?? 0

const listEntries = (ranges: TermRanges['ranges'], prev: number, length: number): RecordedLogEntry[] =>
  Array.from({ length }, (_, i) => ({ term: termAt(ranges, prev + 1 + i), command: null }))
