import { type ClientId, MAX_MESSAGE_COPIES, type NodeId } from '#core/base/ids.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { type Evidence, hostIn, isRunning, type Oracle, type Oracles } from '../evidence.ts'

/** Oracles for links and for what becomes of a message. */
export const NETWORK_ORACLES = {
  isConnected: ({ now }) => now.hosts.every(isRunning) && countCuts(now) === 0,
  noLinkIsCut: ({ now }) => countCuts(now) === 0,
  isPartitioned(e) {
    const sideOf = (id: NodeId) => listSides(e).findIndex((side) => side.includes(id))
    return (
      listSides(e).length > 1 &&
      countCuts(e.now) > 0 &&
      listLinks(e.now).every(([a, b]) => sideOf(a) === sideOf(b) || e.now.network.isCut(a, b))
    )
  },
  sideIsCutOff: (e) =>
    listSides(e).map(
      (servers) =>
        listLinks(e.now).every(
          ([a, b]) => servers.includes(a) === servers.includes(b) || e.now.network.isCut(a, b),
        ) && { servers },
    ),
  partitionEnded: ({ now, event }) =>
    [...event.instant, event.after].some((state) => listComponents(state).length > 1) &&
    listComponents(now).length === 1 &&
    countCuts(now) > 0,
  partition: (e) => ({ groups: listSides(e) }),
  isIsolated: ({ now, id }) => now.hosts.every((other) => other.id === id || now.network.isCut(id, other.id)),
  linkIsCut(e) {
    const act = e.act('Cut')
    // Random scripts also cut a server's link to itself, which carries nothing anyway.
    return (
      act &&
      (act.from === act.to || e.now.network.isCut(act.from, act.to)) && {
        sender: act.from,
        recipient: act.to,
      }
    )
  },
  linkWasRestored: findRestoredLink,
  linkCarriesMessages(e) {
    const link = findRestoredLink(e)
    return link && [link.sender, link.recipient].every((id) => isRunning(hostIn(e.now, id))) && link
  },
  linkChanged(e) {
    const act = e.act('SetLink')
    return (
      act && { sender: act.from, recipient: act.to, settings: e.now.network.settingsOf(act.from, act.to) }
    )
  },

  lostInTransit: findLoss((e, { lossReason }) => e.event.trigger.kind === 'Loss' && lossReason === 'Loss'),
  lostAtCut: findLoss((e, { lossReason }) => e.event.trigger.kind === 'Loss' && lossReason === 'Cut'),
  lostAtDownServer: findLoss(
    (e, { id }) => e.event.trigger.kind !== 'Loss' && e.event.before.hosts[id.to - 1]?.up === false,
  ),
  lostInCrash: findLoss(
    (e, flight) => e.event.before.hosts[flight.id.to - 1]?.inbox.includes(flight) === true,
  ),
  messageWasDropped: findLoss((e) => e.act('Drop') !== undefined),
  messageAwaitsResume: ({ event: { before, after } }) =>
    after.hosts.flatMap(({ id, inbox }) => inbox.slice(hostIn(before, id).inbox.length).map(describeFlight)),
  messageWasDuplicated: (e) => e.event.flights.filter(({ id }) => id.copy > 0).map(describeFlight),
  messageWasDeliveredAtOnce(e) {
    const flight = findTargetFlight(e, e.event.before)
    return e.act('Deliver') && flight && describeFlight(flight)
  },
  messageAwaitsDelivery(e) {
    const flight = findTargetFlight(e, e.now)
    return flight?.arrivesAt === Infinity && describeFlight(flight)
  },
  messageWasDelayed(e) {
    const [was, is] = [findTargetFlight(e, e.event.before), findTargetFlight(e, e.event.after)]
    return was && is && { ...describeFlight(was), duration: is.arrivesAt - was.arrivesAt }
  },
  messageWasExpedited(e) {
    const [was, is] = [findTargetFlight(e, e.event.before), findTargetFlight(e, e.event.after)]
    return was && is && { ...describeFlight(was), duration: was.arrivesAt - is.arrivesAt }
  },
  noEffectNoMessage: (e) => findTargetFlight(e, e.event.before) === undefined && describeTargetLink(e),
  noEffectEnoughCopies: (e) =>
    findTargetFlight(e, e.now)?.copies === MAX_MESSAGE_COPIES && {
      ...describeTargetLink(e),
      count: MAX_MESSAGE_COPIES,
    },
} satisfies Oracles

