// The traces of etcd/raft and CCF record only the last index of a server's log, but the checker needs the term of each
// entry. This file infers those terms. It assumes that a leader appends entries of its own term, and that a follower
// whose log changes has a prefix of its leader's log.
//
// For example, if the last index of the leader of term 2 goes from 3 to 5, its entries 4 and 5 have term 2. If a
// follower in term 2 then reaches index 4, it has that leader's first four entries.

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

/** A stretch of entries with the same term. It begins at index `from`, and ends where the next range begins. */
interface TermRange {
  readonly from: number
  readonly term: number
}

/** The terms of a log's entries. */
interface LogTerms {
  /** In ascending order. Entries before the first range have an unknown term. */
  readonly ranges: readonly TermRange[]
  readonly lastIndex: number
}

const UNKNOWN_TERM = 0

/** Longer stretches of entries are left unknown, so that a corrupt index cannot exhaust memory. */
const MAX_LISTED_ENTRIES = 2000

/** Tracks the log of every server of one trace, whose lines it must be given in order. */
export class LogReconstructor {
  private readonly logs = new Map<string, LogTerms>()
  /** The leader's log for each term. */
  private readonly leaderLogs = new Map<number, LogTerms>()

  /**
   * Updates a server's log, and returns the `log` field of the line's state:
   * - the suffix that has changed,
   * - `undefined` if the log is unchanged, or
   * - `null` if the log is unknown, because the line lacks the last index or the term.
   */
  update({ node, lastIndex, term, isLeader, matchIndex }: LogSummary): RecordedLog | null | undefined {
    if (lastIndex === undefined || term === undefined) {
      this.logs.delete(node)
      return null
    }
    const old = this.logs.get(node)
    const log = { ranges: this.inferRanges(old, { node, lastIndex, term, isLeader, matchIndex }), lastIndex }
    this.logs.set(node, log)
    if (isLeader) this.leaderLogs.set(term, log)
    if (old?.ranges === log.ranges && old.lastIndex === lastIndex) return undefined
    return findChangedSuffix(old, log)
  }

  /** Returns `count` entries after index `prev` from the log of the term's leader, or `null` if too many. */
  entriesSent(term: number, prev: number, count: number): RecordedLogEntry[] | null {
    return count > MAX_LISTED_ENTRIES
      ? null
      : listEntries(this.leaderLogs.get(term)?.ranges ?? [], prev, count)
  }

  /** Returns the ranges of a server's log after a line. Returns `old.ranges` itself if nothing suggests a change. */
  private inferRanges(
    old: LogTerms | undefined,
    { lastIndex, term, isLeader, matchIndex }: LogSummary & { lastIndex: number; term: number },
  ): readonly TermRange[] {
    const leaderLog = this.leaderLogs.get(term)
    const hasGrown = old !== undefined && lastIndex > old.lastIndex
    if (hasGrown) {
      // Without a leader, the first entries come from bootstrapping the cluster.
      const isBootstrap = leaderLog === undefined && old.lastIndex === 0 && term <= 1
      if (isLeader || isBootstrap) return extendWithTerm(old, term)
      // A follower has copied its leader's log. If that has not been seen, there are no ranges: every term is unknown.
      return leaderLog?.ranges ?? []
    }
    const ranges = old?.ranges ?? []
    if (isLeader || leaderLog === undefined) return ranges
    // A follower can replace entries without its log growing. It has done so if it now matches the leader at an index
    // where their terms differed.
    const lastMatch = Math.min(matchIndex, lastIndex, leaderLog.lastIndex)
    return termAt(ranges, lastMatch) === termAt(leaderLog.ranges, lastMatch) ? ranges : leaderLog.ranges
  }
}

/** Returns the ranges of a log after entries of `term` are appended to it. */
function extendWithTerm({ ranges, lastIndex }: LogTerms, term: number): readonly TermRange[] {
  const kept = ranges.filter(({ from }) => from <= lastIndex)
  return kept.at(-1)?.term === term ? kept : [...kept, { from: lastIndex + 1, term }]
}

/**
 * Lists the entries in which a log differs from `old`. If there is no `old`, or the log has grown by too many entries
 * to list, returns a log of which only the last index and term are known.
 */
function findChangedSuffix(old: LogTerms | undefined, { ranges, lastIndex }: LogTerms): RecordedLog {
  // An empty suffix. Giving `previousTerm` marks the entries before it as unknown, except for the last one's term.
  const logWithUnknownEntries = {
    from: lastIndex + 1,
    previousTerm: termAt(ranges, lastIndex),
    entries: [],
    length: 0,
  }
  if (old === undefined) return logWithUnknownEntries
  const searchLimit = Math.max(0, lastIndex - MAX_LISTED_ENTRIES)
  let lastCommonIndex = Math.min(old.lastIndex, lastIndex)
  if (lastCommonIndex < searchLimit) return logWithUnknownEntries
  while (
    lastCommonIndex > searchLimit &&
    termAt(old.ranges, lastCommonIndex) !== termAt(ranges, lastCommonIndex)
  )
    lastCommonIndex--
  return {
    from: lastCommonIndex + 1,
    entries: listEntries(ranges, lastCommonIndex, lastIndex - lastCommonIndex),
    length: lastIndex - lastCommonIndex,
  }
}

const termAt = (ranges: readonly TermRange[], index: number): number =>
  ranges.findLast(({ from }) => from <= index)?.term ?? UNKNOWN_TERM

const listEntries = (ranges: readonly TermRange[], prev: number, length: number): RecordedLogEntry[] =>
  Array.from({ length }, (_, i) => ({ term: termAt(ranges, prev + 1 + i), command: null }))
