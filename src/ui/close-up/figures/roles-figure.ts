// Builds Figure 4 of the Raft paper, the state diagram: a box for each role, and arrows for the transitions. Each
// server is a disc in the box of its role, and travels along an arrow when its role changes. Crashed servers wait in a
// *tray* above the followers. Below the boxes, a line of text lists the *resets*: what the latest transition did to its
// server's variables and timer.
//
// Sizes are in pixels unless their name says ems. `progressOf` goes from 0 to 1 while a change is being animated.

import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { type Anchor, fitText, textShape } from '../../cluster/logs/scene/shapes.ts'
import type { Point, Size } from '../../cluster/scene/geometry.ts'
import {
  type Box,
  centerOf,
  clamp,
  estimateLabelWidth,
  inflate,
  lerp,
  rightOf,
} from '../../cluster/scene/geometry.ts'
import { formatServerIdRanges } from '../../cluster/selectors/members.ts'
import { ROLE_TITLES } from '../../cluster/selectors/roles.ts'
import { formatServerName } from '../../components/format.ts'
import { combineScenes, fitFontSize, MARGIN_EM } from '../scene/scene.ts'
import { isCutOff, MIN_RADIUS_EM, measureDiscRows, packDiscs, type Spot, serverShape } from './discs.ts'
import { colorTermOf, type FigureOptions, type FigureScene, progressOf } from './figure.ts'
import {
  type FigureShape,
  fade,
  fadeOutThenIn,
  LINE_HEIGHT_EM,
  lineShape,
  panelShape,
  pointAlong,
  sampleCurve,
  stackText,
  wrapText,
} from './figure-shapes.ts'
import { buildTermsBar, TERMS_BAR_EM } from './terms-figure.ts'
import {
  type Arrow,
  getPlace,
  listResets,
  listTransitions,
  type Place,
  type Transition,
} from './transitions.ts'

const ROLES = ['follower', 'candidate', 'leader'] as const
type Role = (typeof ROLES)[number]

/** The width for which the font size is chosen. */
const WIDTH_EM = 40
const MIN_WIDTH_EM = 29
const MAX_WIDTH_EM = 1.5 * WIDTH_EM
/** The width that the resets need to fit on one line, in ems of their own font. */
const ONE_LINE_RESETS_EM = 40
/** The part of the figure's left half that the labels on either side of the tray need. */
const BESIDE_TRAY_EM = 12
const BOX_PADDING_EM = 0.2
/** The heights of the figure's parts. */
const BAND_EM = {
  /** The tray and the arrows above the boxes. */
  top: 2.9,
  /** The box height for which the font size is chosen. The boxes take what the other parts leave, up to `maxBox`. */
  fittedBox: 5.4,
  maxBox: 12,
  /** The role's name, inside its box. */
  title: 1.7,
  /** The arrow from leader to follower, below the boxes. */
  bottom: 2.4,
  resets: 1.7,
  /** The gap above the bar of terms. */
  aboveBar: 0.4,
} as const
/** The width of a box, as a share of the figure's. */
const BOX_SHARE = 0.215
const MAX_RADIUS_EM = 1.7

interface Layout {
  readonly options: FigureOptions
  readonly fontSize: number
  /** The font size of the arrows' labels and of the resets. */
  readonly smallSize: number
  readonly boxes: Readonly<Record<Role, Box>>
  /** Where the crashed servers wait. */
  readonly tray: Box
  readonly arrows: Readonly<Record<Arrow, ArrowLayout>>
  /** Where the resets go, or `null` if they are omitted or do not fit. */
  readonly resets: Box | null
  /** Where the bar of terms (Figure 5) goes, or `null` if there is none. */
  readonly termsBar: Box | null
}

/** An arrow and its label, which grows up or down from `anchor`. */
interface ArrowLayout {
  readonly points: readonly Point[]
  readonly anchor: Anchor
  readonly grows: 'up' | 'down'
  readonly maxWidth: number
}

