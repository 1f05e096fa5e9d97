// Lays out a cluster, with its partition, its sites and its clients:
//
// 1. The servers go on a ring, so that no two links overlap, in the order of their sites. Each position on the ring is
//    a *slot*. In a partition, each side is a ring of its own.
// 2. Each site takes one arc of its ring. Its outline is the sector of the pane around that arc, like a slice of a pie.
// 3. The names of the sites, the latencies between them and the clients go in the space that is left. Each goes to the
//    point with the lowest *cost*, a penalty in pixels. `FreeSpace.take` finds that point and reserves a box there.

import { greatest, range, sum } from 'd3-array'
import { formatSiteLatency } from '#content/narration/sites.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import { CLIENT_IDS, type ClientPlace, type Site, type Topology } from '#core/simulation/model/topology.ts'
import { listSlotIds, listWholeRingSlotIds } from '../../../components/selectors/side-order.ts'
import { estimateTextWidthEm } from '../../../components/text-width.ts'
import type { Point, Size } from '../../common/geometry.ts'
import { type Box, centerOf, directionTo, distanceBetween, moveBy } from '../../common/geometry.ts'
import { type Bounds, FreeSpace } from './free-space.ts'
import { type CenteredBox, getCrownBox, getOuterRadius, MIN_FONT_SIZE_PX } from './glyph-metrics.ts'
import { layOutPartition } from './partition-layout.ts'
import { cornerAt as getSlotAt, insetPolygon } from './polygon.ts'
import {
  computeRingLayout,
  findSideOf,
  getSmallClientSize,
  type PaneSize,
  type RingLayout,
  type SiteRegion,
} from './ring-layout.ts'
import { getChipCorner, getStatusHomes, listSideLabelBoxes } from './spots.ts'

/** The parts of the cluster's state that determine where things are on the ring. */
export interface RingContents {
  /** The number of servers. */
  readonly serverCount: number
  readonly topology: Topology
  /** The servers on each side of a partition. Absent or empty if there is none. */
  readonly sides?: Sides
  /** The partitions that led to this one since the network was last whole, oldest first. */
  readonly earlierSides?: readonly Sides[]
}

/** How much a point's cost drops per pixel of distance from the ring's center. This pushes boxes off the links. */
const OUTWARD_WEIGHT = { client: 0.4, siteLabel: 1.6 } as const

/** The distance between a client and the server that it is next to, in ems. */
const CLIENT_GAP_EM = 7

/** Lays out the servers, sites and clients in a pane. */
export function layOutRing(contents: RingContents, pane: PaneSize): RingLayout {
  const { topology } = contents
  const hasSites = topology.sites.length > 0
  const whole = layOutServers(contents, pane)
  const { layout, rings, bounds } = contents.sides?.length ? splitRing(whole.layout, contents, pane) : whole
  if (!hasSites && Object.keys(topology.clients).length === 0) return layout
  const configuredPlaces = CLIENT_IDS.map((id) => topology.clients[id] ?? null)
  // A client that reaches several sides of a partition is drawn as if it had no place.
  const drawnPlaces = configuredPlaces.map((place) =>
    place && reachesSeveralSides(place, contents) ? null : place,
  )
  // A client without a place keeps the box that it already has.
  const unplacedClients = layout.clients.filter((_, i) => drawnPlaces[i] === null)
  const space = new FreeSpace(bounds, [...listOccupiedBoxes(layout), ...unplacedClients])
  const ringLayouts = hasSites
    ? rings.map((ring) => layOutSites(topology, ring, space, pane.minFontSize))
    : []
  const sites = ringLayouts.flatMap((ring) => ring.sites)
  const latencyLabels = ringLayouts.flatMap((ring) => ring.latencyLabels)
  const clients = drawnPlaces.map((place, i) => {
    if (place === null) return layout.clients[i] as CenteredBox
    return placeClient(place, { ...layout, sites }, space)
  })
  return { ...layout, sites, latencyLabels, clients, clientPlaces: configuredPlaces }
}

