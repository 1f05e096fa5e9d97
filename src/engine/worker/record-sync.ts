import { countLeadingMatches } from '#core/base/count-while.ts'
import type { MessageRecord, RunRecords } from '#core/simulation/history/records.ts'
import type { RunRecordsDelta } from '../protocol/protocol.ts'

/** The approximate maximum number of records of each type per response, to keep the UI responsive. */
const RECORDS_PER_BATCH = 2000

type RecordBatch = Pick<
  RunRecordsDelta,
  'number' | 'from' | 'upTo' | 'messages' | 'changed' | 'facts' | 'statusChanges'
>

/**
 * The messages, facts and server status changes that a worker has recorded and can send to the main thread.
 */
export interface RunRecordsSource
  extends Pick<RunRecords, 'messages' | 'facts' | 'statusChanges' | 'completeFromEvent' | 'message'> {
  /** The index of the next event to be recorded. */
  readonly end: number
  /** The serial numbers of messages whose outcome changed after they were recorded. */
  readonly changed: Set<number>
}

/** Splits the recorded messages, facts and status changes into batches to send to the main thread. */
export class RunRecordsBatcher {
  /** The sequence number of the last batch. */
  private number = 0
  /** The index of the first event whose records have not been sent to the main thread. */
  private upTo = 0
  private recording: RunRecordsSource | null = null

  /**
   * Returns the next batch of records. Starts over if the main thread has not acknowledged the previous
   * batch.
   */
  next(recording: RunRecordsSource, acknowledged: number): RecordBatch {
    const { messages, facts, statusChanges, completeFromEvent, end } = recording
    const isContinuation =
      acknowledged === this.number && recording === this.recording && this.upTo >= completeFromEvent
    const from = isContinuation ? this.upTo : -Infinity
    const minEnd = Math.max(completeFromEvent, from + 1)
    const upTo = Math.min(
      end,
      ...[messages, facts, statusChanges].map((list) => findBatchEnd(list, from, minEnd)),
    )
    const part = <T extends EventRecord>(list: readonly T[]) =>
      list.slice(countTo(list, from), countTo(list, upTo))
    this.number++
    this.upTo = upTo
    this.recording = recording
    // A full resend already includes the changes.
    if (!isContinuation) recording.changed.clear()
    return {
      number: this.number,
      from,
      upTo,
      messages: part(messages),
      changed: drainChangedMessages(recording),
      facts: part(facts),
      statusChanges: part(statusChanges),
    }
  }

  /** Marks the records from `event` onward to be sent again. */
  invalidateFrom(event: number): void {
    this.upTo = Math.min(this.upTo, event)
  }
}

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

const countTo = (list: readonly EventRecord[], event: number): number =>
  countLeadingMatches(list, (record) => record.event < event)

/**
 * Returns the index of the event at which to end a batch of records so that it stays within the size limit.
 * The result is at least `minEnd`.
 */
function findBatchEnd(list: readonly EventRecord[], from: number, minEnd: number): number {
  const after = list[countTo(list, from) + RECORDS_PER_BATCH]
  return after === undefined ? Infinity : Math.max(minEnd, after.event)
}
