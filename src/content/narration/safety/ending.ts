import type { Fact } from '../../../core/simulation/facts.ts'

/** What ended a run that no safety property was broken in, for a heading. */
export function formatHaltTitle(fact: Fact | null): string {
  if (fact?.kind === 'TooManyMessages') return 'Too many messages'
  return fact?.kind === 'TooLong' ? 'Too long' : 'Something impossible'
}

/** Why a run does not go on. `fact` is what ended it; `null` if a safety property was broken. */
export function describeHaltReason(fact: Fact | null): string {
  if (fact?.kind === 'TooManyMessages') return 'Too many messages are in flight to follow what happens next.'
  if (fact?.kind === 'TooLong') return 'This run has become too long to remember more of it.'
  return 'This event broke a promise of Raft, so nothing after it would mean anything.'
}
