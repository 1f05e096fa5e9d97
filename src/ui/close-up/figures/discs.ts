// The servers of a figure. They look as they do on the ring.

import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { ServerLabelSource } from '../../cluster/ring/scene/server-labels.ts'
import {
  describeDisc,
  listServerStandings,
  listTimers,
  type SceneCrown,
} from '../../cluster/ring/scene/servers.ts'
import type { Box, Point } from '../../cluster/scene/geometry.ts'
import { boxAround, centeredBaseline, centerOf } from '../../cluster/scene/geometry.ts'
import { formatServerName } from '../../components/format.ts'
import { colorTermOf, type FigureOptions, progressOf } from './figure.ts'
import type { ServerShape } from './figure-shapes.ts'

/** Where a server is drawn. */
export interface Spot extends Point {
  readonly radius: number
}

/** The radius of the smallest disc that holds a server's name, in ems. */
export const MIN_RADIUS_EM = 0.85
/** How far a crown reaches above its disc, in radii. */
export const CROWN_HEIGHT = 0.6
/** The distance between the centers of two neighbors, in radii. */
const PITCH = 2.4
/** The font size of a name that has its disc to itself, in radii. */
const NAME_SIZE = 0.75

/** Whether cut links keep a running server from a majority of its cluster. */
export function isCutOff({ cuts }: Frame, { id, state, members }: ServerViewModel): boolean {
  const isCut = (peer: number) => cuts.some(([a, b]) => (a === id && b === peer) || (a === peer && b === id))
  return state !== 'down' && members.voters.some(isCut) && !hasQuorum(members, (peer) => !isCut(peer))
}

/** Builds a server at a spot. If it `isDetailed`, it has its election timer and, if there is room, its term. */
export function serverShape(
  options: FigureOptions,
  server: ServerViewModel,
  spot: Spot,
  isDetailed = false,
): ServerShape {
  const { moment, omitted, minFontSize } = options
  const { frame, now } = moment
  const { radius } = spot
  const standing = listServerStandings(frame)[server.id - 1] as ServerLabelSource
  const disc = describeDisc(standing, frame, {
    radius: 0.9 * radius,
    minFontSize: Math.max(minFontSize, 0.38 * radius),
  })
  const name = formatServerName(server.id)
  const fontSize = Math.max(minFontSize, NAME_SIZE * radius)
  const hasTerm =
    isDetailed &&
    disc.term > 0 &&
    disc.state !== 'down' &&
    disc.lines.length > 1 &&
    !omitted.includes('terms')
  const hasRole = !omitted.includes('crown')
  const timers = isDetailed && !omitted.includes('timers') ? listTimers(server, frame.settings, now) : []
  return {
    kind: 'server',
    box: boxAround(spot, { width: 2 * radius, height: 2 * radius }),
    disc: {
      ...disc,
      term: colorTermOf(options, disc.term),
      role: hasRole ? disc.role : 'follower',
      lines: hasTerm ? disc.lines : [{ text: name, y: centeredBaseline(0, fontSize), fontSize }],
    },
    timers: timers.filter(({ kind }) => kind === 'election'),
    crown: hasRole ? findCrown(options, server) : null,
    isCutOff: isCutOff(frame, server),
    opacity: 1,
  }
}

/** Unlike on the ring, a lost crown does not linger, because its server may move on. */
function findCrown(options: FigureOptions, { id }: ServerViewModel): SceneCrown | null {
  const { statusChanges, frame } = options.moment
  const findBefore = (end: number) =>
    statusChanges.findLast(({ server, event }) => server === id && event < end)
  const latest = findBefore(frame.eventCount)
  if (latest === undefined) return null
  const before = findBefore(latest.event)
  const wasLeader = before?.role === 'leader' && before.state !== 'down'
  const progress = progressOf(options, latest)
  if (latest.role === 'leader' && latest.state !== 'down') {
    const arrived = wasLeader ? 1 : progress
    return { kind: 'worn', term: colorTermOf(options, latest.term), progress: arrived, opacity: arrived }
  }
  if (!wasLeader || progress === 1) return null
  return { kind: 'fallen', term: colorTermOf(options, before.term), progress, opacity: 1 - progress }
}

/** Returns the height that the smallest discs need in an area of some width. Both are in ems. */
export function measureDiscRows(count: number, widthEm: number): number {
  const diameter = 2 * MIN_RADIUS_EM
  return Math.ceil(count / Math.floor(widthEm / diameter)) * diameter
}

/** Arranges discs in centered rows within an area, as large as they fit. The area needs the height of `measureDiscRows`. */
export function packDiscs(
  count: number,
  area: Box,
  limits: { readonly minRadius: number; readonly maxRadius: number; readonly hasCrowns?: boolean },
): Spot[] {
  const headroom = limits.hasCrowns ? CROWN_HEIGHT : 0
  const radiusFor = (rows: number) =>
    Math.min(
      limits.maxRadius,
      area.width / Math.ceil(count / rows) / PITCH,
      area.height / rows / (PITCH + headroom),
    )
  let rows = 1
  for (let more = 2; more <= count; more++) if (radiusFor(more) > radiusFor(rows)) rows = more
  // Discs that cannot shrink any further fill each row, even if they then touch.
  if (radiusFor(rows) < limits.minRadius)
    rows = Math.ceil(count / Math.max(1, Math.floor(area.width / (2 * limits.minRadius))))
  const columns = Math.ceil(count / rows)
  const radius = Math.max(limits.minRadius, radiusFor(rows))
  const pitchX = Math.min(PITCH * radius, (area.width - 2 * radius) / Math.max(1, columns - 1))
  const pitchY = Math.min((PITCH + headroom) * radius, area.height / rows)
  const center = centerOf(area)
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns)
    const inRow = Math.min(columns, count - row * columns)
    return {
      x: center.x + ((i % columns) - (inRow - 1) / 2) * pitchX,
      y: center.y + (row - (rows - 1) / 2) * pitchY + (headroom * radius) / 2,
      radius,
    }
  })
}
