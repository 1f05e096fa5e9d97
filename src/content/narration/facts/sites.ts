import { formatNodeName } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { SiteFact } from '#core/simulation/facts.ts'
import { formatNodeList, tSentence } from '../sentence.ts'
import { formatSiteLatency } from '../sites.ts'
import type { FactFormatters } from './fact-description.ts'

/** Formatters for changes to sites, failures of a whole site, and the places of clients. */
export const SITE_FACT_FORMATTERS: FactFormatters<SiteFact['kind']> = {
  SitesChanged: ({ sites }) => {
    if (sites.length === 0)
      return {
        summary: [t('The cluster no longer has sites.')],
        statement: tSentence('<b>Sites removed</b>.'),
      }
    const values = {
      count: sites.length,
      sites: formatList(sites.map(({ name }) => translateStoredName(name))),
    }
    return {
      summary: [t('The network has {count, plural, one {# site} other {# sites}}: {sites}.', values)],
      statement: tSentence('<b>Sites set up</b>.'),
      explanation: sites.map(({ name: site, servers }) =>
        servers.length === 0
          ? t('{site} has no servers.', { site: translateStoredName(site) })
          : t('{site} has {servers}.', { site: translateStoredName(site), servers: formatNodeList(servers) }),
      ),
    }
  },
  ServerPlaced: ({ site }, server) => ({
    summary: [t('{server} is now in {site}.', { server, site: translateStoredName(site) })],
    statement: tSentence('{server} <b>was placed in {site}</b>.', {
      server,
      site: translateStoredName(site),
    }),
  }),
  SiteLatencyChanged: ({ site, other, latency }) => {
    const values = {
      site: translateStoredName(site),
      otherSite: translateStoredName(other),
      latency: formatSiteLatency(latency),
    }
    if (site === other)
      return {
        summary: [t('The latency within {site} is now {latency}.', values)],
        statement: tSentence('<b>Latency within {site} changed</b>: about {latency} each way.', values),
      }
    return {
      summary: [t('The latency between {site} and {otherSite} is now {latency}.', values)],
      statement: tSentence(
        '<b>Latency between {site} and {otherSite} changed</b>: about {latency} each way.',
        values,
      ),
    }
  },
  SiteCrashed: ({ site, servers }) => {
    const values = { site: translateStoredName(site), servers: formatNodeList(servers) }
    return {
      summary: [t('{site} is down.', values), t('{servers} crashed.', values)],
      statement: tSentence('<b>{site} went down</b>: {servers} crashed.', values),
    }
  },
  SiteRestarted: ({ site, servers }) => {
    const values = { site: translateStoredName(site), servers: formatNodeList(servers) }
    return {
      summary: [t('{site} is back up.', values), t('{servers} restarted.', values)],
      statement: tSentence('<b>{site} came back up</b>: {servers} restarted.', values),
    }
  },
  SiteDisconnected: ({ site }) => ({
    summary: [
      t('{site} is disconnected.', { site: translateStoredName(site) }),
      t('Messages to and from other sites are lost.'),
    ],
    statement: tSentence('<b>{site} was disconnected</b> from the other sites.', {
      site: translateStoredName(site),
    }),
  }),
  SiteReconnected: ({ site }) => ({
    summary: [t('{site} is no longer disconnected.', { site: translateStoredName(site) })],
    statement: tSentence('<b>{site} was reconnected</b>.', { site: translateStoredName(site) }),
  }),
  ClientPlaced: ({ place }, client) => {
    if (place === null)
      return {
        summary: [
          t('{client} is now outside the cluster’s network.', { client }),
          t('Partitions do not affect it.'),
        ],
        statement: tSentence('{client} <b>was moved outside the cluster’s network</b>.', { client }),
      }
    if (place.kind === 'site')
      return {
        summary: [t('{client} is now in {site}.', { client, site: translateStoredName(place.site) })],
        statement: tSentence('{client} <b>was placed in {site}</b>.', {
          client,
          site: translateStoredName(place.site),
        }),
      }
    const values = { client, server: formatNodeName(place.server) }
    return {
      summary: [t('{client} is now next to {server}.', values)],
      statement: tSentence('{client} <b>was placed next to {server}</b>.', values),
    }
  },
}
