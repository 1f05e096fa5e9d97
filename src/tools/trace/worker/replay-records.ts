// Converts a trace to the data that the simulator's views draw: the timeline's records of messages and facts, and the
// messages in flight. A message's serial is its index in send order.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Micros } from '#core/base/ids.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import { type InFlightMessage, NO_LOSS_PLACE } from '#core/simulation/cluster/network.ts'
import { toMessageRecord } from '#core/simulation/history/message-records.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import {
  type FactRecord,
  type MessageRecord,
  MIN_RETAINED_RUN_RECORDS,
  RunRecords,
} from '#core/simulation/history/records.ts'
import type { RunRecordsSource } from '#engine/worker/record-sync.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import { toPeerMessage } from '../model/replay/peer-message.ts'
import { nodeIndexToServerId, type TraceReplay } from '../model/replay/replay.ts'
import { NOT_LOGGED, type ReplayMessage } from '../model/replay/replay-messages.ts'
import { RequestGaps } from './request-gaps.ts'

/** A new cache starts this many events before the playhead. */
const LOOKBACK_EVENTS = 3000
/** If the playhead moves back to within this many events of the cache's start, a new cache is needed. */
const MIN_LOOKBACK_EVENTS = LOOKBACK_EVENTS / 10
/** A refill ends this many events after the playhead. Going further could evict records that are still needed. */
const LOOKAHEAD_EVENTS = MIN_RETAINED_RUN_RECORDS / 2
/** If the playhead moves on to within this many events of the cache's end, the cache is refilled. */
const MIN_LOOKAHEAD_EVENTS = LOOKAHEAD_EVENTS / 2
/** How many of the messages sent before a new cache's start are checked for still being in flight. */
const LOOKBACK_MESSAGES = 3000
const EVENTS_PER_DEADLINE_CHECK = 50

/**
 * Caches the timeline's facts and messages for a window of events around the playhead:
 *
 *     completeFromEvent <-- lookback -- playhead -- lookahead --> end
 *
 * The window only moves forward. After a long jump, the caller creates a new cache (see `canServe`).
 */
export class TraceTimelineCache extends RunRecords implements RunRecordsSource {
  /** `RunRecordsSource` requires this set of messages whose outcome has changed. In a trace, none ever does. */
  readonly changed = new Set<number>()
  /** The index of the next event to record. */
  end: number
  private readonly replay: TraceReplay
  /** The serial number of the next message to record. */
  private nextSerial: number
  private readonly gaps: RequestGaps

  /** Creates a cache that begins `LOOKBACK_EVENTS` events before `eventCount`. `fillAround` fills it. */
  constructor(replay: TraceReplay, eventCount: number) {
    super()
    this.replay = replay
    this.gaps = new RequestGaps(replay)
    this.end = Math.max(0, eventCount - LOOKBACK_EVENTS)
    this.completeFromEvent = this.end
    this.statusChanges.push(...replay.statusChanges)
    this.nextSerial = countMessagesSent(replay, this.end)
    this.writeMessagesArrivingFrom(this.end)
  }

  /** Records the messages that were sent before the window's `firstEvent`, but arrive in it or later. */
  private writeMessagesArrivingFrom(firstEvent: number): void {
    const oldestSerial = Math.max(0, this.nextSerial - LOOKBACK_MESSAGES)
    for (let serial = oldestSerial; serial < this.nextSerial; serial++) {
      const { arrivalEvent } = this.replay.messages[serial] as ReplayMessage
      if (arrivalEvent >= firstEvent) this.writeMessage(serial)
    }
  }

  /** Whether the window contains the position `eventCount`, or can be extended to it with `fillAround`. */
  canServe(eventCount: number): boolean {
    const isWithinReach = eventCount <= this.end + LOOKAHEAD_EVENTS
    const startsAtFirstEvent = this.completeFromEvent === 0
    const hasEnoughLookback = eventCount >= this.completeFromEvent + MIN_LOOKBACK_EVENTS
    return isWithinReach && (startsAtFirstEvent || hasEnoughLookback)
  }

