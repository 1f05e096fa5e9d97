// The latencies that single links have been given, as the ring and the settings show them.

import type { ServerId } from '#core/base/ids.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import { getSiteLatency, toLatencyRange } from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** The range from which a message's one-way latency is drawn, in µs. */
export type LatencyRange = Pick<NetworkLinkSettings, 'latencyMin' | 'latencyMax'>

/** The parts of a frame that decide how a link behaves. */
export type LinkSource = Pick<Frame, 'links' | 'settings' | 'topology'>

/** Returns the settings of one direction of a link, or `null` if it has none of its own. */
export const findLinkOverride = ({ links }: LinkSource, from: ServerId, to: ServerId) =>
  links.find((link) => link.from === from && link.to === to)?.settings ?? null

/** Returns what applies to a link without settings of its own: the cluster's, with the latency between its sites. */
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

/** Returns the latency of one direction of a link, or `null` if it is inherited or only its fault rates were changed. */
export function findOwnLatency(source: LinkSource, from: ServerId, to: ServerId): LatencyRange | null {
  const own = findLinkOverride(source, from, to)
  if (own === null) return null
  const inherited = getInheritedLinkSettings(source, from, to)
  const { latencyMin, latencyMax } = own
  const isSame = latencyMin === inherited.latencyMin && latencyMax === inherited.latencyMax
  return isSame && !haveSameFaultRates(own, inherited) ? null : { latencyMin, latencyMax }
}

/** Formats a latency exactly, in milliseconds and without a unit: `25` or `10–20`. */
export const formatLatencyRange = ({ latencyMin, latencyMax }: LatencyRange): string =>
  latencyMin === latencyMax ? `${latencyMin / 1000}` : `${latencyMin / 1000}–${latencyMax / 1000}`
