import { countLeadingMatches } from '#core/base/count-while.ts'
import { NO_PEER, type TraceEvent } from '../events/event.ts'
import type { TraceMessage } from '../events/parsed-line.ts'
import { NO_SENDER } from '../order/message-pairing.ts'
import type { TraceTimeline } from './timeline.ts'

/** A message in a replayed trace. */
export interface ReplayMessage {
  /** `from` and `to` are indexes into `ParsedTrace.names`. */
  readonly from: number
  readonly to: number
  /** The message's content. */
  readonly content: TraceMessage
  /** For a reply that is recorded on the `recv` line of its request: that request. Otherwise `null`. */
  readonly request: TraceMessage | null
  /** The index of the event that sent the message, or `NOT_LOGGED`. */
  readonly sendEvent: number
  /** The index of the event that received the message, or `NOT_LOGGED`. */
  readonly arrivalEvent: number
  /** When the message appears, and when it arrives or disappears, in µs. */
  readonly sentAt: number
  readonly endsAt: number
  /** The index of the event after which the message is in flight, or -1 if it is in flight before the first one. */
  readonly departureEvent: number
}

/** Stands for an end of a message that has no line in the trace. */
export const NOT_LOGGED = -1

/** The latency in µs to assume if no message has both a send and a receive line. */
const DEFAULT_LATENCY_MICROS = 2000
const MAX_LATENCY_SAMPLES = 1000

/**
 * Returns the trace's Raft messages in send order. A trace may log only one end of a message, so a missing send or
 * receive time is estimated.
 */
export function collectReplayMessages(timeline: TraceTimeline): ReplayMessage[] {
  const { events, times, sendEvents } = timeline
  const messages: ReplayMessage[] = []
  const isReceived = new Uint8Array(events.length)
  const receiptsWithoutSend: number[] = []

  // 1. Messages with both ends in the trace, which also show the typical latency.
  events.forEach((event, eventIndex) => {
    const { kind, node, peer, message } = event
    if (kind !== 'recv' || message === null || peer === NO_PEER || !canDraw(message)) return
    const sendEvent = sendEvents[eventIndex] as number
    if (sendEvent === NO_SENDER) receiptsWithoutSend.push(eventIndex)
    else {
      isReceived[sendEvent] = 1
      const sentAt = times[sendEvent] as number
      const endsAt = times[eventIndex] as number
      const request = requestOf(events[sendEvent])
      const flight = { sendEvent, arrivalEvent: eventIndex, sentAt, endsAt, departureEvent: sendEvent }
      messages.push({ from: peer, to: node, content: message, request, ...flight })
    }
  })

  // A message with only one logged end is drawn for half of its path, so it gets half of the typical latency.
  const halfLatency = estimateHalfLatency(messages)

  // 2. Messages that only the recipient logged.
  for (const eventIndex of receiptsWithoutSend)
    messages.push(estimateSending(timeline, eventIndex, halfLatency))

  // 3. Messages that only the sender logged.
  events.forEach((event, eventIndex) => {
    const message = findSentMessage(event)
    if (message === null || isReceived[eventIndex] === 1 || !canDraw(message)) return
    const sentAt = times[eventIndex] as number
    const { node: from, peer: to } = event
    const flight = {
      sendEvent: eventIndex,
      arrivalEvent: NOT_LOGGED,
      sentAt,
      endsAt: sentAt + halfLatency,
      departureEvent: eventIndex,
    }
    messages.push({ from, to, content: message, request: requestOf(event), ...flight })
  })
  return messages.sort((a, b) => a.departureEvent - b.departureEvent || a.sentAt - b.sentAt)
}

/** Returns the message that an event receives, as if it had been sent `halfLatency` µs earlier. */
function estimateSending(
  { events, times }: TraceTimeline,
  eventIndex: number,
  halfLatency: number,
): ReplayMessage {
  const { peer: from, node: to, message } = events[eventIndex] as TraceEvent
  const endsAt = times[eventIndex] as number
  const sentAt = Math.max(0, endsAt - halfLatency)
  const eventCountWhenSent = countLeadingMatches(times, (time) => time <= sentAt)
  // At time 0, the estimated send can coincide with the receipt. The message must still leave before it arrives.
  const eventCountBeforeFlight = Math.min(eventIndex, eventCountWhenSent)
  return {
    from,
    to,
    content: message as TraceMessage,
    request: null,
    sendEvent: NOT_LOGGED,
    arrivalEvent: eventIndex,
    sentAt,
    endsAt,
    departureEvent: eventCountBeforeFlight - 1,
  }
}

/** Returns the message that an event sends, which may be a reply logged on its request's line. */
function findSentMessage({ kind, peer, message, reply }: TraceEvent): TraceMessage | null {
  if (peer === NO_PEER) return null
  return kind === 'send' ? message : reply
}

/** Returns the request that an event's outgoing message replies to, if the event is a `recv` line. */
const requestOf = (event: TraceEvent | undefined): TraceMessage | null =>
  event?.kind === 'recv' ? event.message : null

const canDraw = ({ kind }: TraceMessage): boolean => kind !== 'Other'

/** Returns half the median latency in µs. */
function estimateHalfLatency(messages: readonly ReplayMessage[]): number {
  const stride = Math.ceil(messages.length / MAX_LATENCY_SAMPLES)
  const samples = messages.filter((_, i) => i % stride === 0)
  const latencies = samples.map(({ sentAt, endsAt }) => endsAt - sentAt).sort((a, b) => a - b)
  const median = latencies[Math.floor(latencies.length / 2)] ?? DEFAULT_LATENCY_MICROS
  return Math.max(1, Math.round(median / 2))
}
