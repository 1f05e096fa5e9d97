import { dequal } from 'dequal'
import type { Fact } from '#core/simulation/model/facts.ts'
import { formatFactAsData } from '#core/simulation/testing/format-fact.ts'
import { type EventSentence, formatSentenceParts } from '../../sentence.ts'
import { describeFact } from '../describe-fact.ts'

/**
 * Prints a sentence for a snapshot. If it describes one of `facts`, prints that fact as data instead, because only
 * `sentences.txt` pins the wording of captions.
 */
export function formatSentenceForSnapshot(sentence: EventSentence, facts: readonly Fact[]): string {
  const fact = facts.find((candidate) => dequal(describeFact(candidate), sentence))
  return fact === undefined ? formatSentenceParts(sentence.parts) : formatFactAsData(fact)
}