/** Returns the minimum size of Figure 4 in ems, without the resets and the terms. Any one box can hold all servers. */
export function measureRolesFigure(options: FigureOptions): Size {
  const { servers } = options.moment.frame
  const trayWidth = servers.filter(({ state }) => state === 'down').length * 2 * MIN_RADIUS_EM
  const width = Math.max(MIN_WIDTH_EM, 2 * (BESIDE_TRAY_EM + trayWidth))
  const innerWidth = clamp(options.width / options.minFontSize, width, MAX_WIDTH_EM) - 2 * MARGIN_EM
  const discsHeight = measureDiscRows(servers.length, BOX_SHARE * innerWidth - 2 * BOX_PADDING_EM)
  // The longest label is wrapped to the gap between two boxes. It starts halfway down, so the boxes must be about twice
  // as high as the label.
  const gapWidth = ((1 - ROLES.length * BOX_SHARE) * innerWidth) / 2
  const labelLines = wrapText(labelArrow(options, 'yields'), 1, gapWidth - 2 * BOX_PADDING_EM)
  const boxHeight = Math.max(
    BAND_EM.fittedBox,
    BAND_EM.title + discsHeight + BOX_PADDING_EM,
    (2 * labelLines.length - 1) * LINE_HEIGHT_EM,
  )
  return { width, height: MARGIN_EM + BAND_EM.top + boxHeight + BAND_EM.bottom }
}

/**
 * Builds Figure 4. It emphasizes the latest transition of the servers in `options.subject`, or of any server if that is
 * empty.
 * @param hasTermsBar Whether Figure 5 goes under it as a bar, if there is space.
 */
export function buildRolesFigure(options: FigureOptions, hasTermsBar = false): FigureScene {
  const { moment, subject } = options
  const { servers } = moment.frame
  const layout = layOut(options, hasTermsBar)
  const transitions = listTransitions(moment)
  const subjectTransitions = transitions.filter(
    ({ after }) => subject.servers.length === 0 || subject.servers.includes(after.server),
  )
  const previous = subjectTransitions.at(-2)
  const latest = subjectTransitions.at(-1)
  const progress = progressOf(options, latest?.after)
  const spots = placeServers(layout, transitions)

  // The emphasis cross-fades from the previous transition's arrows to the latest one's.
  const arrows = (Object.keys(layout.arrows) as Arrow[]).flatMap((arrow) => {
    const before = previous?.arrows.includes(arrow) ? previous : undefined
    const after = latest?.arrows.includes(arrow) ? latest : undefined
    if (before === undefined && after === undefined) return buildArrow(layout, arrow, undefined)
    return [
      ...fade(buildArrow(layout, arrow, before), 1 - progress),
      ...fade(buildArrow(layout, arrow, after), progress),
    ]
  })
  const diagram = {
    shapes: [
      ...ROLES.flatMap((role) => buildBox(layout, role)),
      ...arrows,
      ...buildFaults(layout, spots),
      ...fadeOutThenIn(buildResets(layout, previous), buildResets(layout, latest), progress),
      ...servers.map((server) => serverShape(options, server, spots[server.id - 1] as Spot, true)),
    ],
    description: [
      ...describePlaces(servers),
      ...(latest === undefined ? [] : [describeTransition(options, latest)]),
    ],
  }
  return combineScenes(
    diagram,
    layout.termsBar ? buildTermsBar(options, layout.termsBar, layout.smallSize) : {},
  )
}

/** Whether the lesson allows the resets, which mention terms and the variable names of Figure 2. */
const hasResets = ({ omitted }: FigureOptions) => !omitted.includes('names') && !omitted.includes('terms')

