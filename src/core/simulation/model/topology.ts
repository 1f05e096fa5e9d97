// Where servers and clients are in the network.

import { type ClientId, clientId, isServer, type Micros, type NodeId, type ServerId } from '../../base/ids.ts'

/** The maximum number of sites. */
export const MAX_SITES = 5
/** The longest latency that a pair of sites can have, in µs. */
export const MAX_SITE_LATENCY = 10_000_000 as Micros

/** The clients that can have a place: C1 and C2. */
export const CLIENT_IDS: readonly ClientId[] = [clientId(11), clientId(12)]

/** A group of servers that are close together and can fail together, such as a data center. */
export interface Site {
  /** Identifies the site. No two sites have the same name. */
  readonly name: string
  readonly servers: readonly ServerId[]
}

/** A list of sites and the distances between them. */
export interface SiteLayout {
  readonly sites: readonly Site[]
  /** The mean one-way latency between each pair of sites, as a symmetric matrix. The diagonal is within a site. */
  readonly latencies: readonly (readonly Micros[])[]
}

/**
 * Where a client is: at a site, or next to a server, whose links it then shares. This determines its latencies, and
 * which servers it can reach during a partition.
 */
export type ClientPlace =
  { readonly kind: 'site'; readonly site: string } | { readonly kind: 'server'; readonly server: ServerId }

/** The places of all servers and clients. If there are any sites, every server is at exactly one. Immutable. */
export interface Topology extends SiteLayout {
  /** The names of the sites that are cut off from all others. */
  readonly disconnected: readonly string[]
  /** The clients that have a place. The others reach every server with the cluster-wide latency. */
  readonly clients: Readonly<Partial<Record<ClientId, ClientPlace>>>
}

/** The topology that every run starts with: no sites, and no client has a place. */
export const FLAT_TOPOLOGY: Topology = { sites: [], latencies: [], disconnected: [], clients: {} }

/** Returns the index of the site that a server or client is at, or -1 if it is at none. */
export function findSiteIndex(topology: Topology, node: NodeId): number {
  if (isServer(node)) return topology.sites.findIndex(({ servers }) => servers.includes(node))
  const place = topology.clients[node]
  if (place === undefined) return -1
  return place.kind === 'server'
    ? findSiteIndex(topology, place.server)
    : topology.sites.findIndex(({ name }) => name === place.site)
}

/** Returns the mean one-way latency between the sites of two nodes, or `null` if either is at no site. */
export const getSiteLatency = (topology: Topology, from: NodeId, to: NodeId): Micros | null =>
  topology.latencies[findSiteIndex(topology, from)]?.[findSiteIndex(topology, to)] ?? null

/** Returns the range from which a message's latency is drawn: within 10% of the mean between its sites. */
export function toLatencyRange(mean: Micros): { latencyMin: Micros; latencyMax: Micros } {
  const jitter = Math.floor(mean / 10)
  return { latencyMin: (mean - jitter) as Micros, latencyMax: (mean + jitter) as Micros }
}

/** Returns the node whose links a node uses: the server that a client is next to, or else the node itself. */
export function getLinkEndpoint({ clients }: Topology, node: NodeId): NodeId {
  const place = isServer(node) ? undefined : clients[node]
  return place?.kind === 'server' ? place.server : node
}

/** Returns the names of the disconnected sites that keep two nodes apart. */
export function listSeparatingSites(topology: Topology, a: NodeId, b: NodeId): readonly string[] {
  const [first, second] = [a, b].map((node) => topology.sites[findSiteIndex(topology, node)])
  if (first === undefined || second === undefined || first === second) return []
  return topology.disconnected.filter((name) => name === first.name || name === second.name)
}

/**
 * Whether the link from one node to another is cut, where one of them is a client. A client next to a server is
 * cut off wherever that server is. A client at a site is cut off from a server if all of the site's servers are.
 * @param isCut Whether the link from one server to another is cut.
 */
export function isClientLinkCut(
  topology: Topology,
  from: NodeId,
  to: NodeId,
  isCut: (from: NodeId, to: NodeId) => boolean,
): boolean {
  if (listSeparatingSites(topology, from, to).length > 0) return true
  const isToClient = isServer(from)
  const neighbors = listServersNear(topology, isToClient ? to : from)
  return neighbors.length > 0 && neighbors.every((id) => (isToClient ? isCut(from, id) : isCut(id, to)))
}

/** Returns the server that a client is next to, or the servers at its site. Empty if the client has no place. */
function listServersNear(topology: Topology, client: NodeId): readonly ServerId[] {
  const endpoint = getLinkEndpoint(topology, client)
  if (isServer(endpoint)) return [endpoint]
  return topology.sites[findSiteIndex(topology, client)]?.servers ?? []
}

/**
 * Returns the sites with exactly the servers `ids`. Those that no site lists are added to the smallest sites, in
 * runs of consecutive IDs: five servers and two empty sites give S1–S3 and S4–S5.
 */
export function distributeServers(sites: readonly Site[], ids: readonly ServerId[]): readonly Site[] {
  const listed = sites.map(({ servers }) => servers.filter((id) => ids.includes(id)))
  const unlisted = ids.filter((id) => !listed.some((servers) => servers.includes(id)))
  // First decide each site's final size, by growing the smallest site once per unlisted server. Then fill the sites.
  const sizes = listed.map(({ length }) => length)
  for (const _ of unlisted) {
    const smallest = Math.min(...sizes)
    sizes[sizes.indexOf(smallest)] = smallest + 1
  }
  return sites.map(({ name }, i) => {
    const kept = listed[i] ?? []
    const added = unlisted.splice(0, (sizes[i] ?? 0) - kept.length)
    return { name, servers: [...kept, ...added].sort((a, b) => a - b) }
  })
}
