import type { Fact } from '../../../core/simulation/facts.ts'

/** Returns the heading for a run that was halted by a simulator limit or a server's failed invariant. */
export function formatHaltTitle(fact: Fact | null): string {
  if (fact?.kind === 'TooManyMessages') return 'Too many messages'
  return fact?.kind === 'TooLong' ? 'Too long' : 'Something impossible'
}

/** Explains why a run cannot continue. `fact` is the fact that halted it, or `null` for a safety violation. */
export function describeHaltReason(fact: Fact | null): string {
  if (fact?.kind === 'TooManyMessages') return 'Too many messages are in flight to follow what happens next.'
  if (fact?.kind === 'TooLong') return 'This run has become too long to remember more of it.'
  return 'This event broke a promise of Raft, so nothing after it would mean anything.'
}
