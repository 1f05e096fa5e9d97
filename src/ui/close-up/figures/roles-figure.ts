// Figure 4: the three roles, and the transitions between them.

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

const WIDTH_EM = 40
const MIN_WIDTH_EM = 29
/** The part of the figure's left half that the labels on either side of the crashed servers take. */
const BESIDE_TRAY_EM = 12
const BOX_PADDING_EM = 0.2
/** The heights of the figure's bands. The boxes take what the others leave, up to `maxBox`. */
const BAND_EM = {
  top: 2.9,
  fittedBox: 5.4,
  maxBox: 12,
  title: 1.7,
  bottom: 2.4,
  resets: 1.7,
  aboveBar: 0.4,
} as const
/** The width of a box, as a share of the figure's. */
const BOX_SHARE = 0.215
const MAX_RADIUS_EM = 1.7

interface Layout {
  readonly options: FigureOptions
  readonly fontSize: number
  /** The font size of the arrows' labels and of the resets. */
  readonly small: number
  readonly boxes: Readonly<Record<Role, Box>>
  /** Where the crashed servers wait. */
  readonly tray: Box
  readonly arrows: Readonly<Record<Arrow, ArrowLayout>>
  /** Where the resets go, or `null` if they are omitted or have no room. */
  readonly resets: Box | null
  readonly termsBar: Box | null
}

/** An arrow and its label, which grows up or down from `anchor`. */
interface ArrowLayout {
  readonly points: readonly Point[]
  readonly anchor: Anchor
  readonly grows: 'up' | 'down'
  readonly maxWidth: number
}

/** Returns the least size of Figure 4 in ems, without the resets and the terms. Any box has room for all the servers. */
export function measureRolesFigure(options: FigureOptions): Size {
  const { servers } = options.moment.frame
  const trayWidth = servers.filter(({ state }) => state === 'down').length * 2 * MIN_RADIUS_EM
  const width = Math.max(MIN_WIDTH_EM, 2 * (BESIDE_TRAY_EM + trayWidth))
  const inner = clamp(options.width / options.minFontSize, width, 1.5 * WIDTH_EM) - 2 * MARGIN_EM
  const discs = measureDiscRows(servers.length, BOX_SHARE * inner - 2 * BOX_PADDING_EM)
  // The longest label of an arrow hangs from the middle of the gap between two boxes.
  const label = wrapText(
    labelArrow(options, 'yields'),
    1,
    ((1 - 3 * BOX_SHARE) * inner) / 2 - 2 * BOX_PADDING_EM,
  )
  const box = Math.max(
    BAND_EM.fittedBox,
    BAND_EM.title + discs + BOX_PADDING_EM,
    (2 * label.length - 1) * LINE_HEIGHT_EM,
  )
  return { width, height: MARGIN_EM + BAND_EM.top + box + BAND_EM.bottom }
}

/**
 * Builds Figure 4. The latest transition of the subject's servers, or else of any server, stands out.
 * @param hasTermsBar Whether Figure 5 goes under it, if there is room.
 */
