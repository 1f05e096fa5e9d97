import type { TraceEvent } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'

/** Maps each receive event of a trace to its send event, and rates how ordered and complete the trace is. */
export interface SendReceivePairing {
  /** For each event, the index of the event that sent its message, or -1 if there is none. */
  readonly senders: Int32Array
  /** Whether the file is in chronological order, allowing for a few mispaired messages. */
  readonly isInOrder: boolean
  /** Whether the file is in order and no message is received before it is sent. */
  readonly isUndisputed: boolean
  /** Whether enough messages confirm the order to rule out clock skew. */
  readonly isOrderSure: boolean
  /** Whether there is enough evidence that no lines are missing. */
  readonly isComplete: boolean
  /** The number of receives that lack a send line, among message types whose sends are logged. */
  readonly lostLines: number
  readonly equals: readonly IdenticalMessageGroup[]
}

/** The indexes of the events that sent and received identical messages on one link, in file order. */
interface IdenticalMessageGroup {
  readonly sent: number[]
  readonly received: number[]
}

/** Pairs sends and receives by `id`, or else by sender, receiver and content. Duplicates can share one send. */
export function pairSendsWithReceives(events: readonly TraceEvent[]): SendReceivePairing {
  const equals = equalMessages(events)
  const isInOrder = isByTime(events) && isCausal(equals)
  const { known, early } = arrivalsIn(equals)
  const isUndisputed = isInOrder && early === 0
  const isOrderSure = isUndisputed && known >= ENOUGH_ARRIVALS
  const senders = new Int32Array(events.length).fill(-1)
  const kindsSent = new Set(events.map(({ kind, message }) => (kind === 'send' ? message?.kind : undefined)))
  let unsent = 0
  let lost = 0
  let unique = 0
  for (const { sent, received } of equals) {
    let next = 0
    for (const place of received) {
      next = Math.min(next, sent.length - 1)
      // This may be a network duplicate of an earlier send.
      while (isInOrder && next > 0 && (sent[next] as number) > place) next--
      const sender = sent[next] ?? -1
      // In an ordered file, a receive without an earlier send means that the send line is missing.
      const isKnown = sender >= 0 && (!isInOrder || sender < place)
      if (sent.length <= 1) unique++
      if (!isKnown) {
        unsent++
        if (kindsSent.has(events[place]?.message?.kind)) lost++
        continue
      }
      senders[place] = sender
      next++
    }
  }
  const isComplete = unsent === 0 && unique + followedUp(events) >= ENOUGH
  return { senders, isInOrder, isUndisputed, isOrderSure, isComplete, lostLines: lost, equals }
}

/** Clock skew larger than the message latency would be evident in this many deliveries. */
const ENOUGH_ARRIVALS = 20

/** A trace that drops 2% of its lines is likely to reveal a gap within this many verifiable lines. */
const ENOUGH = 100

/**
 * Counts state changes directly followed by a send or apply on the same server. Losing such a line is
 * detectable, because sends and applies do not change state (see `ParsedTrace.hasGaps`).
 */
function followedUp(events: readonly TraceEvent[]): number {
  const changed: boolean[] = []
  let count = 0
  for (const { node, kind, before, after } of events) {
    if (changed[node] && (kind === 'send' || kind === 'apply')) count++
    changed[node] = before !== after
  }
  return count
}

function equalMessages(events: readonly TraceEvent[]): readonly IdenticalMessageGroup[] {
  const byKey = new Map<string, IdenticalMessageGroup>()
  const at = (key: string): IdenticalMessageGroup => {
    const known = byKey.get(key)
    if (known !== undefined) return known
    const fresh: IdenticalMessageGroup = { sent: [], received: [] }
    byKey.set(key, fresh)
    return fresh
  }
  events.forEach(({ kind, node, peer, message, reply, id }, place) => {
    if (message === null) return
    if (kind === 'send') at(keyOf(node, peer, message, id)).sent.push(place)
    if (kind === 'recv') at(keyOf(peer, node, message, id)).received.push(place)
    if (reply !== null) at(keyOf(node, peer, reply, null)).sent.push(place)
  })
  return [...byKey.values()]
}

function isByTime(events: readonly TraceEvent[]): boolean {
  let latest = Number.NEGATIVE_INFINITY
  for (const { at } of events) {
    if (at < latest) return false
    latest = at
  }
  return true
}

/** Whether sends precede their receives. Considers only unique messages, and tolerates 5% mispairing. */
function isCausal(equals: readonly IdenticalMessageGroup[]): boolean {
  const unique = equals.filter(({ sent, received }) => sent.length === 1 && received.length === 1)
  const { known, early } = arrivalsIn(unique)
  return early <= known / 20
}

/**
 * Counts the groups with both a send and a receive, and those whose first receive precedes their first send.
 */
function arrivalsIn(equals: readonly IdenticalMessageGroup[]): {
  readonly known: number
  readonly early: number
} {
  let known = 0
  let early = 0
  for (const { sent, received } of equals) {
    const [from] = sent
    const [to] = received
    if (from === undefined || to === undefined) continue
    known++
    if (from > to) early++
  }
  return { known, early }
}

const keyOf = (from: number, to: number, message: TraceMessage, id: string | null): string =>
  id === null ? `${from}>${to} ${contentOf(message)}` : `${from}>${to} #${id}`

/** Returns a key made of the fields that distinguish a message. */
function contentOf(said: TraceMessage): string {
  const { kind, term } = said
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'InstallSnapshot':
      return `${kind} ${term} ${said.last?.index} ${said.last?.term}`
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return `${kind} ${term} ${said.granted}`
    case 'AppendEntries':
      return `${kind} ${term} ${said.prev?.index} ${said.entries.length} ${said.leaderCommit}`
    case 'AppendEntriesReply':
      return `${kind} ${term} ${said.success}`
    case 'InstallSnapshotReply':
      return `${kind} ${term}`
    case 'Other':
      return `${said.name} ${term}`
  }
}
