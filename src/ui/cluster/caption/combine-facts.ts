// One action, such as cutting a link, can add several interventions, each with its own event and fact. The event
// list shows them one by one, but a caption has room for only one fact.

import { dequal } from 'dequal'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { CombinedFact, Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'

type CutOrRestoration = FactOfKind<'LinkCut' | 'LinkRestored'>

/** These may undo the cuts and restorations that came before them. */
const SETS_MANY_LINKS: readonly FactKind[] = [
  'Healed',
  'Partitioned',
  'Isolated',
  'SiteDisconnected',
  'SiteReconnected',
]

/** The combined records, by their last part. Callers compare records by identity. */
const combinedRecords = new WeakMap<FactRecord, FactRecord>()

/**
 * Returns a record that sums up `record` and the like changes made at the same instant, or `record` itself if there
 * are none.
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
  const known = combinedRecords.get(last)
  const combined = known !== undefined && dequal(known.fact, fact) ? known : { ...last, fact }
  combinedRecords.set(last, combined)
  return combined
}

/** Lists the records that belong with `fact`. A change that was reversed within the instant is left out. */
function listParts(fact: Fact, records: readonly FactRecord[]): readonly FactRecord[] {
  if (fact.kind === 'ServerAdded') return records.filter((other) => other.fact.kind === fact.kind)
  if (isCrashOrRestart(fact))
    return keepLast(records, (other) => (isCrashOrRestart(other) ? other.server : null)).filter(
      (other) => other.fact.kind === fact.kind,
    )
  if (isCutOrRestoration(fact)) {
    const lastReset = records.findLastIndex((other) => SETS_MANY_LINKS.includes(other.fact.kind))
    return keepLast(records.slice(lastReset + 1), (other) =>
      isCutOrRestoration(other) && other.from !== other.to ? `${other.from} ${other.to}` : null,
    )
  }
  if (fact.kind !== 'LinkChanged') return []
  const ends = [fact.from, fact.to]
  return keepLast(records, (other) =>
    other.kind === 'LinkChanged' &&
    other.from !== other.to &&
    ends.includes(other.from) &&
    ends.includes(other.to)
      ? other.from
      : null,
  )
}

const isCrashOrRestart = (fact: Fact) => fact.kind === 'ServerCrashed' || fact.kind === 'ServerRestarted'
const isCutOrRestoration = (fact: Fact) => fact.kind === 'LinkCut' || fact.kind === 'LinkRestored'

/** Keeps the last record with each key, and none whose key is `null`. */
function keepLast(
  records: readonly FactRecord[],
  keyOf: (fact: Fact) => number | string | null,
): FactRecord[] {
  const last = new Map(records.map((record) => [keyOf(record.fact), record]))
  last.delete(null)
  return [...last.values()].sort((a, b) => a.event - b.event)
}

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
        unwritten: listServers((fact) => fact.kind === 'ServerCrashed' && Boolean(fact.unwritten)),
        unsynced: listServers((fact) => fact.kind === 'ServerCrashed' && fact.unsynced === true),
      }
    case 'ServerRestarted':
      return { kind: 'ServersRestarted', servers }
    case 'ServerAdded':
      return { kind: 'ServersAdded', servers }
    case 'LinkCut':
    case 'LinkRestored':
      return combineCuts(first, facts.filter(isCutOrRestoration))
    case 'LinkChanged': {
      const [, back] = facts
      if (back?.kind !== 'LinkChanged' || back.from !== first.to) return null
      const reverse = dequal(back.settings, first.settings) ? {} : { reverse: back.settings }
      return { ...first, kind: 'LinkChangedBothWays', ...reverse }
    }
    default:
      return null
  }
}

function combineCuts(first: CutOrRestoration, facts: readonly CutOrRestoration[]): CombinedFact {
  const listLinks = (kind: FactKind) =>
    facts
      .filter((fact) => fact.kind === kind)
      .sort((a, b) => a.from - b.from || a.to - b.to)
      .map(({ from, to }) => [from, to] as const)
  const ends = new Set(facts.flatMap(({ from, to }) => [from, to]))
  if (ends.size > 2)
    return { kind: 'LinksSet', cut: listLinks('LinkCut'), restored: listLinks('LinkRestored') }
  const cuts = facts.filter((fact) => fact.kind === 'LinkCut')
  const { from, to } = cuts[0] ?? first
  return {
    kind: 'LinkSetBothWays',
    from,
    to,
    cut: cuts.length === 0 ? 'none' : cuts.length === 1 ? 'forward' : 'both',
  }
}
