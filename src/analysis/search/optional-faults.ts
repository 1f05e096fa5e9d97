// The faults that the counterexample search tries only if the user opts in: failures of a whole site, changes to
// learners, slow disks and data loss.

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

/** Every action named in `OPTIONAL_FAULT_WEIGHTS`, except `RestartWithout`, which the ordinary search has too. */
export type OptionalFaultKind = Exclude<
  { [Group in OptionalFaultGroup]: keyof (typeof OPTIONAL_FAULT_WEIGHTS)[Group] }[OptionalFaultGroup],
  'RestartWithout'
>

const STALL_DURATIONS = [20, 100, 400].map(millis)
/** `null` restores the cluster's normal disk latency. */
const DISK_LATENCIES = [null, ...[5, 30, 100].map(millis)]
/** How many entries a server loses from the end of its log. One listed twice is twice as likely. */
const LOST_ENTRY_COUNTS = [1, 1, 2, 5]

/**
 * Turns a kind of action into a concrete intervention on a random site or server, such as "stall S2's disk for 20 ms".
 * Returns a list of that one intervention, or an empty list if there is no suitable target.
 */
export function createOptionalFault(
  kind: OptionalFaultKind,
  { hosts, network }: World,
  random: RandomSequence,
): readonly Intervention[] {
  const { sites, disconnected } = network.topology
  const leader = findLeaderHost(hosts)
  switch (kind) {
    case 'CrashSite':
    case 'RestartSite': {
      // Crashing a site takes a server that is up, and restarting one takes a server that is down.
      const mustBeUp = kind === 'CrashSite'
      const targets = sites.filter(({ servers }) => servers.some((id) => hosts[id - 1]?.up === mustBeUp))
      return targets.length === 0 ? [] : [{ kind, site: random.pick(targets).name }]
    }
    case 'DisconnectSite':
    case 'ReconnectSite': {
      const mustBeDisconnected = kind === 'ReconnectSite'
      const targets = sites.filter(({ name }) => disconnected.includes(name) === mustBeDisconnected)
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
 * Returns an intervention that spreads the servers over two or three sites. Messages take the cluster's minimum latency
 * within a site, and its mean latency between sites. Staying within that range keeps the cluster's timeouts suitable.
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
