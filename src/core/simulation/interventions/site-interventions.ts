import { unreachable } from '../../base/assert.ts'
import type { ClientId, ServerId } from '../../base/ids.ts'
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
 * @returns Why it had no effect, or `null` if it had one.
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
      const [a, b] = [indexOf(site), indexOf(other)]
      const latencies = topology.latencies.map((row, i) =>
        row.map((old, j) => ((i === a && j === b) || (i === b && j === a) ? latency : old)),
      )
      changeTopology(world, { latencies })
      world.fact({ kind: 'SiteLatencyChanged', site, other, latency })
      return null
    }
    case 'CrashSite':
    case 'RestartSite': {
      const isCrash = intervention.kind === 'CrashSite'
      const all = (topology.sites[indexOf(site)] as Site).servers
      const servers = all.filter((id) => world.hostOf(id)?.up === isCrash)
      if (servers.length === 0) return { kind: isCrash ? 'SiteDown' : 'SiteUp', site }
      world.fact({ kind: isCrash ? 'SiteCrashed' : 'SiteRestarted', site, servers })
      for (const server of servers) executeOnServer({ kind: isCrash ? 'Crash' : 'Restart', server })
      return null
    }
    case 'DisconnectSite':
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

/** Puts a server that was just created at the smallest site, if there are sites. */
export function placeNewServer(world: SimulationEventContext, server: ServerId): void {
  const { sites } = world.network.topology
  if (sites.length === 0) return
  changeTopology(world, { sites: distributeServers(sites, world.ids()) })
  const { topology } = world.network
  world.fact({ kind: 'ServerPlaced', server, site: (sites[findSiteIndex(topology, server)] as Site).name })
}

/** Replaces the sites, all connected. A client at a site that no longer exists loses its place. */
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
  const sites = world.network.topology.sites.map(({ name, servers }) => ({
    name,
    servers: world.ids().filter((id) => (id === server ? name === site : servers.includes(id))),
  }))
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

/** Changes the topology. Cuts the links that a disconnected site now separates, and restores those it no longer does. */
function changeTopology(world: SimulationEventContext, changes: Partial<Topology>): void {
  const { network } = world
  const before = network.topology
  network.topology = { ...before, ...changes }
  network.setCuts(
    (from, to) =>
      listSeparatingSites(network.topology, from, to).length > 0 ||
      (network.isCut(from, to) && listSeparatingSites(before, from, to).length === 0),
    world.ids(),
    world.now,
  )
  world.observer?.redirected?.()
}
