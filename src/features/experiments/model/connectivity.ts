import { areConnected, type ClusterSummary, canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'

/**
 * Answers questions about who can reach whom, cheaply enough to ask after every event. The answers change only
 * with an intervention or a leader's configuration, so they are cached until then.
 */
export class Connectivity {
  private readonly world: World
  private scriptDone = -1
  private summary: ClusterSummary | null = null
  /** By server ID: the configuration with which a leader was last checked, and whether it reached a quorum. */
  private checked: { readonly configuration: unknown; readonly hasQuorum: boolean }[] = []

  constructor(world: World) {
    this.world = world
  }

  /** Returns the leader with the highest term among those that can exchange messages with a quorum. */
  findLeader(): Host | null {
    let leader: Host | null = null
    for (const host of this.world.hosts) {
      const { role, currentTerm } = host.server
      if (role === 'leader' && currentTerm > (leader?.server.currentTerm ?? -1) && this.reachesQuorum(host))
        leader = host
    }
    return leader
  }

  areConnected(a: Host, b: Host): boolean {
    this.dropOutdated()
    this.summary ??= summarizeCluster(this.world)
    return areConnected(this.summary, a.id, b.id)
  }

  private reachesQuorum({ id, server }: Host): boolean {
    this.dropOutdated()
    const configuration = currentConfiguration(server)
    const known = this.checked[id]
    if (known?.configuration === configuration) return known.hasQuorum
    const cluster = summarizeCluster(this.world)
    const hasQuorum = cluster.servers.some((each) => each.id === id && canServerReachQuorum(cluster, each))
    this.checked[id] = { configuration, hasQuorum }
    return hasQuorum
  }

  private dropOutdated(): void {
    if (this.scriptDone === this.world.scriptDone) return
    this.scriptDone = this.world.scriptDone
    this.summary = null
    this.checked = []
  }
}