function layOut(options: FigureOptions, wantsTermsBar: boolean): Layout {
  // If the pane is not tall enough for everything, drop the resets first, and then the bar of terms.
  const spareEm = options.height / options.minFontSize - measureRolesFigure(options).height
  const hasTermsBar = wantsTermsBar && spareEm >= TERMS_BAR_EM + BAND_EM.aboveBar
  const barEm = hasTermsBar ? TERMS_BAR_EM + BAND_EM.aboveBar : 0
  const showsResets = hasResets(options) && spareEm >= barEm + BAND_EM.resets + LINE_HEIGHT_EM
  const nonBoxHeightEm = BAND_EM.top + BAND_EM.bottom + barEm
  const fontSize = fitFontSize(
    options,
    WIDTH_EM,
    nonBoxHeightEm + BAND_EM.fittedBox + (showsResets ? BAND_EM.resets : 0),
  )
  const smallSize = Math.max(options.minFontSize, 0.8 * fontSize)
  const margin = MARGIN_EM * fontSize
  const width = Math.min(options.width - 2 * margin, MAX_WIDTH_EM * fontSize)
  const left = (options.width - width) / 2
  const secondLineHeight = width < ONE_LINE_RESETS_EM * smallSize ? LINE_HEIGHT_EM * smallSize : 0
  const resetsHeight = showsResets ? BAND_EM.resets * fontSize + secondLineHeight : 0
  const nonBoxHeight = nonBoxHeightEm * fontSize + resetsHeight
  const height = clamp(options.height - margin - nonBoxHeight, 0, BAND_EM.maxBox * fontSize)
  const y = (options.height - nonBoxHeight - height) / 2 + BAND_EM.top * fontSize

  const boxWidth = BOX_SHARE * width
  const boxAt = (i: number): Box => ({ x: left + (i * (width - boxWidth)) / 2, y, width: boxWidth, height })
  const boxes = { follower: boxAt(0), candidate: boxAt(1), leader: boxAt(2) }
  const arrows = layOutArrows(boxes, fontSize, smallSize)

  // The tray lies between the tail of the “starts up” arrow and the label “times out again”.
  const trayX = (arrows.startsUp.points[0] as Point).x + 0.2 * fontSize
  const trayEnd =
    centerOf(boxes.candidate).x - estimateLabelWidth(labelArrow(options, 'timesOutAgain'), smallSize) / 2
  const below = y + height + BAND_EM.bottom * fontSize
  return {
    options,
    fontSize,
    smallSize,
    boxes,
    arrows,
    tray: {
      x: trayX,
      y: y - BAND_EM.top * fontSize,
      width: trayEnd - trayX,
      height: (BAND_EM.top - 0.3) * fontSize,
    },
    resets: showsResets ? { x: left, y: below, width, height: resetsHeight } : null,
    termsBar: hasTermsBar
      ? {
          x: left,
          y: below + resetsHeight + BAND_EM.aboveBar * fontSize,
          width,
          height: TERMS_BAR_EM * fontSize,
        }
      : null,
  }
}

/** Places the arrows and their labels around the boxes. `em` is the font size, and `smallSize` that of the labels. */
function layOutArrows(boxes: Layout['boxes'], em: number, smallSize: number): Layout['arrows'] {
  const { follower, candidate, leader } = boxes
  const top = follower.y
  const bottom = follower.y + follower.height
  // The distance between a box and the end of an arrow.
  const gap = 0.15 * em
  const horizontal = (fromX: number, toX: number, y: number, grows: ArrowLayout['grows']): ArrowLayout => ({
    points: [
      { x: fromX, y },
      { x: toX, y },
    ],
    anchor: { x: (fromX + toX) / 2, y: y + (grows === 'up' ? -1 : 1) * 0.95 * smallSize },
    grows,
    maxWidth: Math.abs(toX - fromX),
  })
  const leftwardY = centerOf(follower).y
  const rightwardY = leftwardY - 1.1 * em
  const trayY = top - ((BAND_EM.top + 0.3) * em) / 2
  const belowBoxesY = bottom + 1.1 * em
  const startUpX = follower.x + estimateLabelWidth(t('starts up'), smallSize) + 0.6 * em
  const followerX = centerOf(follower).x
  const candidateX = centerOf(candidate).x
  const leaderX = centerOf(leader).x
  const loop = { halfBase: 1.2 * em, halfTop: 1.56 * em, height: 1.7 * em }
  return {
    // A hook from the tray down into the followers' box.
    startsUp: {
      points: sampleCurve(
        { x: startUpX + em, y: trayY },
        { x: startUpX, y: trayY },
        { x: startUpX, y: trayY },
        { x: startUpX, y: top - gap },
      ),
      anchor: { x: startUpX - 0.5 * em, y: top - 0.9 * em, align: 'right' },
      grows: 'up',
      maxWidth: Infinity,
    },
    timesOut: horizontal(rightOf(follower) + gap, candidate.x - gap, rightwardY, 'up'),
    // A loop on top of the candidates' box.
    timesOutAgain: {
      points: sampleCurve(
        { x: candidateX - loop.halfBase, y: top - gap },
        { x: candidateX - loop.halfTop, y: top - gap - loop.height },
        { x: candidateX + loop.halfTop, y: top - gap - loop.height },
        { x: candidateX + loop.halfBase, y: top - gap },
      ),
      anchor: { x: candidateX, y: top - 2.2 * em },
      grows: 'up',
      maxWidth: Infinity,
    },
    wins: horizontal(rightOf(candidate) + gap, leader.x - gap, rightwardY, 'up'),
    yields: horizontal(candidate.x - gap, rightOf(follower) + gap, leftwardY, 'down'),
    // From the leaders' box back to the followers', passing under the candidates'.
    stepsDown: {
      points: [
        { x: leaderX, y: bottom + gap },
        { x: leaderX, y: belowBoxesY },
        { x: followerX, y: belowBoxesY },
        { x: followerX, y: bottom + gap },
      ],
      anchor: { x: candidateX, y: belowBoxesY + 0.8 * smallSize },
      grows: 'down',
      maxWidth: Infinity,
    },
  }
}

