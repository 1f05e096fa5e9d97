import type { Fact } from '../../core/simulation/facts.ts'
import { weightOf } from '../../core/simulation/notable.ts'

/** Among notable facts, these kinds take precedence, in this order. */
const PRIORITY_ORDER: readonly Fact['kind'][] = [
  'Impossible',
  'RuleBroken',
  'BecameLeader',
  'SteppedDown',
  'TermAdopted',
  'Committed',
  // Explains the crash and restart facts of the same event.
  'StorageLost',
]

/**
 * Picks the fact to show when there is room for only one. Ties go to the earliest fact, since it caused the
 * others. Returns `undefined` for an empty list.
 */
export function findMostImportantFact(facts: readonly Fact[]): Fact | undefined {
  let found: Fact | undefined
  let bestRank = Infinity
  for (const fact of facts) {
    const rank = rankOf(fact)
    if (rank >= bestRank) continue
    bestRank = rank
    found = fact
  }
  return found
}

/**
 * Whether `fact` should immediately replace the narration of `other`. Only an invariant violation, a broken
 * rule or a new leader interrupts, and only if it outranks `other`.
 */
export const shouldInterruptNarration = (fact: Fact, other: Fact): boolean =>
  rankOf(fact) <= PRIORITY_ORDER.indexOf('BecameLeader') && rankOf(fact) < rankOf(other)

/** Returns a fact's priority, where 0 is the most important. */
function rankOf(fact: Fact): number {
  const weight = weightOf(fact)
  if (weight !== 'beat') return PRIORITY_ORDER.length + (weight === 'minor' ? 1 : 2)
  const index = PRIORITY_ORDER.indexOf(fact.kind)
  return index === -1 ? PRIORITY_ORDER.length : index
}