/**
 * Whether a client reaches more than one side of a partition, as it does from a site that the partition divides. Such a
 * client is drawn like one without a place: at the wall between the sides.
 */
function reachesSeveralSides(place: ClientPlace, { topology, sides = [] }: RingContents): boolean {
  if (place.kind === 'server' || sides.length === 0) return false
  const { servers = [] } = topology.sites.find(({ name }) => name === place.site) ?? {}
  // An empty site has no servers to tell its side by. Its client is drawn at the wall if no site is disconnected.
  // Otherwise, the client is drawn in its site, which `splitRing` puts on the main side.
  if (servers.length === 0) return topology.disconnected.length === 0
  return sides.filter((side) => side.some((id) => servers.includes(id))).length > 1
}

/** Finds space for a client in its site, or next to its server, and so on their side of any partition. */
function placeClient(place: ClientPlace, layout: RingLayout, space: FreeSpace): CenteredBox {
  const server = place.kind === 'server' ? place.server : undefined
  const site = layout.sites.find(({ name, servers }) =>
    place.kind === 'server' ? servers.includes(place.server) : name === place.site,
  )
  const side = server && findSideOf(layout, server)
  const neighbor = server && layout.servers[server - 1]
  const center = centroidOf(layout.servers)
  const anchor = neighbor ?? site?.label ?? center
  // Leave space for messages between the client and its server, and stay out of the links inside the ring.
  const gap = neighbor === undefined ? 0 : layout.radius + CLIENT_GAP_EM * layout.fontSize
  const cost = (at: Point) =>
    Math.abs(distanceBetween(at, anchor) - gap) - OUTWARD_WEIGHT.client * distanceBetween(at, center)
  const outline = site?.outline ?? (side && listCorners(toBounds(side.box)))
  return space.take(getSmallClientSize(layout.fontSize), space.grid, cost, outline)
}

/** A ring that is to be divided among sites: the whole cluster's, or that of one side of a partition. */
interface SiteRing {
  /** Each site lists only those of its servers that are on this ring. */
  readonly sites: readonly Site[]
  /** The centers of the servers and of the gaps for empty sites, clockwise. */
  readonly slots: readonly Point[]
  readonly bounds: Bounds
  /** Whether to label the borders between its sites with their latencies. A side of a partition is too small. */
  readonly labelsBorders: boolean
}

/** Where the servers are, before sites and clients are placed within `bounds`. */
interface ServerLayout {
  readonly layout: RingLayout
  readonly rings: readonly SiteRing[]
  readonly bounds: Bounds
}

/**
 * Gives each side of a partition its own ring. Sites without servers go with the side that has the most servers outside
 * disconnected sites.
 */
function splitRing(
  whole: RingLayout,
  { topology, sides = [], earlierSides }: RingContents,
  pane: PaneSize,
): ServerLayout {
  const disconnectedServers = topology.sites
    .filter(({ name }) => topology.disconnected.includes(name))
    .flatMap(({ servers }) => servers)
  const mainSide = greatest(sides, (side) => side.filter((id) => !disconnectedServers.includes(id)).length)
  const listSitesOn = (side: readonly ServerId[]) =>
    topology.sites.flatMap((site) => {
      const servers = site.servers.filter((id) => side.includes(id))
      const isHere = site.servers.length === 0 ? side === mainSide : servers.length > 0
      return isHere ? { ...site, servers } : []
    })
  const contents = sides.map((servers) => ({
    servers,
    ring: topology.sites.length > 0 ? listSlotIds(listSitesOn(servers)) : servers,
  }))
  const { layout, slots } = layOutPartition(whole, contents, pane.chips ?? null, earlierSides)
  const rings = layout.sides.map(({ servers, box }, i) => ({
    sites: listSitesOn(servers),
    slots: slots[i] ?? [],
    bounds: toBounds(box),
    labelsBorders: false,
  }))
  return { layout, rings, bounds: toBounds({ ...pane, x: 0, y: 0 }) }
}

