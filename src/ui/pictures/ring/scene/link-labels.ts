// Writes the latency, such as "10–20 ms", on each link between two servers that has been given a latency of
// its own. These labels take no space from other labels. Instead, they fade as another label comes near.

import { formatNodeName, type ServerId, serverId } from '#core/base/ids.ts'
import {
  findOwnLatency,
  formatLatencyRange,
  type LinkSource,
} from '../../../components/selectors/link-latencies.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  inflate,
  lerpPoint,
  type Point,
  smoothstep,
} from '../../common/geometry.ts'
import { findBarFraction } from '../layout/message-paths.ts'
import { areSeparated, getNodePosition, type RingLayout } from '../layout/ring-layout.ts'
import { countCrossings } from '../layout/spots.ts'
import { type Label, layOutLabel, words } from './label.ts'
import { LabelSpace, type PlacedLabel } from './label-space.ts'

/** A link's latency, centered on the link. */
export interface SceneLinkLabel extends PlacedLabel {
  /** The link's ends, the lower ID first. */
  readonly ends: readonly [ServerId, ServerId]
  readonly opacity: number
}

interface LinkLabelSource extends LinkSource {
  /** The directions of links that are cut, as the IDs of the sender and the receiver. */
  readonly cuts: readonly (readonly [from: number, to: number])[]
}

/** Where a label may be centered, as fractions of the length of its link, best first. */
const FRACTIONS = [0.5, 0.42, 0.58, 0.35, 0.65, 0.28, 0.72, 0.22, 0.78]
/** Half the size of the box that is kept clear around the mark on a cut link, in CSS pixels. */
const CUT_MARK_REACH_PX = { oneWay: 24, bothWays: 12 } as const

/**
 * Labels each link that has its own latency: once if both directions agree, and otherwise with a row for
 * each. A label avoids other links where it can, and is left out if it has no space or its link is cut both
 * ways.
 */
export function placeLinkLabels(source: LinkLabelSource, layout: RingLayout): SceneLinkLabel[] {
  const hasLinkWithOwnSettings = source.linkOverrides.length > 0
  if (!hasLinkWithOwnSettings) return []
  const links = listLinks(source, layout)
  // Keep clear of the mark on each cut link. Between two sides of a partition, a wall replaces those marks.
  const cutMarks = links
    .filter(({ cutDirections, ends }) => cutDirections > 0 && !areSeparated(layout, ...ends))
    .map((link) => getCutMarkBox(link, layout))
  const space = new LabelSpace(layout, cutMarks)
  return links.flatMap(({ ends, a, b, cutDirections }) => {
    const isCutBothWays = cutDirections === 2
    const label = isCutBothWays ? null : describeLatency(source, ...ends)
    if (label === null) return []
    const { width, height } = layOutLabel(label, layout.fontSize)
    const [best] = FRACTIONS.map((fraction) => boxAround(lerpPoint(a, b, fraction), { width, height }))
      .filter((box) => space.isFree(box))
      .map((box) => ({ box, crossings: countCrossings(links, box) }))
      .sort((first, second) => first.crossings - second.crossings)
    if (best === undefined) return []
    space.take(best.box)
    return { ends, label, box: best.box, opacity: 1 }
  })
}

/** The line from `a` to `b` between two servers. */
interface Link {
  readonly ends: SceneLinkLabel['ends']
  readonly a: Point
  readonly b: Point
  /** How many of its two directions are cut. */
  readonly cutDirections: number
}

/** Lists the link of each pair of servers once. */
function listLinks({ cuts }: LinkLabelSource, layout: RingLayout): Link[] {
  const ids = layout.servers.map((_, i) => serverId(i + 1))
  return ids.flatMap((from) =>
    ids
      .filter((to) => to > from)
      .map((to) => ({
        ends: [from, to] as const,
        a: getNodePosition(layout, from),
        b: getNodePosition(layout, to),
        cutDirections: cuts.filter((cut) => cut.includes(from) && cut.includes(to)).length,
      })),
  )
}

function getCutMarkBox({ a, b, ends, cutDirections }: Link, layout: RingLayout): Box {
  const center = lerpPoint(a, b, findBarFraction(layout, ...ends))
  const reach = cutDirections === 1 ? CUT_MARK_REACH_PX.oneWay : CUT_MARK_REACH_PX.bothWays
  return inflate({ ...center, width: 0, height: 0 }, reach)
}

/** Returns `null` if neither direction of the link has a latency of its own. */
function describeLatency(source: LinkSource, a: ServerId, b: ServerId): Label | null {
  const directions = [[a, b] as const, [b, a] as const].flatMap(([from, to]) => {
    const latency = findOwnLatency(source, from, to)
    return latency === null ? [] : { from, to, text: `${formatLatencyRange(latency)} ms` }
  })
  const [first, second] = directions
  if (first === undefined) return null
  if (first.text === second?.text) return { rows: [[words(first.text)]] }
  return {
    rows: directions.map(({ from, to, text }) => [
      words(`${formatNodeName(from)}→${formatNodeName(to)} ${text}`),
    ]),
  }
}

/** A label starts to fade when another is this near, in CSS pixels. */
const FADE_DISTANCE_PX = 6

/** Fades the labels that are near any of the boxes in `others`, and removes the labels that overlap one. */
export function fadeCoveredLinkLabels(
  labels: readonly SceneLinkLabel[],
  others: readonly Box[],
): SceneLinkLabel[] {
  return labels
    .filter(({ box }) => !others.some((other) => boxesOverlap(box, other)))
    .map((placed) => {
      const gap = Math.min(...others.map((other) => measureGap(placed.box, other)))
      return gap >= FADE_DISTANCE_PX ? placed : { ...placed, opacity: smoothstep(gap / FADE_DISTANCE_PX) }
    })
}

/** Returns the horizontal or vertical distance between two boxes, whichever is larger. */
const measureGap = (a: Box, b: Box): number =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height)
