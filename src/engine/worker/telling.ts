import { countWhile } from '../../core/base/count-while.ts'
import type { MessageRecord } from '../../core/simulation/columns.ts'
import type { RunRecords } from '../../core/simulation/records.ts'
import type { RecordDelta } from '../protocol/protocol.ts'

/** About so many records are told at a time: more would hold the page up. */
const RECORDS_PER_BATCH = 2000

type RecordBatch = Pick<
  RecordDelta,
  'number' | 'from' | 'upTo' | 'messages' | 'changed' | 'facts' | 'conditions'
>

/** What is written down of a run, simulated or recorded. */
export interface RecordSource
  extends Pick<RunRecords, 'messages' | 'facts' | 'conditions' | 'complete' | 'message'> {
  /** All events before this one are written down. */
  readonly end: number
  /** Messages that end otherwise than was told. */
  readonly changed: Set<number>
}

/** Tells the page what is on record, a part at a time, and remembers how much of it the page has. */
export class RecordSync {
  /** Of the part that was told last. */
  private number = 0
  /** The page has been told of all events before this one. */
  private upTo = 0
  private recording: RecordSource | null = null

  /** What the page is to be told next, if the last part that it has taken is number `taken`. */
  next(recording: RecordSource, acknowledged: number): RecordBatch {
    const { messages, facts, conditions, complete, end } = recording
    const isContinuation =
      acknowledged === this.number && recording === this.recording && this.upTo >= complete
    const from = isContinuation ? this.upTo : -Infinity
    const minEnd = Math.max(complete, from + 1)
    const upTo = Math.min(
      end,
      ...[messages, facts, conditions].map((list) => findBatchEnd(list, from, minEnd)),
    )
    const part = <T extends EventRecord>(list: readonly T[]) =>
      list.slice(countTo(list, from), countTo(list, upTo))
    this.number++
    this.upTo = upTo
    this.recording = recording
    // All of them are as they are now.
    if (!isContinuation) recording.changed.clear()
    return {
      number: this.number,
      from,
      upTo,
      messages: part(messages),
      changed: drainChangedMessages(recording),
      facts: part(facts),
      conditions: part(conditions),
    }
  }

  /** What was told of this event and of later ones is no longer so. */
  invalidateFrom(event: number): void {
    this.upTo = Math.min(this.upTo, event)
  }
}

function drainChangedMessages(recording: RecordSource): MessageRecord[] {
  const records: MessageRecord[] = []
  for (const serial of recording.changed) {
    if (records.length === RECORDS_PER_BATCH) break
    const record = recording.message(serial)
    if (record !== undefined) records.push(record)
    recording.changed.delete(serial)
  }
  return records
}

interface EventRecord {
  readonly event: number
}

const countTo = (list: readonly EventRecord[], event: number): number =>
  countWhile(list, (record) => record.event < event)

/** Up to which event the next part of a list goes: `least` or further, since an event is told whole. */
function findBatchEnd(list: readonly EventRecord[], from: number, minEnd: number): number {
  const after = list[countTo(list, from) + RECORDS_PER_BATCH]
  return after === undefined ? Infinity : Math.max(minEnd, after.event)
}
