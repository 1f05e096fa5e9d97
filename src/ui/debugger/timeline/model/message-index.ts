// Finds the messages that the timeline must draw for a period, without looking at every message of a long run.
// The messages are sorted by sending time, so a binary search excludes those sent after the period. They are not
// sorted by arrival, so the index splits them into blocks and stores the latest end time (arrival or loss) of each.
// A search skips every block that ended before the period.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'

const BLOCK_SIZE = 64

/** A run's recorded messages in sending order, with counters that change when old records are replaced or discarded. */
export interface MessageRecordSource {
  readonly messages: readonly MessageRecord[]
  /** Grows whenever existing records are replaced, or removed from the end. */
  readonly rewriteCount: number
  /** How many of the oldest records have been dropped so far to save memory. */
  readonly evicted: { readonly messages: number }
}

/** Quickly finds the messages that were in flight during a given period. */
export class MessageIntervalIndex {
  /** The records as of the last update. Changes are detected by object identity. */
  private readonly records: MessageRecord[] = []
  /** For each block of `BLOCK_SIZE` messages, the latest time (µs) at which one arrives or is lost. */
  private readonly blockEnds: number[] = []
  private rewriteCount = 0
  private evictedCount = 0

  /** Brings the message index up to date. Calls `invalidate` for each period (µs) that needs redrawing. */
  update(
    { messages, rewriteCount, evicted }: MessageRecordSource,
    invalidate: (from: number, to: number) => void,
  ): void {
    const { records } = this
    if (evicted.messages > this.evictedCount) this.evict(evicted.messages - this.evictedCount)
    this.evictedCount = evicted.messages

    // Take in new and replaced records. Unless there was a rewrite, the known ones need no comparing.
    const firstToCompare = rewriteCount === this.rewriteCount ? records.length : 0
    this.rewriteCount = rewriteCount
    for (let i = firstToCompare; i < messages.length; i++) {
      const record = messages[i] as MessageRecord
      const old = records[i]
      if (old === record) continue
      if (old !== undefined) invalidate(old.sentAt, old.endsAt)
      invalidate(record.sentAt, record.endsAt)
      this.put(i, record)
    }

    // Drop the records that were removed from the end.
    for (let i = messages.length; i < records.length; i++) {
      const old = records[i] as MessageRecord
      invalidate(old.sentAt, old.endsAt)
    }
    records.length = messages.length
    this.blockEnds.length = Math.ceil(messages.length / BLOCK_SIZE)
    if (messages.length > 0) this.updateBlockEnd(this.blockEnds.length - 1)
  }

  /** Calls `visit` for every message that is in flight at some time between `from` and `to` (µs). */
  forEachBetween(from: number, to: number, visit: (record: MessageRecord) => void): void {
    const sentCount = this.countSentBy(to)
    for (let block = 0; block * BLOCK_SIZE < sentCount; block++) {
      if ((this.blockEnds[block] ?? 0) < from) continue
      const end = Math.min(sentCount, (block + 1) * BLOCK_SIZE)
      for (let i = block * BLOCK_SIZE; i < end; i++) {
        const record = this.records[i] as MessageRecord
        if (record.endsAt >= from) visit(record)
      }
    }
  }

  /** Returns how many messages were sent at or before `time` (µs). */
  countSentBy(time: number): number {
    return countLeadingMatches(this.records, ({ sentAt }) => sentAt <= time)
  }

  /** Drops the oldest records. That shifts the others between blocks, so every block's end is computed again. */
  private evict(count: number): void {
    this.records.splice(0, count)
    for (let block = 0; block * BLOCK_SIZE < this.records.length; block++) this.updateBlockEnd(block)
  }

  /** Replaces or appends the record at position `i`, and updates the end time of its block. */
  private put(i: number, record: MessageRecord): void {
    const isReplacement = i < this.records.length
    this.records[i] = record
    const block = Math.floor(i / BLOCK_SIZE)
    if (isReplacement) return this.updateBlockEnd(block)
    const startsBlock = i % BLOCK_SIZE === 0
    const endSoFar = startsBlock ? 0 : (this.blockEnds[block] ?? 0)
    this.blockEnds[block] = Math.max(endSoFar, record.endsAt)
  }

  private updateBlockEnd(block: number): void {
    let end = 0
    const to = Math.min(this.records.length, (block + 1) * BLOCK_SIZE)
    for (let i = block * BLOCK_SIZE; i < to; i++)
      end = Math.max(end, (this.records[i] as MessageRecord).endsAt)
    this.blockEnds[block] = end
  }
}
