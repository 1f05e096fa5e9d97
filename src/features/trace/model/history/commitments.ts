// A server is bound by the messages that it has sent, even after a restart: it must not fall below a term that it has
// announced, or lose entries that it has acknowledged. This file tracks those commitments (promises, not committed log
// entries) for the trace checker.
//
// A transition is one line of the trace, with the server's state before and after. Each transition inherits the
// commitments of the server's previous one, plus any that the previous one made.

import { isLeaderRequest, type RecordedEntryId } from '../events/parsed-line.ts'
import { listNamedEntries, outcomeOf } from './logs.ts'
import type { TraceTransition } from './transition.ts'

/**
 * Fills in, for each transition, what its server had announced, acknowledged and heard from a leader before it.
 * Requests and replies must already be paired.
 */
export function recordCommitments(transitions: readonly TraceTransition[]): void {
  for (const transition of transitions) {
    const { next } = transition
    if (next === null) continue
    next.announcedTerm = announcedTermAfter(transition)
    next.lastLeaderContact =
      transition.event.starts || hearsFromLeader(transition) ? transition : transition.lastLeaderContact
    next.acceptedEntry = next.followsGap ? null : acceptedEntryAfter(transition)
    next.acknowledged = acknowledgedAfter(transition)
  }
}

/** Returns the highest term that the server has sent. PreVote messages do not count, since they do not start a term. */
function announcedTermAfter({ announcedTerm, term, sent }: TraceTransition): number {
  // If the server has gone back to a lower term, continue from that term, so that the loss is reported only once.
  const earlier = Math.min(announcedTerm, term ?? announcedTerm)
  const revealsTerm = sent !== null && !sent.kind.startsWith('PreVote') && sent.kind !== 'Other'
  return revealsTerm ? Math.max(earlier, sent.term ?? 0) : earlier
}

/** Whether a transition receives a leader's request that is not known to be from an earlier term. */
function hearsFromLeader({ received, messageTerm, term }: TraceTransition): boolean {
  return isLeaderRequest(received) && (messageTerm === null || messageTerm >= (term ?? 0))
}

/**
 * Returns the last entry of the latest AppendEntries or InstallSnapshot that the server has accepted. Returns `null` if
 * there is none, or that entry is unknown or not needed.
 */
function acceptedEntryAfter(transition: TraceTransition): RecordedEntryId | null {
  const request = findAcceptedRequest(transition)
  if (request === null || !isLeaderRequest(request.received)) return transition.acceptedEntry
  // The entry only stands in for an unknown log, so it is not needed if the trace shows the log.
  if (transition.log !== null) return null
  const index = knownCoveredIndex(request)
  return listNamedEntries(request.received).find((entry) => entry.index === index) ?? null
}

/** Returns the highest index that the server has acknowledged and still stores, with the term in which it did so. */
function acknowledgedAfter(transition: TraceTransition): TraceTransition['acknowledged'] {
  const earlier = keepAcknowledged(transition)
  const request = findAcceptedRequest(transition)
  if (request === null) return earlier
  const index = knownCoveredIndex(request)
  if (index <= (earlier?.index ?? 0)) return earlier
  return { index: Math.min(index, transition.log?.length ?? index), term: request.messageTerm }
}

/** Returns the part of the earlier acknowledgment that is certainly still in the log after a transition. */
function keepAcknowledged({
  acknowledged,
  followsGap,
  unchangedLength,
}: TraceTransition): TraceTransition['acknowledged'] {
  if (followsGap || acknowledged === null) return null
  return acknowledged.index > unchangedLength ? { ...acknowledged, index: unchangedLength } : acknowledged
}

/**
 * Returns the transition that received the request which this one grants or accepts. Returns `null` if this one sends
 * no such reply, or if the server is known to be in another term than the request.
 */
function findAcceptedRequest(transition: TraceTransition): TraceTransition | null {
  if (outcomeOf(transition.sent) !== true) return null
  const request = transition.requestTransition ?? transition
  return transition.term === null || transition.term === request.messageTerm ? request : null
}

/** Returns the index up to which the server acknowledged a request, or 0 if the trace does not show how far. */
function knownCoveredIndex({ coveredIndex }: TraceTransition): number {
  return Number.isFinite(coveredIndex) ? coveredIndex : 0
}
