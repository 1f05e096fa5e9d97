import { formatNodeName } from '../../../core/base/ids.ts'
import { formatList } from '../../../core/i18n/join.ts'
import type { SiteFact } from '../../../core/simulation/facts.ts'
import { boldText, formatNodeList, pluralForm, pluralize } from '../sentence.ts'
import { describeClientPlace, describeSitePair, formatSiteLatency } from '../sites.ts'
import { type FactFormatters, createFactDescriptionWithSummary as withSummary } from './fact-description.ts'

/** Formatters for changes to sites, failures of a whole site, and the places of clients. */
export const SITE_FACT_FORMATTERS: FactFormatters<SiteFact['kind']> = {
  SitesChanged: ({ sites }) => {
    if (sites.length === 0)
      return withSummary(['The cluster no longer has sites.'], boldText('Sites removed'))
    const contents = sites.map(
      ({ name, servers }) => `${name} has ${formatNodeList(servers) || 'no servers'}`,
    )
    return withSummary(
      [`The network has ${pluralize(sites.length, 'site')}: ${formatList(sites.map(({ name }) => name))}.`],
      boldText('Sites set up'),
      `: ${contents.join('; ')}`,
    )
  },
  ServerPlaced: ({ server, site }) =>
    withSummary([`${formatNodeName(server)} is now in ${site}.`], boldText(`was placed in ${site}`)),
  SiteLatencyChanged: ({ site, other, latency }) =>
    withSummary(
      [`The latency ${describeSitePair(site, other)} is now ${formatSiteLatency(latency)}.`],
      boldText(`Latency ${describeSitePair(site, other)} changed`),
      `: about ${formatSiteLatency(latency)} each way`,
    ),
  SiteCrashed: ({ site, servers }) =>
    withSummary(
      [
        `${site} is down.`,
        `${formatNodeList(servers)} ${pluralForm(servers.length, 'has', 'have')} crashed.`,
      ],
      boldText(`${site} went down`),
      `: ${formatNodeList(servers)} crashed`,
    ),
  SiteRestarted: ({ site, servers }) =>
    withSummary(
      [
        `${site} is back up.`,
        `${formatNodeList(servers)} ${pluralForm(servers.length, 'has', 'have')} restarted.`,
      ],
      boldText(`${site} came back up`),
      `: ${formatNodeList(servers)} restarted`,
    ),
  SiteDisconnected: ({ site }) =>
    withSummary(
      [`${site} is disconnected.`, 'Messages to and from other sites are lost.'],
      boldText(`${site} was disconnected`),
      ' from the other sites',
    ),
  SiteReconnected: ({ site }) =>
    withSummary([`${site} is no longer disconnected.`], boldText(`${site} was reconnected`)),
  ClientPlaced: ({ client, place }) =>
    place === null
      ? withSummary(
          [`${formatNodeName(client)} is now outside the cluster’s network.`, 'Partitions do not affect it.'],
          boldText('was moved outside the cluster’s network'),
        )
      : withSummary(
          [`${formatNodeName(client)} is now ${describeClientPlace(place)}.`],
          boldText(`was placed ${describeClientPlace(place)}`),
        ),
}
