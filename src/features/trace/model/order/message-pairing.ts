import type { TraceEvent } from '../events/event.ts'
import type { TraceMessage } from '../events/parsed-line.ts'

/** Maps each receive event of a run to its send event. All numbers are indexes into the run's events. */
export interface SendReceivePairing {
  /** For each event, the event that sent its message, or -1 if there is none. */
  readonly senders: Int32Array
  /** Whether the file is in chronological order, allowing for a few mispaired messages. */
  readonly isInOrder: boolean
  readonly equals: readonly IdenticalMessages[]
}

/** The events that sent and received identical messages on one link, in file order. */
interface IdenticalMessages {
  readonly sent: number[]
  readonly received: number[]
}

/** Pairs sends and receives by `id`, or else by sender, receiver and content. Duplicates can share one send. */
export function pairSendsWithReceives(events: readonly TraceEvent[]): SendReceivePairing {
  const equals = groupIdenticalMessages(events)
  const isInOrder = looksChronological(events) && isCausal(equals)
  const senders = new Int32Array(events.length).fill(-1)
  for (const { sent, received } of equals) {
    let next = 0
    for (const place of received) {
      next = Math.min(next, sent.length - 1)
      // This may be a network duplicate of an earlier send.
      while (isInOrder && next > 0 && (sent[next] as number) > place) next--
      const sender = sent[next] ?? -1
      if (sender < 0 || (isInOrder && sender > place)) continue
      senders[place] = sender
      next++
    }
  }
  return { senders, isInOrder, equals }
}

function groupIdenticalMessages(events: readonly TraceEvent[]): IdenticalMessages[] {
  const groups = new Map<string, IdenticalMessages>()
  const sentIds = new Set(events.map(({ kind, id }) => (kind === 'send' ? id : null)))
  // An outcome that only the reply's type name shows is unknown on the request's line.
  const showsOutcomes = events.every(
    ({ reply }) => reply?.kind !== 'AppendEntriesReply' || reply.success !== null,
  )
  const groupOf = (from: number, to: number, message: TraceMessage, id: string | null) => {
    // A reply on its request's line has no ID of its own.
    const hasId = id !== null && (sentIds.has(id) || !message.kind.endsWith('Reply'))
    const key = `${from} ${to} ${message.kind} ${hasId ? `#${id}` : summarize(message, showsOutcomes)}`
    const group = groups.get(key) ?? { sent: [], received: [] }
    groups.set(key, group)
    return group
  }
  events.forEach(({ kind, node, peer, message, reply, id }, place) => {
    if (message === null) return
    if (kind === 'send') groupOf(node, peer, message, id).sent.push(place)
    if (kind === 'recv') groupOf(peer, node, message, id).received.push(place)
    if (reply !== null) groupOf(node, peer, reply, null).sent.push(place)
  })
  return [...groups.values()]
}

/** Threads can swap neighboring timestamps in a shared file, so well-mixed servers count as ordered too. */
function looksChronological(events: readonly TraceEvent[]): boolean {
  const switches = events.filter(({ node }, i) => i > 0 && node !== events[i - 1]?.node).length
  const servers = new Set(events.map(({ node }) => node)).size
  return switches >= 4 * servers || events.every(({ at }, i) => at >= (events[i - 1]?.at ?? at))
}

/** Whether sends precede their receives. Considers only unique messages, and tolerates 5% mispairing. */
function isCausal(equals: readonly IdenticalMessages[]): boolean {
  const unique = equals.filter(({ sent, received }) => sent.length === 1 && received.length === 1)
  return (
    unique.filter(({ sent, received }) => (sent[0] ?? 0) > (received[0] ?? 0)).length <= unique.length / 20
  )
}

/** Returns the fields that distinguish messages of one kind. */
function summarize(message: TraceMessage, showsOutcomes: boolean): string {
  const { term } = message
  if ('last' in message) return `${term} ${message.last?.index} ${message.last?.term}`
  if ('granted' in message) return `${term} ${message.granted}`
  if ('success' in message && showsOutcomes) return `${term} ${message.success} ${message.match}`
  if ('prev' in message)
    return `${term} ${message.prev?.index} ${message.entries?.length} ${message.leaderCommit}`
  return 'name' in message ? `${term} ${message.name}` : `${term}`
}
