// Builds Figure 4 of the Raft paper, the state diagram: a box for each role, and arrows for the transitions. Each
// server is a disc in the box of its role, and travels along an arrow when its role changes. Crashed servers wait in a
// *tray* above the followers. Below the boxes, a line of text lists the *resets*: what the latest transition did to its
// server's variables and timer.
//
// Sizes are in pixels unless their name says ems.

import { clamp } from '#core/base/clamp.ts'
import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { formatServerIdRanges } from '../../../components/selectors/members.ts'
import { ROLE_TITLES } from '../../../components/selectors/roles.ts'
import type { Point, Size } from '../../common/geometry.ts'
import { type Box, centerOf, estimateLabelWidth, inflate, lerp, rightOf } from '../../common/geometry.ts'
import { type Anchor, fitText, textShape } from '../../logs/scene/shapes.ts'
import { combineScenes, fitFontSize, MARGIN_EM } from '../scene/scene.ts'
import {
  type Spot as DiscPosition,
  isCutOff,
  MIN_RADIUS_EM,
  measureDiscRows,
  packDiscs,
  serverShape,
} from './discs.ts'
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
/**
 * Above the boxes, the figure's left half holds the label “starts up”, the tray, and half of “times out again”. This is
 * the width that it needs without the tray.
 */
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
/** The height of the middle of a role's name, as a share of `BAND_EM.title` from the top. */
const TITLE_CENTER_SHARE = 0.58
/** The font size of the arrows' labels and of the resets, relative to that of the roles' names. */
const SMALL_FONT_SCALE = 0.8
/** The gaps between the tray and the boxes below it, and between the tray and the arrow on its left. */
const TRAY_GAP_EM = { below: 0.3, left: 0.2 } as const
const ARROW_WIDTH_EM = { plain: 0.09, emphasized: 0.17 } as const
/** The gap between a box and an arrow's end, between two opposite arrows, and above the arrow under the boxes. */
const ARROW_GAP_EM = { atBox: 0.15, between: 1.1, underBoxes: 1.1 } as const
/** The distance from a horizontal arrow to the middle of its label's nearest line, in ems of the label's font. */
const LABEL_OFFSET_EM = { betweenBoxes: 0.95, underBoxes: 0.8 } as const
/** The “starts up” arrow's distance from the boxes' left edge beyond its label's width, and that label's offsets. */
const STARTS_UP_EM = { indent: 0.6, labelLeft: 0.5, labelUp: 0.9 } as const
/** How far the label “times out again” is above the boxes. */
const LOOP_LABEL_EM = 2.2
/** The gap before the word “crashed”, in ems of its own font. */
const CRASHED_GAP_EM = 0.4
/** The widest that the text “cut off: S1” may be, in box widths. */
const MAX_CUT_OFF_BOXES = 1.5
/** The text style for a fault, such as “crashed”. */
const FAULT_STYLE = 'loss'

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
  // The longest label, on the arrow from candidate to follower, is wrapped to the gap between two boxes.
  const gapWidth = ((1 - ROLES.length * BOX_SHARE) * innerWidth) / 2
  const fontSizeEm = 1
  const labelLines = wrapText(labelArrow(options, 'yields'), fontSizeEm, gapWidth - 2 * BOX_PADDING_EM)
  // That label starts halfway down the boxes, so they must be about twice as high as the label.
  const heightForLabel = 2 * (labelLines.length - 0.5) * LINE_HEIGHT_EM
  const boxHeight = Math.max(BAND_EM.fittedBox, BAND_EM.title + discsHeight + BOX_PADDING_EM, heightForLabel)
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
  // `after` is the record of the server's new status, so it also says when the transition happened.
  const progress = progressOf(options, latest?.after)
  const discs = placeServers(layout, transitions)

  // The emphasis cross-fades from the previous transition's arrows to the latest one's.
  const arrows = (Object.keys(layout.arrows) as Arrow[]).flatMap((arrow) => {
    const takenByPrevious = previous?.arrows.includes(arrow) ? previous : undefined
    const takenByLatest = latest?.arrows.includes(arrow) ? latest : undefined
    if (takenByPrevious === undefined && takenByLatest === undefined)
      return buildArrow(layout, arrow, undefined)
    return [
      ...fade(buildArrow(layout, arrow, takenByPrevious), 1 - progress),
      ...fade(buildArrow(layout, arrow, takenByLatest), progress),
    ]
  })
  const diagram = {
    shapes: [
      ...ROLES.flatMap((role) => buildBox(layout, role)),
      ...arrows,
      ...buildFaults(layout, discs),
      ...fadeOutThenIn(buildResets(layout, previous), buildResets(layout, latest), progress),
      ...servers.map((server) =>
        serverShape(options, server, discs[server.id - 1] as DiscPosition, 'detailed'),
      ),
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

/** Whether the resets may be shown. They mention Figure 2's variable names and terms, and a lesson can omit either. */
const hasResets = ({ omitted }: FigureOptions) => !omitted.includes('names') && !omitted.includes('terms')

/** Decides which optional parts fit. In a low pane, the resets are dropped first, and then the bar of terms. */
function pickOptionalParts(options: FigureOptions, wantsTermsBar: boolean) {
  const spareHeightEm = options.height / options.minFontSize - measureRolesFigure(options).height
  const hasTermsBar = wantsTermsBar && spareHeightEm >= TERMS_BAR_EM + BAND_EM.aboveBar
  const termsBarEm = hasTermsBar ? TERMS_BAR_EM + BAND_EM.aboveBar : 0
  const showsResets = hasResets(options) && spareHeightEm >= termsBarEm + BAND_EM.resets + LINE_HEIGHT_EM
  return { hasTermsBar, termsBarEm, showsResets }
}

function layOut(options: FigureOptions, wantsTermsBar: boolean): Layout {
  const { hasTermsBar, termsBarEm, showsResets } = pickOptionalParts(options, wantsTermsBar)
  const arrowsAndBarEm = BAND_EM.top + BAND_EM.bottom + termsBarEm
  const heightEm = arrowsAndBarEm + BAND_EM.fittedBox + (showsResets ? BAND_EM.resets : 0)
  const fontSize = fitFontSize(options, WIDTH_EM, heightEm)
  const smallSize = Math.max(options.minFontSize, SMALL_FONT_SCALE * fontSize)

  // Center the figure horizontally.
  const margin = MARGIN_EM * fontSize
  const width = Math.min(options.width - 2 * margin, MAX_WIDTH_EM * fontSize)
  const left = (options.width - width) / 2

  // The boxes get the height that the other parts leave.
  const secondLineHeight = width < ONE_LINE_RESETS_EM * smallSize ? LINE_HEIGHT_EM * smallSize : 0
  const resetsHeight = showsResets ? BAND_EM.resets * fontSize + secondLineHeight : 0
  const otherPartsHeight = arrowsAndBarEm * fontSize + resetsHeight
  const boxHeight = clamp(options.height - margin - otherPartsHeight, 0, BAND_EM.maxBox * fontSize)
  const boxTop = (options.height - otherPartsHeight - boxHeight) / 2 + BAND_EM.top * fontSize
  const resetsTop = boxTop + boxHeight + BAND_EM.bottom * fontSize

  const boxes = layOutBoxes({ x: left, y: boxTop, width, height: boxHeight })
  const arrows = layOutArrows(boxes, fontSize, smallSize)
  return {
    options,
    fontSize,
    smallSize,
    boxes,
    arrows,
    tray: layOutTray({ options, boxes, arrows, fontSize, smallSize }),
    resets: showsResets ? { x: left, y: resetsTop, width, height: resetsHeight } : null,
    termsBar: hasTermsBar
      ? {
          x: left,
          y: resetsTop + resetsHeight + BAND_EM.aboveBar * fontSize,
          width,
          height: TERMS_BAR_EM * fontSize,
        }
      : null,
  }
}

/** Places the roles' boxes at the left, in the middle and at the right of an area. */
function layOutBoxes({ x, y, width, height }: Box): Layout['boxes'] {
  const boxWidth = BOX_SHARE * width
  const boxAt = (i: number): Box => ({ x: x + (i * (width - boxWidth)) / 2, y, width: boxWidth, height })
  return { follower: boxAt(0), candidate: boxAt(1), leader: boxAt(2) }
}

/** Places the tray above the boxes, between the tail of the “starts up” arrow and the label “times out again”. */
function layOutTray(layout: Omit<Layout, 'tray' | 'resets' | 'termsBar'>): Box {
  const { options, boxes, arrows, fontSize, smallSize } = layout
  const left = (arrows.startsUp.points[0] as Point).x + TRAY_GAP_EM.left * fontSize
  const loopLabelWidth = estimateLabelWidth(labelArrow(options, 'timesOutAgain'), smallSize)
  const right = centerOf(boxes.candidate).x - loopLabelWidth / 2
  return {
    x: left,
    y: boxes.follower.y - BAND_EM.top * fontSize,
    width: right - left,
    height: (BAND_EM.top - TRAY_GAP_EM.below) * fontSize,
  }
}

/** Places the arrows and their labels around the boxes. `em` is the font size, and `smallSize` that of the labels. */
function layOutArrows(boxes: Layout['boxes'], em: number, smallSize: number): Layout['arrows'] {
  const { follower, candidate, leader } = boxes
  const top = follower.y
  const bottom = follower.y + follower.height
  const gap = ARROW_GAP_EM.atBox * em
  const horizontal = (fromX: number, toX: number, y: number, grows: ArrowLayout['grows']): ArrowLayout => ({
    points: [
      { x: fromX, y },
      { x: toX, y },
    ],
    anchor: {
      x: (fromX + toX) / 2,
      y: y + (grows === 'up' ? -1 : 1) * LABEL_OFFSET_EM.betweenBoxes * smallSize,
    },
    grows,
    maxWidth: Math.abs(toX - fromX),
  })
  const leftwardY = centerOf(follower).y
  const rightwardY = leftwardY - ARROW_GAP_EM.between * em
  const trayMiddleY = top - ((BAND_EM.top + TRAY_GAP_EM.below) * em) / 2
  const belowBoxesY = bottom + ARROW_GAP_EM.underBoxes * em
  const startUpX = follower.x + estimateLabelWidth(t('starts up'), smallSize) + STARTS_UP_EM.indent * em
  const followerX = centerOf(follower).x
  const candidateX = centerOf(candidate).x
  const leaderX = centerOf(leader).x
  const loop = { halfBase: 1.2 * em, halfTop: 1.56 * em, height: 1.7 * em }
  return {
    // A hook from the tray down into the followers' box.
    startsUp: {
      points: sampleCurve(
        { x: startUpX + em, y: trayMiddleY },
        { x: startUpX, y: trayMiddleY },
        { x: startUpX, y: trayMiddleY },
        { x: startUpX, y: top - gap },
      ),
      anchor: {
        x: startUpX - STARTS_UP_EM.labelLeft * em,
        y: top - STARTS_UP_EM.labelUp * em,
        align: 'right',
      },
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
      anchor: { x: candidateX, y: top - LOOP_LABEL_EM * em },
      grows: 'up',
      maxWidth: Infinity,
    },
    wins: horizontal(rightOf(candidate) + gap, leader.x - gap, rightwardY, 'up'),
    // From the candidates' box back to the followers'.
    yields: horizontal(candidate.x - gap, rightOf(follower) + gap, leftwardY, 'down'),
    // From the leaders' box back to the followers', passing under the candidates'.
    stepsDown: {
      points: [
        { x: leaderX, y: bottom + gap },
        { x: leaderX, y: belowBoxesY },
        { x: followerX, y: belowBoxesY },
        { x: followerX, y: bottom + gap },
      ],
      anchor: { x: candidateX, y: belowBoxesY + LABEL_OFFSET_EM.underBoxes * smallSize },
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
  const anchor = { x: centerOf(box).x, y: box.y + TITLE_CENTER_SHARE * BAND_EM.title * fontSize }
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
  const lineWidth = (takenBy ? ARROW_WIDTH_EM.emphasized : ARROW_WIDTH_EM.plain) * fontSize

  return [
    lineShape(points, lineWidth, { term, style: takenBy ? 'strong' : 'plain' }),
    ...stackText(lines, anchor, { fontSize: smallSize, style: takenBy ? 'strong' : 'note', term }, grows),
  ]
}

/** Returns where each server's disc goes, given its `Place`: a role's box or the tray. Lists are indexed by ID − 1. */
function arrange({ options, boxes, tray, fontSize }: Layout, places: readonly Place[]): DiscPosition[] {
  const limits = { minRadius: MIN_RADIUS_EM * options.minFontSize, maxRadius: MAX_RADIUS_EM * fontSize }
  const pack = (place: Place, count: number): DiscPosition[] => {
    if (place === 'crashed')
      return packDiscs(count, { ...tray, width: Math.min(tray.width, count * tray.height) }, limits)
    const inside = inflate(boxes[place], -BOX_PADDING_EM * fontSize)
    const top = boxes[place].y + BAND_EM.title * fontSize
    const area = { ...inside, y: top, height: inside.y + inside.height - top }
    return packDiscs(count, area, { ...limits, hasCrowns: place === 'leader' })
  }
  const countAt = (place: Place) => places.filter((other) => other === place).length
  const freePositions = new Map([...new Set(places)].map((place) => [place, pack(place, countAt(place))]))
  return places.map((place) => freePositions.get(place)?.shift() as DiscPosition)
}

/**
 * Returns where each server's disc is now, indexed by ID − 1. A server whose transition is still being animated travels
 * along the transition's arrows, and the other discs slide to make space for it.
 */
function placeServers(layout: Layout, transitions: readonly Transition[]): DiscPosition[] {
  const { options } = layout
  const lastFinished = transitions.findLastIndex(({ after }) => progressOf(options, after) === 1)
  const moving = transitions.slice(lastFinished + 1)

  // Undo the unfinished transitions, to find where the discs started.
  const places = options.moment.frame.servers.map(getPlace)
  for (const { before, after } of moving.toReversed())
    places[after.server - 1] = before === undefined ? 'crashed' : getPlace(before)
  let discs = arrange(layout, places)

  // Redo each of them, but only as far as its animation has come.
  for (const { after, arrows } of moving) {
    places[after.server - 1] = getPlace(after)
    const progress = progressOf(options, after)
    const route = arrows.flatMap((arrow) => layout.arrows[arrow].points)
    const targets = arrange(layout, places)
    discs = discs.map((from, i) => {
      const to = targets[i] as DiscPosition
      const path = [from, ...(i === after.server - 1 ? route : []), to]
      return { ...pointAlong(path, progress), radius: lerp(from.radius, to.radius, progress) }
    })
  }
  return discs
}

/** Builds the words that say which servers are crashed or cut off. */
function buildFaults(
  { options, boxes, tray, smallSize }: Layout,
  discs: readonly DiscPosition[],
): FigureShape[] {
  const { moment, minFontSize } = options
  const { frame } = moment
  const { y } = centerOf(tray)
  const style = { fontSize: smallSize, minFontSize, style: FAULT_STYLE } as const
  const shapes: FigureShape[] = []

  const inTray = discs.filter((disc, i) => frame.servers[i]?.state === 'down' && disc.y < boxes.follower.y)
  if (inTray.length > 0) {
    const x = Math.max(...inTray.map((disc) => disc.x + disc.radius)) + CRASHED_GAP_EM * smallSize
    shapes.push(
      ...fitText([t('crashed')], { x, y, align: 'left' }, { ...style, maxWidth: rightOf(tray) - x }),
    )
  }

  const cutOff = frame.servers.filter((server) => isCutOff(frame, server)).map(({ id }) => id)
  if (cutOff.length > 0) {
    const texts = [t('cut off: {servers}', { servers: formatServerIdRanges(cutOff) }), t('cut off')]
    const anchor = { x: rightOf(boxes.leader), y, align: 'right' } as const
    shapes.push(...fitText(texts, anchor, { ...style, maxWidth: MAX_CUT_OFF_BOXES * boxes.leader.width }))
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
