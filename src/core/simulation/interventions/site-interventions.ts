import { unreachable } from '../../base/assert.ts'
import type { ClientId, Micros, NodeId, ServerId } from '../../base/ids.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { InterventionNoEffectReason } from '../model/facts.ts'
import { type Intervention, listReferencedSites } from '../model/script.ts'
import {
  type ClientPlace,
  distributeServers,
  findSiteIndex,
  listSeparatingSites,
  type Site,
  type SiteLayout,
  type Topology,
} from '../model/topology.ts'

/** An intervention that changes the sites, acts on a whole site or places a client. */
export type SiteIntervention = Extract<
  Intervention,
  { kind: 'SetSites' | 'PlaceClient' } | { readonly site: string }
>

/**
 * Applies an intervention on sites or on a client's place.
 * @param executeOnServer Applies the crash or restart of one server.
 * @returns Why it had no effect, or `null` if it had one. For example, `SiteDown` means that the site was already down.
 */
export function executeSiteIntervention(
  world: SimulationEventContext,
  intervention: SiteIntervention,
  executeOnServer: (intervention: { kind: 'Crash' | 'Restart'; server: ServerId }) => void,
): InterventionNoEffectReason | null {
  const { topology } = world.network
  const indexOf = (site: string) => topology.sites.findIndex(({ name }) => name === site)
  const missing = listReferencedSites(intervention).find((site) => indexOf(site) === -1)
  if (missing !== undefined) return { kind: 'NoSuchSite', site: missing }
  if (intervention.kind === 'SetSites') return setSites(world, intervention)
  if (intervention.kind === 'PlaceClient') return placeClient(world, intervention.client, intervention.place)
  const { site } = intervention
  switch (intervention.kind) {
    case 'MoveServer':
      return moveServer(world, intervention.server, site)
    case 'SetSiteLatency': {
      const { other, latency } = intervention
      changeTopology(world, {
        latencies: withLatency(topology.latencies, indexOf(site), indexOf(other), latency),
      })
      world.fact({ kind: 'SiteLatencyChanged', site, other, latency })
      return null
    }
    case 'CrashSite': {
      const atSite = (topology.sites[indexOf(site)] as Site).servers
      const servers = atSite.filter((id) => world.hostOf(id)?.up === true)
      if (servers.length === 0) return { kind: 'SiteDown', site }
      world.fact({ kind: 'SiteCrashed', site, servers })
      for (const server of servers) executeOnServer({ kind: 'Crash', server })
      return null
    }
    case 'RestartSite': {
      const atSite = (topology.sites[indexOf(site)] as Site).servers
      const servers = atSite.filter((id) => world.hostOf(id)?.up === false)
      if (servers.length === 0) return { kind: 'SiteUp', site }
      world.fact({ kind: 'SiteRestarted', site, servers })
      for (const server of servers) executeOnServer({ kind: 'Restart', server })
      return null
    }
    case 'DisconnectSite':
      // As a returned reason, `SiteDisconnected` means "already disconnected". As a fact, it reports the change.
      if (topology.disconnected.includes(site)) return { kind: 'SiteDisconnected', site }
      changeTopology(world, { disconnected: [...topology.disconnected, site] })
      world.fact({ kind: 'SiteDisconnected', site })
      return null
    case 'ReconnectSite':
      if (!topology.disconnected.includes(site)) return { kind: 'SiteConnected', site }
      changeTopology(world, { disconnected: topology.disconnected.filter((name) => name !== site) })
      world.fact({ kind: 'SiteReconnected', site })
      return null
    default:
      return unreachable(intervention)
  }
}

/** Returns a copy of the symmetric latency matrix, with a new latency between the sites at two indexes. */
function withLatency(
  latencies: SiteLayout['latencies'],
  first: number,
  second: number,
  latency: Micros,
): SiteLayout['latencies'] {
  return latencies.map((row, from) =>
    row.map((old, to) => {
      const isThisPair = (from === first && to === second) || (from === second && to === first)
      return isThisPair ? latency : old
    }),
  )
}

/** Puts a server that was just created at the smallest site, if there are sites. */
export function placeNewServer(world: SimulationEventContext, server: ServerId): void {
  const { sites } = world.network.topology
  if (sites.length === 0) return
  // `distributeServers` places only the servers that have no site yet. The others stay where they are.
  changeTopology(world, { sites: distributeServers(sites, world.ids()) })
  const { topology } = world.network
  const site = topology.sites[findSiteIndex(topology, server)] as Site
  world.fact({ kind: 'ServerPlaced', server, site: site.name })
}

/** Replaces the sites with new ones, all connected. A client at a site that no longer exists loses its place. */
function setSites(world: SimulationEventContext, layout: SiteLayout): null {
  const sites = distributeServers(layout.sites, world.ids())
  changeTopology(world, { sites, latencies: layout.latencies, disconnected: [] })
  world.fact({ kind: 'SitesChanged', sites })
  for (const [client, place] of Object.entries(world.network.topology.clients))
    if (place?.kind === 'site' && !sites.some(({ name }) => name === place.site))
      placeClient(world, Number(client) as ClientId, null)
  return null
}

function moveServer(
  world: SimulationEventContext,
  server: ServerId,
  site: string,
): InterventionNoEffectReason | null {
  if (world.hostOf(server) === undefined) return { kind: 'NoSuchServer', server }
  const sites = world.network.topology.sites.map(({ name, servers }) => {
    const isDestination = name === site
    const belongsHere = (id: ServerId) => (id === server ? isDestination : servers.includes(id))
    return { name, servers: world.ids().filter(belongsHere) }
  })
  changeTopology(world, { sites })
  world.fact({ kind: 'ServerPlaced', server, site })
  return null
}

function placeClient(
  world: SimulationEventContext,
  client: ClientId,
  place: ClientPlace | null,
): InterventionNoEffectReason | null {
  if (place?.kind === 'server' && world.hostOf(place.server) === undefined)
    return { kind: 'NoSuchServer', server: place.server }
  const { [client]: _, ...others } = world.network.topology.clients
  changeTopology(world, { clients: place === null ? others : { ...others, [client]: place } })
  world.fact({ kind: 'ClientPlaced', client, place })
  return null
}

/**
 * Changes the topology, and updates the links to match. A link is cut if it now crosses the border of a disconnected
 * site, and restored if it did so only before. All other links stay as they are.
 */
function changeTopology(world: SimulationEventContext, changes: Partial<Topology>): void {
  const { network } = world
  const before = network.topology
  network.topology = { ...before, ...changes }
  const isCut = (from: NodeId, to: NodeId) => {
    const isSeparated = listSeparatingSites(network.topology, from, to).length > 0
    if (isSeparated) return true
    if (!network.isCut(from, to)) return false
    const wasSeparated = listSeparatingSites(before, from, to).length > 0
    return !wasSeparated
  }
  network.setCuts(isCut, world.ids(), world.now)
  // Messages in flight on these links may now be lost, or arrive after all. Have the observer update its records.
  world.observer?.redirected?.()
}
