import { countLeadingMatches } from '#core/base/count-while.ts'
import { RunRecords } from '#core/simulation/history/records.ts'
import type { RunRecordsDelta } from '../../protocol/protocol.ts'

/**
 * The page's copy of what the worker has recorded about a run: messages, server status changes and facts. The worker
 * sends them in numbered updates, or deltas. The cache is mutated in place, so check `version` to detect changes.
 */
export class RunRecordsCache extends RunRecords {
  /** How far the run has been simulated, in µs. */
  simulatedTo = 0
  /** Incremented on every update, even one that only appends records. */
  version = 0
  /**
   * Incremented when a record is changed or replaced, but not when the oldest are evicted. Indexes of the records,
   * such as the timeline's, must then be rebuilt.
   */
  rewriteCount = 0
  /**
   * Incremented when the records from some event on are discarded, as after an edit. The playback schedule must then
   * be rebuilt.
   */
  truncationCount = 0
  /** The sequence number of the last `RunRecordsDelta` received from the worker. */
  private deltaNumber = 0
  /** The index of the first event whose records may not have arrived from the worker yet. */
  private firstMissingEvent = 0

  /** Returns the number to send with the next request, so that the worker knows which records the page has. */
  lastDeltaNumber(): number {
    return this.deltaNumber
  }

  /** Replaces the end of the records with the delta's, updates changed messages, and evicts the oldest records. */
  applyDelta(delta: RunRecordsDelta): void {
    const { firstEvent, endEvent, simulatedTo, changed } = delta
    const isTruncating = firstEvent < this.firstMissingEvent
    if (isTruncating || changed.length > 0) this.rewriteCount++
    if (isTruncating) {
      this.truncationCount++
      this.copyLists()
    }
    this.truncateFrom(firstEvent)
    for (const record of delta.messages) this.messages.push(record)
    for (const change of delta.statusChanges) this.statusChanges.push(change)
    for (const fact of delta.facts) this.facts.push(fact)
    for (const record of changed) {
      const index = this.indexOfMessage(record.serial)
      if (index >= 0) this.messages[index] = record
    }
    if (this.isOverfull) this.copyLists()
    this.evictOldest()
    this.deltaNumber = delta.number
    this.firstMissingEvent = endEvent
    this.simulatedTo = simulatedTo
    this.version++
  }

  /**
   * Copies the lists of messages and facts before any are removed. What is on screen may still be drawn from the old
   * lists, and refer to their elements by index.
   */
  private copyLists(): void {
    this.messages = this.messages.slice()
    this.facts = this.facts.slice()
  }

  /** Whether some facts of the run's first `eventCount` events have yet to arrive. */
  lacksFactsUpTo(eventCount: number): boolean {
    return this.firstMissingEvent < eventCount
  }

  /** Counts the cached facts that precede the given event index. */
  factsUpTo(eventCount: number): number {
    return countLeadingMatches(this.facts, (fact) => fact.event < eventCount)
  }
}
