// Converts a *trace*, the event log of the user's own Raft implementation, to the data that the simulator's views draw:
// the *records* for the timeline (messages, and *facts* that say what happened in an event), and the messages in
// flight.
//
// Each event is one line of the trace, and is identified by its index in playback order. A playback position is an
// `eventCount`, the number of events played. A `ReplayMessage` names three events: the one that `sent` it, the one at
// which it `arrived`, and the one `after` which it is in flight. A message's *serial* is its index in send order.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Micros } from '#core/base/ids.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import {
  type FactRecord,
  type MessageRecord,
  MIN_RETAINED_RUN_RECORDS,
  RunRecords,
  toMessageRecord,
} from '#core/simulation/history/records.ts'
import type { RunRecordsSource } from '#engine/worker/record-sync.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import { toPeerMessage } from '../model/replay/peer-message.ts'
import { nodeIndexToServerId, type TraceReplay } from '../model/replay/replay.ts'
import { NOT_LOGGED, type ReplayMessage } from '../model/replay/replay-messages.ts'

/** How many trace events before the playback position to build records for. */
const EVENTS_BEFORE = 3000
/**
 * How many trace events ahead of the playhead are converted to timeline records. The cache has a limited
 * size, so looking further ahead could evict records that are still needed.
 */
const EVENTS_AFTER = MIN_RETAINED_RUN_RECORDS / 2

/** With fewer cached events than this before the playhead, the cache no longer covers it. */
const MIN_EVENTS_BEFORE = EVENTS_BEFORE / 10
/** With fewer cached events than this ahead of the playhead, the cache is refilled. */
const MIN_EVENTS_AFTER = EVENTS_AFTER / 2
const EVENTS_PER_DEADLINE_CHECK = 50

/** Caches the facts and messages that the timeline shows for the part of a trace near the playhead. */
export class TraceTimelineCache extends RunRecords implements RunRecordsSource {
  /** The messages whose outcome changed after they were recorded. It stays empty, since a trace never changes. */
  readonly changed = new Set<number>()
  /** The index of the next event to record. */
  end: number
  private readonly replay: TraceReplay
  /** The serial number of the next message to record. */
  private nextSerial: number

  /** Creates a cache that begins `EVENTS_BEFORE` events before `eventCount`. `fillAround` fills it. */
  constructor(replay: TraceReplay, eventCount: number) {
    super()
    this.replay = replay
    this.end = Math.max(0, eventCount - EVENTS_BEFORE)
    this.completeFromEvent = this.end
    this.statusChanges.push(...replay.statusChanges)
    this.nextSerial = countLeadingMatches(replay.messages, ({ after }) => after < this.end)
    // Include earlier messages that are still in flight at the start of the window.
    for (let i = Math.max(0, this.nextSerial - EVENTS_BEFORE); i < this.nextSerial; i++)
      if ((replay.messages[i]?.arrived ?? 0) >= this.end) this.writeMessage(i)
  }

  /** Whether these records cover `eventCount` or can be extended to cover it. */
  isNear(eventCount: number): boolean {
    const isWithinReach = eventCount <= this.end + EVENTS_AFTER
    const hasEnoughHistory =
      this.completeFromEvent === 0 || eventCount >= this.completeFromEvent + MIN_EVENTS_BEFORE
    return isWithinReach && hasEnoughHistory
  }

  /** Fills the cache until it reaches well past `eventCount`. Returns false if the deadline passes first. */
  fillAround(eventCount: number, isPastDeadline: () => boolean): boolean {
    const { replay } = this
    const requiredEnd = Math.min(replay.length, eventCount + MIN_EVENTS_AFTER)
    if (this.end >= requiredEnd) return true
    const refilledEnd = Math.min(replay.length, eventCount + EVENTS_AFTER)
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
    for (const fact of deriveReplayFacts(this.replay, eventIndex))
      if (factImportance(fact) !== 'quiet') this.facts.push(toFactRecord(this.replay, eventIndex, fact))
    while ((this.replay.messages[this.nextSerial]?.after ?? Infinity) <= eventIndex)
      this.writeMessage(this.nextSerial++)
  }

