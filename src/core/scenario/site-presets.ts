import { millis } from '../base/ids.ts'
import { msg, t } from '../i18n/translate.ts'
import type { SiteLayout } from '../simulation/model/topology.ts'

/** A ready-made layout of sites. It lists no servers, so it divides a cluster of any size evenly. */
export interface SitePreset {
  readonly label: string
  readonly layout: SiteLayout
}

/** Builds a preset from one row per site: its name, and its latency to each site, including itself, in row order. */
const buildPreset = (
  label: string,
  rows: readonly (readonly [name: string, latenciesMs: readonly number[]])[],
): SitePreset => ({
  label,
  layout: {
    sites: rows.map(([name]) => ({ name, servers: [] })),
    latencies: rows.map(([, latenciesMs]) => latenciesMs.map(millis)),
  },
})

/**
 * Common deployments, with typical one-way latencies. Pass a `layout` to the `SetSites` action of a script. Scripts
 * refer to the sites by their English names; show them with `translateStoredName`.
 */
export const SITE_PRESETS = {
  twoDataCenters: buildPreset(t('Two data centers'), [
    [msg('East'), [0.5, 10]],
    [msg('West'), [10, 0.5]],
  ]),
  threeZones: buildPreset(t('Three availability zones'), [
    [msg('Zone A'), [0.2, 1, 1]],
    [msg('Zone B'), [1, 0.2, 1]],
    [msg('Zone C'), [1, 1, 0.2]],
  ]),
  threeRegions: buildPreset(t('Three regions'), [
    [msg('Virginia'), [0.5, 30, 40]],
    [msg('Oregon'), [30, 0.5, 65]],
    [msg('Ireland'), [40, 65, 0.5]],
  ]),
} as const
