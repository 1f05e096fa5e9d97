import type { RecordedEntryId, RecordedLog, RecordedLogEntry } from '../parsed-line.ts'

/** What a trace line without log entries reports: the server's last log index, current term and role. */
export interface LastLogIndexReport {
  readonly node: string
  readonly last: number
  readonly term: number
  readonly isLeader: boolean
}

/**
 * Reconstructs logs for formats that record only the last index. It assumes that a leader appends entries of
 * its own term and that followers copy their leader's entries.
 */
export class LogReconstructor {
  private readonly logs = new Map<string, RecordedLogEntry[]>()
  /** The leader's log for each term. */
  private readonly leaders = new Map<number, RecordedLogEntry[]>()

  /** Updates a server's log and returns the change, or `{}` if there is none. */
  after({ node, last, term, isLeader }: LastLogIndexReport): {
    log?: RecordedLog
    snapshot?: RecordedEntryId
  } {
    const known = this.logs.get(node)
    const log = known ?? []
    this.logs.set(node, log)
    if (isLeader) this.leaders.set(term, log)
    if (known === undefined && last > 0) {
      // Entries that predate the trace are unknown.
      for (let i = 0; i < last; i++) log.push(UNKNOWN)
      return { log: { from: last + 1, entries: [] }, snapshot: { index: last, term: 0 } }
    }
    if (log.length === last) return {}
    const from = Math.min(log.length, last) + 1
    log.length = from - 1
    const leader = isLeader ? undefined : this.leaders.get(term)
    for (let index = from; index <= last; index++) log.push(leader?.[index - 1] ?? entryOf(term))
    return { log: { from, entries: log.slice(from - 1) } }
  }

  /** Replaces conflicting entries with the leader's, up to the index that the follower acknowledged. */
  agree(node: string, term: number, upTo: number): { log?: RecordedLog } {
    const log = this.logs.get(node)
    const leader = this.leaders.get(term)
    if (log === undefined || leader === undefined || log === leader) return {}
    let first = Math.min(upTo, log.length, leader.length)
    while (first > 0 && log[first - 1]?.term !== leader[first - 1]?.term) first--
    if (first === Math.min(upTo, log.length, leader.length)) return {}
    for (let i = first; i < Math.min(upTo, leader.length); i++) log[i] = leader[i] as RecordedLogEntry
    return { log: { from: first + 1, entries: log.slice(first) } }
  }

  /** Returns `count` entries after index `prev` from the log of the term's leader. */
  sent(term: number, prev: number, count: number): RecordedLogEntry[] {
    const leader = this.leaders.get(term)
    return Array.from({ length: count }, (_, i) => leader?.[prev + i] ?? entryOf(term))
  }
}

const UNKNOWN: RecordedLogEntry = { term: 0, command: null }
const entryOf = (term: number): RecordedLogEntry => ({ term, command: null })
