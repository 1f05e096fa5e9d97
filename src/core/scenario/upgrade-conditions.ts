// Converts the conditions that were merged into others, for both scenarios and Markdown lessons.

import { type ClusterSituation, RUN_OCCURRENCE_KINDS, type RunOccurrenceKind } from './conditions.ts'
import { isJsonObject } from './encoding/codec.ts'

type Conditions = Readonly<Record<string, unknown>>

/**
 * Brings unvalidated `ClusterConditions` up to date. Whatever is malformed is left for validation to report.
 * @returns `null` if they use something that was removed, and that nothing replaces.
 */
export function upgradeConditions(conditions: unknown): unknown {
  if (!isJsonObject(conditions)) return conditions
  const parts = Object.entries(conditions).flatMap(([name, value]) => upgradeCondition(name, value))
  return parts.every(isJsonObject) ? requireAll(parts) : null
}

/** Returns conditions that must all hold, among which `null` stands for a removed one. */
function upgradeCondition(name: string, value: unknown): unknown[] {
  if (Object.hasOwn(FORMER_CONDITIONS, name)) return [FORMER_CONDITIONS[name]?.(value)]
  if (name === 'not' && isJsonObject(value)) {
    const not = upgradeConditions(value)
    return [not && { not }]
  }
  if (!Array.isArray(value)) return [{ [name]: value }]
  if (name === 'happened' && !value.every((item) => RUN_OCCURRENCE_KINDS.includes(item?.kind))) return [null]
  if (name !== 'all' && name !== 'any' && name !== 'inOrder') return [{ [name]: value }]
  const parts = value.map(upgradeConditions)
  return name === 'all' || parts.includes(null) ? parts : [{ [name]: parts }]
}

/** Merges conditions. If two now have the same name, the second goes under `not`, negated. */
function requireAll(parts: readonly Conditions[]): Conditions {
  const all = new Map<string, unknown>()
  const excluded: unknown[] = []
  for (const [name, value] of parts.flatMap(Object.entries)) {
    const other = all.get(name)
    if (name === 'not') excluded.push(value)
    else if (other === undefined) all.set(name, Array.isArray(value) ? [...value] : value)
    else if ((name === 'now' || name === 'happened') && Array.isArray(other)) other.push(...[value].flat())
    else excluded.push({ not: { [name]: value } })
  }
  if (excluded.length > 0) all.set('not', excluded.length === 1 ? excluded[0] : { any: excluded })
  return Object.fromEntries(all)
}

const holdsIf = (conditions: Conditions) => (isTrue: unknown) => (isTrue ? conditions : { not: conditions })
const situation = (name: ClusterSituation) => holdsIf({ now: [name] })
const happened = (kind: RunOccurrenceKind, count: Conditions = {}) => ({
  happened: [{ kind, server: null, ...count }],
})

/** What replaces each former condition, given its value. */
const FORMER_CONDITIONS: Readonly<Record<string, (value: unknown) => Conditions | null>> = {
  leader: (server) => ({ leaders: { atLeast: [server] } }),
  leadersAtOnce: (atLeast) => ({ leaders: { atLeast } }),
  leadersInOneTerm: (count) => (count === 2 ? { violations: { atLeast: ['ElectionSafety'] } } : null),
  violation: (property) => ({ violations: { atLeast: [property] } }),
  termAtLeast: (atLeast) => ({ terms: { atLeast } }),
  committedAtLeast: (atLeast) => ({ committed: { atLeast } }),
  entriesAheadOfLeader: (atLeast) => ({ extraEntries: { atLeast } }),
  members: (voters) => ({ voters }),
  allRunning: holdsIf({ down: [] }),
  splitVote: situation('split-vote'),
  logsEqual: situation('logs-equal'),
  logsConflict: situation('logs-conflict'),
  oldEntryOnMajority: situation('old-entry-on-majority'),
  acknowledgedWriteLost: situation('write-lost'),
  serversCrashed: (servers) => happened('crashed', { servers }),
  writesAcknowledged: (times) => happened('write-acknowledged', times === 1 ? {} : { times }),
  allAnswered: (times) => ({ now: ['all-answered'], ...happened('answered', { times }) }),
  readReturned: (value) => ({ replies: { atLeast: [value] }, ...happened('read-answered') }),
  termsAheadOfLeader: () => null,
  untouchedLeaderDeposed: () => null,
}
