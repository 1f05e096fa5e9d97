import type { ServerId } from '#core/base/ids.ts'
import { type ClusterSummary, clusterConfiguration, findServerWithCurrentMembership } from './cluster.ts'

/** A group of servers that has no working link, in either direction, to any server outside it. */
export interface PartitionSide {
  /** The servers on this side in ID order, including crashed servers and non-members. */
  readonly servers: readonly ServerId[]
  /**
   * Whether the running voters on this side are more or fewer than half of all voters. It is `neither` for
   * exactly half, and during joint consensus (§6) if the old and new configurations disagree.
   */
  readonly share: 'majority' | 'minority' | 'neither'
  /** The number of running voters on this side, out of all voters; `null` during joint consensus. */
  readonly voters: { readonly running: number; readonly total: number } | null
}

type Cluster = Pick<ClusterSummary, 'servers' | 'cuts'>

/**
 * Lists the sides into which cut links divide a cluster, or none if all servers are still linked, even if only
 * indirectly or in one direction. A side is evaluated with the membership that its own servers know, because that is
 * what its elections use. A side with enough voters but with cuts between them is left out: it may have no quorum.
 */
export function listPartitionSides({ servers, cuts }: Cluster): readonly PartitionSide[] {
  if (cuts.length === 0) return []
  const isCut = (from: ServerId, to: ServerId) => cuts.some(([a, b]) => a === from && b === to)
  const groups = findConnectedGroups(
    servers.map(({ id }) => id),
    (a, b) => !isCut(a, b) || !isCut(b, a),
  )
  if (groups.length < 2) return []
  return groups.flatMap((ids): PartitionSide[] => {
    const side = servers.filter(({ id }) => ids.includes(id))
    const { voters, next } = findServerWithCurrentMembership(side)?.members ?? clusterConfiguration(servers)
    const configurations = next === null ? [voters] : [voters, next]
    const running = side
      .filter(({ id, state }) => state === 'up' && configurations.some((set) => set.includes(id)))
      .map(({ id }) => id)
    const margins = configurations.map(
      (set) => 2 * running.filter((id) => set.includes(id)).length - set.length,
    )
    const isMajority = margins.every((margin) => margin > 0)
    if (isMajority && running.some((a) => running.some((b) => isCut(a, b)))) return []
    return [
      {
        servers: ids,
        share: isMajority ? 'majority' : margins.every((margin) => margin < 0) ? 'minority' : 'neither',
        voters: next === null ? { running: running.length, total: voters.length } : null,
      },
    ]
  })
}

/** Returns the connected components of an undirected graph, each sorted by ID. */
function findConnectedGroups(
  ids: readonly ServerId[],
  areLinked: (a: ServerId, b: ServerId) => boolean,
): ServerId[][] {
  let groups: ServerId[][] = []
  for (const id of ids) {
    const linked = groups.filter((group) => group.some((other) => areLinked(id, other)))
    groups = [
      ...groups.filter((group) => !linked.includes(group)),
      [...linked.flat(), id].sort((a, b) => a - b),
    ]
  }
  return groups.sort(([a = 0], [b = 0]) => a - b)
}
