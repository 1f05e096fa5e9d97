import { isJsonObject } from '../base/json.ts'
import { type ClusterSituation, RUN_OCCURRENCE_KINDS, type RunOccurrenceKind } from './conditions.ts'

type Conditions = Readonly<Record<string, unknown>>

/** The result for a condition that was removed and has no replacement. */
const REMOVED = null

/**
 * Brings unvalidated `ClusterConditions` from older scenarios and lessons up to date. For example, `{ termAtLeast: 3,
 * splitVote: true }` becomes `{ terms: { atLeast: 3 }, now: ['split-vote'] }`. Malformed fields are left for validation
 * to report.
 * @returns `null` if they use something that was removed, and that nothing replaces, or if an item of the former
 * field `all` is not an object.
 */
export function upgradeConditions(conditions: unknown): unknown {
  if (!isJsonObject(conditions)) return conditions
  const parts = Object.entries(conditions).flatMap(([name, value]) => upgradeCondition(name, value))
  // A part that is not an object is `REMOVED`, or a malformed item of `all`. Neither can be merged.
  return parts.every(isJsonObject) ? mergeConditions(parts) : REMOVED
}

/** Converts one field. Returns the conditions that replace it, all of which must hold. Any of them may be `REMOVED`. */
function upgradeCondition(name: string, value: unknown): unknown[] {
  if (Object.hasOwn(FORMER_CONDITIONS, name)) return [FORMER_CONDITIONS[name]?.(value)]
  if (name === 'not' && isJsonObject(value)) {
    const negated = upgradeConditions(value)
    return negated === REMOVED ? [REMOVED] : [{ not: negated }]
  }

  const unchanged = [{ [name]: value }]
  if (!Array.isArray(value)) return unchanged
  switch (name) {
    case 'happened':
      // A kind of occurrence that is not in the current list is taken to be one that was removed.
      return value.every((item) => RUN_OCCURRENCE_KINDS.includes(item?.kind)) ? unchanged : [REMOVED]
    case 'all':
      // `all` no longer exists, so its parts are merged into the conditions around it.
      return value.map(upgradeConditions)
    case 'any':
    case 'inOrder': {
      const parts = value.map(upgradeConditions)
      return parts.includes(REMOVED) ? [REMOVED] : [{ [name]: parts }]
    }
    default:
      return unchanged
  }
}

/**
 * Merges conditions into one object that holds when all of them do. An object can have each field only once, so:
 * - The lists of `now` and `happened` are concatenated.
 * - Several `not` fields become one, because "not A and not B" is "not any of A, B".
 * - If any other field repeats, its second condition C is stored under `not`, as "not (not C)". For example,
 *   `{ down: A }` and `{ down: B }` become `{ down: A, not: { not: { down: B } } }`.
 */
function mergeConditions(parts: readonly Conditions[]): Conditions {
  const merged = new Map<string, unknown>()
  const mustNotHold: unknown[] = []
  for (const [name, value] of parts.flatMap(Object.entries)) {
    const existing = merged.get(name)
    const canConcatenate = (name === 'now' || name === 'happened') && Array.isArray(existing)
    if (name === 'not') {
      mustNotHold.push(value)
    } else if (existing === undefined) {
      // Copy a list, because a later part may append to it.
      merged.set(name, Array.isArray(value) ? [...value] : value)
    } else if (canConcatenate) {
      const items = Array.isArray(value) ? value : [value]
      existing.push(...items)
    } else {
      mustNotHold.push({ not: { [name]: value } })
    }
  }
  if (mustNotHold.length === 1) merged.set('not', mustNotHold[0])
  else if (mustNotHold.length > 1) merged.set('not', { any: mustNotHold })
  return Object.fromEntries(merged)
}

/** Returns the converter for a former boolean field: `true` becomes `conditions`, and `false` their negation. */
const holdsIf = (conditions: Conditions) => (isTrue: unknown) => (isTrue ? conditions : { not: conditions })
/** Returns the converter for a former boolean field that is now a situation under `now`. */
const situation = (name: ClusterSituation) => holdsIf({ now: [name] })
/** Builds the condition that something happened at any server. `count` may require a number of `times` or `servers`. */
const happened = (kind: RunOccurrenceKind, count: Conditions = {}) => ({
  happened: [{ kind, server: null, ...count }],
})

/** What replaces each former condition, given its value. */
const FORMER_CONDITIONS: Readonly<Record<string, (value: unknown) => Conditions | null>> = {
  leader: (server) => ({ leaders: { atLeast: [server] } }),
  leadersAtOnce: (atLeast) => ({ leaders: { atLeast } }),
  leadersInOneTerm: (count) => (count === 2 ? { violations: { atLeast: ['ElectionSafety'] } } : REMOVED),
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
  termsAheadOfLeader: () => REMOVED,
  untouchedLeaderDeposed: () => REMOVED,
}
