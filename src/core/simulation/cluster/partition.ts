import type { ServerId } from '../../base/ids.ts'

/** The sides of a partition. Each lists its servers by ID. There are none while the network is in one piece. */
export type Sides = readonly (readonly ServerId[])[]

/**
 * Divides servers into groups that have no working link, in either direction, to any other group. They are sorted by
 * their lowest ID. Returns none if all servers are still linked, even if only indirectly.
 */
export function findSides(ids: readonly ServerId[], isCut: (from: ServerId, to: ServerId) => boolean): Sides {
  let groups: ServerId[][] = []
  for (const id of ids) {
    const linked = groups.filter((group) => group.some((other) => !isCut(id, other) || !isCut(other, id)))
    groups = [
      ...groups.filter((group) => !linked.includes(group)),
      [...linked.flat(), id].sort((a, b) => a - b),
    ]
  }
  return groups.length < 2 ? [] : groups.sort(([a = 0], [b = 0]) => a - b)
}
