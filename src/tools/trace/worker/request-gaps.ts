import { findTermAt } from '#core/raft/model/log.ts'
import { indexOfLastNewEntry } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type LogGap, measureLogGap } from '#core/simulation/observations/log-gaps.ts'
import type { TraceReplay } from '../model/replay/replay.ts'

/**
 * Supplies `MessageRecord.gap` and the annotation `catchUp` for a trace, as far as it shows the logs. Pass it the
 * messages in sending order.
 */
export class RequestGaps {
  private readonly replay: TraceReplay
  /** By link and term, the leader's last index when a request last failed to extend the follower's log. */
  private readonly missedUpTo = new Map<string, number>()
  /** By the event in which a request with a gap arrives, the last index that its recipient had missed. */
  private readonly arrivals = new Map<number, number>()

  constructor(replay: TraceReplay) {
    this.replay = replay
  }

  measure({ serial, message, lossReason }: InFlightMessage): LogGap | null {
    const isSnapshot = message.kind === 'InstallSnapshot'
    const traced = this.replay.messages[serial]
    if (traced === undefined || (!isSnapshot && message.kind !== 'AppendEntries')) return null
    const { events } = this.replay.timeline
    const [leaderLog, log] = [events[traced.sendEvent]?.after.log, events[traced.arrivalEvent]?.before.log]
    const last = isSnapshot ? message.lastIncludedIndex : indexOfLastNewEntry(message)
    const named = isSnapshot
      ? []
      : [{ index: message.prevLogIndex, term: message.prevLogTerm }, ...message.entries]
    // A term that the trace does not show is 0.
    const conflict =
      log && named.find(({ index, term }) => term > 0 && (findTermAt(log, index) || term) !== term)

    const link = `${message.from} ${message.to} ${message.term}`
    const fails = lossReason || isSnapshot || conflict || (log && message.prevLogIndex > log.length)
    if (fails) this.missedUpTo.set(link, Math.max(last, leaderLog?.length ?? 0))
    if (!log) return null
    const lastMatch = conflict ? conflict.index - 1 : log.length
    const missedUpTo = this.missedUpTo.get(link) ?? 0
    if (!isSnapshot && lastMatch >= Math.min(last, missedUpTo)) return null
    this.arrivals.set(traced.arrivalEvent, missedUpTo)
    return leaderLog
      ? measureLogGap(leaderLog, log)
      : { missing: last - lastMatch, conflicting: log.length - lastMatch }
  }

  /** Returns the facts of an event, marking an append of entries that the follower had missed. Call it once per event. */
  markCatchUp(event: number, facts: readonly Fact[]): readonly Fact[] {
    const missedUpTo = this.arrivals.get(event)
    if (missedUpTo === undefined) return facts
    this.arrivals.delete(event)
    return facts.map((fact) =>
      fact.kind === 'EntriesAppended'
        ? { ...fact, catchUp: fact.last < missedUpTo ? 'partial' : 'complete' }
        : fact,
    )
  }
}
