import { countLeadingMatches } from '#core/base/count-while.ts'
import type { TraceEvent } from '../events/event.ts'
import type { TraceMessage } from '../events/parsed-line.ts'
import type { TraceTimeline } from './timeline.ts'

/** A message in a replayed trace, with the steps and times (µs) at which it was sent and received. */
export interface ReplayMessage {
  /** `from` and `to` are indexes into `ParsedTrace.names`. */
  readonly from: number
  readonly to: number
  readonly said: TraceMessage
  /** The request that this message replies to, if both were logged on one line. */
  readonly request: TraceMessage | null
  /** The steps that sent and received the message, or -1 if not logged. */
  readonly sent: number
  readonly arrived: number
  readonly sentAt: number
  readonly endsAt: number
  /** The step after which the message is in flight, or -1 if it precedes the first step. */
  readonly after: number
}

/** The latency in µs to assume if no message has both a send and a receive line. */
const DEFAULT_LATENCY_MICROS = 2000

/** Returns the trace's Raft messages in send order. A missing send or receive time is estimated. */
export function collectReplayMessages(timeline: TraceTimeline): ReplayMessage[] {
  const { events, times, senders } = timeline
  const messages: ReplayMessage[] = []
  const isReceived = new Uint8Array(events.length)
  const unsent: number[] = []
  events.forEach((event, step) => {
    const { kind, node, peer, message } = event
    if (kind !== 'recv' || message === null || peer < 0 || !isShown(message)) return
    const sent = senders[step] as number
    if (sent < 0) unsent.push(step)
    else {
      isReceived[sent] = 1
      const sentAt = times[sent] as number
      const endsAt = times[step] as number
      const request = requestOf(events[sent])
      const ends = { sent, arrived: step, sentAt, endsAt, after: sent }
      messages.push({ from: peer, to: node, said: message, request, ...ends })
    }
  })
  const half = estimateHalfLatency(messages)
  for (const step of unsent) messages.push(estimateSending(timeline, step, half))
  events.forEach((event, step) => {
    const said = findSentMessage(event)
    if (said === null || isReceived[step] === 1 || !isShown(said)) return
    const sentAt = times[step] as number
    const { node: from, peer: to } = event
    const ends = { sent: step, arrived: -1, sentAt, endsAt: sentAt + half, after: step }
    messages.push({ from, to, said, request: requestOf(event), ...ends })
  })
  return messages.sort((a, b) => a.after - b.after || a.sentAt - b.sentAt)
}

function estimateSending({ events, times }: TraceTimeline, step: number, half: number): ReplayMessage {
  const { peer: from, node: to, message } = events[step] as TraceEvent
  const endsAt = times[step] as number
  const sentAt = Math.max(0, endsAt - half)
  const after =
    Math.min(
      step,
      countLeadingMatches(times, (time) => time <= sentAt),
    ) - 1
  return {
    from,
    to,
    said: message as TraceMessage,
    request: null,
    sent: -1,
    arrived: step,
    sentAt,
    endsAt,
    after,
  }
}

/** Returns the message that an event sends, which may be a reply logged on its request's line. */
function findSentMessage({ kind, peer, message, reply }: TraceEvent): TraceMessage | null {
  if (peer < 0) return null
  return kind === 'send' ? message : reply
}

const requestOf = (event: TraceEvent | undefined): TraceMessage | null =>
  event?.kind === 'recv' ? event.message : null

/** Unknown message types cannot be drawn. */
const isShown = ({ kind }: TraceMessage): boolean => kind !== 'Other'

/** Returns half the median latency in µs. Messages with only one logged end are drawn for half their path. */
function estimateHalfLatency(messages: readonly ReplayMessage[]): number {
  const some = messages.filter((_, i) => i % Math.ceil(messages.length / 1000) === 0)
  const times = some.map(({ sentAt, endsAt }) => endsAt - sentAt).sort((a, b) => a - b)
  return Math.max(1, Math.round((times[times.length >> 1] ?? DEFAULT_LATENCY_MICROS) / 2))
}
