import { countLeadingMatches } from '#core/base/count-while.ts'
import { RunRecords } from '#core/simulation/history/records.ts'
import type { RunRecordsDelta } from '../../protocol/protocol.ts'

/**
 * The main thread's copy of the messages, facts and server status changes that the worker has recorded. It is
 * mutated in place, so check `version` to detect changes.
 */
export class RunRecordsCache extends RunRecords {
  /** How far the run has been simulated, in µs. */
  knownTo = 0
  /** Incremented on every update. */
  version = 0
  /** Incremented when existing records are changed or removed, which invalidates anything cached from them. */
  rewriteCount = 0
  /** Incremented when records are removed from the end, or all replaced. */
  truncationCount = 0
  /** The sequence number of the last `RunRecordsDelta` received from the worker. */
  private deltaNumber = 0
  /** The index of the first event whose records may not have arrived from the worker yet. */
  private upTo = 0

  lastDeltaNumber(): number {
    return this.deltaNumber
  }

  applyDelta(delta: RunRecordsDelta): void {
    const { from, changed } = delta
    if (from < this.upTo || changed.length > 0) this.rewriteCount++
    if (from < this.upTo) this.truncationCount++
    if (from < this.upTo) this.copyLists()
    this.truncateFrom(from)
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
    this.upTo = delta.upTo
    this.knownTo = delta.knownTo
    this.version++
  }

  /** Leaves the current lists to the playback moments that are still being drawn, before records are removed. */
  private copyLists(): void {
    this.messages = this.messages.slice()
    this.facts = this.facts.slice()
  }

  /**
   * Whether the cache has yet to receive some of the facts about the run's first events, up to the given
   * count.
   */
  lacksFactsUpTo(eventCount: number): boolean {
    return this.upTo < eventCount
  }

  /** Counts the cached facts that precede the given event index. */
  factsUpTo(eventCount: number): number {
    return countLeadingMatches(this.facts, (fact) => fact.event < eventCount)
  }
}
