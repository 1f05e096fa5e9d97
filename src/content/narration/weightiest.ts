import type { Fact } from '../../core/simulation/facts.ts'
import { weightOf } from '../../core/simulation/notable.ts'

/** Where several facts are beats, these come before all others, in this order: a broken rule, who leads, what is committed. */
const PRIORITY_ORDER: readonly Fact['kind'][] = [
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

/** Whether a fact is worth breaking off the sentence about another: a broken rule or a new leader, and nothing less. */
export const shouldInterruptNarration = (fact: Fact, other: Fact): boolean =>
  rankOf(fact) <= PRIORITY_ORDER.indexOf('BecameLeader') && rankOf(fact) < rankOf(other)

/** 0 weighs most. */
function rankOf(fact: Fact): number {
  const weight = weightOf(fact)
  if (weight !== 'beat') return PRIORITY_ORDER.length + (weight === 'minor' ? 1 : 2)
  const index = PRIORITY_ORDER.indexOf(fact.kind)
  return index === -1 ? PRIORITY_ORDER.length : index
}
