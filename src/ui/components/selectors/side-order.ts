// The order of a partition's sides from left to right. The ring draws them in it, and the Send buttons follow it.

import { mean, range, sum } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import { type FactRecord, isOneLinkChange } from '#core/simulation/history/records.ts'
import type { Site, Topology } from '#core/simulation/model/topology.ts'

/** Takes the place of a server ID in the slot of a site that has no servers. */
const EMPTY_SLOT = 0

/** Lists the server ID in each slot of a ring with sites, clockwise. */
export const listSlotIds = (sites: readonly Site[]): number[] =>
  sites.flatMap<number>(({ servers }) => (servers.length > 0 ? servers : [EMPTY_SLOT]))

/** Lists the server ID in each slot of the whole cluster's ring, clockwise from the top. */
export const listWholeRingSlotIds = (serverCount: number, { sites }: Topology): number[] =>
  sites.length > 0 ? listSlotIds(sites) : range(1, serverCount + 1)

/** Lists the partitions that were drawn since the network was whole. One change of several links counts once. */
export function listEarlierSides(facts: readonly FactRecord[]): Sides[] {
  const earlierSides: Sides[] = []
  let sides: Sides | undefined
  for (let i = facts.length - 1; i >= 0; i--) {
    sides = facts[i]?.sidesBefore ?? sides
    if (sides === undefined || isOneLinkChange(facts[i - 1], facts[i])) continue
    if (sides.length === 0) break
    earlierSides.unshift(sides)
    sides = undefined
  }
  return earlierSides
}

/** Rounds to whole thousandths, so that a floating-point error cannot decide between two symmetric choices. */
export const toThousandths = (value = 0): number => Math.round(1000 * value)

/**
 * Sorts the sides by how far left their servers were: in the previous partition, and then on the whole ring. So two
 * sides do not swap places when a server moves from one to the other.
 * @param slotIds The server in each slot of the whole ring, clockwise from the top.
 */
export function orderFromLeft<Side extends { readonly servers: readonly ServerId[] }>(
  sides: readonly Side[],
  earlierSides: readonly Sides[],
  slotIds: readonly number[],
): Side[] {
  const compareAfter = (previous: Sides) => {
    // Each previous side counts by the share of its servers that are on this one.
    const getRank = (servers: readonly ServerId[]) => {
      const shares = previous.map((side) => side.filter((id) => servers.includes(id)).length / side.length)
      return toThousandths(sum(shares, (share, rank) => share * rank) / (sum(shares) || 1))
    }
    const getX = (servers: readonly ServerId[]) =>
      toThousandths(mean(servers, (id) => Math.sin((2 * Math.PI * slotIds.indexOf(id)) / slotIds.length)))
    return (a: readonly ServerId[], b: readonly ServerId[]) => getRank(a) - getRank(b) || getX(a) - getX(b)
  }
  const compare = compareAfter(
    earlierSides.reduce((previous, next) => next.toSorted(compareAfter(previous)), []),
  )
  return sides.toSorted((a, b) => compare(a.servers, b.servers))
}
