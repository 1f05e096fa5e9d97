import { factsOf } from '../../../analysis/trace/playing/facts.ts'
import type { Replay } from '../../../analysis/trace/playing/replay.ts'
import { countWhile } from '../../../core/base/count-while.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import { weightOf } from '../../../core/simulation/notable.ts'
import { RECORDS, Records } from '../../../core/simulation/records.ts'
import type { Written } from '../../../engine/worker/telling.ts'
import { recordIn } from './flights.ts'

/** How many steps before a place are written down with it, and how many after it. */
const BEFORE = 3000
/** With more, the place itself could be forgotten. */
const AFTER = RECORDS / 2

/** What the page is told of a recorded run: what happened around one place in it. */
export class WrittenReplay extends Records implements Written {
  readonly changed = new Set<number>()
  end: number
  private readonly replay: Replay
  /** The next message to be written down. */
  private next: number

  constructor(replay: Replay, place: number) {
    super()
    this.replay = replay
    this.complete = this.end = Math.max(0, place - BEFORE)
    this.conditions.push(...replay.conditions)
    this.next = countWhile(replay.messages, ({ after }) => after < this.end)
    // Some are still on their way.
    for (let i = Math.max(0, this.next - BEFORE); i < this.next; i++)
      if ((replay.messages[i]?.arrived ?? 0) >= this.end) this.writeMessage(i)
  }

  /** Whether what is around a place is here, or will be if this goes on. */
  isNear(place: number): boolean {
    return place <= this.end + AFTER && (this.complete === 0 || place >= this.complete + BEFORE / 10)
  }

  /** Writes down what is around a place. False if it was late before that was done. */
  goOn(place: number, isLate: () => boolean): boolean {
    const { replay } = this
    const goal = Math.min(replay.length, place + AFTER / 2)
    if (this.end >= goal) return true
    const upTo = Math.min(replay.length, place + AFTER)
    while (this.end < upTo) {
      if (this.end % 50 === 0 && isLate()) return false
      this.writeStep(this.end)
      this.end++
    }
    this.forget()
    return true
  }

  private writeStep(step: number): void {
    for (const fact of factsOf(this.replay, step))
      if (weightOf(fact) !== 'quiet') this.facts.push(recordOfFact(this.replay, step, fact))
    while ((this.replay.messages[this.next]?.after ?? Infinity) <= step) this.writeMessage(this.next++)
  }

  private writeMessage(serial: number): void {
    const record = recordIn(this.replay, serial)
    if (record !== null) this.messages.push(record)
  }
}

/** What led to a step is the sending of its message. */
export const recordOfFact = (replay: Replay, event: number, fact: FactRecord['fact']): FactRecord => ({
  event,
  at: replay.timeOf(event),
  cause: replay.course.senders[event] ?? -1,
  fact,
})
