import { logIndex, type ServerId, type Term, term } from '../../../core/base/ids.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId } from './recorded-cluster.ts'

interface Promised {
  readonly index: number
  readonly term: number
  /** The leader that was told, and its term; `null` for what was on the disk at the start. */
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

  /** How much of a log the server must keep, unless a leader has other entries there. */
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

  /** Figure 2, "Persistent state": a server starts with everything that it had to write to its disk. */
  start({ kind, node, after }: TraceEvent): TraceRuleViolation | null {
    const last = this.last[node] ?? null
    const { log } = after
    const end = log.buffer[log.length - 1 - log.base]?.term ?? log.baseTerm
    const disk = { index: log.length, term: end, to: null, in: after.term }
    // If the line of the restart is missing, this one may have brought entries that are not written yet.
    this.last[node] = kind === 'start' ? disk : this.upTo(node, log)
    // In a later term, another leader may have replaced it.
    if (last?.to == null || last.in !== after.term || logMatchesAt(log, last.index, last.term)) return null
    return { kind: 'EntryForgotten', index: logIndex(last.index), term: term(last.term), leader: last.to }
  }
}
