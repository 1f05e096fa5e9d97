import type { ServerId } from '../../base/ids.ts'

/** The sides of a network partition, each as a sorted list of server IDs. Empty if the network is not partitioned. */
export type Sides = readonly (readonly ServerId[])[]

/**
 * Finds the sides of a partition: the connected components of the network, sorted by their lowest ID. Two servers are
 * connected if the link between them works in at least one direction. Returns no sides if there is only one component.
 */
export function findSides(ids: readonly ServerId[], isCut: (from: ServerId, to: ServerId) => boolean): Sides {
  let groups: ServerId[][] = []
  for (const id of ids) {
    // This server joins all the groups that it has a link to into one.
    const linked = groups.filter((group) => group.some((member) => !isCut(id, member) || !isCut(member, id)))
    const merged = [...linked.flat(), id].sort((a, b) => a - b)
    groups = [...groups.filter((group) => !linked.includes(group)), merged]
  }
  return groups.length < 2 ? [] : groups.sort(([firstOfA = 0], [firstOfB = 0]) => firstOfA - firstOfB)
}
