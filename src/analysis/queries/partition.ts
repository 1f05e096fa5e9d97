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
  readonly majorityStatus: 'majority' | 'minority' | 'neither' | 'disputed'
  /**
   * The number of running voters on this side, out of all voters. `null` during joint consensus, or if the
   * configurations of this side's servers give different numbers.
   */
  readonly voters: { readonly running: number; readonly total: number } | null
}

type Cluster = Pick<ClusterSummary, 'servers' | 'cuts'>

/** Whether a directed link is among `cuts`. */
export const hasCut = (cuts: Cluster['cuts'], from: ServerId, to: ServerId): boolean =>
  cuts.some((cut) => cut[0] === from && cut[1] === to)

/** Returns the servers on each side of a cluster's partition, or no sides if there is none. */
export const getSides = ({ servers, cuts }: Cluster): Sides =>
  cuts.length === 0
    ? []
    : findSides(
        servers.map(({ id }) => id),
        (from, to) => hasCut(cuts, from, to),
      )

/** Lists the directed links that are cut between the sides of a partition. */
export const listCutsBetween = (sides: Sides): Cluster['cuts'] =>
  cross(sides, sides).flatMap(([fromSide, toSide]) => (fromSide === toSide ? [] : cross(fromSide, toSide)))

/**
 * Lists the sides into which cut links divide a cluster, or none if all servers are still linked, even if only
 * indirectly or in one direction. A side is evaluated with the membership that its own servers know, because that is
 * what its elections use. A side with enough voters but with cuts between them is left out: it may have no quorum.
 */
export function listPartitionSides({ servers, cuts }: Cluster): readonly PartitionSide[] {
  return getSides({ servers, cuts }).flatMap((ids): PartitionSide[] => {
    const side = servers.filter(({ id }) => ids.includes(id))
    const running = side.filter(({ state }) => state === 'up')
    const runningIds = running.map(({ id }) => id)
    const members = findServerWithCurrentMembership(side)?.members ?? clusterConfiguration(servers)
    const { majorityStatus, voters } = countVoters(runningIds, members)

    const voterIds = runningIds.filter((id) => members.voters.includes(id) || members.next?.includes(id))
    if (
      majorityStatus === 'majority' &&
      voterIds.some((from) => voterIds.some((to) => hasCut(cuts, from, to)))
    )
      return []

    // During a membership change, the servers of one side can have different configurations. Count with each one.
    const countsByServer = running
      .filter((server) => server.members.voters.length > 0)
      .map((server) => countVoters(runningIds, server.members))
    const isDisputed = countsByServer.some((count) => count.majorityStatus !== majorityStatus)
    if (isDisputed) return [{ servers: ids, majorityStatus: 'disputed', voters: null }]
    const isSameCount = countsByServer.every(
      (count) => count.voters?.running === voters?.running && count.voters?.total === voters?.total,
    )
    return [{ servers: ids, majorityStatus, voters: isSameCount ? voters : null }]
  })
}

/** Counts the `running` servers among a configuration's voters. During joint consensus, `next` has the new voters. */
function countVoters(
  running: readonly ServerId[],
  { voters, next }: Configuration,
): Omit<PartitionSide, 'servers'> {
  const countRunning = (set: readonly ServerId[]) => running.filter((id) => set.includes(id)).length
  const voterSets = next === null ? [voters] : [voters, next]
  const counts = next === null ? { running: countRunning(voters), total: voters.length } : null
  if (voterSets.every((set) => countRunning(set) > set.length / 2))
    return { majorityStatus: 'majority', voters: counts }
  if (voterSets.every((set) => countRunning(set) < set.length / 2))
    return { majorityStatus: 'minority', voters: counts }
  return { majorityStatus: 'neither', voters: counts }
}