const toBounds = ({ x, y, width, height }: Box): Bounds => ({
  left: x,
  right: x + width,
  top: y,
  bottom: y + height,
})

/** The *gutter* is a strip for clients along the pane's left edge. It is this much wider than a client. */
const GUTTER_EXTRA_WIDTH_PX = 6
const GUTTER_LEFT_PADDING_PX = 4
/** How far the sites reach to the left and right of the outermost servers. */
const SITE_REACH_EM = 12
/** The least distance from the sites to the gutter and to the pane's left and right edges. */
const SITE_MARGIN_PX = 2

/**
 * Puts the servers on the ring in the order of their sites. A site without servers gets one empty slot. Clients
 * without a place go in a gutter, outside all sites.
 */
function layOutServers({ serverCount, topology }: RingContents, pane: PaneSize): ServerLayout {
  const hasSites = topology.sites.length > 0
  const ids = range(1, serverCount + 1)
  const slotIds = listWholeRingSlotIds(serverCount, topology)
  const client = getSmallClientSize(computeRingLayout(slotIds.length, pane).fontSize)
  const hasGutter = hasSites && CLIENT_IDS.some((id) => topology.clients[id] === undefined)
  const gutter = hasGutter ? client.width + GUTTER_EXTRA_WIDTH_PX : 0
  const besideGutter = computeRingLayout(slotIds.length, { ...pane, width: pane.width - gutter })
  const slots = besideGutter.servers.map(({ x, y }) => ({ x: x + gutter, y }))
  const servers = ids.map((id) => getSlotAt(slots, slotIds.indexOf(id)))
  const xs = slots.map(({ x }) => x)
  const margin = besideGutter.radius + SITE_REACH_EM * besideGutter.fontSize
  const bounds: Bounds = {
    left: Math.max(gutter + SITE_MARGIN_PX, Math.min(...xs) - margin),
    right: Math.min(pane.width - SITE_MARGIN_PX, Math.max(...xs) + margin),
    top: 0,
    bottom: pane.height,
  }
  // There are two clients. C1 goes at the top of the gutter, and C2 at the bottom.
  const gutterYs = [client.height, pane.height - client.height]
  const clients = hasGutter
    ? gutterYs.map((y) => ({
        ...client,
        x: GUTTER_LEFT_PADDING_PX + client.width / 2,
        y,
      }))
    : besideGutter.clients
  return {
    layout: { ...besideGutter, width: pane.width, servers, ring: slotIds, clients },
    rings: [{ sites: topology.sites, slots, bounds, labelsBorders: true }],
    bounds,
  }
}

/** Returns the boxes that the sites' labels and the clients should avoid. */
function listOccupiedBoxes(layout: RingLayout): CenteredBox[] {
  const { servers, radius } = layout
  const diameter = 2 * getOuterRadius(radius)
  // Any server may become the leader, which is drawn with a crown above it.
  const crownBoxes = servers.map((at) => getCrownBox(at, radius))
  const serverLabelBoxes = getStatusHomes(layout)
  const sideLabelBoxes = listSideLabelBoxes(layout)
  const badgeCorner = getChipCorner(layout)
  const boxes = [...crownBoxes, ...serverLabelBoxes, ...sideLabelBoxes, badgeCorner]
  return [
    ...servers.map((at) => ({ ...at, width: diameter, height: diameter })),
    ...boxes.map((box) => ({ ...box, ...centerOf(box) })),
  ]
}

/** Half the width of the gap between two sites, in CSS pixels. */
const SITE_GAP_PX = 4