/** Returns an arrow's label. `takenBy` is the transition that took the arrow, if it is emphasized. */
function labelArrow({ omitted }: FigureOptions, arrow: Arrow, takenBy?: Transition): string {
  const hasTerms = !omitted.includes('terms')
  switch (arrow) {
    case 'startsUp':
      return t('starts up')
    case 'timesOut':
      return t('times out')
    case 'timesOutAgain':
      return t('times out again')
    case 'wins':
      return t('wins a majority')
    case 'yields':
      return hasTerms ? t('sees a leader or a higher term') : t('sees a leader')
    case 'stepsDown':
      // A leader also steps down without seeing a higher term, when it is removed or loses its quorum.
      if (takenBy !== undefined && takenBy.before?.term === takenBy.after.term) return t('steps down')
      return hasTerms ? t('sees a higher term') : t('has been replaced')
  }
}

function buildBox({ boxes, fontSize }: Layout, role: Role): FigureShape[] {
  const box = boxes[role]
  const anchor = { x: centerOf(box).x, y: box.y + 0.58 * BAND_EM.title * fontSize }
  return [panelShape('group', box), textShape(ROLE_TITLES[role], anchor, { fontSize, style: 'strong' })]
}

/** Builds an arrow, which stands out if a transition has taken it. */
function buildArrow(
  { options, arrows, fontSize, smallSize }: Layout,
  arrow: Arrow,
  takenBy: Transition | undefined,
): FigureShape[] {
  const { points, anchor, grows, maxWidth } = arrows[arrow]
  // An emphasized arrow has the color of its term, except for term 0, whose gray would not stand out.
  const term = takenBy && (colorTermOf(options, takenBy.after.term) || undefined)
  const lines = wrapText(labelArrow(options, arrow, takenBy), smallSize, maxWidth)

  return [
    lineShape(points, (takenBy ? 0.17 : 0.09) * fontSize, { term, style: takenBy ? 'strong' : 'plain' }),
    ...stackText(lines, anchor, { fontSize: smallSize, style: takenBy ? 'strong' : 'note', term }, grows),
  ]
}

/** Returns where each server's disc goes, given each server's place. Both lists are indexed by server ID − 1. */
function arrange({ options, boxes, tray, fontSize }: Layout, places: readonly Place[]): Spot[] {
  const limits = { minRadius: MIN_RADIUS_EM * options.minFontSize, maxRadius: MAX_RADIUS_EM * fontSize }
  const pack = (place: Place, count: number): Spot[] => {
    if (place === 'crashed')
      return packDiscs(count, { ...tray, width: Math.min(tray.width, count * tray.height) }, limits)
    const inside = inflate(boxes[place], -BOX_PADDING_EM * fontSize)
    const top = boxes[place].y + BAND_EM.title * fontSize
    const area = { ...inside, y: top, height: inside.y + inside.height - top }
    return packDiscs(count, area, { ...limits, hasCrowns: place === 'leader' })
  }
  const countAt = (place: Place) => places.filter((other) => other === place).length
  const freeSpots = new Map([...new Set(places)].map((place) => [place, pack(place, countAt(place))]))
  return places.map((place) => freeSpots.get(place)?.shift() as Spot)
}

/**
 * Returns where each server's disc is now, indexed by ID − 1. A server whose transition is still being animated travels
 * along the transition's arrows, and the other discs slide to make space for it.
 */
