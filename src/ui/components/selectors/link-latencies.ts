// Looks up the network settings of one link between two servers, for the ring and the settings panel. Each direction of
// a link either has settings of its own (an override), or inherits the cluster's.

import type { ServerId } from '#core/base/ids.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import { getSiteLatency, toLatencyRange } from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** The range from which a message's one-way latency is drawn, in µs. */
export type LatencyRange = Pick<NetworkLinkSettings, 'latencyMin' | 'latencyMax'>

/** The parts of a frame that decide how a link behaves. */
export type LinkSource = Pick<Frame, 'linkOverrides' | 'settings' | 'topology'>

/** Returns the settings of one direction of a link, or `null` if it has none of its own. */
export const findLinkOverride = ({ linkOverrides }: LinkSource, from: ServerId, to: ServerId) =>
  linkOverrides.find((link) => link.from === from && link.to === to)?.settings ?? null

/**
 * Returns what applies to a link without settings of its own: the cluster's settings. If a latency is set between the
 * sites of its two servers, that replaces the cluster's latency.
 */
export function getInheritedLinkSettings(
  source: LinkSource,
  from: ServerId,
  to: ServerId,
): NetworkLinkSettings {
  const { latencyMin, latencyMax, loss, duplicate, reorder } = source.settings
  const mean = getSiteLatency(source.topology, from, to)
  return { latencyMin, latencyMax, loss, duplicate, reorder, ...(mean !== null && toLatencyRange(mean)) }
}

/** Whether two links drop, duplicate and reorder messages at the same rates. */
export const haveSameFaultRates = (a: NetworkLinkSettings, b: NetworkLinkSettings): boolean =>
  a.loss === b.loss && a.duplicate === b.duplicate && a.reorder === b.reorder

/**
 * Returns the latency that one direction of a link was given. Returns `null` if it has no override, or if its
 * override changes only the fault rates and repeats the inherited latency.
 */
export function findOwnLatency(source: LinkSource, from: ServerId, to: ServerId): LatencyRange | null {
  const override = findLinkOverride(source, from, to)
  if (override === null) return null
  const inherited = getInheritedLinkSettings(source, from, to)
  const { latencyMin, latencyMax } = override
  const hasInheritedLatency = latencyMin === inherited.latencyMin && latencyMax === inherited.latencyMax
  const changesOnlyFaultRates = hasInheritedLatency && !haveSameFaultRates(override, inherited)
  return changesOnlyFaultRates ? null : { latencyMin, latencyMax }
}

/** Formats a latency exactly, in milliseconds and without a unit: `25` or `10–20`. */
export const formatLatencyRange = ({ latencyMin, latencyMax }: LatencyRange): string =>
  latencyMin === latencyMax ? `${latencyMin / 1000}` : `${latencyMin / 1000}–${latencyMax / 1000}`
