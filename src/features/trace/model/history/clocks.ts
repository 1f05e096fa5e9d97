// Servers stamp their lines with their own clocks, and may write them to separate files. This file works out how
// far the order of lines and their timestamps can be trusted between servers.

import type { TraceEvent, TraceRun } from '../events/event.ts'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { SendReceivePairing } from '../order/message-pairing.ts'
import type { TraceStep } from './step.ts'
import type { TermRecords } from './terms.ts'

/** What a run shows about the order of different servers' steps. */
export class ServerClocks {
  /** Whether the servers' lines are interleaved in the order in which they were written. */
  readonly isInOrder: boolean
  /** Whether the file or its timestamps order the lines of different servers. */
  readonly hasOrder: boolean
  readonly hasTimestamps: boolean
  /** Whether the order of the lines contradicts the messages, or cannot be checked against them. */
  private readonly mayBeSkewed: boolean
  /** Upper bounds, in µs, on how far one server's clock is ahead of another's. */
  private readonly leads = new Map<string, number>()

  constructor(
    { events, servers }: Pick<TraceRun, 'events' | 'servers'>,
    pairing: SendReceivePairing,
    steps: readonly TraceStep[],
    terms: TermRecords,
  ) {
    const serverSwitches = events.filter(({ node }, i) => i > 0 && node !== events[i - 1]?.node).length
    this.hasTimestamps = events.some(({ at }) => at !== events[0]?.at)
    this.isInOrder = pairing.isInOrder && serverSwitches >= servers.length
    this.hasOrder = this.isInOrder || servers.length === 1 || this.hasTimestamps

    const delays = measureRequestDelays(events, pairing, steps, terms)
    // No request arrives before it is sent, so its apparent delay bounds the lead of the receiver's clock.
    for (const { step, micros } of delays) {
      const key = pairKey(step.node, step.peer)
      this.leads.set(key, Math.min(micros, this.leads.get(key) ?? micros))
    }
    this.mayBeSkewed =
      delays.some(({ micros }) => micros < 0) ||
      hasReceiptBeforeSend(events, pairing, this.isInOrder) ||
      hasFollowerWithUncheckedClock(events, pairing, steps)
  }

  /** Whether step `a` can have happened before step `b`. */
  mayPrecede(a: TraceStep, b: TraceStep): boolean {
    if (a.place <= b.place) return true
    if (a.node === b.node) return false
    if (!this.mayBeSkewed) return !this.isInOrder && a.event.at <= b.event.at
    const lead = this.leads.get(pairKey(a.node, b.node)) ?? Number.POSITIVE_INFINITY
    return a.event.at - lead <= b.event.at
  }
}

const pairKey = (ahead: number, behind: number | null): string => `${ahead} ${behind}`

/** Compares positions in the file if it is in order, and otherwise timestamps. */
function hasReceiptBeforeSend(
  events: readonly TraceEvent[],
  { equals }: SendReceivePairing,
  isInOrder: boolean,
): boolean {
  return equals.some(({ sent: [send], received: [receipt] }) => {
    if (send === undefined || receipt === undefined) return false
    return isInOrder ? send > receipt : (events[send] as TraceEvent).at > (events[receipt] as TraceEvent).at
  })
}

/** Only a server's messages that show as both sent and received can prove that its clock is not ahead. */
function hasFollowerWithUncheckedClock(
  events: readonly TraceEvent[],
  { equals }: SendReceivePairing,
  steps: readonly TraceStep[],
): boolean {
  const checkedServers = new Set(
    equals.filter(({ received }) => received.length > 0).map(({ sent }) => events[sent[0] ?? -1]?.node),
  )
  return steps.some(
    ({ received, peer }) =>
      received?.kind === 'AppendEntriesReply' && peer !== null && !checkedServers.has(peer),
  )
}

/**
 * Returns, for each received request, the time from the earliest moment at which it can have been sent, on the
 * sender's clock, to its receipt, on the receiver's. It is `Infinity` if nothing shows when it was sent.
 */
function measureRequestDelays(
  events: readonly TraceEvent[],
  { equals }: SendReceivePairing,
  steps: readonly TraceStep[],
  terms: TermRecords,
): { readonly step: TraceStep; readonly micros: number }[] {
  const sendTimes = new Map(
    equals.map(({ sent, received }) => [events[received[0] ?? -1], events[sent[0] ?? -1]?.at]),
  )
  const proposals = steps.filter(({ event }) => event.kind === 'propose')
  const proposalTimes = new Map(proposals.map(({ term, log, event }) => [`${term} ${log?.length}`, event.at]))
  const requests = steps.filter(
    ({ received }) => received?.kind === 'RequestVote' || isLeaderRequest(received),
  )
  return requests.map((step) => {
    const { peer, messageTerm, coveredIndex, event } = step
    const senderReachedTerm = findEarliestTimeInTerm(terms.get(peer, messageTerm).steps)
    const lastEntryProposed = proposalTimes.get(`${messageTerm} ${coveredIndex}`)
    const bounds = [senderReachedTerm, lastEntryProposed, sendTimes.get(event)]
    return { step, micros: event.at - Math.max(...bounds.filter((time) => time !== undefined)) }
  })
}

/** A server enters a term at its timeout. If none is logged, it may have done so right after the line before. */
function findEarliestTimeInTerm([first]: readonly TraceStep[]): number | undefined {
  return first?.event.kind === 'timeout' ? first.event.at : first?.previous?.event.at
}
