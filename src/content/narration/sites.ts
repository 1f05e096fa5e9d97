import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'

/** Describes a client's place as a prepositional phrase, such as `in West` or `next to S4`. */
export const describeClientPlace = (place: ClientPlace): string =>
  place.kind === 'site'
    ? t('in {site}', { site: translateStoredName(place.site) })
    : t('next to {server}', { server: formatNodeName(place.server) })

/** Formats a site latency in µs as milliseconds without rounding, such as `0.5 ms`. */
export const formatSiteLatency = (latency: number): string => `${latency / 1000} ms`
