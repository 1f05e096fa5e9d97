import type { Fact } from '../../core/simulation/facts.ts'
import { weightOf } from '../../core/simulation/notable.ts'

/** Where several facts are beats, these come before all others, in this order: a broken rule, who leads, what is committed. */
const FIRST: readonly Fact['kind'][] = [
  'Impossible',
  'RuleBroken',
  'BecameLeader',
  'SteppedDown',
  'TermAdopted',
  'Committed',
  // It explains the crash and the restart in the same event.
  'StorageLost',
]

/**
 * The fact to tell of an event where there is room for one sentence. A beat outweighs a minor fact, and that a quiet one.
 * Of equals the first counts: it caused the others.
 */
export function weightiest(facts: readonly Fact[]): Fact | undefined {
  let found: Fact | undefined
  let least = Infinity
  for (const fact of facts) {
    const rank = rankOf(fact)
    if (rank >= least) continue
    least = rank
    found = fact
  }
  return found
}

/** Whether a fact is worth breaking off the sentence about another: a broken rule or a new leader, and nothing less. */
export const interrupts = (fact: Fact, other: Fact): boolean =>
  rankOf(fact) <= FIRST.indexOf('BecameLeader') && rankOf(fact) < rankOf(other)

/** 0 weighs most. */
function rankOf(fact: Fact): number {
  const weight = weightOf(fact)
  if (weight !== 'beat') return FIRST.length + (weight === 'minor' ? 1 : 2)
  const place = FIRST.indexOf(fact.kind)
  return place === -1 ? FIRST.length : place
}
