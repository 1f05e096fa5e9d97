// A server is bound by the messages that it has sent, even after a restart: it must not fall below a term that it has
// announced, or lose entries that it has acknowledged. This file tracks those commitments (promises, not committed log
// entries) for the trace checker.
//
// Each transition inherits the commitments of the server's previous one, plus any that the previous one made.

import { isLeaderRequest, type RecordedEntryId } from '../events/parsed-line.ts'
import { listNamedEntries, outcomeOf } from './logs.ts'
import type { TraceTransition } from './transition.ts'

/**
 * Fills in, for each transition, what its server had announced, acknowledged and heard from a leader before it.
 * Requests and replies must already be paired.
 */
export function recordServerCommitments(transitions: readonly TraceTransition[]): void {
  for (const transition of transitions) {
    const { next } = transition
    if (next === null) continue
    next.announcedTerm = announcedTermAfter(transition)
    next.lastLeaderContact = lastLeaderContactAfter(transition)
    // Forget the entry at a gap.
    next.acceptedEntry = next.followsGap ? null : acceptedEntryAfter(transition)
    next.acknowledged = acknowledgedAfter(transition)
  }
}

/** Returns the highest term that the server has sent. PreVote messages do not count, since they do not start a term. */
function announcedTermAfter({ announcedTerm, term, sent }: TraceTransition): number {
  // If the server has gone back to a lower term, continue from that term, so that the loss is reported only once.
  const earlier = term === null ? announcedTerm : Math.min(announcedTerm, term)
  const revealsTerm = sent !== null && !sent.kind.startsWith('PreVote') && sent.kind !== 'Other'
  return revealsTerm ? Math.max(earlier, sent.term ?? 0) : earlier
}

/** Returns the latest transition at which the server booted or heard from a current leader. */
function lastLeaderContactAfter(transition: TraceTransition): TraceTransition | null {
  const isBoot = transition.event.isStart
  return isBoot || hearsFromLeader(transition) ? transition : transition.lastLeaderContact
}

/** Whether a transition receives a leader's request that is not known to be from an earlier term. */
function hearsFromLeader({ received, messageTerm, term }: TraceTransition): boolean {
  return isLeaderRequest(received) && (messageTerm === null || messageTerm >= (term ?? 0))
}

/**
 * Returns the last entry of the latest AppendEntries or InstallSnapshot that the server has accepted, or `null` if
 * there is none or it is unknown. In a trace that omits logs, this entry shows how up-to-date the log must at least be.
 */
function acceptedEntryAfter(transition: TraceTransition): RecordedEntryId | null {
  const request = findAcceptedRequest(transition)
  if (request === null || !isLeaderRequest(request.received)) return transition.acceptedEntry
  // If the trace shows the log itself, the entry is not needed.
  if (transition.log !== null) return null
  const index = knownCoveredIndex(request)
  const entriesInRequest = listNamedEntries(request.received)
  return entriesInRequest.find((entry) => entry.index === index) ?? null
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
  // The outcome is `false` for a refusal, and `null` if no reply is sent or the trace omits its result.
  const sendsAcceptance = outcomeOf(transition.sent) === true
  if (!sendsAcceptance) return null
  // If the reply could not be paired with a request, use the reply's own line in its place.
  const request = transition.requestTransition ?? transition
  return transition.term === null || transition.term === request.messageTerm ? request : null
}

/** Returns the index up to which the server acknowledged a request, or 0 if the trace does not show how far. */
function knownCoveredIndex({ lastAcknowledged }: TraceTransition): number {
  // `lastAcknowledged` is an upper bound, which is `Infinity` if the trace omits the request's indexes.
  return Number.isFinite(lastAcknowledged) ? lastAcknowledged : 0
}