function placeServers(layout: Layout, transitions: readonly Transition[]): Spot[] {
  const { options } = layout
  const lastFinished = transitions.findLastIndex(({ after }) => progressOf(options, after) === 1)
  const moving = transitions.slice(lastFinished + 1)

  // Undo the unfinished transitions, to find where the discs started.
  const places = options.moment.frame.servers.map(getPlace)
  for (const { before, after } of moving.toReversed())
    places[after.server - 1] = before === undefined ? 'crashed' : getPlace(before)
  let spots = arrange(layout, places)

  // Redo each of them, but only as far as its animation has come.
  for (const { after, arrows } of moving) {
    places[after.server - 1] = getPlace(after)
    const progress = progressOf(options, after)
    const route = arrows.flatMap((arrow) => layout.arrows[arrow].points)
    const targets = arrange(layout, places)
    spots = spots.map((from, i) => {
      const to = targets[i] as Spot
      const path = [from, ...(i === after.server - 1 ? route : []), to]
      return { ...pointAlong(path, progress), radius: lerp(from.radius, to.radius, progress) }
    })
  }
  return spots
}

/** Builds the words that say which servers are crashed or cut off. */
function buildFaults({ options, boxes, tray, smallSize }: Layout, spots: readonly Spot[]): FigureShape[] {
  const { moment, minFontSize } = options
  const { frame } = moment
  const { y } = centerOf(tray)
  const style = { fontSize: smallSize, minFontSize, style: 'loss' } as const
  const shapes: FigureShape[] = []

  const inTray = spots.filter((spot, i) => frame.servers[i]?.state === 'down' && spot.y < boxes.follower.y)
  if (inTray.length > 0) {
    const x = Math.max(...inTray.map((spot) => spot.x + spot.radius)) + 0.4 * smallSize
    shapes.push(
      ...fitText([t('crashed')], { x, y, align: 'left' }, { ...style, maxWidth: rightOf(tray) - x }),
    )
  }

  const cutOff = frame.servers.filter((server) => isCutOff(frame, server)).map(({ id }) => id)
  if (cutOff.length > 0) {
    const texts = [t('cut off: {servers}', { servers: formatServerIdRanges(cutOff) }), t('cut off')]
    const anchor = { x: rightOf(boxes.leader), y, align: 'right' } as const
    shapes.push(...fitText(texts, anchor, { ...style, maxWidth: 1.5 * boxes.leader.width }))
  }
  return shapes
}

/** Builds the text that says what a transition reset. It shrinks to fit on one line, and wraps if that fails. */
function buildResets(
  { options, resets: area, smallSize }: Layout,
  transition: Transition | undefined,
): FigureShape[] {
  if (area === null || transition === undefined) return []
  const resets = listResets(options.moment, transition)
  if (resets.length === 0) return []
  const { server, term } = transition.after
  const text = t('{server}: {changes}', { server: formatServerName(server), changes: joinPhrases(...resets) })
  // The text has the color of its term, except for term 0, which is gray.
  const style = { fontSize: smallSize, style: 'strong', term: term || undefined } as const
  const line = fitText([text], centerOf(area), {
    ...style,
    minFontSize: options.minFontSize,
    maxWidth: area.width,
  })
  return line.length > 0
    ? line
    : stackText(wrapText(text, smallSize, area.width), centerOf(area), style, 'both')
}

/** Says for screen readers which servers have each role, and which are crashed. */
const describePlaces = (servers: readonly ServerViewModel[]): string[] =>
  [...ROLES, 'crashed' as const].flatMap((place) => {
    const names = servers.filter((server) => getPlace(server) === place).map(({ id }) => formatServerName(id))
    const role = place === 'crashed' ? t('crashed') : ROLE_TITLES[place]
    return names.length === 0 ? [] : t('{role}: {servers}', { role, servers: formatList(names) })
  })

function describeTransition(options: FigureOptions, transition: Transition): string {
  const changes = joinPhrases(
    transition.after.state === 'down' && t('crashed'),
    ...transition.arrows.map((arrow) => labelArrow(options, arrow, transition)),
    ...(hasResets(options) ? listResets(options.moment, transition) : []),
  )
  return t('{server}: {changes}', { server: formatServerName(transition.after.server), changes })
}
