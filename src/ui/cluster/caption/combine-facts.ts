// One action, such as cutting a link, can add several interventions, each with its own event and fact. The event
// list shows them one by one, but a caption has room for only one fact.

import { dequal } from 'dequal'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { CombinedFact, Fact } from '#core/simulation/model/facts.ts'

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
  if (!isLinkChange(fact)) return []
  const ends = [fact.from, fact.to]
  const isAlike = (other: Fact) => (other.kind === 'LinkChanged') === (fact.kind === 'LinkChanged')
  return keepLast(records, (other) =>
    isLinkChange(other) &&
    isAlike(other) &&
    other.from !== other.to &&
    ends.includes(other.from) &&
    ends.includes(other.to)
      ? other.from
      : null,
  )
}

const isCrashOrRestart = (fact: Fact) => fact.kind === 'ServerCrashed' || fact.kind === 'ServerRestarted'
const isLinkChange = (fact: Fact) =>
  fact.kind === 'LinkCut' || fact.kind === 'LinkRestored' || fact.kind === 'LinkChanged'

/** Keeps the last record with each key, and none whose key is `null`. */
function keepLast(records: readonly FactRecord[], keyOf: (fact: Fact) => number | null): FactRecord[] {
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
    case 'LinkRestored': {
      const cuts = facts.filter((fact) => fact.kind === 'LinkCut')
      const { from, to } = cuts[0] ?? first
      return {
        kind: 'LinkSetBothWays',
        from,
        to,
        cut: cuts.length === 0 ? 'none' : cuts.length === 1 ? 'forward' : 'both',
      }
    }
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
