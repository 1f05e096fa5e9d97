import { deriveReplayFacts } from '../../../analysis/trace/playing/facts.ts'
import type { TraceReplay } from '../../../analysis/trace/playing/replay.ts'
import { countWhile } from '../../../core/base/count-while.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import { factImportance } from '../../../core/simulation/notable.ts'
import { MIN_RETAINED_RECORDS, RunRecords } from '../../../core/simulation/records.ts'
import type { RecordSource } from '../../../engine/worker/telling.ts'
import { replayMessageRecord } from './flights.ts'

/** How far the window extends before the requested position. */
const EVENTS_BEFORE = 3000
/** Any more, and the records at the position itself could be evicted. */
const EVENTS_AFTER = MIN_RETAINED_RECORDS / 2

/** The fact and message records of a replayed trace, built incrementally for a window around the playhead. */
export class ReplayRecordWindow extends RunRecords implements RecordSource {
  readonly changed = new Set<number>()
  end: number
  private readonly replay: TraceReplay
  /** The serial number of the next message to record. */
  private next: number

  constructor(replay: TraceReplay, position: number) {
    super()
    this.replay = replay
    this.complete = this.end = Math.max(0, position - EVENTS_BEFORE)
    this.conditions.push(...replay.conditions)
    this.next = countWhile(replay.messages, ({ after }) => after < this.end)
    // Include earlier messages that are still in flight at the start of the window.
    for (let i = Math.max(0, this.next - EVENTS_BEFORE); i < this.next; i++)
      if ((replay.messages[i]?.arrived ?? 0) >= this.end) this.writeMessage(i)
  }

  /** Whether this window covers `position` (an event count) or can be extended to cover it. */
  isNear(position: number): boolean {
    return (
      position <= this.end + EVENTS_AFTER &&
      (this.complete === 0 || position >= this.complete + EVENTS_BEFORE / 10)
    )
  }

  /** Extends the window past `position`. Returns false if the deadline passed first. */
  fillAround(position: number, isPastDeadline: () => boolean): boolean {
    const { replay } = this
    const goal = Math.min(replay.length, position + EVENTS_AFTER / 2)
    if (this.end >= goal) return true
    const upTo = Math.min(replay.length, position + EVENTS_AFTER)
    while (this.end < upTo) {
      if (this.end % 50 === 0 && isPastDeadline()) return false
      this.writeStep(this.end)
      this.end++
    }
    this.evictOldest()
    return true
  }

  private writeStep(step: number): void {
    for (const fact of deriveReplayFacts(this.replay, step))
      if (factImportance(fact) !== 'quiet') this.facts.push(toFactRecord(this.replay, step, fact))
    while ((this.replay.messages[this.next]?.after ?? Infinity) <= step) this.writeMessage(this.next++)
  }

  private writeMessage(serial: number): void {
    const record = replayMessageRecord(this.replay, serial)
    if (record !== null) this.messages.push(record)
  }
}

/** The record's cause is the event that sent the received message, or -1. */
export const toFactRecord = (replay: TraceReplay, event: number, fact: FactRecord['fact']): FactRecord => ({
  event,
  at: replay.timeOf(event),
  cause: replay.timeline.senders[event] ?? -1,
  fact,
})