/** Divides one ring among its sites, and reserves space for their names and for the latencies between them. */
function layOutSites(
  topology: Topology,
  ring: SiteRing,
  space: FreeSpace,
  minFontSize: number,
): Pick<RingLayout, 'sites' | 'latencyLabels'> {
  const { sites, slots, bounds } = ring
  const fontSize = Math.max(LABEL_FONT_SIZE_PX, minFontSize)
  const center = centroidOf(slots)
  const slotCounts = sites.map(({ servers }) => Math.max(1, servers.length))
  const countSlotsBefore = (siteIndex: number) => sum(slotCounts.slice(0, siteIndex))
  // Each site's border with the site before it. Slot indexes wrap around, so the first site borders on the last.
  const borders = sites.map((_, i) => {
    const firstSlot = countSlotsBefore(i)
    return findBorder(getSlotAt(slots, firstSlot - 1), getSlotAt(slots, firstSlot), bounds)
  })
  const showsInnerLatency = hasSpaceForInnerLatency(ring, minFontSize)

  const regions = sites.map((site, i): SiteRegion => {
    const { name, servers } = site
    const [from, to] = [borders[i], borders[(i + 1) % sites.length]] as [Border, Border]
    const corners = sites.length === 1 ? listCorners(bounds) : listSectorCorners(center, from, to, bounds)
    const outline = insetPolygon(corners, SITE_GAP_PX)
    const title = translateStoredName(name)
    const text =
      showsInnerLatency && servers.length > 1 ? `${title} · ${formatLatency(topology, site, site)}` : title
    const size = measureLabel(text, fontSize)
    const siteCenter = centroidOf(slots.slice(countSlotsBefore(i), countSlotsBefore(i + 1)))
    // Prefer the outer corners, where a label covers no links.
    const cost = (at: Point) =>
      OVERHANG_COST * measureOverhang(at, size.width / 2, bounds) +
      distanceBetween(at, siteCenter) -
      OUTWARD_WEIGHT.siteLabel * distanceBetween(at, center)
    const label = { ...space.take(size, space.grid, cost, outline), text, fontSize }
    return { name, servers, isDisconnected: topology.disconnected.includes(name), outline, label }
  })

  const latencyLabels = ring.labelsBorders ? placeLatencyLabels(topology, ring, borders, space, fontSize) : []
  return { sites: regions, latencyLabels }
}

/** The width that a ring needs before a site's name is followed by the latency within that site. */
const INNER_LATENCY_MIN_WIDTH_PX = { upToFiveSlots: 440, moreSlots: 640 } as const

/** Whether the sites' names can include their inner latencies. With enlarged text, as in present mode, they cannot. */
function hasSpaceForInnerLatency({ slots, bounds }: SiteRing, minFontSize: number): boolean {
  const { upToFiveSlots, moreSlots } = INNER_LATENCY_MIN_WIDTH_PX
  const minWidth = slots.length > 5 ? moreSlots : upToFiveSlots
  return minFontSize === MIN_FONT_SIZE_PX && bounds.right - bounds.left >= minWidth
}

/** What it costs a site's name to reach one pixel beyond its ring's bounds, such as out of its side of a partition. */
const OVERHANG_COST = 500

/** Returns how far a label that is centered on a point reaches beyond the left or right bound. */
const measureOverhang = ({ x }: Point, halfWidth: number, { left, right }: Bounds): number =>
  Math.max(0, left - x + halfWidth, x + halfWidth - right)

