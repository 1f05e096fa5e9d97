import { deriveReplayFacts } from '../../../analysis/trace/playing/facts.ts'
import type { TraceReplay } from '../../../analysis/trace/playing/replay.ts'
import { countWhile } from '../../../core/base/count-while.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import { factImportance } from '../../../core/simulation/notable.ts'
import { MIN_RETAINED_RECORDS, RunRecords } from '../../../core/simulation/records.ts'
import type { RecordSource } from '../../../engine/worker/telling.ts'
import { replayMessageRecord } from './flights.ts'

/** How many steps before a place are written down with it, and how many after it. */
const EVENTS_BEFORE = 3000
/** With more, the place itself could be forgotten. */
const EVENTS_AFTER = MIN_RETAINED_RECORDS / 2

/** What the page is told of a recorded run: what happened around one place in it. */
export class ReplayRecordWindow extends RunRecords implements RecordSource {
  readonly changed = new Set<number>()
  end: number
  private readonly replay: TraceReplay
  /** The next message to be written down. */
  private next: number

  constructor(replay: TraceReplay, position: number) {
    super()
    this.replay = replay
    this.complete = this.end = Math.max(0, position - EVENTS_BEFORE)
    this.conditions.push(...replay.conditions)
    this.next = countWhile(replay.messages, ({ after }) => after < this.end)
    // Some are still on their way.
    for (let i = Math.max(0, this.next - EVENTS_BEFORE); i < this.next; i++)
      if ((replay.messages[i]?.arrived ?? 0) >= this.end) this.writeMessage(i)
  }

  /** Whether what is around a place is here, or will be if this goes on. */
  isNear(position: number): boolean {
    return (
      position <= this.end + EVENTS_AFTER &&
      (this.complete === 0 || position >= this.complete + EVENTS_BEFORE / 10)
    )
  }

  /** Writes down what is around a place. False if it was late before that was done. */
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

/** What led to a step is the sending of its message. */
export const toFactRecord = (replay: TraceReplay, event: number, fact: FactRecord['fact']): FactRecord => ({
  event,
  at: replay.timeOf(event),
  cause: replay.timeline.senders[event] ?? -1,
  fact,
})
