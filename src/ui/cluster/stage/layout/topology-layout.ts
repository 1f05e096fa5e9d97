// Lays out a cluster with sites or placed clients. The servers stay on a ring, so that no two links overlap. Each
// site takes one arc of the ring, and its outline is the sector of the stage around that arc.

import { formatSiteLatency } from '#content/narration/sites.ts'
import type { ClientId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { CLIENT_IDS, findSiteIndex, type Topology } from '#core/simulation/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { estimateTextWidthEm } from '../../../components/text-width.ts'
import { placeCutLinkMarks } from './cut-marks.ts'
import { type Bounds, FreeSpace } from './free-space.ts'
import { type CenteredBox, MIN_FONT_SIZE_PX, type StagePoint } from './glyph-metrics.ts'
import { cornerAt, directionTo, distanceBetween, insetPolygon, moveBy } from './polygon.ts'
import { getClientBox, listServerBoxes } from './side-labels.ts'
import {
  computeStageLayout,
  type SiteRegion,
  type StageInsets,
  type StageLabel,
  type StageLayout,
} from './stage-layout.ts'

/** The parts of a frame that determine where things are on the stage. */
export interface StageContents {
  readonly servers: number
  readonly topology: Topology
  /** Whether a client must be drawn outside all sites, because it has sent commands but has no place. */
  readonly hasOutsideClient: boolean
}

/** Returns the parts of a frame that `layOutStage` needs. */
export const getStageContents = ({ servers, topology, clients }: Frame): StageContents => ({
  servers: servers.length,
  topology,
  hasOutsideClient:
    topology.sites.length > 0 &&
    clients.some(({ id, open, done }) => open.length + done.length > 0 && topology.clients[id] === undefined),
})

/** Lays out the servers, sites and clients on a stage of the given size in CSS pixels. */
export function layOutStage(
  contents: StageContents,
  width: number,
  height: number,
  insets: StageInsets,
): StageLayout {
  const { servers, topology } = contents
  const hasSites = topology.sites.length > 0
  if (width === 0 || (!hasSites && Object.keys(topology.clients).length === 0))
    return computeStageLayout(servers, width, height, insets)
  const minFontSize = insets.minFontSize ?? MIN_FONT_SIZE_PX
  const { layout, slots, bounds } = layOutRing(contents, width, height, insets)
  const docked = layout.clients
    .filter((_, i) => !hasSites && topology.clients[CLIENT_IDS[i] as ClientId] === undefined)
    .map((at) => getClientBox(at, layout.clientScale))
  const space = new FreeSpace(bounds, [
    ...listServerBoxes(layout, minFontSize),
    ...listCornerOverlayBoxes(layout, minFontSize, insets.top),
    ...docked,
  ])
  const { sites, latencyLabels } = hasSites
    ? layOutSites(topology, slots, bounds, space, minFontSize)
    : layout
  const clients = CLIENT_IDS.map((id, i) => {
    const place = topology.clients[id]
    if (place === undefined) return cornerAt(layout.clients, i)
    const site = sites[findSiteIndex(topology, id)]
    // Present mode enlarges the count of pending commands.
    const size = getClientBox(
      centerOf(slots),
      layout.clientScale * (minFontSize > MIN_FONT_SIZE_PX ? 1.35 : 1),
    )
    const neighbor = place.kind === 'server' ? layout.servers[place.server - 1] : undefined
    const anchor = neighbor ?? site?.label ?? centerOf(slots)
    // Leave room for messages between the client and its server, and stay out of the links inside the ring.
    const gap = neighbor === undefined ? 0 : layout.radius + 60 * layout.clientScale
    const cost = (at: StagePoint) =>
      Math.abs(distanceBetween(at, anchor) - gap) - 0.4 * distanceBetween(at, centerOf(slots))
    const { x, y } = space.take(size, space.grid, cost, site?.outline)
    return { x, y }
  })
  const clientPlaces = CLIENT_IDS.map((id) => topology.clients[id] ?? null)
  return { ...layout, sites, latencyLabels, clients, clientPlaces }
}

/** Puts the servers on the ring in the order of their sites. A site without servers gets one empty slot. */
function layOutRing(
  { servers: count, topology, hasOutsideClient }: StageContents,
  width: number,
  height: number,
  insets: StageInsets,
) {
  const ids = Array.from({ length: count }, (_, i) => i + 1)
  const ring =
    topology.sites.length === 0
      ? ids
      : topology.sites.flatMap<number>(({ servers }) => (servers.length > 0 ? servers : [0]))
  const { clientScale } = computeStageLayout(ring.length, width, height, insets)
  const gutter = hasOutsideClient ? 60 * clientScale : 0
  const plain = computeStageLayout(ring.length, width - gutter, height, insets)
  const slots = plain.servers.map(({ x, y }) => ({ x: x + gutter, y }))
  const servers = ids.map((id) => cornerAt(slots, ring.indexOf(id)))
  const minFontSize = insets.minFontSize ?? MIN_FONT_SIZE_PX
  const boxes = listServerBoxes({ ...plain, servers: slots }, minFontSize)
  const xs = slots.map(({ x }) => x)
  const margin = Math.max(150 * plain.scale, 14 * minFontSize)
  const bounds: Bounds = {
    left: Math.max(gutter + 2, Math.min(...xs) - margin),
    right: Math.min(width - 2, Math.max(...xs) + margin),
    top: Math.max(0, Math.min(...boxes.map(({ y, height }) => y - height / 2)) - 6),
    bottom: Math.min(height, Math.max(...boxes.map(({ y, height }) => y + height / 2)) + 4),
  }
  const clients = hasOutsideClient
    ? [0, 1].map((i) => ({ x: 26 * clientScale, y: bounds.bottom - (24 + 46 * i) * clientScale }))
    : plain.clients
  const cutMarks = placeCutLinkMarks(servers, plain.scale, minFontSize)
  return { layout: { ...plain, width, servers, ring, clients, cutMarks }, slots, bounds }
}

/** Returns the boxes of the status chips and the legend, which cover the top corners of the stage. */
function listCornerOverlayBoxes({ width }: StageLayout, minFontSize: number, top: number): CenteredBox[] {
  if (minFontSize > MIN_FONT_SIZE_PX)
    return [{ x: width, y: top, width: 20 * minFontSize, height: 10 * minFontSize }]
  return [{ x: width / 2, y: 0, width, height: 80 }]
}

/** Half the width of the gap between two sites, in CSS pixels. */
const SITE_GAP_PX = 4
const LABEL_FONT_SIZE_PX = 12

function layOutSites(
  { sites, latencies, disconnected }: Topology,
  slots: readonly StagePoint[],
  bounds: Bounds,
  space: FreeSpace,
  minFontSize: number,
): Pick<StageLayout, 'sites' | 'latencyLabels'> {
  const fontSize = Math.max(LABEL_FONT_SIZE_PX, minFontSize)
  const measure = (text: string) => ({
    width: (estimateTextWidthEm(text, 0.58) + 1.2) * fontSize,
    height: Math.max(24, 1.5 * fontSize),
  })
  const center = centerOf(slots)
  const sizes = sites.map(({ servers }) => Math.max(1, servers.length))
  const firstSlots = sizes.map((_, i) => sizes.slice(0, i).reduce((sum, size) => sum + size, 0))
  // Each site's border with the site before it.
  const borders = firstSlots.map((first) =>
    findBorder(cornerAt(slots, first - 1), cornerAt(slots, first), bounds),
  )
  const hasRoom =
    minFontSize === MIN_FONT_SIZE_PX && bounds.right - bounds.left >= (slots.length > 5 ? 640 : 440)
  const regions = sites.map(({ name, servers }, i): SiteRegion => {
    const [from, to] = [borders[i], borders[(i + 1) % sites.length]] as [Border, Border]
    const corners =
      from === to
        ? listCorners(bounds)
        : [
            center,
            from.inner,
            from.outer,
            ...listCornersBetween(from.outer, to.outer, bounds),
            to.outer,
            to.inner,
          ]
    const outline = insetPolygon(corners, SITE_GAP_PX)
    const own = slots.slice(firstSlots[i], (firstSlots[i] ?? 0) + (sizes[i] ?? 0))
    const title = translateStoredName(name)
    const text =
      hasRoom && servers.length > 1 ? `${title} · ${formatSiteLatency(latencies[i]?.[i] ?? 0)}` : title
    // Prefer the outer corners, where a label covers no links.
    const cost = (at: StagePoint) => distanceBetween(at, centerOf(own)) - 1.6 * distanceBetween(at, center)
    const label = { ...space.take(measure(text), space.grid, cost, outline), text, fontSize }
    return { name, servers, isDisconnected: disconnected.includes(name), outline, label }
  })
  // Two sites share both borders, and need only one label.
  const labeled = sites.length > 2 ? borders.map((border) => [border]) : sites.length === 2 ? [borders] : []
  const latencyLabels = labeled.map((shared, i): StageLabel & { description: string } => {
    const before = (i + sites.length - 1) % sites.length
    const text = formatSiteLatency(latencies[i]?.[before] ?? 0)
    const spots = shared.flatMap(({ inner, outer }) => [
      ...listPointsAlong(center, inner),
      ...listPointsAlong(inner, outer),
    ])
    const cost = (at: StagePoint) =>
      Math.min(...shared.map(({ inner, outer }) => distanceBetween(at, centerOf([inner, outer]))))
    const description = t('Latency between {site} and {other}: {latency}', {
      site: translateStoredName(sites[i]?.name ?? ''),
      other: translateStoredName(sites[before]?.name ?? ''),
      latency: text,
    })
    return { ...space.take(measure(text), spots, cost), text, fontSize, description }
  })
  return { sites: regions, latencyLabels }
}

/** The line between two sites. It runs from the ring's center through `inner` to `outer`, on the bounds. */
interface Border {
  readonly inner: StagePoint
  readonly outer: StagePoint
}

/** Returns the border that passes halfway between two neighbors on the ring, the second clockwise from the first. */
function findBorder(a: StagePoint, b: StagePoint, { left, right, top, bottom }: Bounds): Border {
  const inner = centerOf([a, b])
  const along = directionTo(a, b)
  const outward = { x: along.y, y: -along.x }
  const reach = Math.min(
    Math.abs(((outward.x > 0 ? right : left) - inner.x) / outward.x),
    Math.abs(((outward.y > 0 ? bottom : top) - inner.y) / outward.y),
  )
  return { inner, outer: moveBy(inner, outward, reach) }
}

const listCorners = ({ left, right, top, bottom }: Bounds): StagePoint[] => [
  { x: left, y: top },
  { x: right, y: top },
  { x: right, y: bottom },
  { x: left, y: bottom },
]

/** Lists the corners that lie clockwise between two points on the bounds. */
function listCornersBetween(from: StagePoint, to: StagePoint, bounds: Bounds): StagePoint[] {
  const corners = listCorners(bounds)
  const center = centerOf(corners)
  const angleOf = ({ x, y }: StagePoint) => Math.atan2(y - center.y, x - center.x)
  const turnTo = (point: StagePoint) => (angleOf(point) - angleOf(from) + 2 * Math.PI) % (2 * Math.PI)
  return corners.filter((corner) => turnTo(corner) < turnTo(to)).sort((a, b) => turnTo(a) - turnTo(b))
}

const listPointsAlong = (from: StagePoint, to: StagePoint): StagePoint[] =>
  Array.from({ length: 1 + distanceBetween(from, to) / 4 }, (_, i) =>
    moveBy(from, directionTo(from, to), 4 * i),
  )

const centerOf = (points: readonly StagePoint[]): StagePoint => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
})
