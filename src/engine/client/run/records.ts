import { countWhile } from '../../../core/base/count-while.ts'
import { RunRecords } from '../../../core/simulation/records.ts'
import type { RecordDelta } from '../../protocol/protocol.ts'

/**
 * The page's mirror of what the worker has on record. It is changed in place, sixty times a second: whoever draws from it
 * looks at `version`.
 */
export class RecordCache extends RunRecords {
  /** Up to where the history is known, in µs. */
  knownTo = 0
  /** Rises with every change. */
  version = 0
  /** Rises when something that was known before is no longer so, or is another: nothing drawn of it may be kept. */
  rewrites = 0
  /** The number of the news that were taken last. */
  private number = 0
  /** The first event of which something may be missing here. */
  private upTo = 0

  lastDeltaNumber(): number {
    return this.number
  }

  applyDelta(delta: RecordDelta): void {
    const { from, changed } = delta
    if (from < this.upTo || changed.length > 0) this.rewrites++
    this.truncateFrom(from)
    for (const record of delta.messages) this.messages.push(record)
    for (const condition of delta.conditions) this.conditions.push(condition)
    for (const fact of delta.facts) this.facts.push(fact)
    for (const record of changed) {
      const index = this.indexOfMessage(record.serial)
      if (index >= 0) this.messages[index] = record
    }
    this.evictOldest()
    this.number = delta.number
    this.upTo = delta.upTo
    this.knownTo = delta.knownTo
    this.version++
  }

  /** Whether facts that were told by the time `events` events are over may be missing here. */
  lacksFactsUpTo(events: number): boolean {
    return this.upTo < events
  }

  /** How many facts are told by the time `events` events are over. */
  factsUpTo(events: number): number {
    return countWhile(this.facts, (fact) => fact.event < events)
  }
}