/** Labels the border between each site and the one before it with the latency between the two. */
function placeLatencyLabels(
  topology: Topology,
  { sites, slots }: SiteRing,
  borders: readonly Border[],
  space: FreeSpace,
  fontSize: number,
): RingLayout['latencyLabels'] {
  if (sites.length < 2) return []
  const center = centroidOf(slots)
  // Two sites share both borders, and need only one label, which may go on either.
  const bordersPerLabel = sites.length === 2 ? [borders] : borders.map((border) => [border])
  return bordersPerLabel.map((sharedBorders, i) => {
    const [site, previousSite] = [sites[i], sites.at(i - 1)] as [Site, Site]
    const text = formatLatency(topology, site, previousSite)
    const spots = sharedBorders.flatMap(({ inner, outer }) => [
      ...listPointsAlong(center, inner),
      ...listPointsAlong(inner, outer),
    ])
    const cost = (at: Point) =>
      Math.min(...sharedBorders.map(({ inner, outer }) => distanceBetween(at, centroidOf([inner, outer]))))
    const description = t('Latency between {site} and {other}: {latency}', {
      site: translateStoredName(site.name),
      other: translateStoredName(previousSite.name),
      latency: text,
    })
    return { ...space.take(measureLabel(text, fontSize), spots, cost), text, fontSize, description }
  })
}

function formatLatency({ sites, latencies }: Topology, from: Site, to: Site): string {
  const indexOf = (site: Site) => sites.findIndex(({ name }) => name === site.name)
  return formatSiteLatency(latencies[indexOf(from)]?.[indexOf(to)] ?? 0)
}

const LABEL_FONT_SIZE_PX = 12
const LABEL_EM = { perLetter: 0.58, padding: 1.2, height: 1.5 } as const
const MIN_LABEL_HEIGHT_PX = 24

const measureLabel = (text: string, fontSize: number): Size => ({
  width: (estimateTextWidthEm(text, LABEL_EM.perLetter) + LABEL_EM.padding) * fontSize,
  height: Math.max(MIN_LABEL_HEIGHT_PX, LABEL_EM.height * fontSize),
})

/** The line between two sites. It runs from the ring's center through `inner` to `outer`, on the bounds. */
interface Border {
  readonly inner: Point
  readonly outer: Point
}

/** Returns the border that passes halfway between two neighbors on the ring, the second clockwise from the first. */
function findBorder(a: Point, b: Point, { left, right, top, bottom }: Bounds): Border {
  const inner = centroidOf([a, b])
  const along = directionTo(a, b)
  const outward = { x: along.y, y: -along.x }
  // The distance from `inner` to whichever bound the border meets first.
  const reach = Math.min(
    Math.abs(((outward.x > 0 ? right : left) - inner.x) / outward.x),
    Math.abs(((outward.y > 0 ? bottom : top) - inner.y) / outward.y),
  )
  return { inner, outer: moveBy(inner, outward, reach) }
}

const listCorners = ({ left, right, top, bottom }: Bounds): Point[] => [
  { x: left, y: top },
  { x: right, y: top },
  { x: right, y: bottom },
  { x: left, y: bottom },
]

/** Lists the corners of the sector that reaches clockwise from one border to another. */
const listSectorCorners = (center: Point, from: Border, to: Border, bounds: Bounds): Point[] => [
  center,
  from.inner,
  from.outer,
  ...listCornersBetween(from.outer, to.outer, bounds),
  to.outer,
  to.inner,
]

/** Lists the corners that lie clockwise between two points on the bounds. */
function listCornersBetween(from: Point, to: Point, bounds: Bounds): Point[] {
  const corners = listCorners(bounds)
  const center = centroidOf(corners)
  const angleOf = ({ x, y }: Point) => Math.atan2(y - center.y, x - center.x)
  const turnTo = (point: Point) => (angleOf(point) - angleOf(from) + 2 * Math.PI) % (2 * Math.PI)
  return corners.filter((corner) => turnTo(corner) < turnTo(to)).sort((a, b) => turnTo(a) - turnTo(b))
}

const POINT_SPACING_PX = 4

const listPointsAlong = (from: Point, to: Point): Point[] =>
  Array.from({ length: 1 + distanceBetween(from, to) / POINT_SPACING_PX }, (_, i) =>
    moveBy(from, directionTo(from, to), POINT_SPACING_PX * i),
  )

const centroidOf = (points: readonly Point[]): Point => ({
  x: sum(points, ({ x }) => x) / points.length,
  y: sum(points, ({ y }) => y) / points.length,
})
