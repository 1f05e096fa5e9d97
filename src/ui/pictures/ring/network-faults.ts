import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

const FAULT_RATE_KEYS = ['loss', 'duplicate', 'reorder'] as const

/** The settings that make a network unreliable: the rates at which it loses, duplicates or reorders messages. */
export interface NetworkFaults {
  readonly settings: NetworkLinkSettings
  /** The names of the rates in `settings` that are above zero. There is at least one. */
  readonly keys: readonly (typeof FAULT_RATE_KEYS)[number][]
  /** The link that has these settings, or `null` if they are the whole cluster's. */
  readonly link: Frame['linkOverrides'][number] | null
}

/** Returns the cluster's fault rates, or else those of the first link that has any, or `null` if there are none. */
export function findNetworkFaults(frame: Frame | null): NetworkFaults | null {
  if (frame === null) return null
  const candidates = [
    { settings: frame.settings, link: null },
    ...frame.linkOverrides.map((link) => ({ settings: link.settings, link })),
  ]
  for (const { settings, link } of candidates) {
    const keys = FAULT_RATE_KEYS.filter((key) => settings[key] > 0)
    if (keys.length > 0) return { settings, keys, link }
  }
  return null
}
