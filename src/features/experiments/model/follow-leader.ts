// A script names servers by number, but its author means roles: "crash S3" was written because S3 was the
// leader. With another seed, another server leads. This file rewrites a script so that it keeps its meaning.

import { findLeaderHost } from '#analysis/queries/world.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import { DEFAULT_RUN_LIMITS, type RunLimits } from '#core/simulation/cluster/world-state.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import {
  INTERVENTION_TRAITS,
  isFault,
  renameServers,
} from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/** The limits on one run of an experiment, which keep it to a few seconds. */
export const EXPERIMENT_RUN_LIMITS: RunLimits = { ...DEFAULT_RUN_LIMITS, events: 5_000_000 }

/**
 * Returns the script of `run`, adapted so that each intervention treats the leader as it did in `original`.
 *
 * - Where another server leads, the two swap names for the rest of the script, so a later restart reaches the
 *   server that crashed. A server keeps its name between two changes to its links, site, disk or clock.
 * - If the first fault struck a cluster with a leader, and this run has none yet, the rest of the script waits
 *   until one heartbeat interval after the election. It does not wait if there is no leader by `limit` (µs).
 *
 * Interventions at time 0 are part of the setup and stay as they are.
 */
export function followLeader(original: SimulationConfig, run: SimulationConfig, limit: Micros): ScriptItem[] {
  const leaders = findLeadersAtInterventions(original)
  if (leaders.size === 0) return [...run.script]
  const script: ScriptItem[] = []
  const world = new World({ ...run, script }, EXPERIMENT_RUN_LIMITS)
  const names = new ServerNames(run.script)
  const firstFault = run.script.findIndex(({ at, act }) => at > 0 && isFault(act))
  let delay = 0
  let canWait = true
  for (const [i, item] of run.script.entries()) {
    const wanted = leaders.get(item.at)
    if (wanted !== undefined && canWait && item.at + delay <= limit) {
      advanceWorldTo(world, (item.at + delay) as Micros, item.skip)
      if (i === firstFault && findLeaderHost(world.hosts) === null) {
        canWait = advanceToLeader(world, limit)
        if (canWait) delay = world.now + world.settings.heartbeatInterval - item.at
      }
      const actual = findLeaderHost(world.hosts)
      if (actual !== null) names.assign(wanted, actual.id, i)
    }
    script.push({ ...item, at: (item.at + delay) as Micros, act: names.apply(item.act) })
  }
  return script
}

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
  private readonly actual = new Map<ServerId, ServerId>()
  /** For each name, the indexes of the first and last script items that give it a lasting property. */
  private readonly spans = new Map<ServerId, { readonly first: number; readonly last: number }>()

  constructor(script: readonly ScriptItem[]) {
    for (const [i, { act }] of script.entries())
      if (INTERVENTION_TRAITS[act.kind].isLasting)
        renameServers(act, (id) => {
          this.spans.set(id, { first: this.spans.get(id)?.first ?? i, last: i })
          return id
        })
  }

  /** Makes `name` refer to `server` from script item `index` on, unless either of them must keep its name. */
  assign(name: ServerId, server: ServerId, index: number): void {
    const other = [...this.actual].find(([, id]) => id === server)?.[0] ?? server
    if (other === name || this.isFixed(name, index) || this.isFixed(other, index)) return
    this.actual.set(other, this.actual.get(name) ?? name).set(name, server)
  }

  apply(act: Intervention): Intervention {
    return this.actual.size === 0 ? act : (renameServers(act, (id) => this.actual.get(id) ?? id) ?? act)
  }

  private isFixed(name: ServerId, index: number): boolean {
    const span = this.spans.get(name)
    return span !== undefined && span.first < index && index <= span.last
  }
}