  private writeMessage(serial: number): void {
    const record = replayMessageRecord(this.replay, serial)
    if (record !== null) this.messages.push(record)
  }
}

/** The `cause` of an event that receives no message, or whose message has no logged sender. */
const NO_CAUSE = -1

/** Returns a record of a fact with the index, time and cause of the trace event in which it happened. */
const toFactRecord = (replay: TraceReplay, event: number, fact: FactRecord['fact']): FactRecord => ({
  event,
  at: replay.timeOf(event),
  cause: replay.timeline.senders[event] ?? NO_CAUSE,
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
    const sentCount = countLeadingMatches(messages, ({ after }) => after < eventCount)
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
    return { flights: [...flightsBySerial.values()].sort((a, b) => a.at - b.at), until }
  }
}

// A trace may log only the sending or only the arrival of a message. The time of the other is then an estimate.
const isSendingLogged = ({ sent }: ReplayMessage): boolean => sent !== NOT_LOGGED
const isArrivalLogged = ({ arrived }: ReplayMessage): boolean => arrived !== NOT_LOGGED

/** A message leaves the network with the event that receives it or, if none does, at its estimated time. */
const hasLeftNetwork = (message: ReplayMessage, eventCount: number, time: number): boolean =>
  isArrivalLogged(message) ? message.arrived < eventCount : message.endsAt <= time

/** Returns when a message next enters or leaves the network without a trace event, in µs, or `Infinity`. */
function findNextChangeTime(message: ReplayMessage, time: number): number {
  if (message.sentAt > time) return message.sentAt
  return isArrivalLogged(message) ? Infinity : message.endsAt
}

/** Converts trace message number `serial` to the simulator's format. Returns `null` if its type is unsupported. */
function toInFlightMessage(replay: TraceReplay, serial: number): InFlightMessage | null {
  const traced = replay.messages[serial] as ReplayMessage
  const { from, to, said, request, sentAt, endsAt, after } = traced
  const message = toPeerMessage(
    said,
    request,
    nodeIndexToServerId(from),
    nodeIndexToServerId(to),
    replay.recording.logs,
  )
  if (message === null) return null
  const isLost = !isArrivalLogged(traced)
  return {
    at: Math.round(endsAt) as Micros,
    name: { from: message.from, to: message.to, n: serial + 1, copy: 0 },
    message,
    sentAt: Math.round(sentAt) as Micros,
    cause: after,
    serial,
    seq: serial,
    copies: 0,
    legAt: Math.round(sentAt) as Micros,
    // The animation starts at time `legAt`, from the point `legFrom` of the path. A message whose sending was not
    // logged starts halfway.
    legFrom: isSendingLogged(traced) ? 0 : MESSAGE_PROGRESS_AT_ARRIVAL / 2,
    // A message that never arrives vanishes halfway, so it moves as if its flight took twice as long.
    arrivesAt: Math.round(isLost ? 2 * endsAt - sentAt : endsAt) as Micros,
    lossPlace: 0,
    lost: isLost ? 'Loss' : null,
  }
}

/** Returns the timeline record of message number `serial`, or `null` if its type is unsupported. */
function replayMessageRecord(replay: TraceReplay, serial: number): MessageRecord | null {
  const inFlight = toInFlightMessage(replay, serial)
  if (inFlight === null) return null
  const traced = replay.messages[serial] as ReplayMessage
  const record = toMessageRecord(inFlight)
  // The trace cannot show whether a message was lost or its arrival was not logged, so the record does not say.
  if (!isArrivalLogged(traced)) return { ...record, lost: null, unseen: 'arrival' }
  return isSendingLogged(traced) ? record : { ...record, unseen: 'sending' }
}
