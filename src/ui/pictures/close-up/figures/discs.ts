// The servers in the paper's figures. Each is a disc, as on the ring, and a leader wears a crown.

import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import type { Box, Point } from '../../common/geometry.ts'
import { boxAround, centeredBaseline, centerOf } from '../../common/geometry.ts'
import type { ServerLabelSource } from '../../ring/scene/server-labels.ts'
import {
  describeDisc,
  listServerLabelSources,
  listTimers,
  type SceneCrown,
} from '../../ring/scene/servers.ts'
import { colorTermOf, type FigureOptions, progressOf } from './figure.ts'
import type { ServerShape } from './figure-shapes.ts'

/** Where a server is drawn. */
export interface Spot extends Point {
  readonly radius: number
}

/** The radius of the smallest disc that holds a server's name, in ems. */
export const MIN_RADIUS_EM = 0.85
/** How far a crown reaches above its disc, in radii. */
const CROWN_HEIGHT = 0.6
/** The gap between a crown and the disc above it, in radii. */
const CROWN_CLEARANCE = 0.1
/** The vertical distance between two discs at which the lower one's crown just clears the upper one, in radii. */
export const CROWNED_SPACING_RADII = 2 + CROWN_CLEARANCE + CROWN_HEIGHT
/** The distance between the centers of two neighboring discs, in radii. */
const PITCH = 2.4
/** The font size of a server's name when its disc has no second line, in radii. */
const NAME_SIZE = 0.75
/** The radius within which a disc's text is laid out, and that text's smallest font size, both in radii. */
const TEXT = { radius: 0.9, minFontSize: 0.38 } as const

/** Whether a server is running, but cut links keep it from reaching a majority of its cluster. */
export function isCutOff({ cuts }: Frame, { id, state, members }: ServerViewModel): boolean {
  const isCut = (peer: number) => cuts.some(([a, b]) => (a === id && b === peer) || (a === peer && b === id))
  const hasCutLinkToVoter = members.voters.some(isCut)
  return state !== 'down' && hasCutLinkToVoter && !hasQuorum(members, (peer) => !isCut(peer))
}

/**
 * Builds a server's disc, without the details that the lesson omits.
 * @param detail A `detailed` disc also has the election timer and, if the disc is large enough, the term.
 */
export function serverShape(
  options: FigureOptions,
  server: ServerViewModel,
  spot: Spot,
  detail: 'plain' | 'detailed' = 'plain',
): ServerShape {
  const { moment, omitted, minFontSize } = options
  const { frame, now } = moment
  const { radius } = spot
  const isDetailed = detail === 'detailed'
  // Start from the disc that the ring would draw, with its role, term and lines of text.
  const serverWithMembership = listServerLabelSources(frame)[server.id - 1] as ServerLabelSource
  const disc = describeDisc(serverWithMembership, frame, {
    radius: TEXT.radius * radius,
    minFontSize: Math.max(minFontSize, TEXT.minFontSize * radius),
  })
  const name = formatServerName(server.id)
  const fontSize = Math.max(minFontSize, NAME_SIZE * radius)
  const wantsTerm = isDetailed && !omitted.includes('terms')
  const fitsSecondLine = disc.lines.length > 1
  const hasTerm = wantsTerm && fitsSecondLine && disc.term > 0 && disc.state !== 'down'
  // A lesson that omits the leader's crown hides all roles, so every server looks like a follower.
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

/**
 * Returns the crown that a leader wears, or the one that is falling off a former leader, or else `null`. Unlike on the
 * ring, a crown fades as it falls, because a figure may move the server elsewhere.
 */
function findCrown(options: FigureOptions, { id }: ServerViewModel): SceneCrown | null {
  const { statusChanges, frame } = options.moment
  const findStatusBefore = (endEvent: number) =>
    statusChanges.findLast(({ server, event }) => server === id && event < endEvent)
  const latest = findStatusBefore(frame.eventCount)
  if (latest === undefined) return null
  const previous = findStatusBefore(latest.event)
  const wasLeader = previous?.role === 'leader' && previous.state !== 'down'
  const progress = progressOf(options, latest)
  if (latest.role === 'leader' && latest.state !== 'down') {
    const arrival = wasLeader ? 1 : progress
    return { kind: 'worn', term: colorTermOf(options, latest.term), progress: arrival, opacity: arrival }
  }
  if (!wasLeader || progress === 1) return null
  return { kind: 'fallen', term: colorTermOf(options, previous.term), progress, opacity: 1 - progress }
}

/** Returns the height that `count` discs of the smallest size need in an area of some width. Both are in ems. */
export function measureDiscRows(count: number, widthEm: number): number {
  const diameter = 2 * MIN_RADIUS_EM
  return Math.ceil(count / Math.floor(widthEm / diameter)) * diameter
}

/**
 * Arranges `count` discs in centered rows within an area, as large as they fit. The area must be at least as high as
 * `measureDiscRows` says. `hasCrowns` leaves space for a crown above each disc.
 */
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

  // Choose the number of rows that allows the largest discs.
  let rows = 1
  for (let candidate = 2; candidate <= count; candidate++)
    if (radiusFor(candidate) > radiusFor(rows)) rows = candidate
  // If even those are too small, put as many discs of the minimum size in a row as fit side by side.
  if (radiusFor(rows) < limits.minRadius) {
    const maxPerRow = Math.max(1, Math.floor(area.width / (2 * limits.minRadius)))
    rows = Math.ceil(count / maxPerRow)
  }

  const columns = Math.ceil(count / rows)
  const radius = Math.max(limits.minRadius, radiusFor(rows))
  const pitchX = Math.min(PITCH * radius, (area.width - 2 * radius) / Math.max(1, columns - 1))
  const pitchY = Math.min((PITCH + headroom) * radius, area.height / rows)
  const center = centerOf(area)
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns)
    const discsInRow = Math.min(columns, count - row * columns)
    return {
      x: center.x + ((i % columns) - (discsInRow - 1) / 2) * pitchX,
      y: center.y + (row - (rows - 1) / 2) * pitchY + (headroom * radius) / 2,
      radius,
    }
  })
}
