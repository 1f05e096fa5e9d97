// A server is bound by what it has told others, even if its lines do not show its state or it restarts.
// This file carries those commitments from each of a server's steps to the next.

import { isLeaderRequest, type RecordedEntryId } from '../events/parsed-line.ts'
import { listNamedEntries, outcomeOf } from './logs.ts'
import type { TraceStep } from './step.ts'

/**
 * Fills in what each server had revealed, acknowledged and heard before each of its steps. Requests and replies
 * must already be paired.
 */
export function recordCommitments(steps: readonly TraceStep[]): void {
  for (const step of steps) {
    const { next } = step
    if (next === null) continue
    next.announcedTerm = announcedTermAfter(step)
    next.lastLeaderContact = step.event.starts || hearsFromLeader(step) ? step : step.lastLeaderContact
    next.acceptedEntry = next.followsGap ? null : acceptedEntryAfter(step)
    next.acknowledged = acknowledgedAfter(step)
  }
}

function announcedTermAfter({ announcedTerm, term, sent }: TraceStep): number {
  // After a term has gone back, counting starts again, so that one loss is reported once.
  const earlier = Math.min(announcedTerm, term ?? announcedTerm)
  const revealsTerm = sent !== null && !sent.kind.startsWith('PreVote') && sent.kind !== 'Other'
  return revealsTerm ? Math.max(earlier, sent.term ?? 0) : earlier
}

function hearsFromLeader({ received, messageTerm, term }: TraceStep): boolean {
  return isLeaderRequest(received) && (messageTerm === null || messageTerm >= (term ?? 0))
}

function acceptedEntryAfter(step: TraceStep): RecordedEntryId | null {
  const request = findAcceptedRequest(step)
  if (request === null || !isLeaderRequest(request.received)) return step.acceptedEntry
  // A log that the trace shows is better evidence than the request.
  if (step.log !== null) return null
  const index = knownCoveredIndex(request)
  return listNamedEntries(request.received).find((entry) => entry.index === index) ?? null
}

function acknowledgedAfter(step: TraceStep): TraceStep['acknowledged'] {
  const earlier = keepAcknowledged(step)
  const request = findAcceptedRequest(step)
  if (request === null) return earlier
  const index = knownCoveredIndex(request)
  if (index <= (earlier?.index ?? 0)) return earlier
  return { index: Math.min(index, step.log?.length ?? index), term: request.messageTerm }
}

/** Returns the part of the earlier acknowledgment that is certainly still in the log after a step. */
function keepAcknowledged({
  acknowledged,
  followsGap,
  unchangedLength,
}: TraceStep): TraceStep['acknowledged'] {
  if (followsGap || acknowledged === null) return null
  return acknowledged.index > unchangedLength ? { ...acknowledged, index: unchangedLength } : acknowledged
}

/** Returns the request to which a step's reply says yes, unless the server is known to be in another term. */
function findAcceptedRequest(step: TraceStep): TraceStep | null {
  if (outcomeOf(step.sent) !== true) return null
  const request = step.requestStep ?? step
  return step.term === null || step.term === request.messageTerm ? request : null
}

function knownCoveredIndex({ coveredIndex }: TraceStep): number {
  return Number.isFinite(coveredIndex) ? coveredIndex : 0
}