  /** Fills the cache until it reaches well past `eventCount`. Returns false if the deadline passes first. */
  fillAround(eventCount: number, isPastDeadline: () => boolean): boolean {
    const { replay } = this
    const requiredEnd = Math.min(replay.length, eventCount + MIN_LOOKAHEAD_EVENTS)
    if (this.end >= requiredEnd) return true
    const refilledEnd = Math.min(replay.length, eventCount + LOOKAHEAD_EVENTS)
    while (this.end < refilledEnd) {
      if (this.end % EVENTS_PER_DEADLINE_CHECK === 0 && isPastDeadline()) return false
      this.writeEvent(this.end)
      this.end++
    }
    this.evictOldest()
    return true
  }

  /** Records an event's facts, except the least important ones, and the messages that it puts in flight. */
  private writeEvent(eventIndex: number): void {
    for (const fact of this.gaps.markCatchUp(eventIndex, deriveReplayFacts(this.replay, eventIndex)))
      if (factImportance(fact) !== 'quiet') this.facts.push(toFactRecord(this.replay, eventIndex, fact))
    while ((this.replay.messages[this.nextSerial]?.departureEvent ?? Infinity) <= eventIndex)
      this.writeMessage(this.nextSerial++)
  }

  private writeMessage(serial: number): void {
    const record = replayMessageRecord(this.replay, serial, this.gaps)
    if (record !== null) this.messages.push(record)
  }
}

/** Counts the messages that the first `eventCount` events have put in flight. */
const countMessagesSent = ({ messages }: TraceReplay, eventCount: number): number =>
  countLeadingMatches(messages, ({ departureEvent }) => departureEvent < eventCount)

/** The `cause` of an event that receives no message, or whose message has no logged sender. */
const NO_CAUSE = -1

/** Returns a record of a fact in `event`. The event's cause is the event that sent the message that it receives. */
const toFactRecord = (replay: TraceReplay, event: number, fact: FactRecord['fact']): FactRecord => ({
  event,
  at: replay.timeOf(event),
  cause: replay.timeline.sendEvents[event] ?? NO_CAUSE,
  fact,
})

/** How many consecutive messages form a block, which a lookup can skip as a whole. */
const BLOCK_SIZE = 64

/** Looks up which messages of a replayed trace are in flight at a given position. */
export class InFlightMessageIndex {
  private readonly replay: TraceReplay
  /** For each block, the time (µs) at which the last of its messages leaves the network. */
  private readonly blockEndTimes: number[] = []
  /** The messages that the last lookup returned, so that the next one can reuse the same objects. */
  private cache = new Map<number, InFlightMessage>()

  constructor(replay: TraceReplay) {
    this.replay = replay
    replay.messages.forEach(({ endsAt }, i) => {
      const block = Math.floor(i / BLOCK_SIZE)
      this.blockEndTimes[block] = Math.max(this.blockEndTimes[block] ?? 0, endsAt)
    })
  }

  /**
   * Returns the messages in flight at a playback position, ordered by when they leave the network. The list
   * stays valid up to the returned time (µs) or the next trace event, whichever comes first.
   */
  at(
    eventCount: number,
    time: number,
  ): { readonly flights: readonly InFlightMessage[]; readonly until: number } {
    const { messages } = this.replay
    const sentCount = countMessagesSent(this.replay, eventCount)
    const flightsBySerial = new Map<number, InFlightMessage>()
    let until = Number.POSITIVE_INFINITY
    for (let block = 0; block * BLOCK_SIZE < sentCount; block++) {
      if ((this.blockEndTimes[block] ?? 0) < time) continue
      const blockEnd = Math.min(sentCount, (block + 1) * BLOCK_SIZE)
      for (let serial = block * BLOCK_SIZE; serial < blockEnd; serial++) {
        const message = messages[serial] as ReplayMessage
        if (hasLeftNetwork(message, eventCount, time)) continue
        until = Math.min(until, findNextChangeTime(message, time))
        if (message.sentAt > time) continue
        const inFlight = this.cache.get(serial) ?? toInFlightMessage(this.replay, serial)
        if (inFlight !== null) flightsBySerial.set(serial, inFlight)
      }
    }
    this.cache = flightsBySerial
    return { flights: [...flightsBySerial.values()].sort((a, b) => a.endsAt - b.endsAt), until }
  }
}