export function buildRolesFigure(options: FigureOptions, hasTermsBar = false): FigureScene {
  const { moment, subject } = options
  const { servers } = moment.frame
  const layout = layOut(options, hasTermsBar)
  const transitions = listTransitions(moment)
  const named = transitions.filter(
    ({ after }) => subject.servers.length === 0 || subject.servers.includes(after.server),
  )
  const [previous, latest] = [named.at(-2), named.at(-1)]
  const progress = progressOf(options, latest?.after)
  const spots = placeServers(layout, transitions)

  const arrows = (Object.keys(layout.arrows) as Arrow[]).flatMap((arrow) => {
    const [before, after] = [previous, latest].map((one) => (one?.arrows.includes(arrow) ? one : undefined))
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
  return combineScenes(diagram, layout.termsBar ? buildTermsBar(options, layout.termsBar, layout.small) : {})
}

const hasResets = ({ omitted }: FigureOptions) => !omitted.includes('names') && !omitted.includes('terms')

function layOut(options: FigureOptions, wantsTermsBar: boolean): Layout {
  // In a low pane, the resets go first, and then the terms.
  const spareEm = options.height / options.minFontSize - measureRolesFigure(options).height
  const hasTermsBar = wantsTermsBar && spareEm >= TERMS_BAR_EM + BAND_EM.aboveBar
  const barEm = hasTermsBar ? TERMS_BAR_EM + BAND_EM.aboveBar : 0
  const showsResets = hasResets(options) && spareEm >= barEm + BAND_EM.resets + LINE_HEIGHT_EM
  const othersEm = BAND_EM.top + BAND_EM.bottom + barEm
  const fontSize = fitFontSize(
    options,
    WIDTH_EM,
    othersEm + BAND_EM.fittedBox + (showsResets ? BAND_EM.resets : 0),
  )
  const small = Math.max(options.minFontSize, 0.8 * fontSize)
  const margin = MARGIN_EM * fontSize
  const width = Math.min(options.width - 2 * margin, 1.5 * WIDTH_EM * fontSize)
  const left = (options.width - width) / 2
  // On a phone, the resets take two lines.
  const resetsHeight = showsResets
    ? BAND_EM.resets * fontSize + (width < 40 * small ? LINE_HEIGHT_EM * small : 0)
    : 0
  const others = othersEm * fontSize + resetsHeight
  const height = clamp(options.height - margin - others, 0, BAND_EM.maxBox * fontSize)
  const y = (options.height - others - height) / 2 + BAND_EM.top * fontSize
  const boxWidth = BOX_SHARE * width
  const boxAt = (i: number): Box => ({ x: left + (i * (width - boxWidth)) / 2, y, width: boxWidth, height })
  const boxes = { follower: boxAt(0), candidate: boxAt(1), leader: boxAt(2) }
  const arrows = layOutArrows(boxes, fontSize, small)
  const trayX = (arrows.startsUp.points[0] as Point).x + 0.2 * fontSize
  const trayEnd =
    centerOf(boxes.candidate).x - estimateLabelWidth(labelArrow(options, 'timesOutAgain'), small) / 2
  const below = y + height + BAND_EM.bottom * fontSize
  return {
    options,
    fontSize,
    small,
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

function layOutArrows(
  { follower, candidate, leader }: Layout['boxes'],
  em: number,
  small: number,
): Layout['arrows'] {
  const [top, bottom, gap] = [follower.y, follower.y + follower.height, 0.15 * em]
  const across = (from: number, to: number, y: number, grows: ArrowLayout['grows']): ArrowLayout => ({
    points: [
      { x: from, y },
      { x: to, y },
    ],
    anchor: { x: (from + to) / 2, y: y + (grows === 'up' ? -1 : 1) * 0.95 * small },
    grows,
    maxWidth: Math.abs(to - from),
  })
  const middle = centerOf(follower).y
  const [forth, back] = [middle - 1.1 * em, middle]
  const entry = follower.x + estimateLabelWidth(t('starts up'), small) + 0.6 * em
  const [trayY, underY] = [top - ((BAND_EM.top + 0.3) * em) / 2, bottom + 1.1 * em]
  const [first, second, third] = [centerOf(follower).x, centerOf(candidate).x, centerOf(leader).x]
  return {
    startsUp: {
      points: sampleCurve(
        { x: entry + em, y: trayY },
        { x: entry, y: trayY },
        { x: entry, y: trayY },
        { x: entry, y: top - gap },
      ),
      anchor: { x: entry - 0.5 * em, y: top - 0.9 * em, align: 'right' },
      grows: 'up',
      maxWidth: Infinity,
    },
    timesOut: across(rightOf(follower) + gap, candidate.x - gap, forth, 'up'),
    timesOutAgain: {
      points: sampleCurve(
        ...[-1, -1.3, 1.3, 1].map((x, i) => ({
          x: second + 1.2 * x * em,
          y: top - gap - (i % 3 === 0 ? 0 : 1.7 * em),
        })),
      ),
      anchor: { x: second, y: top - 2.2 * em },
      grows: 'up',
      maxWidth: Infinity,
    },
    wins: across(rightOf(candidate) + gap, leader.x - gap, forth, 'up'),
    yields: across(candidate.x - gap, rightOf(follower) + gap, back, 'down'),
    stepsDown: {
      points: [
        { x: third, y: bottom + gap },
        { x: third, y: underY },
        { x: first, y: underY },
        { x: first, y: bottom + gap },
      ],
      anchor: { x: second, y: underY + 0.8 * small },
      grows: 'down',
      maxWidth: Infinity,
    },
  }
}

/** Returns an arrow's label. A leader can also step down within its term, when it is removed or loses its quorum. */
function labelArrow({ omitted }: FigureOptions, arrow: Arrow, fired?: Transition): string {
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
      if (fired !== undefined && fired.before?.term === fired.after.term) return t('steps down')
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
  { options, arrows, fontSize, small }: Layout,
  arrow: Arrow,
  fired: Transition | undefined,
): FigureShape[] {
  const { points, anchor, grows, maxWidth } = arrows[arrow]
  // Term 0 is gray, which would not stand out.
  const term = fired && (colorTermOf(options, fired.after.term) || undefined)
  const lines = wrapText(labelArrow(options, arrow, fired), small, maxWidth)

  return [
    lineShape(points, (fired ? 0.17 : 0.09) * fontSize, { term, style: fired ? 'strong' : 'plain' }),
    ...stackText(lines, anchor, { fontSize: small, style: fired ? 'strong' : 'note', term }, grows),
  ]
}

/** Returns each server's spot, by ID − 1, given their places. */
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
  const free = new Map(
    [...new Set(places)].map((place) => [
      place,
      pack(place, places.filter((other) => other === place).length),
    ]),
  )
  return places.map((place) => free.get(place)?.shift() as Spot)
}

/** Returns where each server is now. One that is in a transition follows its arrows, while the others make room. */
function placeServers(layout: Layout, transitions: readonly Transition[]): Spot[] {
  const { options } = layout
  const moving = transitions.slice(
    transitions.findLastIndex(({ after }) => progressOf(options, after) === 1) + 1,
  )
  const places = options.moment.frame.servers.map(getPlace)
  for (const { before, after } of moving.toReversed())
    places[after.server - 1] = before === undefined ? 'crashed' : getPlace(before)
  let spots = arrange(layout, places)
  for (const { after, arrows } of moving) {
    places[after.server - 1] = getPlace(after)
    const progress = progressOf(options, after)
    const route = arrows.flatMap((arrow) => layout.arrows[arrow].points)
    const targets = arrange(layout, places)
    spots = spots.map((from, i) => {
      const to = targets[i] as Spot
      const way = [from, ...(i === after.server - 1 ? route : []), to]
      return { ...pointAlong(way, progress), radius: lerp(from.radius, to.radius, progress) }
    })
  }
  return spots
}

/** Builds the words that say which servers are crashed or cut off. */
function buildFaults({ options, boxes, tray, small }: Layout, spots: readonly Spot[]): FigureShape[] {
  const { moment, minFontSize } = options
  const { frame } = moment
  const { y } = centerOf(tray)
  const style = { fontSize: small, minFontSize, style: 'loss' } as const
  const parked = spots.filter((spot, i) => frame.servers[i]?.state === 'down' && spot.y < boxes.follower.y)
  const x = Math.max(...parked.map(({ x, radius }) => x + radius)) + 0.4 * small
  const cutOff = frame.servers.filter((server) => isCutOff(frame, server)).map(({ id }) => id)
  const texts = [t('cut off: {servers}', { servers: formatServerIdRanges(cutOff) }), t('cut off')]
  return [
    ...(parked.length === 0
      ? []
      : fitText([t('crashed')], { x, y, align: 'left' }, { ...style, maxWidth: rightOf(tray) - x })),
    ...(cutOff.length === 0
      ? []
      : fitText(
          texts,
          { x: rightOf(boxes.leader), y, align: 'right' },
          { ...style, maxWidth: 1.5 * boxes.leader.width },
        )),
  ]
}

/** Builds the line that says what a transition reset. */
function buildResets(
  { options, resets: area, small }: Layout,
  transition: Transition | undefined,
): FigureShape[] {
  if (area === null || transition === undefined) return []
  const resets = listResets(options.moment, transition)
  if (resets.length === 0) return []
  const { server, term } = transition.after
  const text = t('{server}: {changes}', { server: formatServerName(server), changes: joinPhrases(...resets) })
  const style = { fontSize: small, style: 'strong', term: term || undefined } as const
  const line = fitText([text], centerOf(area), {
    ...style,
    minFontSize: options.minFontSize,
    maxWidth: area.width,
  })
  return line.length > 0 ? line : stackText(wrapText(text, small, area.width), centerOf(area), style, 'both')
}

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
