import { cross } from 'd3-array'
import { type AllowedMoves, includesMove } from '#analysis/goals/controls.ts'
import { getSides, hasCut } from '#analysis/queries/partition.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

type Network = Pick<Frame, 'servers' | 'cuts' | 'topology'>
type IsCut = (from: ServerId, to: ServerId) => boolean

/** Lists the directed links between servers for which `isCut` holds. */
export function listCuts({ servers }: Network, isCut: IsCut): Frame['cuts'] {
  const ids = servers.map(({ id }) => id)
  return cross(ids, ids).filter(([from, to]) => from !== to && isCut(from, to))
}

/**
 * Returns the interventions after which exactly the `wanted` links are cut, or `null` if they are not allowed. That is
 * one intervention if possible, and otherwise one for each link that changes.
 */
export function planNetworkChange(
  network: Network,
  wanted: Frame['cuts'],
  allowed: AllowedMoves,
): Intervention[] | null {
  const preferredPlan = allowed.preferred && planNetworkChange(network, wanted, allowed.preferred)
  if (preferredPlan) return preferredPlan
  const { servers, cuts, topology } = network
  const candidates: Intervention[] = [
    ...allowed.buttons,
    { kind: 'Heal' },
    ...servers.map(({ id }) => ({ kind: 'Isolate', server: id }) as const),
    { kind: 'Partition', groups: getSides({ servers, cuts: wanted }) },
  ]
  const working = listCuts(network, (from, to) => !hasCut(wanted, from, to))
  const singles = candidates.filter((intervention) => {
    const isCut = predictCuts(network, intervention)
    return isCut && wanted.every((link) => isCut(...link)) && !working.some((link) => isCut(...link))
  })
  const listMissing = (kind: 'Cut' | 'Mend', links: Frame['cuts'], among: Frame['cuts']) =>
    links.filter((link) => !hasCut(among, ...link)).map(([from, to]) => ({ kind, from, to }))
  // Cutting comes first, so that two sides are never joined in between.
  const linkByLink = [...listMissing('Cut', wanted, cuts), ...listMissing('Mend', cuts, wanted)]
  // `Partition` and `Mend` would also reconnect the clients of a disconnected site.
  const hasSideEffect = ({ kind }: Intervention) =>
    topology.disconnected.length > 0 && (kind === 'Partition' || kind === 'Mend')
  const plans: Intervention[][] = [...singles.map((single) => [single]), linkByLink]
  return (
    plans.find((plan) => plan.every((move) => includesMove(allowed, move) && !hasSideEffect(move))) ?? null
  )
}

/** Returns which links are cut after an intervention, or `null` unless it splits or heals the network. */
function predictCuts({ cuts, topology }: Network, intervention: Intervention): IsCut | null {
  const cutOff = (ids: readonly ServerId[]): IsCut => {
    return (from, to) => ids.includes(from) !== ids.includes(to) || hasCut(cuts, from, to)
  }
  switch (intervention.kind) {
    case 'Heal':
      return () => false
    case 'Isolate':
      return cutOff([intervention.server])
    case 'DisconnectSite':
      return cutOff(topology.sites.find(({ name }) => name === intervention.site)?.servers ?? [])
    case 'Partition':
      return (from, to) => intervention.groups.some((group) => group.includes(from) !== group.includes(to))
    default:
      return null
  }
}
