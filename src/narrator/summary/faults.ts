// Puts an intervention into words by its effect, so that one without an effect is not told, and a partition reads the
// same however its links were cut.

import { dequal } from 'dequal'
import type { ClusterSummary } from '#analysis/queries/cluster.ts'
import { listCutLinks } from '#analysis/queries/world.ts'
import { findSides, type Sides } from '#core/simulation/cluster/partition.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import type { SummaryClaim } from './sentences.ts'

/** Which servers and links work. */
export interface Condition {
  readonly hosts: readonly Pick<World['hosts'][number], 'id' | 'up' | 'paused'>[]
  readonly cuts: ClusterSummary['cuts']
  readonly sides: Sides
}

export const readCondition = (world: World): Condition => ({
  hosts: world.hosts.map(({ id, up, paused }) => ({ id, up, paused })),
  cuts: listCutLinks(world),
  sides: findSides(world.ids(), (from, to) => world.network.isCut(from, to)),
})

/** The faults that a `Condition` does not show. */
const REPORTED_KINDS: ReadonlySet<FactKind> = new Set<FactKind>([
  'StorageLost',
  'LogTailLost',
  'DiskStalled',
  'DiskChanged',
  'ClockChanged',
  'SettingsChanged',
  'LinkChanged',
  'SiteLatencyChanged',
  'ConfigurationForced',
  'VariableEdited',
  'LogEdited',
  'MessageEdited',
])

/** Lists the faults and repairs of one intervention, given its facts. */
export function listFaults(before: Condition, after: Condition, facts: readonly Fact[]): SummaryClaim[] {
  const claims = facts.flatMap((fact): SummaryClaim[] =>
    REPORTED_KINDS.has(fact.kind) ? [{ id: 'reports', fact }] : [],
  )
  for (const { id, up, paused } of after.hosts) {
    const old = before.hosts[id - 1]
    if (old === undefined) continue
    if (old.up !== up) claims.push({ id: up ? 'restart' : 'crash', servers: [id] })
    else if (up && old.paused !== paused) claims.push({ id: paused ? 'pause' : 'resume', servers: [id] })
  }
  if (dequal(before.cuts, after.cuts)) return claims
  if (after.cuts.length === 0) return [...claims, { id: 'heal' }]
  const isRearranged = before.cuts.length > 0
  const isPartition = after.sides.length > 0 && !dequal(before.sides, after.sides)
  return [
    ...claims,
    isPartition
      ? { id: 'partition', sides: after.sides, isRearranged }
      : { id: 'cutLinks', links: after.cuts, isRearranged },
  ]
}

/** Returns one claim for two of the same instant, or `null` if it takes both. */
export function combineFaults(first: SummaryClaim, second: SummaryClaim): SummaryClaim | null {
  if (first.id === second.id && 'servers' in first && 'servers' in second)
    return { ...second, servers: [...first.servers, ...second.servers].sort((a, b) => a - b) }
  if (second.id === 'heal' && 'isRearranged' in first) return second
  if (first.id === 'heal' && 'isRearranged' in second) return { ...second, isRearranged: true }
  if (!('isRearranged' in first && 'isRearranged' in second)) return null
  return { ...second, isRearranged: first.isRearranged }
}
