// An experiment runs one script with many seeds. The script names servers by number, but its author means roles: "crash
// S3" was written because S3 was the leader. With another seed, another server leads. This file rewrites a script so
// that it keeps its meaning.
//
// Below, a *name* is a server ID as the script has it, and a *server* is the ID that the name stands for in this run.

import { findLeaderHost } from '#analysis/queries/world.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import { DEFAULT_RUN_LIMITS, type RunLimits } from '#core/simulation/cluster/world-state.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { INTERVENTION_TRAITS, isFault } from '#core/simulation/interventions/intervention-traits.ts'
import { renameServers } from '#core/simulation/interventions/rename-servers.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/** The limits on one run of an experiment, which keep it to a few seconds. */
export const EXPERIMENT_RUN_LIMITS: RunLimits = { ...DEFAULT_RUN_LIMITS, events: 5_000_000 }

/**
 * Returns the script of `run`, adapted so that each intervention treats the leader as it did in `original`.
 *
 * - If S3 led in `original` and S1 leads here, the two swap names for the rest of the script, so "crash S3" and a later
 *   "restart S3" both reach S1. Suppose, though, that the script has cut a link of S3 and will restore it later. Both
 *   changes must reach the same server, so S3 keeps its name until then. This also holds for a site, disk or clock.
 * - If the first fault struck a cluster with a leader, and this run has none yet, the rest of the script waits
 *   until one heartbeat interval after the election. It does not wait if there is no leader by `limit` (µs).
 *
 * Interventions at time 0 are part of the setup and stay as they are.
 * @param original The simulation for which the script was written.
 * @param run The simulation to adapt, with its own seed and settings.
 */
export function followLeader(original: SimulationConfig, run: SimulationConfig, limit: Micros): ScriptItem[] {
  const originalLeaders = findLeadersAtInterventions(original)
  if (originalLeaders.size === 0) return [...run.script]
  // The world reads this array as it grows, so it simulates each intervention in its adapted form.
  const script: ScriptItem[] = []
  const world = new World({ ...run, script }, EXPERIMENT_RUN_LIMITS)
  const names = new ServerNames(run.script)
  const firstFaultIndex = run.script.findIndex(({ at, act }) => at > 0 && isFault(act))
  /** How much later than written the remaining items happen, in µs. */
  let delay = 0
  /** Whether the wait for a leader reached `limit`, after which the world is not simulated any further. */
  let hasGivenUp = false
  for (const [i, item] of run.script.entries()) {
    const originalLeader = originalLeaders.get(item.at)
    if (originalLeader !== undefined && !hasGivenUp && item.at + delay <= limit) {
      // Stop just before the item.
      advanceWorldTo(world, (item.at + delay) as Micros, item.skip)
      const mustWaitForLeader = i === firstFaultIndex && findLeaderHost(world.hosts) === null
      if (mustWaitForLeader) {
        hasGivenUp = !advanceToLeader(world, limit)
        const resumeAt = world.now + world.settings.heartbeatInterval
        if (!hasGivenUp) delay = resumeAt - item.at
      }
      const leader = findLeaderHost(world.hosts)
      if (leader !== null) names.assign(originalLeader, leader.id, i)
    }
    script.push({ ...item, at: (item.at + delay) as Micros, act: names.apply(item.act) })
  }
  return script
}

/** Simulates until a server leads. Returns false if none does by `limit` (µs). */
function advanceToLeader(world: World, limit: Micros): boolean {
  while (findLeaderHost(world.hosts) === null) {
    if (world.nextAt() > limit) return false
    world.advance()
  }
  return true
}

const leaderCache = new WeakMap<SimulationConfig, ReadonlyMap<Micros, ServerId>>()

/** Maps the time of each intervention after time 0 to the server that led just before it, if any did. */
function findLeadersAtInterventions(config: SimulationConfig): ReadonlyMap<Micros, ServerId> {
  const cached = leaderCache.get(config)
  if (cached !== undefined) return cached
  const leaders = new Map<Micros, ServerId>()
  const script: ScriptItem[] = []
  const world = new World({ ...config, script }, EXPERIMENT_RUN_LIMITS)
  // Add each item to the world's script only after looking at the cluster, so that the item has had no effect yet.
  for (const item of config.script) {
    advanceWorldTo(world, item.at, item.skip)
    const leader = findLeaderHost(world.hosts)
    if (item.at > 0 && leader !== null && !leaders.has(item.at)) leaders.set(item.at, leader.id)
    script.push(item)
  }
  leaderCache.set(config, leaders)
  return leaders
}

/** A one-to-one mapping from the servers that a script names to those of a run. */
class ServerNames {
  /** A name that is missing here refers to the server with the same ID. */
  private readonly serverByName = new Map<ServerId, ServerId>()
  /** For each name, the indexes of the first and last script items with a lasting effect on it, such as a slow disk. */
  private readonly lastingChanges = new Map<ServerId, { readonly first: number; readonly last: number }>()

  constructor(script: readonly ScriptItem[]) {
    for (const [i, { act }] of script.entries()) {
      if (!INTERVENTION_TRAITS[act.kind].isLasting) continue
      // This renames nothing. It only visits each server that the intervention names.
      renameServers(act, (name) => {
        this.lastingChanges.set(name, { first: this.lastingChanges.get(name)?.first ?? i, last: i })
        return name
      })
    }
  }

  /**
   * Makes `name` refer to `server` from script item `index` on, by swapping it with the name that the server has now.
   * Does nothing if either name has had a lasting change before `index`, and has another still to come.
   */
  assign(name: ServerId, server: ServerId, index: number): void {
    const currentName = this.nameOf(server)
    if (currentName === name) return
    if (this.isBetweenLastingChanges(name, index) || this.isBetweenLastingChanges(currentName, index)) return
    this.serverByName.set(currentName, this.serverNamed(name))
    this.serverByName.set(name, server)
  }

  /** Returns the intervention with each name replaced by the server that it refers to. */
  apply(intervention: Intervention): Intervention {
    if (this.serverByName.size === 0) return intervention
    // `renameServers` returns `null` only if a server is removed, which this mapping never does.
    return renameServers(intervention, (name) => this.serverNamed(name)) ?? intervention
  }

  private serverNamed(name: ServerId): ServerId {
    return this.serverByName.get(name) ?? name
  }

  private nameOf(server: ServerId): ServerId {
    for (const [name, id] of this.serverByName) if (id === server) return name
    return server
  }

  private isBetweenLastingChanges(name: ServerId, index: number): boolean {
    const changes = this.lastingChanges.get(name)
    return changes !== undefined && changes.first < index && index <= changes.last
  }
}
