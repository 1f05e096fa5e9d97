// In a trace of a Raft cluster, servers stamp their lines with their own clocks, and may write them to separate files.
// This file works out how far the order of the lines and their timestamps can be trusted between servers, so that the
// checker does not report a bug that is only clock skew.
//
// Transitions are numbered in causal order, which between servers is partly a guess.

import type { TraceEvent, TraceRun } from '../events/event.ts'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { SendReceivePairing } from '../order/message-pairing.ts'
import type { TermRecords } from './terms.ts'
import type { TraceTransition } from './transition.ts'

/** What a run shows about the order of different servers' transitions. */
export class ServerClocks {
  /** Whether the file mixes the servers' lines in the order in which they were written, so that its order holds. */
  readonly isInterleaved: boolean
  /** Whether anything orders all of the lines: interleaving, timestamps, or there being only one server. */
  readonly hasOrder: boolean
  /** Whether the lines' times are not all the same, as they are in a trace without timestamps. */
  readonly hasTimestamps: boolean
  /**
   * Whether the clocks may disagree. Either some message seems to arrive before it is sent, or some follower has no
   * message whose sending and arrival can be compared.
   */
  private readonly mayBeSkewed: boolean
  /** For each pair of servers, an upper bound in µs on how far the first one's clock is ahead of the second's. */
  private readonly maxLeadMicros = new Map<string, number>()

  constructor(
    { events, servers }: Pick<TraceRun, 'events' | 'servers'>,
    pairing: SendReceivePairing,
    transitions: readonly TraceTransition[],
    terms: TermRecords,
  ) {
    // If the servers' files were merely concatenated, the trace switches servers fewer times than there are servers.
    const serverSwitches = events.filter(({ node }, i) => i > 0 && node !== events[i - 1]?.node).length
    this.hasTimestamps = events.some(({ at }) => at !== events[0]?.at)
    const looksChronological = pairing.isInOrder
    this.isInterleaved = looksChronological && serverSwitches >= servers.length
    this.hasOrder = this.isInterleaved || servers.length === 1 || this.hasTimestamps

    const delays = measureRequestDelays(events, pairing, transitions, terms)
    // A request's apparent delay is its true delay plus how far the receiver's clock is ahead of the sender's. No true
    // delay is negative, so the receiver's clock is ahead by at most the smallest apparent delay.
    for (const { transition, micros } of delays) {
      const key = pairKey(transition.node, transition.peer)
      this.maxLeadMicros.set(key, Math.min(micros, this.maxLeadMicros.get(key) ?? micros))
    }
    this.mayBeSkewed =
      delays.some(({ micros }) => micros < 0) ||
      hasReceiptBeforeSend(events, pairing, this.isInterleaved) ||
      hasFollowerWithUncheckedClock(events, pairing, transitions)
  }

  /** Whether `first` can have happened before `second`, even if the causal order puts it later. */
  mayPrecede(first: TraceTransition, second: TraceTransition): boolean {
    if (first.causalPosition <= second.causalPosition) return true
    if (first.node === second.node) return false
    if (!this.mayBeSkewed) {
      // The order of an interleaved file can be trusted, so the comparison of positions above is final.
      if (this.isInterleaved) return false
      return first.event.at <= second.event.at
    }
    // Allow for the first server's clock being ahead, by any amount if no request gives a bound.
    const leadMicros = this.maxLeadMicros.get(pairKey(first.node, second.node)) ?? Number.POSITIVE_INFINITY
    return first.event.at - leadMicros <= second.event.at
  }
}

const pairKey = (ahead: number, behind: number | null): string => `${ahead} ${behind}`

/**
 * Whether some message seems to be received before it is first sent. This compares positions in the file if the file is
 * interleaved, and otherwise timestamps.
 */
function hasReceiptBeforeSend(
  events: readonly TraceEvent[],
  { identicalMessages }: SendReceivePairing,
  isInterleaved: boolean,
): boolean {
  return identicalMessages.some(({ sendEvents, receiveEvents }) => {
    const firstSend = sendEvents[0]
    const firstReceipt = receiveEvents[0]
    if (firstSend === undefined || firstReceipt === undefined) return false
    if (isInterleaved) return firstSend > firstReceipt
    return (events[firstSend] as TraceEvent).at > (events[firstReceipt] as TraceEvent).at
  })
}

/**
 * Whether a leader gets replies from a follower whose clock cannot be checked. To show that the clock is not ahead, one
 * of the follower's messages must be logged both where it is sent and where it is received.
 */
function hasFollowerWithUncheckedClock(
  events: readonly TraceEvent[],
  { identicalMessages }: SendReceivePairing,
  transitions: readonly TraceTransition[],
): boolean {
  const delivered = identicalMessages.filter(({ receiveEvents }) => receiveEvents.length > 0)
  const checkedServers = new Set(delivered.map(({ sendEvents }) => firstEventAmong(sendEvents, events)?.node))
  return transitions.some(
    ({ received, peer }) =>
      received?.kind === 'AppendEntriesReply' && peer !== null && !checkedServers.has(peer),
  )
}

/**
 * Returns the apparent delay of each received request: the time from when it can first have been sent, on the sender's
 * clock, to its receipt, on the receiver's. The delay is `Infinity` if nothing shows when it was sent.
 */
function measureRequestDelays(
  events: readonly TraceEvent[],
  { identicalMessages }: SendReceivePairing,
  transitions: readonly TraceTransition[],
  terms: TermRecords,
): { readonly transition: TraceTransition; readonly micros: number }[] {
  const sendTimes = new Map(
    identicalMessages.map(({ sendEvents, receiveEvents }) => [
      firstEventAmong(receiveEvents, events),
      firstEventAmong(sendEvents, events)?.at,
    ]),
  )
  const proposals = transitions.filter(({ event }) => event.kind === 'propose')
  // A `propose` line appends a client's command, so the new entry is the last one in the leader's log.
  const proposalTimes = new Map(
    proposals.map(({ term, log, event }) => [entryKey(term, log?.length), event.at]),
  )
  const requests = transitions.filter(
    ({ received }) => received?.kind === 'RequestVote' || isLeaderRequest(received),
  )
  return requests.map((transition) => {
    const { peer, messageTerm, lastAcknowledged, event } = transition
    // A request cannot be sent before its sender is in the term, or before its last entry has been proposed.
    const termStartTime = findEarliestTimeInTerm(terms.get(peer, messageTerm).transitions)
    const proposalTime = proposalTimes.get(entryKey(messageTerm, lastAcknowledged))
    const lowerBounds = [termStartTime, proposalTime, sendTimes.get(event)].filter(
      (time) => time !== undefined,
    )
    if (lowerBounds.length === 0) return { transition, micros: Number.POSITIVE_INFINITY }
    const earliestSendTime = Math.max(...lowerBounds)
    return { transition, micros: event.at - earliestSendTime }
  })
}

/** Identifies a log entry. */
const entryKey = (term: number | null, index: number | undefined): string => `${term} ${index}`

/** Returns the event at the first of some positions in `events`, or `undefined` if there are no positions. */
function firstEventAmong(
  [position]: readonly number[],
  events: readonly TraceEvent[],
): TraceEvent | undefined {
  return position === undefined ? undefined : events[position]
}

/**
 * Returns the earliest time at which a server can have entered a term, given its transitions in that term. If the first
 * one is a timeout, the term began then. Otherwise, it may have begun right after the server's previous line.
 */
function findEarliestTimeInTerm([first]: readonly TraceTransition[]): number | undefined {
  return first?.event.kind === 'timeout' ? first.event.at : first?.previous?.event.at
}
