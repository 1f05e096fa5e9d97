// Finds the line of a trace that sent each received message. Few programs give their messages IDs, so most messages are
// matched by sender, recipient and content. Identical messages, such as heartbeats, are paired in order: the first one
// received with the first one sent, and so on.

import type { TraceEvent } from '../events/event.ts'
import type { TraceMessage } from '../events/parsed-line.ts'

/** The sender of an event that receives no message, or whose message has no matching `send` line. */
export const NO_SENDER = -1

/** Maps each receive event of one cluster to its send event. All numbers are indexes into the list of events. */
export interface SendReceivePairing {
  /** For each event, the event that sent its message, or `NO_SENDER`. */
  readonly senders: Int32Array
  /** Whether the file is in chronological order, allowing for a few mispaired messages. */
  readonly isInOrder: boolean
  /** All messages, in groups whose members cannot be told apart. */
  readonly equals: readonly IdenticalMessages[]
}

/** The events that sent and received identical messages on one link, in file order. */
interface IdenticalMessages {
  readonly sent: number[]
  readonly received: number[]
}

/** A file that switches between servers at least this many times per server is taken to be in the order of events. */
const INTERLEAVED_SWITCHES_PER_SERVER = 4
/** A file still counts as chronological if up to one in this many messages seems to arrive before it is sent. */
const MESSAGES_PER_TOLERATED_MISPAIRING = 20

/** Pairs sends and receives by `id`, or else by sender, receiver and content. Duplicates can share one send. */
export function pairSendsWithReceives(events: readonly TraceEvent[]): SendReceivePairing {
  const equals = groupIdenticalMessages(events)
  const isInOrder = looksChronological(events) && isCausal(equals)
  const senders = new Int32Array(events.length).fill(NO_SENDER)
  for (const { sent, received } of equals) {
    let nextSend = 0
    for (const receipt of received) {
      // If no sends are left, or the next one has not happened yet, the network may have duplicated an earlier one.
      nextSend = Math.min(nextSend, sent.length - 1)
      while (isInOrder && nextSend > 0 && (sent[nextSend] as number) > receipt) nextSend--
      const sender = sent[nextSend]
      if (sender === undefined || (isInOrder && sender > receipt)) continue
      senders[receipt] = sender
      nextSend++
    }
  }
  return { senders, isInOrder, equals }
}

function groupIdenticalMessages(events: readonly TraceEvent[]): IdenticalMessages[] {
  const groups = new Map<string, IdenticalMessages>()
  const sentIds = new Set(events.map(({ kind, id }) => (kind === 'send' ? id : null)))
  // Some programs show success only in a reply's type name, which a reply logged on its request's line lacks. Success
  // is then known at only one end of the message, so it must not be compared.
  const showsOutcomes = events.every(
    ({ reply }) => reply?.kind !== 'AppendEntriesReply' || reply.success !== null,
  )
  const groupOf = (from: number, to: number, message: TraceMessage, id: string | null) => {
    // A reply that was logged on its request's line has no ID at the sending end, so it is matched by content.
    const hasId = id !== null && (sentIds.has(id) || !message.kind.endsWith('Reply'))
    const key = `${from} ${to} ${message.kind} ${hasId ? `#${id}` : summarize(message, showsOutcomes)}`
    const group = groups.get(key) ?? { sent: [], received: [] }
    groups.set(key, group)
    return group
  }
  events.forEach(({ kind, node, peer, message, reply, id }, index) => {
    if (message === null) return
    if (kind === 'send') groupOf(node, peer, message, id).sent.push(index)
    if (kind === 'recv') groupOf(peer, node, message, id).received.push(index)
    if (reply !== null) groupOf(node, peer, reply, null).sent.push(index)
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
function isCausal(equals: readonly IdenticalMessages[]): boolean {
  const unique = equals.filter(({ sent, received }) => sent.length === 1 && received.length === 1)
  const reversed = unique.filter(({ sent, received }) => (sent[0] ?? 0) > (received[0] ?? 0))
  return reversed.length <= unique.length / MESSAGES_PER_TOLERATED_MISPAIRING
}

/** Returns a key made of the fields that distinguish messages of one kind. */
function summarize(message: TraceMessage, showsOutcomes: boolean): string {
  const { term } = message
  if ('last' in message) return `${term} ${message.last?.index} ${message.last?.term}`
  if ('granted' in message) return `${term} ${message.granted}`
  if ('success' in message && showsOutcomes) return `${term} ${message.success} ${message.match}`
  if ('prev' in message)
    return `${term} ${message.prev?.index} ${message.entries?.length} ${message.leaderCommit}`
  return 'name' in message ? `${term} ${message.name}` : `${term}`
}
