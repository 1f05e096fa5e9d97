import { dequal } from 'dequal'
import { type FactRecord, isCutOrRestoration } from '#core/simulation/history/records.ts'
import type { CombinedFact, Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'

type CutOrRestoration = FactOfKind<'LinkCut' | 'LinkRestored'>
type Link = Pick<CutOrRestoration, 'from' | 'to'>

/** The facts that change many links at once, and so may undo earlier cuts and restorations. */
const SETS_MANY_LINKS: readonly FactKind[] = [
  'Healed',
  'Partitioned',
  'Isolated',
  'SiteDisconnected',
  'SiteReconnected',
]

/** Caches each combined record under the last record in it, because callers compare records by identity. */
const combinedRecords = new WeakMap<FactRecord, FactRecord>()

/**
 * Returns a record that sums up `record` and the similar changes made at the same instant, or `record` itself if there
 * are none. One action, such as cutting a link in both directions, can cause several facts, but a headline needs a
 * single one.
 * @param simultaneous The records of that instant so far, in order, including `record`.
 */
export function combineSimultaneousFacts(
  record: FactRecord,
  simultaneous: readonly FactRecord[],
): FactRecord {
  const parts = listParts(record.fact, simultaneous)
  const last = parts.at(-1)
  const fact = parts.length > 1 && parts.includes(record) ? combine(parts.map(({ fact }) => fact)) : null
  if (last === undefined || fact === null) return record
  const cached = combinedRecords.get(last)
  const sidesBefore = parts.find((part) => part.sidesBefore)?.sidesBefore
  const combined =
    cached !== undefined && dequal(cached.fact, fact)
      ? cached
      : { ...last, fact, ...(sidesBefore && { sidesBefore }) }
  combinedRecords.set(last, combined)
  return combined
}

/** Lists the records to combine with `fact`. A change that was reversed within the instant is left out. */
function listParts(fact: Fact, records: readonly FactRecord[]): readonly FactRecord[] {
  if (fact.kind === 'ServerAdded') return records.filter((other) => other.fact.kind === fact.kind)
  if (isCrashOrRestart(fact))
    return listLastPerServer(records).filter((other) => other.fact.kind === fact.kind)
  if (isCutOrRestoration(fact)) return listLastPerLink(records)
  if (fact.kind === 'LinkChanged')
    return keepLast(records, (other) => (other.kind === 'LinkChanged' ? toLinkKey(other) : null))
  if (fact.kind === 'TimerEdited') return listEqualTimers(fact, records)
  return []
}

/** Lists the last edit of each timer that has the same time left. An unsafe edit needs its own caption. */
const listEqualTimers = (
  { remaining }: FactOfKind<'TimerEdited'>,
  records: readonly FactRecord[],
): FactRecord[] =>
  keepLast(records, (fact) => (fact.kind === 'TimerEdited' ? fact.server : null)).filter(
    ({ fact }) => fact.kind === 'TimerEdited' && fact.isTolerated && fact.remaining === remaining,
  )

/** Lists the last crash or restart of each server. */
const listLastPerServer = (records: readonly FactRecord[]): FactRecord[] =>
  keepLast(records, (fact) => (isCrashOrRestart(fact) ? fact.server : null))

/** Lists the last cut or restoration of each directed link, since the last change to many links at once. */
function listLastPerLink(records: readonly FactRecord[]): FactRecord[] {
  const lastReset = records.findLastIndex(({ fact }) => SETS_MANY_LINKS.includes(fact.kind))
  return keepLast(records.slice(lastReset + 1), (fact) => (isCutOrRestoration(fact) ? toLinkKey(fact) : null))
}

/** Identifies a directed link. A server has none to itself. */
const toLinkKey = ({ from, to }: Link): string | null => (from === to ? null : `${from} ${to}`)

const sortLinks = (links: readonly Link[]) =>
  links.toSorted((a, b) => a.from - b.from || a.to - b.to).map(({ from, to }) => [from, to] as const)

const spansSeveralPairs = (links: readonly Link[]): boolean =>
  new Set(links.flatMap(({ from, to }) => [from, to])).size > 2

const isCrashOrRestart = (fact: Fact) => fact.kind === 'ServerCrashed' || fact.kind === 'ServerRestarted'

/** Keeps the last record with each key, and none whose key is `null`. */
function keepLast(
  records: readonly FactRecord[],
  keyOf: (fact: Fact) => number | string | null,
): FactRecord[] {
  const last = new Map(records.map((record) => [keyOf(record.fact), record]))
  last.delete(null)
  return [...last.values()].sort((a, b) => a.event - b.event)
}

/** Builds the one fact that sums up `facts`, or returns `null` if there is no such kind of fact. */
function combine(facts: readonly Fact[]): CombinedFact | null {
  const listServers = (matches: (fact: Fact) => boolean) =>
    facts.flatMap((fact) => ('server' in fact && matches(fact) ? [fact.server] : [])).sort((a, b) => a - b)
  const servers = listServers(() => true)
  const [first] = facts
  switch (first?.kind) {
    case 'ServerCrashed':
      return {
        kind: 'ServersCrashed',
        servers,
        // The servers that lost entries on their way to disk, and those that lost changes in the page cache.
        unwritten: listServers((fact) => fact.kind === 'ServerCrashed' && Boolean(fact.unwritten)),
        unsynced: listServers((fact) => fact.kind === 'ServerCrashed' && fact.unsynced === true),
      }
    case 'ServerRestarted':
      return { kind: 'ServersRestarted', servers }
    case 'ServerAdded':
      return { kind: 'ServersAdded', servers }
    case 'TimerEdited':
      return { kind: 'TimersEdited', servers, remaining: first.remaining }
    case 'LinkCut':
    case 'LinkRestored':
      return combineCuts(first, facts.filter(isCutOrRestoration))
    case 'LinkChanged':
      return combineSettings(
        first,
        facts.filter((fact) => fact.kind === 'LinkChanged'),
      )
    default:
      return null
  }
}

/** Sums up cuts and restorations: as the state of one link if only two servers are involved, or else as lists. */
function combineCuts(first: CutOrRestoration, facts: readonly CutOrRestoration[]): CombinedFact {
  const listLinks = (kind: FactKind) => sortLinks(facts.filter((fact) => fact.kind === kind))
  if (spansSeveralPairs(facts))
    return { kind: 'LinksSet', cut: listLinks('LinkCut'), restored: listLinks('LinkRestored') }
  const cuts = facts.filter((fact) => fact.kind === 'LinkCut')
  const { from, to } = cuts[0] ?? first
  if (cuts.length === 0) return { kind: 'LinkSetBothWays', from, to, cut: 'none' }
  return { kind: 'LinkSetBothWays', from, to, cut: cuts.length === 1 ? 'forward' : 'both' }
}

/** Sums up new settings: as both directions of one link if only two servers are involved, or else as a list. */
function combineSettings(
  first: FactOfKind<'LinkChanged'>,
  facts: readonly FactOfKind<'LinkChanged'>[],
): CombinedFact {
  const { settings } = first
  const unlike = facts.find((fact) => !dequal(fact.settings, settings))
  return spansSeveralPairs(facts)
    ? { kind: 'LinksChanged', links: sortLinks(facts), ...(!unlike && { settings }) }
    : { ...first, kind: 'LinkChangedBothWays', ...(unlike && { reverse: unlike.settings }) }
}
