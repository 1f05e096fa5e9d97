import { countWhile } from '../../core/base/count-while.ts'
import type { MessageRecord } from '../../core/simulation/columns.ts'
import type { RunRecords } from '../../core/simulation/records.ts'
import type { News } from '../protocol/protocol.ts'

/** About so many records are told at a time: more would hold the page up. */
const AT_ONCE = 2000

type Told = Pick<News, 'number' | 'from' | 'upTo' | 'messages' | 'changed' | 'facts' | 'conditions'>

/** What is written down of a run, simulated or recorded. */
export interface Written
  extends Pick<RunRecords, 'messages' | 'facts' | 'conditions' | 'complete' | 'message'> {
  /** All events before this one are written down. */
  readonly end: number
  /** Messages that end otherwise than was told. */
  readonly changed: Set<number>
}

/** Tells the page what is on record, a part at a time, and remembers how much of it the page has. */
export class Telling {
  /** Of the part that was told last. */
  private number = 0
  /** The page has been told of all events before this one. */
  private upTo = 0
  private recording: Written | null = null

  /** What the page is to be told next, if the last part that it has taken is number `taken`. */
  next(recording: Written, taken: number): Told {
    const { messages, facts, conditions, complete, end } = recording
    const goesOn = taken === this.number && recording === this.recording && this.upTo >= complete
    const from = goesOn ? this.upTo : -Infinity
    const least = Math.max(complete, from + 1)
    const upTo = Math.min(end, ...[messages, facts, conditions].map((list) => partOf(list, from, least)))
    const part = <T extends Dated>(list: readonly T[]) => list.slice(countTo(list, from), countTo(list, upTo))
    this.number++
    this.upTo = upTo
    this.recording = recording
    // All of them are as they are now.
    if (!goesOn) recording.changed.clear()
    return {
      number: this.number,
      from,
      upTo,
      messages: part(messages),
      changed: changedIn(recording),
      facts: part(facts),
      conditions: part(conditions),
    }
  }

  /** What was told of this event and of later ones is no longer so. */
  takeBack(event: number): void {
    this.upTo = Math.min(this.upTo, event)
  }
}

function changedIn(recording: Written): MessageRecord[] {
  const records: MessageRecord[] = []
  for (const serial of recording.changed) {
    if (records.length === AT_ONCE) break
    const record = recording.message(serial)
    if (record !== undefined) records.push(record)
    recording.changed.delete(serial)
  }
  return records
}

interface Dated {
  readonly event: number
}

const countTo = (list: readonly Dated[], event: number): number =>
  countWhile(list, (record) => record.event < event)

/** Up to which event the next part of a list goes: `least` or further, since an event is told whole. */
function partOf(list: readonly Dated[], from: number, least: number): number {
  const after = list[countTo(list, from) + AT_ONCE]
  return after === undefined ? Infinity : Math.max(least, after.event)
}
