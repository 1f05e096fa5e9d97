import { countWhile } from '../base/count-while.ts'
import type { ServerId } from '../base/ids.ts'
import type { FactRecord, MessageRecord, ServerStatusChange } from './columns.ts'

/** So many of the latest messages and facts are kept at least, and at most twice as many. */
export const MIN_RETAINED_RECORDS = 20_000
/** Of the changes of servers' conditions, which are few, one to so many messages. */
const MESSAGES_PER_STATUS_CHANGE = 8

/** What is on record of a run, in the order of events. Of a long run it is the latest part. */
export class RunRecords {
  readonly messages: MessageRecord[] = []
  readonly facts: FactRecord[] = []
  /** Each change of a server's condition, and at first how all of them were. */
  readonly conditions: ServerStatusChange[] = []
  /** From this event on, everything is here. */
  complete = 0
  /** How many messages and facts were here once and have been forgotten. */
  readonly forgotten = { messages: 0, facts: 0 }
  private readonly minRetained: number

  constructor(minRetained = MIN_RETAINED_RECORDS) {
    this.minRetained = minRetained
  }

  /** With much more, the oldest of it will be forgotten. */
  get isFull(): boolean {
    return Math.max(this.messages.length, this.facts.length) >= 1.8 * this.minRetained
  }

  message(serial: number): MessageRecord | undefined {
    return this.messages[this.indexOfMessage(serial)]
  }

  /** Where a message's record is; −1 if it is not here. */
  protected indexOfMessage(serial: number): number {
    const { messages } = this
    // Mostly there are no gaps between the serials.
    const last = messages.length - 1
    const index = last - ((messages[last]?.serial ?? 0) - serial)
    if (messages[index]?.serial === serial) return index
    const found = countWhile(messages, (record) => record.serial < serial)
    return messages[found]?.serial === serial ? found : -1
  }

  /** Takes away what was recorded of an event and of later ones. */
  protected truncateFrom(event: number): void {
    const isLeft = (record: { readonly event: number }) => record.event < event
    for (const list of [this.messages, this.facts, this.conditions])
      list.length = countWhile<{ readonly event: number }>(list, isLeft)
  }

  /** Forgets the oldest where there is too much. */
  protected evictOldest(): void {
    const { forgotten, minRetained } = this
    forgotten.messages += this.evictFrom(this.messages, minRetained).length
    forgotten.facts += this.evictFrom(this.facts, minRetained).length
    // What held for a server when others were forgotten is kept, however old it is.
    const holding = new Map<ServerId, ServerStatusChange>()
    for (const condition of this.evictFrom(this.conditions, minRetained / MESSAGES_PER_STATUS_CHANGE))
      holding.set(condition.server, condition)
    if (holding.size > 0) this.conditions.unshift(...[...holding.values()].sort((a, b) => a.event - b.event))
  }

  /** Takes the oldest off a list that has grown to twice of what is to be kept. */
  private evictFrom<T extends { readonly event: number }>(list: T[], minRetained: number): readonly T[] {
    if (list.length < 2 * minRetained) return NONE
    const first = list.splice(0, list.length - minRetained)
    this.complete = Math.max(this.complete, (first.at(-1)?.event ?? -1) + 1)
    return first
  }
}

const NONE: readonly never[] = []
