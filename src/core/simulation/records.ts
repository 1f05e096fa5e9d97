import { countWhile } from '../base/count-while.ts'
import type { ServerId } from '../base/ids.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from './columns.ts'

/**
 * The number of message records, and of fact records, kept after eviction. Each list may grow to twice this
 * size.
 */
export const MIN_RETAINED_RECORDS = 20_000
/** Status changes are rare, so their retention limit is lower by this factor. */
const MESSAGES_PER_STATUS_CHANGE = 8

/** A sliding window of a run's messages, facts and server status changes, each in event order. */
export class RunRecords {
  readonly messages: MessageRecord[] = []
  readonly facts: FactRecord[] = []
  /** The initial status of every server, followed by each change. */
  readonly conditions: ServerStatusChange[] = []
  /** The index of the first event from which no record is missing. */
  complete = 0
  /** The number of records that have been evicted. */
  readonly evicted = { messages: 0, facts: 0 }
  private readonly minRetained: number

  constructor(minRetained = MIN_RETAINED_RECORDS) {
    this.minRetained = minRetained
  }

  /** Whether the records are close to the size that triggers eviction. */
  get isFull(): boolean {
    return Math.max(this.messages.length, this.facts.length) >= 1.8 * this.minRetained
  }

  message(serial: number): MessageRecord | undefined {
    return this.messages[this.indexOfMessage(serial)]
  }

  /** Returns the index of a message in `messages`, or -1 if it is not there. */
  protected indexOfMessage(serial: number): number {
    const { messages } = this
    // Fast path: serial numbers are usually consecutive.
    const last = messages.length - 1
    const index = last - ((messages[last]?.serial ?? 0) - serial)
    if (messages[index]?.serial === serial) return index
    const found = countWhile(messages, (record) => record.serial < serial)
    return messages[found]?.serial === serial ? found : -1
  }

  /** Removes the records of `event` and all later events. */
  protected truncateFrom(event: number): void {
    const isLeft = (record: { readonly event: number }) => record.event < event
    for (const list of [this.messages, this.facts, this.conditions])
      list.length = countWhile<{ readonly event: number }>(list, isLeft)
  }

  /** Trims each list that has outgrown its limit. */
  protected evictOldest(): void {
    const { evicted, minRetained } = this
    evicted.messages += this.evictFrom(this.messages, minRetained).length
    evicted.facts += this.evictFrom(this.facts, minRetained).length
    // Keep each server's last evicted status, since it still applies at the start of the window.
    const holding = new Map<ServerId, ServerStatusChange>()
    for (const condition of this.evictFrom(this.conditions, minRetained / MESSAGES_PER_STATUS_CHANGE))
      holding.set(condition.server, condition)
    if (holding.size > 0) this.conditions.unshift(...[...holding.values()].sort((a, b) => a.event - b.event))
  }

  /** Trims a list to `minRetained` items once it reaches twice that size. Returns the removed items. */
  private evictFrom<T extends { readonly event: number }>(list: T[], minRetained: number): readonly T[] {
    if (list.length < 2 * minRetained) return NONE
    const first = list.splice(0, list.length - minRetained)
    this.complete = Math.max(this.complete, (first.at(-1)?.event ?? -1) + 1)
    return first
  }
}

const NONE: readonly never[] = []
