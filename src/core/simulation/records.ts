import { countWhile } from '../base/count-while.ts'
import type { ServerId } from '../base/ids.ts'
import type { Condition, FactRecord, MessageRecord } from './columns.ts'

/** So many of the latest messages and facts are kept at least, and at most twice as many. */
export const RECORDS = 20_000
/** Of the changes of servers' conditions, which are few, one to so many messages. */
const CONDITIONS = 8

/** What is on record of a run, in the order of events. Of a long run it is the latest part. */
export class Records {
  readonly messages: MessageRecord[] = []
  readonly facts: FactRecord[] = []
  /** Each change of a server's condition, and at first how all of them were. */
  readonly conditions: Condition[] = []
  /** From this event on, everything is here. */
  complete = 0
  /** How many messages and facts were here once and have been forgotten. */
  readonly forgotten = { messages: 0, facts: 0 }
  private readonly kept: number

  constructor(kept = RECORDS) {
    this.kept = kept
  }

  /** With much more, the oldest of it will be forgotten. */
  get isFull(): boolean {
    return Math.max(this.messages.length, this.facts.length) >= 1.8 * this.kept
  }

  message(serial: number): MessageRecord | undefined {
    return this.messages[this.placeOf(serial)]
  }

  /** Where a message's record is; −1 if it is not here. */
  protected placeOf(serial: number): number {
    const { messages } = this
    // Mostly there are no gaps between the serials.
    const last = messages.length - 1
    const place = last - ((messages[last]?.serial ?? 0) - serial)
    if (messages[place]?.serial === serial) return place
    const found = countWhile(messages, (record) => record.serial < serial)
    return messages[found]?.serial === serial ? found : -1
  }

  /** Takes away what was recorded of an event and of later ones. */
  protected cutTo(event: number): void {
    const isLeft = (record: { readonly event: number }) => record.event < event
    for (const list of [this.messages, this.facts, this.conditions])
      list.length = countWhile<{ readonly event: number }>(list, isLeft)
  }

  /** Forgets the oldest where there is too much. */
  protected forget(): void {
    const { forgotten, kept } = this
    forgotten.messages += this.forgetFirst(this.messages, kept).length
    forgotten.facts += this.forgetFirst(this.facts, kept).length
    // What held for a server when others were forgotten is kept, however old it is.
    const holding = new Map<ServerId, Condition>()
    for (const condition of this.forgetFirst(this.conditions, kept / CONDITIONS))
      holding.set(condition.server, condition)
    if (holding.size > 0) this.conditions.unshift(...[...holding.values()].sort((a, b) => a.event - b.event))
  }

  /** Takes the oldest off a list that has grown to twice of what is to be kept. */
  private forgetFirst<T extends { readonly event: number }>(list: T[], kept: number): readonly T[] {
    if (list.length < 2 * kept) return NONE
    const first = list.splice(0, list.length - kept)
    this.complete = Math.max(this.complete, (first.at(-1)?.event ?? -1) + 1)
    return first
  }
}

const NONE: readonly never[] = []
