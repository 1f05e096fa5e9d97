import { countLeadingMatches } from '#core/base/count-while.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'

const BLOCK_SIZE = 64

/**
 * A run's recorded messages in sending order, with counters that change when old records are replaced or
 * discarded.
 */
export interface MessageRecordSource {
  readonly messages: readonly MessageRecord[]
  readonly rewriteCount: number
  readonly evicted: { readonly messages: number }
}

/** Quickly finds the messages that were in flight during a given period. */
export class MessageIntervalIndex {
  /** The records as of the last update. Changes are detected by object identity. */
  private readonly seen: MessageRecord[] = []
  /** For each block of `BLOCK_SIZE` messages, the latest time (µs) at which one arrives or is lost. */
  private readonly ends: number[] = []
  private rewriteCount = 0
  private evicted = 0

  /** Brings the message index up to date. Calls `invalidate` for each period (µs) that needs redrawing. */
  update(
    { messages, rewriteCount, evicted }: MessageRecordSource,
    invalidate: (from: number, to: number) => void,
  ): void {
    const { seen } = this
    if (evicted.messages > this.evicted) this.evict(evicted.messages - this.evicted)
    this.evicted = evicted.messages
    let i = rewriteCount === this.rewriteCount ? seen.length : 0
    this.rewriteCount = rewriteCount
    for (; i < messages.length; i++) {
      const record = messages[i] as MessageRecord
      const old = seen[i]
      if (old === record) continue
      if (old !== undefined) invalidate(old.sentAt, old.endsAt)
      invalidate(record.sentAt, record.endsAt)
      this.put(i, record)
    }
    for (let gone = messages.length; gone < seen.length; gone++) {
      const old = seen[gone] as MessageRecord
      invalidate(old.sentAt, old.endsAt)
    }
    seen.length = messages.length
    this.ends.length = Math.ceil(messages.length / BLOCK_SIZE)
    if (messages.length > 0) this.updateBlockEnd(this.ends.length - 1)
  }

  /** Calls `visit` for every message that is in flight at some time between `from` and `to` (µs). */
  forEachBetween(from: number, to: number, visit: (record: MessageRecord) => void): void {
    const last = this.countSentBy(to)
    for (let block = 0; block * BLOCK_SIZE < last; block++) {
      if ((this.ends[block] ?? 0) < from) continue
      const end = Math.min(last, (block + 1) * BLOCK_SIZE)
      for (let i = block * BLOCK_SIZE; i < end; i++) {
        const record = this.seen[i] as MessageRecord
        if (record.endsAt >= from) visit(record)
      }
    }
  }

  countSentBy(time: number): number {
    return countLeadingMatches(this.seen, ({ sentAt }) => sentAt <= time)
  }

  private evict(count: number): void {
    this.seen.splice(0, count)
    for (let block = 0; block * BLOCK_SIZE < this.seen.length; block++) this.updateBlockEnd(block)
  }

  private put(i: number, record: MessageRecord): void {
    const isAtEnd = i >= this.seen.length
    this.seen[i] = record
    const block = Math.floor(i / BLOCK_SIZE)
    if (isAtEnd)
      this.ends[block] = Math.max(i % BLOCK_SIZE === 0 ? 0 : (this.ends[block] ?? 0), record.endsAt)
    else this.updateBlockEnd(block)
  }

  private updateBlockEnd(block: number): void {
    let end = 0
    const to = Math.min(this.seen.length, (block + 1) * BLOCK_SIZE)
    for (let i = block * BLOCK_SIZE; i < to; i++) end = Math.max(end, (this.seen[i] as MessageRecord).endsAt)
    this.ends[block] = end
  }
}
