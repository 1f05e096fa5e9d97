// Keeps the page's copy of a run's records in sync with the worker's.
//
// Each response carries one numbered batch, which covers the events from `firstEvent` up to but not including
// `endEvent`. The page's next request acknowledges that number. If it does not, the batches start over.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { MessageRecord, RunRecords } from '#core/simulation/history/records.ts'
import type { RunRecordsDelta } from '../protocol/protocol.ts'

/** The approximate maximum number of records of each type per response, to keep the UI responsive. */
const RECORDS_PER_BATCH = 2000

/** The `firstEvent` of a batch that starts over. It precedes every event, so the page discards all of its records. */
const BEFORE_ALL_EVENTS = -Infinity

type RecordBatch = Pick<
  RunRecordsDelta,
  'number' | 'firstEvent' | 'endEvent' | 'messages' | 'changed' | 'facts' | 'statusChanges'
>

/** The messages, facts and server status changes that a worker has recorded and can send to the page. */
export interface RunRecordsSource
  extends Pick<RunRecords, 'messages' | 'facts' | 'statusChanges' | 'completeFromEvent' | 'message'> {
  /** The index of the next event to be recorded. */
  readonly end: number
  /** The serial numbers of messages whose outcome changed after they were recorded. */
  readonly changed: Set<number>
}

/** Splits the recorded messages, facts and status changes into batches to send to the page. */
export class RunRecordsBatcher {
  private lastBatchNumber = 0
  /** The index of the first event whose records have not been sent to the page. */
  private firstUnsentEvent = 0
  private lastRecording: RunRecordsSource | null = null

  /**
   * Returns the next batch of records. It starts over if `acknowledged` is not the last batch's number, if
   * the recording has been replaced, or if records were evicted before they could be sent.
   */
  next(recording: RunRecordsSource, acknowledged: number): RecordBatch {
    const { messages, facts, statusChanges, completeFromEvent, end } = recording
    const isContinuation =
      acknowledged === this.lastBatchNumber &&
      recording === this.lastRecording &&
      this.firstUnsentEvent >= completeFromEvent
    const firstEvent = isContinuation ? this.firstUnsentEvent : BEFORE_ALL_EVENTS
    // Two bounds override the size limit. The records before `completeFromEvent` have gaps, and a batch that ended
    // among them would fail the test above and start over. A continuation also has to advance by at least one event.
    const minEnd = isContinuation ? Math.max(completeFromEvent, firstEvent + 1) : completeFromEvent
    const endEvent = Math.min(
      end,
      ...[messages, facts, statusChanges].map((list) => findBatchEnd(list, firstEvent, minEnd)),
    )
    const sliceBatch = <T extends EventRecord>(list: readonly T[]) =>
      list.slice(countRecordsBefore(list, firstEvent), countRecordsBefore(list, endEvent))
    this.lastBatchNumber++
    this.firstUnsentEvent = endEvent
    this.lastRecording = recording
    // A full resend already includes the changes.
    if (!isContinuation) recording.changed.clear()
    return {
      number: this.lastBatchNumber,
      firstEvent,
      endEvent,
      messages: sliceBatch(messages),
      changed: drainChangedMessages(recording),
      facts: sliceBatch(facts),
      statusChanges: sliceBatch(statusChanges),
    }
  }

  /** Marks the records from `event` onward to be sent again. */
  invalidateFrom(event: number): void {
    this.firstUnsentEvent = Math.min(this.firstUnsentEvent, event)
  }
}

/** Removes up to one batch of serial numbers from `recording.changed`, and returns their messages unless evicted. */
function drainChangedMessages(recording: RunRecordsSource): MessageRecord[] {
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

const countRecordsBefore = (list: readonly EventRecord[], event: number): number =>
  countLeadingMatches(list, (record) => record.event < event)

/**
 * Returns the index of the event at which to end a batch of records so that it stays within the size limit.
 * The result is at least `minEnd`, and is `Infinity` if all remaining records fit.
 */
function findBatchEnd(list: readonly EventRecord[], from: number, minEnd: number): number {
  const firstExcess = list[countRecordsBefore(list, from) + RECORDS_PER_BATCH]
  return firstExcess === undefined ? Infinity : Math.max(minEnd, firstExcess.event)
}
