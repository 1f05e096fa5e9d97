import { areConnected, type ClusterSummary, canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'

/**
 * Answers which servers of a simulation can reach each other, cheaply enough for a metric to ask after every event. The
 * answers change only with an intervention or with a leader's configuration, so they are cached until then.
 */
export class Connectivity {
  private readonly world: World
  /** The number of interventions that had been applied when the caches were last cleared. */
  private interventionCount: number
  private summary: ClusterSummary | null = null
  /** By server ID: the configuration with which a leader was last checked, and whether it reached a quorum. */
  private quorumChecks: { readonly configuration: unknown; readonly hasQuorum: boolean }[] = []

  constructor(world: World) {
    this.world = world
    this.interventionCount = world.interventionCount
  }

  /** Returns the leader with the highest term among those that can exchange messages with a quorum, or `null`. */
  findLeader(): Host | null {
    let leader: Host | null = null
    for (const host of this.world.hosts) {
      const { role, currentTerm } = host.server
      if (role !== 'leader') continue
      const hasHighestTerm: boolean = leader === null || currentTerm > leader.server.currentTerm
      if (hasHighestTerm && this.reachesQuorum(host)) leader = host
    }
    return leader
  }

  areConnected(a: Host, b: Host): boolean {
    this.clearCachesIfOutdated()
    this.summary ??= summarizeCluster(this.world)
    return areConnected(this.summary, a.id, b.id)
  }

  private reachesQuorum({ id, server }: Host): boolean {
    this.clearCachesIfOutdated()
    const configuration = currentConfiguration(server)
    const cached = this.quorumChecks[id]
    if (cached?.configuration === configuration) return cached.hasQuorum
    const cluster = summarizeCluster(this.world)
    const hasQuorum = cluster.servers.some((each) => each.id === id && canServerReachQuorum(cluster, each))
    this.quorumChecks[id] = { configuration, hasQuorum }
    return hasQuorum
  }

  private clearCachesIfOutdated(): void {
    if (this.interventionCount === this.world.interventionCount) return
    this.interventionCount = this.world.interventionCount
    this.summary = null
    this.quorumChecks = []
  }
}
