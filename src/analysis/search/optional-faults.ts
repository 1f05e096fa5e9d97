// The faults that a search injects only when it is asked to.

import { unreachable } from '#core/base/assert.ts'
import { MAX_SERVERS, micros, millis, serverId } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { listLearners } from '#core/raft/model/configuration.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { MAX_SITE_LATENCY } from '#core/simulation/model/topology.ts'
import type { World } from '#core/simulation/world.ts'
import { findLeaderHost } from '../queries/world.ts'

/** The groups of optional faults, with the relative weight of each action. Raft tolerates all but `data-loss`. */
export const OPTIONAL_FAULT_WEIGHTS = {
  sites: { CrashSite: 2, RestartSite: 4, DisconnectSite: 3, ReconnectSite: 3 },
  learners: { AddLearner: 4, PromoteLearner: 5 },
  disks: { StallDisk: 3, SetDisk: 3 },
  'data-loss': { RestartWithout: 2, RestartWithoutTail: 2 },
} as const

/** A group of faults that a search can be asked to try as well. It is also the name on the command line. */
export type OptionalFaultGroup = keyof typeof OPTIONAL_FAULT_WEIGHTS

/** All groups of optional faults, in display order. */
export const OPTIONAL_FAULT_GROUPS = Object.keys(OPTIONAL_FAULT_WEIGHTS) as readonly OptionalFaultGroup[]

/** The actions that only the optional groups use. */
export type OptionalFaultKind = Exclude<
  { [Group in OptionalFaultGroup]: keyof (typeof OPTIONAL_FAULT_WEIGHTS)[Group] }[OptionalFaultGroup],
  'RestartWithout'
>

const STALL_DURATIONS = [20, 100, 400].map(millis)
const DISK_LATENCIES = [null, ...[5, 30, 100].map(millis)]
const LOST_ENTRY_COUNTS = [1, 1, 2, 5]

/** Turns an optional action into an intervention on a random target. The list is empty if there is no target. */
export function createOptionalFault(
  kind: OptionalFaultKind,
  { hosts, network }: World,
  random: RandomSequence,
): readonly Intervention[] {
  const { sites, disconnected } = network.topology
  const leader = findLeaderHost(hosts)
  switch (kind) {
    case 'CrashSite':
    case 'RestartSite':
    case 'DisconnectSite':
    case 'ReconnectSite': {
      const targets = sites.filter(({ name, servers }) =>
        kind === 'CrashSite' || kind === 'RestartSite'
          ? servers.some((id) => hosts[id - 1]?.up === (kind === 'CrashSite'))
          : disconnected.includes(name) === (kind === 'ReconnectSite'),
      )
      return targets.length === 0 ? [] : [{ kind, site: random.pick(targets).name }]
    }
    case 'AddLearner':
      return leader !== null && hosts.length < MAX_SERVERS
        ? [{ kind, server: serverId(hosts.length + 1) }]
        : []
    case 'PromoteLearner': {
      const learners = leader === null ? [] : listLearners(currentConfiguration(leader.server))
      return learners.length === 0 ? [] : [{ kind, server: random.pick(learners) }]
    }
    case 'StallDisk':
      return [{ kind, server: random.pick(hosts).id, duration: random.pick(STALL_DURATIONS) }]
    case 'SetDisk':
      return [{ kind, server: random.pick(hosts).id, latency: random.pick(DISK_LATENCIES) }]
    case 'RestartWithoutTail':
      return [{ kind, server: random.pick(hosts).id, count: random.pick(LOST_ENTRY_COUNTS) }]
    default:
      return unreachable(kind)
  }
}

/**
 * Spreads the servers over two or three sites. The latencies come from the cluster's own range, so that its timeouts
 * still suit them: the shortest within a site, and the mean between sites.
 */
export function createRandomSites(
  { latencyMin, latencyMax }: Settings,
  random: RandomSequence,
): Intervention {
  const { sites } = random.pick([SITE_PRESETS.twoDataCenters, SITE_PRESETS.threeZones]).layout
  const mean = Math.floor((latencyMin + latencyMax) / 2)
  const latencies = sites.map((from) =>
    sites.map((to) => micros(Math.min(from === to ? latencyMin : mean, MAX_SITE_LATENCY))),
  )
  return { kind: 'SetSites', sites, latencies }
}
