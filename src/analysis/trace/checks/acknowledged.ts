import { logIndex, type ServerId, type Term, term } from '../../../core/base/ids.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId } from './recorded-cluster.ts'

interface Promised {
  readonly index: number
  readonly term: number
  /** The leader that received the acknowledgment, or `null` for entries loaded from disk at startup. */
  readonly to: ServerId | null
  readonly in: Term
}

/**
 * Tracks the last entry that each server has acknowledged to a leader. Leaders rely on such entries, so
 * neither a crash nor a delayed message may remove them. Unacknowledged entries may be lost in an unlogged
 * crash.
 */
export class AcknowledgedEntryTracker {
  private readonly last: (Promised | null)[] = []

  /**
   * Returns the server's last acknowledged entry, or `null` if there is none or `log` no longer contains it.
   */
  upTo(node: number, log: TraceServerState['log']): Promised | null {
    const last = this.last[node] ?? null
    return last !== null && logMatchesAt(log, last.index, last.term) ? last : null
  }

  add({ node, peer, after }: TraceEvent, request: TraceMessage & { kind: 'AppendEntries' }): void {
    const { prev, entries } = request
    if (prev === null) return
    const index = prev.index + entries.length
    const entryTerm = (entries.at(-1) ?? prev).term
    if (index === 0 || !logMatchesAt(after.log, index, entryTerm)) return
    const known = this.upTo(node, after.log)
    if (known !== null && known.index > index) return
    this.last[node] = { index, term: entryTerm, to: nodeIndexToServerId(peer), in: term(request.term) }
  }

  /** Reports an acknowledged entry that did not survive a restart (Raft Figure 2, "Persistent state"). */
  start({ kind, node, after }: TraceEvent): TraceRuleViolation | null {
    const last = this.last[node] ?? null
    const { log } = after
    const end = log.buffer[log.length - 1 - log.base]?.term ?? log.baseTerm
    const disk = { index: log.length, term: end, to: null, in: after.term }
    // If the restart was not logged, this event may have added entries that are not yet durable.
    this.last[node] = kind === 'start' ? disk : this.upTo(node, log)
    // The leader of a later term may legitimately have replaced the entry.
    if (last?.to == null || last.in !== after.term || logMatchesAt(log, last.index, last.term)) return null
    return { kind: 'EntryForgotten', index: logIndex(last.index), term: term(last.term), leader: last.to }
  }
}
