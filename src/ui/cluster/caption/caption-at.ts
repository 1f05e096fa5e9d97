import { findMostImportantFact } from '../../../content/narration/weightiest.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import { weightOf } from '../../../core/simulation/notable.ts'
import type { Mirror } from '../../../engine/client/run/records.ts'

/**
 * What to tell when `events` events are over: the weightiest fact of the last event that had a beat, and of others before
 * it from event `since` on.
 */
export function captionAt(
  records: Pick<Mirror, 'facts' | 'factsUpTo'>,
  events: number,
  since: number = events,
): FactRecord | null {
  const { facts } = records
  let last = records.factsUpTo(events) - 1
  while (last >= 0 && !isBeat(facts[last])) last--
  let first = last
  const from = Math.min(since, facts[last]?.event ?? since)
  while (first > 0 && (facts[first - 1]?.event ?? -1) >= from) first--
  const together = facts.slice(first, last + 1)
  const fact = findMostImportantFact(together.map((record) => record.fact))
  return together.find((record) => record.fact === fact) ?? null
}

const isBeat = (record: FactRecord | undefined): boolean =>
  record !== undefined && weightOf(record.fact) === 'beat'
