import { LOOK_AHEAD_EVENTS } from '#analysis/story/look-ahead.ts'
import type { StorySource } from '#analysis/story/story.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { InnerStage } from '#core/scenario/stages.ts'
import {
  type FactRecord,
  type MessageRecord,
  RunRecords,
  type ServerStatusChange,
} from '#core/simulation/history/records.ts'
import type { RunRecordsDelta } from '../../protocol/protocol.ts'
import { countFactsAfter } from './partial-frame.ts'

type Update = Pick<
  RunRecordsDelta,
  'firstEvent' | 'endEvent' | 'messages' | 'changed' | 'statusChanges' | 'facts'
>

/** The records of all that has been shown, in event order. Nothing that comes later is among them. */
export interface ShownRecords {
  readonly facts: readonly FactRecord[]
  readonly messages: readonly MessageRecord[]
  /** Each server's first status and its changes. */
  readonly statusChanges: readonly ServerStatusChange[]
}

/** A copy of the worker's records. */
class CopiedRecords extends RunRecords {
  /** The index of the first event whose records may be missing. Each update sets it, and an edit can lower it. */
  endEvent = 0

  /** Replaces the end of the records with an update's, updates changed messages, and evicts the oldest records. */
  update(update: Update): void {
    this.truncateFrom(update.firstEvent)
    for (const record of update.messages) this.messages.push(record)
    for (const change of update.statusChanges) this.statusChanges.push(change)
    for (const fact of update.facts) this.facts.push(fact)
    for (const record of update.changed) {
      const index = this.indexOfMessage(record.serial)
      if (index >= 0) this.messages[index] = record
    }
    this.evictOldest()
    this.endEvent = update.endEvent
  }
}

/**
 * The page's copy of what the worker has recorded about a run: messages, server status changes and facts. The worker
 * sends them in numbered updates, or deltas. The cache is mutated in place, so check `version` to detect changes.
 *
 * Its lists end at the furthest position that playback has reached, so that no view gives away what comes next.
 */
export class RunRecordsCache extends CopiedRecords {
  /** All that the worker has sent, including the look ahead. Only the story, its schedules and the search for a rest read it. */
  readonly withLookAhead = new CopiedRecords()
  /** How many events `withLookAhead` covers after the latest delta, or `Infinity` if the run has no more. */
  knownEventCount = 0
  /** The time at which the lists end, in µs. */
  simulatedTo = 0
  /** Incremented on every update, even one that only appends records. */
  version = 0
  /**
   * Incremented when a record is changed or replaced, but not when the oldest are evicted. Indexes of the records,
   * such as the timeline's, must then be rebuilt.
   */
  rewriteCount = 0
  /** The event from which records were last discarded, as after an edit. It is a new object each time. */
  truncation = { event: -Infinity }
  /** See `takeFirstRewrittenEvent`. */
  private firstRewrittenEvent = Infinity
  /** The sequence number of the last `RunRecordsDelta` received from the worker. */
  private deltaNumber = 0
  /** The latest result of `getRecordsUpTo`. It is reused until the arguments or the `version` in its key change. */
  private lastShown: { readonly key: string; readonly records: ShownRecords } | null = null

  /** Returns the number to send with the next request, so that the worker knows which records the page has. */
  lastDeltaNumber(): number {
    return this.deltaNumber
  }

  /** Takes in the worker's next update. */
  applyDelta(delta: RunRecordsDelta): void {
    const isTruncating = this.isTruncatedBy(delta)
    if (isTruncating || delta.changed.length > 0) this.rewriteCount++
    if (isTruncating) this.truncation = { event: delta.firstEvent }
    const { completeFromEvent } = this.withLookAhead
    this.withLookAhead.update(delta)
    const hasEvicted = this.withLookAhead.completeFromEvent > completeFromEvent
    this.firstRewrittenEvent = Math.min(
      hasEvicted ? -Infinity : this.firstRewrittenEvent,
      delta.firstEvent,
      ...delta.changed.map(({ event }) => event),
    )
    this.copyReachedRecords(delta)
    this.deltaNumber = delta.number
    this.knownEventCount = delta.isLast ? Infinity : delta.endEvent
    this.simulatedTo = delta.simulatedTo
    this.version++
  }

  /** Returns the first event whose records have been added, changed, discarded or evicted since the last call. */
  takeFirstRewrittenEvent(): number {
    const event = this.firstRewrittenEvent
    this.firstRewrittenEvent = Infinity
    return event
  }

  /** Whether a delta replaces records that the page has, or continues a run that had ended. An edit can do either. */
  private isTruncatedBy({ firstEvent, endEvent, isLast }: RunRecordsDelta): boolean {
    const isResumed = this.knownEventCount === Infinity && (endEvent > firstEvent || !isLast)
    return firstEvent < this.withLookAhead.endEvent || isResumed
  }

  /** Updates this cache's own lists from `withLookAhead`, up to the event that playback has reached. */
  private copyReachedRecords(delta: RunRecordsDelta): void {
    const { withLookAhead } = this
    const endEvent = Math.min(delta.endEvent, delta.reachedEventCount)
    const firstEvent = Math.min(delta.firstEvent, this.endEvent, endEvent)
    const slice = <T extends EventRecord>(list: readonly T[]) =>
      list.slice(countBefore(list, firstEvent), countBefore(list, endEvent))
    this.update({
      firstEvent,
      endEvent,
      changed: delta.changed,
      messages: slice(withLookAhead.messages),
      statusChanges: slice(withLookAhead.statusChanges),
      facts: slice(withLookAhead.facts),
    })
  }

  /** What the story reads. */
  get storySource(): StorySource {
    const { facts, messages } = this.withLookAhead
    return { facts, messages, knownEventCount: this.knownEventCount }
  }

  /** Whether some of the records that it takes to tell the run's first `eventCount` events have yet to arrive. */
  lacksFactsUpTo(eventCount: number): boolean {
    return eventCount > 0 && this.knownEventCount < eventCount + LOOK_AHEAD_EVENTS
  }

  /** Counts the cached facts that precede the given event index. */
  factsUpTo(eventCount: number): number {
    return countBefore(this.facts, eventCount)
  }

  /**
   * Returns the records of the first `eventCount` events. Animation frames ask for the same ones again and again, and
   * get the same lists, so that pictures can be memoized by them.
   * @param stage Set if the last event has been shown only up to this stage. Its later facts are then left out.
   */
  getRecordsUpTo(eventCount: number, stage: InnerStage | undefined): ShownRecords {
    const key = `${this.version} ${eventCount} ${stage}`
    if (this.lastShown?.key === key) return this.lastShown.records
    const cut = <T extends EventRecord>(list: readonly T[]) => list.slice(0, countBefore(list, eventCount))
    const facts = cut(this.facts)
    const ofLastEvent = facts.slice(this.factsUpTo(eventCount - 1)).map(({ fact }) => fact)
    if (stage !== undefined) facts.length -= countFactsAfter(stage, ofLastEvent)
    const records = { facts, messages: cut(this.messages), statusChanges: cut(this.statusChanges) }
    this.lastShown = { key, records }
    return records
  }
}

type EventRecord = { readonly event: number }

const countBefore = (list: readonly EventRecord[], eventCount: number): number =>
  countLeadingMatches(list, ({ event }) => event < eventCount)
