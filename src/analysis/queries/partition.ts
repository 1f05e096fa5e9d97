import { cross } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import { findSides, type Sides } from '#core/simulation/cluster/partition.ts'
import { type ClusterSummary, clusterConfiguration, findServerWithCurrentMembership } from './cluster.ts'

/** A group of servers that has no working link, in either direction, to any server outside it. */
export interface PartitionSide {
  /** The servers on this side in ID order, including crashed servers and non-members. */
  readonly servers: readonly ServerId[]
  /**
   * Whether the running voters on this side are more or fewer than half of all voters. It is `neither` for
   * exactly half, and during joint consensus (§6) if the old and new configurations disagree. It is `disputed` if
   * the answer depends on which of its servers' configurations is used.
   */
  readonly share: 'majority' | 'minority' | 'neither' | 'disputed'
  /** The number of running voters on this side, out of all voters; `null` during joint consensus or if its servers count differently. */
  readonly voters: { readonly running: number; readonly total: number } | null
}

type Cluster = Pick<ClusterSummary, 'servers' | 'cuts'>

/** Returns the servers on each side of a cluster's partition, or no sides if there is none. */
export const getSides = ({ servers, cuts }: Cluster): Sides =>
  cuts.length === 0
    ? []
    : findSides(
        servers.map(({ id }) => id),
        (from, to) => cuts.some(([a, b]) => a === from && b === to),
      )

/** Lists the directed links that are cut between the sides of a partition. */
export const listCutsBetween = (sides: Sides): Cluster['cuts'] =>
  cross(sides, sides).flatMap(([a, b]) => (a === b ? [] : cross(a, b)))

/**
 * Lists the sides into which cut links divide a cluster, or none if all servers are still linked, even if only
 * indirectly or in one direction. A side is evaluated with the membership that its own servers know, because that is
 * what its elections use. A side with enough voters but with cuts between them is left out: it may have no quorum.
 */
export function listPartitionSides({ servers, cuts }: Cluster): readonly PartitionSide[] {
  const isCut = (from: ServerId, to: ServerId) => cuts.some(([a, b]) => a === from && b === to)
  return getSides({ servers, cuts }).flatMap((ids): PartitionSide[] => {
    const side = servers.filter(({ id }) => ids.includes(id))
    const up = side.filter(({ state }) => state === 'up')
    const running = up.map(({ id }) => id)
    const members = findServerWithCurrentMembership(side)?.members ?? clusterConfiguration(servers)
    const { share, voters } = countVoters(running, members)
    const voting = running.filter((id) => members.voters.includes(id) || members.next?.includes(id))
    if (share === 'majority' && voting.some((a) => voting.some((b) => isCut(a, b)))) return []
    const views = up
      .filter((server) => server.members.voters.length > 0)
      .map((server) => countVoters(running, server.members))
    if (views.some((view) => view.share !== share)) return [{ servers: ids, share: 'disputed', voters: null }]
    const isSameCount = views.every(
      (view) => view.voters?.running === voters?.running && view.voters?.total === voters?.total,
    )
    return [{ servers: ids, share, voters: isSameCount ? voters : null }]
  })
}

/** Says what share of a configuration's voters some running servers are. */
function countVoters(
  running: readonly ServerId[],
  { voters, next }: Configuration,
): Omit<PartitionSide, 'servers'> {
  const count = (set: readonly ServerId[]) => running.filter((id) => set.includes(id)).length
  const margins = (next === null ? [voters] : [voters, next]).map((set) => 2 * count(set) - set.length)
  const isMinority = margins.every((margin) => margin < 0)
  return {
    share: margins.every((margin) => margin > 0) ? 'majority' : isMinority ? 'minority' : 'neither',
    voters: next === null ? { running: count(voters), total: voters.length } : null,
  }
}