/** Oracles for sites and for the places of clients. */
export const SITE_ORACLES = {
  hasNoSites: (e) => listSites(e).length === 0,
  hasSites: (e) =>
    listSites(e).length > 0 && { count: listSites(e).length, sites: listSites(e).map(({ name }) => name) },
  siteIsEmpty: (e) => listSites(e).map(({ name, servers }) => servers.length === 0 && { site: name }),
  siteServers: (e) => listSites(e).map(({ name, servers }) => servers.length > 0 && { site: name, servers }),
  serverIsInSite: (e) => listSites(e).map(({ name, servers }) => servers.includes(e.id) && { site: name }),
  latencyWithinSite(e) {
    const act = e.act('SetSiteLatency')
    return act && act.site === act.other && findSiteLatency(e, act.site, act.site)
  },
  latencyBetweenSites(e) {
    const act = e.act('SetSiteLatency')
    return act && act.site !== act.other && findSiteLatency(e, act.site, act.other)
  },
  siteIsDown: findSite((e, servers) => servers.every((id) => !hostIn(e.now, id).up)),
  siteIsUp: findSite((e, servers) => servers.every((id) => hostIn(e.now, id).up)),
  siteCrashed: (e) => describeSiteChange(e, false),
  siteRestarted: (e) => describeSiteChange(e, true),
  siteIsDisconnected: findSite(
    (e, servers) =>
      isDisconnected(e) &&
      listLinks(e.now).every(
        ([a, b]) => servers.includes(a) === servers.includes(b) || e.now.network.isCut(a, b),
      ),
  ),
  siteIsReconnected: findSite((e) => !isDisconnected(e)),
  noEffectSiteDown: findSite((e, servers) => servers.every((id) => !hostIn(e.now, id).up)),
  noEffectSiteUp: findSite((e, servers) => servers.every((id) => hostIn(e.now, id).up)),
  noEffectDisconnected: findSite(isDisconnected),
  noEffectConnected: findSite((e) => !isDisconnected(e)),
  noEffectNoSite(e) {
    const act = e.act()
    const place = act?.kind === 'PlaceClient' && act.place?.kind === 'site' ? act.place.site : undefined
    const named = [findTargetSite(e), e.act('SetSiteLatency')?.other, place]
    return named.map(
      (site) => site !== undefined && listSites(e).every(({ name }) => name !== site) && { site },
    )
  },
  clientIsOutside: (e) => findPlace(e) === undefined,
  clientIsInSite(e) {
    const place = findPlace(e)
    return place?.kind === 'site' && { site: place.site }
  },
  clientIsAtServer(e) {
    const place = findPlace(e)
    return place?.kind === 'server' && { server: place.server }
  },
} satisfies Oracles

const listLinks = ({ hosts }: WorldState) =>
  hosts.flatMap((a) => hosts.map((b): [NodeId, NodeId] => [a.id, b.id]))
const countCuts = (state: WorldState) => listLinks(state).filter(([a, b]) => state.network.isCut(a, b)).length

/** Lists the groups of a partition. The servers that the intervention does not name form the last. */
function listSides(e: Evidence): readonly (readonly NodeId[])[] {
  if (e.act('Cut', 'Mend')) return listComponents(e.now)
  const groups = e.act('Partition')?.groups ?? []
  const rest = e.event.after.hosts.map(({ id }) => id).filter((id) => !groups.flat().includes(id))
  return rest.length === 0 ? groups : [...groups, rest]
}

/** Lists the groups of servers that no link joins, in either direction. */
function listComponents(state: WorldState): NodeId[][] {
  let groups = state.hosts.map(({ id }): NodeId[] => [id])
  for (const [a, b] of listLinks(state).filter((link) => !state.network.isCut(...link))) {
    const joined = groups.filter((group) => group.includes(a) || group.includes(b))
    groups = [...groups.filter((group) => !joined.includes(group)), joined.flat()]
  }
  return groups
}

function findRestoredLink(e: Evidence) {
  const act = e.act('Mend')
  return act && !e.now.network.isCut(act.from, act.to) && { sender: act.from, recipient: act.to }
}

function describeFlight({ message: { kind, from, to } }: InFlightMessage) {
  return { message: { kind, from }, sender: from, recipient: to }
}

function findLoss(hasCause: (e: Evidence, flight: InFlightMessage) => boolean): Oracle {
  return (e) => e.event.lost.filter((flight) => hasCause(e, flight)).map(describeFlight)
}

const findTargetMessage = (e: Evidence) =>
  e.act('Drop', 'Delay', 'Expedite', 'Duplicate', 'Deliver', 'SetMessageField', 'SetMessageEntries')?.message

function findTargetFlight(e: Evidence, { network }: WorldState) {
  const name = findTargetMessage(e)
  return name && network.find(name)
}

function describeTargetLink(e: Evidence) {
  const name = findTargetMessage(e)
  return name && { sender: name.from as NodeId, recipient: name.to as NodeId }
}

const listSites = ({ now }: Evidence) => now.network.topology.sites
const findPlace = ({ now, subject }: Evidence) => now.network.topology.clients[subject as ClientId]

function findTargetSite(e: Evidence): string | undefined {
  const act = e.act()
  return act && 'site' in act ? act.site : undefined
}

function isDisconnected(e: Evidence): boolean {
  return e.now.network.topology.disconnected.some((site) => site === findTargetSite(e))
}

/** Returns an oracle that names the site that the intervention was aimed at, if it meets a condition. */
function findSite(condition: (e: Evidence, servers: readonly NodeId[]) => boolean): Oracle {
  return (e) => {
    const site = findTargetSite(e)
    return (
      site !== undefined &&
      condition(e, listSites(e).find(({ name }) => name === site)?.servers ?? []) && { site }
    )
  }
}

function findSiteLatency({ now }: Evidence, site: string, otherSite: string) {
  const { sites, latencies } = now.network.topology
  const [row = -1, column = -1] = [site, otherSite].map((wanted) =>
    sites.findIndex(({ name }) => name === wanted),
  )
  const latency = latencies[row]?.[column]
  return latency !== undefined && { site, otherSite, latency }
}

function describeSiteChange(e: Evidence, isUp: boolean) {
  const { before, after } = e.event
  const servers = after.hosts
    .filter(({ id, up }) => up === isUp && hostIn(before, id).up !== isUp)
    .map(({ id }) => id)
  const site = findTargetSite(e)
  return site !== undefined && servers.length > 0 && { site, servers }
}