// A trace may log only the sending or only the arrival of a message. The time of the other is then an estimate.
const isSendingLogged = ({ sendEvent }: ReplayMessage): boolean => sendEvent !== NOT_LOGGED
const isArrivalLogged = ({ arrivalEvent }: ReplayMessage): boolean => arrivalEvent !== NOT_LOGGED

/** A message leaves the network with the event that receives it or, if none does, at its estimated time. */
const hasLeftNetwork = (message: ReplayMessage, eventCount: number, time: number): boolean =>
  isArrivalLogged(message) ? message.arrivalEvent < eventCount : message.endsAt <= time

/** Returns when a message next enters or leaves the network without a trace event, in µs, or `Infinity`. */
function findNextChangeTime(message: ReplayMessage, time: number): number {
  if (message.sentAt > time) return message.sentAt
  return isArrivalLogged(message) ? Infinity : message.endsAt
}

/** Converts trace message number `serial` to the simulator's format. Returns `null` if its type is unsupported. */
function toInFlightMessage(replay: TraceReplay, serial: number): InFlightMessage | null {
  const traced = replay.messages[serial] as ReplayMessage
  const { from, to, content, request: answeredRequest, sentAt, endsAt, departureEvent } = traced
  const message = toPeerMessage(
    content,
    answeredRequest,
    nodeIndexToServerId(from),
    nodeIndexToServerId(to),
    replay.recording.logs,
  )
  if (message === null) return null
  const isLost = !isArrivalLogged(traced)
  // A message whose sending was not logged appears halfway along its path.
  const initialProgress = isSendingLogged(traced) ? 0 : MESSAGE_PROGRESS_AT_ARRIVAL / 2
  // A message that never arrives vanishes halfway, so it moves as if its flight took twice as long.
  const reachesRecipientAt = isLost ? 2 * endsAt - sentAt : endsAt
  return {
    message,
    id: { from: message.from, to: message.to, n: serial + 1, copy: 0 },
    serial,
    sentIn: departureEvent,
    sentAt: Math.round(sentAt) as Micros,
    // When the message leaves the network, by arriving or by being lost. `seq` breaks ties.
    endsAt: Math.round(endsAt) as Micros,
    seq: serial,
    // The animation has a single leg.
    legStartsAt: Math.round(sentAt) as Micros,
    legStartProgress: initialProgress,
    arrivesAt: Math.round(reachesRecipientAt) as Micros,
    lossReason: isLost ? 'Loss' : null,
    // Only the simulated network duplicates messages, or loses them at a random point.
    copies: 0,
    lossPlace: NO_LOSS_PLACE,
  }
}

/** Returns the timeline record of message number `serial`, or `null` if its type is unsupported. */
function replayMessageRecord(replay: TraceReplay, serial: number, gaps: RequestGaps): MessageRecord | null {
  const inFlight = toInFlightMessage(replay, serial)
  if (inFlight === null) return null
  const traced = replay.messages[serial] as ReplayMessage
  const gap = gaps.measure(inFlight)
  const record = { ...toMessageRecord(inFlight), ...(gap && { gap }) }
  // A message without a logged arrival is animated as lost, but it may have arrived without being logged. So the
  // timeline's record clears `lossReason`, and says only that the arrival was not seen.
  if (!isArrivalLogged(traced)) return { ...record, lossReason: null, unseen: 'arrival' }
  return isSendingLogged(traced) ? record : { ...record, unseen: 'sending' }
}
