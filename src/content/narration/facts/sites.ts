import type { SiteFact } from '#core/simulation/model/facts.ts'
import { claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'

/** Formatters for changes to sites, failures of a whole site, and where clients are in the network. */
export const SITE_FACT_FORMATTERS: FactFormatters<SiteFact['kind']> = {
  SitesChanged: ({ sites }) => {
    if (sites.length === 0)
      return {
        summary: [claim('hasNoSites', 'The cluster no longer has sites.')],
        statement: claim('hasNoSites', '<b>Sites removed</b>.'),
      }
    const values = { count: sites.length, sites: sites.map(({ name }) => name) }
    return {
      summary: [
        claim('hasSites', 'The network has {count, plural, one {# site} other {# sites}}: {sites}.', values),
      ],
      statement: claim('hasSites', '<b>Sites set up</b>.'),
      explanation: sites.map(({ name: site, servers }) =>
        servers.length === 0
          ? claim('siteIsEmpty', '{site} has no servers.', { site })
          : claim('siteServers', '{site} has {servers}.', { site, servers }),
      ),
    }
  },
  ServerPlaced: ({ site }, server) => ({
    summary: [claim('serverIsInSite', '{server} is now in {site}.', { server, site })],
    statement: claim('serverIsInSite', '{server} <b>was placed in {site}</b>.', { server, site }),
  }),
  SiteLatencyChanged: ({ site, other: otherSite, latency }) => {
    const values = { site, otherSite, latency }
    if (site === otherSite)
      return {
        summary: [claim('latencyWithinSite', 'The latency within {site} is now {latency}.', values)],
        statement: claim(
          'latencyWithinSite',
          '<b>Latency within {site} changed</b>: about {latency} each way.',
          values,
        ),
      }
    return {
      summary: [
        claim('latencyBetweenSites', 'The latency between {site} and {otherSite} is now {latency}.', values),
      ],
      statement: claim(
        'latencyBetweenSites',
        '<b>Latency between {site} and {otherSite} changed</b>: about {latency} each way.',
        values,
      ),
    }
  },
  SiteCrashed: ({ site, servers }) => {
    const values = { site, servers }
    return {
      summary: [
        claim('siteIsDown', '{site} is down.', values),
        claim('siteCrashed', '{servers} crashed.', values),
      ],
      statement: claim('siteCrashed', '<b>{site} went down</b>: {servers} crashed.', values),
    }
  },
  SiteRestarted: ({ site, servers }) => {
    const values = { site, servers }
    return {
      summary: [
        claim('siteIsUp', '{site} is back up.', values),
        claim('siteRestarted', '{servers} restarted.', values),
      ],
      statement: claim('siteRestarted', '<b>{site} came back up</b>: {servers} restarted.', values),
    }
  },
  SiteDisconnected: ({ site }) => ({
    summary: [
      claim('siteIsDisconnected', '{site} is disconnected.', { site }),
      claim('siteIsDisconnected', 'Messages to and from other sites are lost.'),
    ],
    statement: claim('siteIsDisconnected', '<b>{site} was disconnected</b> from the other sites.', { site }),
  }),
  SiteReconnected: ({ site }) => ({
    summary: [claim('siteIsReconnected', '{site} is no longer disconnected.', { site })],
    statement: claim('siteIsReconnected', '<b>{site} was reconnected</b>.', { site }),
  }),
  // A client is outside the cluster's network (`null`), in a site, or next to a server whose links it shares.
  ClientPlaced: ({ place }, client) => {
    if (place === null)
      return {
        summary: [
          claim('clientIsOutside', '{client} is now outside the cluster’s network.', { client }),
          claim('clientIsOutside', 'Partitions do not affect it.'),
        ],
        statement: claim('clientIsOutside', '{client} <b>was moved outside the cluster’s network</b>.', {
          client,
        }),
      }
    if (place.kind === 'site')
      return {
        summary: [claim('clientIsInSite', '{client} is now in {site}.', { client, site: place.site })],
        statement: claim('clientIsInSite', '{client} <b>was placed in {site}</b>.', {
          client,
          site: place.site,
        }),
      }
    const values = { client, server: place.server }
    return {
      summary: [claim('clientIsAtServer', '{client} is now next to {server}.', values)],
      statement: claim('clientIsAtServer', '{client} <b>was placed next to {server}</b>.', values),
    }
  },
}
