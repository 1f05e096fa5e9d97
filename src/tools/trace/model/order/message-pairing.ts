// Finds the line of a trace that sent each received message. Few programs give their messages IDs, so most messages are
// matched by sender, recipient and content. Identical messages, such as heartbeats, are paired in order: the first one
// received with the first one sent, and so on.

import type { TraceEvent } from '../events/event.ts'
import { isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import { findTermCauses } from './term-causes.ts'

/** Stands in `senders` for an event that receives no message, or whose message has no matching `send` line. */
export const NO_SENDER = -1

/** Maps each receive event of one cluster to its send event. All numbers are indexes into the list of events. */
export interface SendReceivePairing {
  /** For each event, the index of the event (not of the server) that sent its message, or `NO_SENDER`. */
  readonly senders: Int32Array
  /** See `findTermCauses`. */
  readonly termCauses: ReadonlyMap<number, number>
  /** Whether the file is in chronological order, allowing for a few mispaired messages. */
  readonly isInOrder: boolean
  /** All messages, in groups whose members cannot be told apart. */
  readonly identicalMessages: readonly IdenticalMessages[]
}

/** The events that sent and received identical messages on one link, in file order. */
interface IdenticalMessages {
  readonly sendEvents: number[]
  readonly receiveEvents: number[]
}

/** A file that switches between servers at least this many times per server is taken to be in the order of events. */
const INTERLEAVED_SWITCHES_PER_SERVER = 4
/** A file still counts as chronological if up to this percentage of messages seem to arrive before they are sent. */
const MAX_REVERSED_PERCENT = 5

/** Pairs sends and receives by `id`, or else by sender, receiver and content. Duplicates can share one send. */
export function pairSendsWithReceives(events: readonly TraceEvent[]): SendReceivePairing {
  const identicalMessages = groupIdenticalMessages(events)
  const termCauses = findTermCauses(events)
  const areTermsInOrder = [...termCauses].every(([effect, cause]) => cause < effect)
  const isInOrder = areTermsInOrder && looksChronological(events) && isCausal(identicalMessages)
  const senders = new Int32Array(events.length).fill(NO_SENDER)
  for (const { sendEvents, receiveEvents } of identicalMessages) {
    let nextUnpaired = 0
    for (const receiveEvent of receiveEvents) {
      const position = chooseSend(sendEvents, nextUnpaired, receiveEvent, isInOrder)
      if (position === null) continue
      senders[receiveEvent] = sendEvents[position] as number
      nextUnpaired = position + 1
    }
  }
  return { senders, termCauses, isInOrder, identicalMessages }
}

/**
 * Returns the position in `sendEvents` of the send to pair with `receiveEvent`, or `null` if none fits. That is
 * normally `nextUnpaired`. If no sends are left, or that one has not happened yet, an earlier send is used again,
 * because the network may have duplicated its message.
 */
function chooseSend(
  sendEvents: readonly number[],
  nextUnpaired: number,
  receiveEvent: number,
  isInOrder: boolean,
): number | null {
  for (let position = Math.min(nextUnpaired, sendEvents.length - 1); position >= 0; position--) {
    const isSentTooLate = isInOrder && (sendEvents[position] as number) > receiveEvent
    if (!isSentTooLate) return position
  }
  return null
}

function groupIdenticalMessages(events: readonly TraceEvent[]): IdenticalMessages[] {
  const groups = new Map<string, IdenticalMessages>()
  const sentIds = new Set(events.map(({ kind, id }) => (kind === 'send' ? id : null)))
  // A `recv` line can include the handler's reply, but not that reply's type name. If a program shows success only in
  // names such as `AppendReplyFailed`, then only the reply's recipient records it, so success must not be compared.
  const canCompareSuccess = events.every(
    ({ reply }) => reply?.kind !== 'AppendEntriesReply' || reply.success !== null,
  )
  const groupOf = (from: number, to: number, message: TraceMessage, id: string | null) => {
    // A reply that was logged on its request's line has no ID at the sending end, so it is matched by content.
    const isReplySentWithoutId = isReplyMessage(message) && !sentIds.has(id)
    const isMatchedByContent = id === null || isReplySentWithoutId
    const identity = isMatchedByContent ? summarize(message, canCompareSuccess) : `#${id}`
    const key = `${from} ${to} ${message.kind} ${identity}`
    const group = groups.get(key) ?? { sendEvents: [], receiveEvents: [] }
    groups.set(key, group)
    return group
  }
  events.forEach(({ kind, node, peer, message, reply, id }, index) => {
    if (message === null) return
    if (kind === 'send') groupOf(node, peer, message, id).sendEvents.push(index)
    if (kind === 'recv') groupOf(peer, node, message, id).receiveEvents.push(index)
    if (reply !== null) groupOf(node, peer, reply, null).sendEvents.push(index)
  })
  return [...groups.values()]
}

/**
 * Whether the timestamps never decrease, or the servers' lines are well interleaved. The latter suggests that all
 * servers wrote to one file as they ran, in which case racing threads can still swap neighboring timestamps.
 */
function looksChronological(events: readonly TraceEvent[]): boolean {
  const switches = events.filter(({ node }, i) => i > 0 && node !== events[i - 1]?.node).length
  const servers = new Set(events.map(({ node }) => node)).size
  return (
    switches >= INTERLEAVED_SWITCHES_PER_SERVER * servers ||
    events.every(({ at }, i) => at >= (events[i - 1]?.at ?? at))
  )
}

/** Whether nearly all sends precede their receives, among the messages that are sent once and received once. */
function isCausal(identicalMessages: readonly IdenticalMessages[]): boolean {
  const unique = identicalMessages.filter(
    ({ sendEvents, receiveEvents }) => sendEvents.length === 1 && receiveEvents.length === 1,
  )
  const reversed = unique.filter(
    ({ sendEvents, receiveEvents }) => (sendEvents[0] ?? 0) > (receiveEvents[0] ?? 0),
  )
  return 100 * reversed.length <= MAX_REVERSED_PERCENT * unique.length
}

/** Returns a key made of the fields that distinguish messages of one kind. */
function summarize(message: TraceMessage, canCompareSuccess: boolean): string {
  const { term } = message
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'InstallSnapshot':
      return `${term} ${message.last?.index} ${message.last?.term}`
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return `${term} ${message.granted}`
    case 'AppendEntries':
      return `${term} ${message.prev?.index} ${message.entries?.length} ${message.leaderCommit}`
    case 'AppendEntriesReply':
      return canCompareSuccess ? `${term} ${message.success} ${message.match}` : `${term}`
    case 'InstallSnapshotReply':
      return `${term}`
    case 'Other':
      return `${term} ${message.name}`
  }
}
