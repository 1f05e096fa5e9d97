import { findMostImportantFact } from '../../../content/narration/fact-highlights.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import { factImportance } from '../../../core/simulation/notable.ts'
import type { RecordCache } from '../../../engine/client/run/records.ts'

/**
 * Picks the fact to caption once `events` events have run: the most important fact of the latest notable
 * event. Earlier events, from number `since` on, are also considered. Returns `null` if nothing notable has
 * happened.
 */
export function findCaptionFact(
  records: Pick<RecordCache, 'facts' | 'factsUpTo'>,
  events: number,
  since: number = events,
): FactRecord | null {
  const { facts } = records
  let last = records.factsUpTo(events) - 1
  while (last >= 0 && !isNotable(facts[last])) last--
  let first = last
  const from = Math.min(since, facts[last]?.event ?? since)
  while (first > 0 && (facts[first - 1]?.event ?? -1) >= from) first--
  const candidates = facts.slice(first, last + 1)
  const fact = findMostImportantFact(candidates.map((record) => record.fact))
  return candidates.find((record) => record.fact === fact) ?? null
}

const isNotable = (record: FactRecord | undefined): boolean =>
  record !== undefined && factImportance(record.fact) === 'beat'
