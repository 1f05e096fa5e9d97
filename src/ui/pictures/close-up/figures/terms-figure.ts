// Builds Figure 5 of the Raft paper from the run's history: a bar that divides time into terms, and each term into
// phases, usually an election and then a leader. Below the bar, a *lane* for each server shows its own term and role
// over the same time. The bar can also go under another figure, without lanes.
//
// Sizes are in pixels unless their name says ems.

import { sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import type { ServerId } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import { formatServerName } from '../../../components/format.ts'
import { ROLE_NAMES } from '../../../components/selectors/roles.ts'
import { listTermStarts } from '../../../controls/playback/seek-bar-layout.ts'
import type { Band, Size } from '../../common/geometry.ts'
import { type Box, centerOf, lerp, rightOf } from '../../common/geometry.ts'
import { fitText } from '../../logs/scene/shapes.ts'
import type { EventTime } from '../../logs/scene/timing.ts'
import { fitFontSize, MARGIN_EM, smallFontSize } from '../scene/scene.ts'
import { CROWNED_SPACING_RADII, MIN_RADIUS_EM, serverShape } from './discs.ts'
import { type FigureOptions, type FigureScene, progressOf } from './figure.ts'
import { buildTimeAxis, type FigureShape, lineShape, panelShape } from './figure-shapes.ts'

/** The height of the bar under another figure. */
export const TERMS_BAR_EM = 1.7

/** The width for which the font size is chosen. */
const WIDTH_EM = 36
/** The heights of the full figure's parts. The font shrinks, down to its minimum, to give each lane `preferredLane`. */
const BAND_EM = { names: 1.4, bar: 2.4, axis: 1.6, preferredLane: 1.5, maxLane: 2.6 } as const
/** The bar shows one term per this much of its width. Older terms are left out. */
const MIN_TERM_EM = 6
/** Until the terms span this much simulated time, the bar grows instead of filling its whole width. */
const MIN_SPAN_MICROS = 100_000
/** The distance from the figure's top to the middle of the terms' names. */
const NAMES_CENTER_EM = 0.55
/** How far down its band the time axis runs, as a fraction. */
const AXIS_POSITION = 0.45
/** The gap between a server's disc and its lane. */
const DISC_GAP_EM = 0.6
/** The space left and right of the text in a box, taken together. */
const TEXT_PADDING_EM = 0.4
/** The thickness of a lane's line while its server is running, and while it is down. */
const LINE_WIDTH_EM = { running: 0.22, down: 0.1 } as const
/** The largest font size in a lane, as a fraction of the lane's height. */
const MAX_LANE_FONT_SHARE = 0.8

/** A part of a term. It is `vacant` after its leader is gone, or if the term did not begin with a recorded election. */
interface Phase {
  readonly kind: 'election' | 'leader' | 'vacant'
  readonly start: EventTime
}

/** A term, from when the first server reached it until one reached a later term. */
interface Term {
  readonly number: number
  readonly leader: ServerId | undefined
  readonly phases: readonly Phase[]
  readonly isOver: boolean
}

interface PlacedPhase extends Phase, Pick<Box, 'x' | 'width'> {
  readonly term: Term
  /** In µs. */
  readonly duration: number
}

/** Lists the last `count` terms of a run, oldest first. */
function listTerms(changes: readonly ServerStatusChange[], count: number): Term[] {
  // If several terms start in one event, keep only the highest.
  const starts = listTermStarts(changes).filter((start, i, all) => start.event !== all[i + 1]?.event)
  return starts.slice(-count).map((start, i, lastStarts) => buildTerm(changes, start, lastStarts[i + 1]))
}

/** Divides the term that begins with `start` into phases. `nextStart` is `undefined` for the current term. */
function buildTerm(
  changes: readonly ServerStatusChange[],
  start: ServerStatusChange,
  nextStart: ServerStatusChange | undefined,
): Term {
  const { term } = start
  const won = changes.find((change) => change.term === term && change.role === 'leader')
  const lost = changes.find(
    ({ server, event, role }) => server === won?.server && event > won.event && role !== 'leader',
  )
  // A leader can be elected, or go on leading, after another server has begun a later term. The bar ends the term
  // there all the same, so a late win becomes a phase without duration, and a late loss is left out.
  const isAfterTermEnd = ({ event }: EventTime) => nextStart !== undefined && event >= nextStart.event
  const phases: Phase[] = []
  const hasLeaderFromStart = won?.event === start.event
  if (!hasLeaderFromStart) phases.push({ kind: start.role === 'candidate' ? 'election' : 'vacant', start })
  if (won !== undefined) {
    const isLateWin = nextStart !== undefined && isAfterTermEnd(won)
    phases.push({ kind: 'leader', start: isLateWin ? nextStart : won })
  }
  if (lost !== undefined && !isAfterTermEnd(lost)) phases.push({ kind: 'vacant', start: lost })
  return { number: term, leader: won?.server, phases, isOver: nextStart !== undefined }
}

/**
 * Spreads the latest terms over an area. Each phase gets the width that `getMinWidthEm` asks for, so that a short
 * election stays visible, and the remaining width is shared in proportion to simulated time.
 */
function placePhases(
  options: FigureOptions,
  area: Box,
  fontSize: number,
  getMinWidthEm: (phase: Phase, term: Term) => number,
): PlacedPhase[] {
  const capacity = Math.max(1, Math.floor(area.width / (MIN_TERM_EM * fontSize)))
  const terms = listTerms(options.moment.statusChanges, capacity + 1)
  // With one term too many, the oldest shrinks to nothing while the newest grows in.
  const newestStart = terms.at(-1)?.phases[0]?.start
  const oldestScale = terms.length > capacity ? 1 - progressOf(options, newestStart) : 1
  const phases = terms.flatMap((term) => term.phases.map((phase) => ({ ...phase, term })))
  const measured = phases.map((phase, i) => {
    const termScale = phase.term === terms[0] ? oldestScale : 1
    const endTime = phases[i + 1]?.start.at ?? options.moment.now
    const duration = endTime - phase.start.at
    // A phase that has just begun grows from nothing to its minimum width.
    const visibleFraction = termScale * progressOf(options, phase.start)
    const minWidth = visibleFraction * getMinWidthEm(phase, phase.term) * fontSize
    return { ...phase, duration, visibleDuration: termScale * duration, minWidth }
  })

  const totalMinWidth = sum(measured, ({ minWidth }) => minWidth)
  const totalDuration = sum(measured, ({ visibleDuration }) => visibleDuration)
  // If not even the minimum widths fit, they all shrink by this factor.
  const squeeze = Math.min(1, area.width / totalMinWidth)
  const pixelsPerMicro = (area.width - squeeze * totalMinWidth) / Math.max(MIN_SPAN_MICROS, totalDuration)
  const placed: PlacedPhase[] = []
  let right = area.x
  for (const { visibleDuration, minWidth, ...phase } of measured) {
    const width = squeeze * minWidth + pixelsPerMicro * visibleDuration
    right += width
    if (width > 0) placed.push({ ...phase, x: right - width, width })
  }
  return placed
}

const PHASE_STYLES = { election: 'tinted', leader: 'solid', vacant: 'absent' } as const
/** The space before each term. */
const GAP_EM = 0.3

/** Builds the phases of the bar, each with the first of its texts that fits. */
function buildBar(
  { minFontSize }: FigureOptions,
  phases: readonly PlacedPhase[],
  { y, height, fontSize }: Band & { readonly fontSize: number },
  listTexts: (phase: PlacedPhase) => string[],
): FigureShape[] {
  return phases.flatMap((phase, i) => {
    const { kind, term, x, width } = phase
    const gap = i > 0 && phases[i - 1]?.term !== term ? Math.min(width, GAP_EM * fontSize) : 0
    const box = { x: x + gap, y, width: width - gap, height }
    const textOptions = {
      fontSize,
      minFontSize,
      maxWidth: box.width - TEXT_PADDING_EM * fontSize,
      style: kind === 'leader' ? 'inverse' : 'strong',
    } as const
    return [
      panelShape(PHASE_STYLES[kind], box, term.number),
      ...fitText(listTexts(phase), centerOf(box), textOptions),
    ]
  })
}

/** Whether a phase is labeled with its term's outcome: the leader's phase, or the only phase of a term without one. */
const showsOutcome = ({ kind }: Phase, { leader }: Term): boolean => leader === undefined || kind === 'leader'

const nameTerm = (term: Term): string => t('term {term}', { term: displayTerm(term.number) })
const abbreviateTerm = (term: Term): string => `T${displayTerm(term.number)}`

function describeOutcome({ leader, isOver, phases }: Term): string {
  if (leader !== undefined) return t('{server} leads', { server: formatServerName(leader) })
  return isOver || phases[0]?.kind === 'vacant' ? t('no leader') : t('election')
}

const describeTerm = (term: Term): string =>
  t('term {term}: {outcome}', { term: displayTerm(term.number), outcome: describeOutcome(term) })

const listShownTerms = (phases: readonly PlacedPhase[]): Term[] => [
  ...new Set(phases.map(({ term }) => term)),
]

/** The minimum width of a phase, by the label that it must hold. */
const MIN_PHASE_EM = { termAndOutcome: 9.5, outcome: 5.6, election: 4.8, other: 1 } as const

/** Builds the terms as one bar with labels such as “term 2: S3 leads”, to go under another figure. */
export function buildTermsBar(options: FigureOptions, area: Box, fontSize: number): FigureScene {
  const phases = placePhases(options, area, fontSize, (phase, term) =>
    showsOutcome(phase, term) ? MIN_PHASE_EM.termAndOutcome : MIN_PHASE_EM.other,
  )
  const listTexts = (phase: PlacedPhase) => {
    const { kind, term } = phase
    if (showsOutcome(phase, term)) return [describeTerm(term), nameTerm(term), abbreviateTerm(term)]
    return kind === 'vacant' ? [t('no leader')] : []
  }
  return {
    shapes: buildBar(options, phases, { ...area, fontSize }, listTexts),
    description: listShownTerms(phases).map(describeTerm),
  }
}

/** The fraction of a server's row that its lane fills. */
const LANE_FILL = 0.72

/** Returns the minimum size of Figure 5 in ems: that of a bar with two terms, and no lanes. */
export const measureTermsFigure = (): Size => ({
  width: 2 * (MIN_TERM_EM + MARGIN_EM),
  height: BAND_EM.names + BAND_EM.bar + BAND_EM.axis + MARGIN_EM,
})

/** Builds Figure 5. If there is space, a lane for each server shows when it was in which term and role. */
export function buildTermsFigure(options: FigureOptions): FigureScene {
  const { moment, width, height, minFontSize } = options
  const { servers } = moment.frame
  const topEm = BAND_EM.names + BAND_EM.bar + BAND_EM.axis
  const fontSize = fitFontSize(options, WIDTH_EM, topEm + servers.length * BAND_EM.preferredLane)
  const smallSize = smallFontSize(options, fontSize)
  const margin = MARGIN_EM * fontSize
  const heightPerLane = Math.min(
    BAND_EM.maxLane * fontSize,
    (height - margin - topEm * fontSize) / servers.length,
  )

  // Each lane begins with its server's disc, so the lanes are left out if they are not tall enough for a disc.
  const hasLanes = heightPerLane >= 2 * MIN_RADIUS_EM * minFontSize
  const rowHeight = hasLanes ? heightPerLane : 0
  const radius = Math.max(MIN_RADIUS_EM * minFontSize, rowHeight / CROWNED_SPACING_RADII)
  const top = (height - topEm * fontSize - servers.length * rowHeight) / 2
  const x = margin + (hasLanes ? 2 * radius + DISC_GAP_EM * fontSize : 0)
  const bar = {
    x,
    y: top + BAND_EM.names * fontSize,
    width: width - margin - x,
    height: BAND_EM.bar * fontSize,
  }

  const phases = placePhases(options, bar, smallSize, getMinPhaseEm)
  const terms = listShownTerms(phases)
  const names = terms.flatMap((term) =>
    buildTermName(options, term, phases, top + NAMES_CENTER_EM * fontSize, fontSize),
  )
  const lanes = servers.flatMap((server, i) => {
    const y = top + topEm * fontSize + (i + 0.5) * rowHeight
    const lane = { ...bar, y: y - (LANE_FILL / 2) * rowHeight, height: LANE_FILL * rowHeight }
    return [
      ...buildLane(options, phases, server.id, lane, smallSize),
      serverShape(options, server, { x: margin + radius, y, radius }),
    ]
  })
  return {
    shapes: [
      ...names,
      ...buildBar(options, phases, { ...bar, fontSize: smallSize }, listPhaseLabels),
      ...buildTimeAxis(
        { x, y: bar.y + bar.height + AXIS_POSITION * BAND_EM.axis * fontSize },
        rightOf(bar),
        smallSize,
      ),
      ...(hasLanes ? lanes : []),
    ],
    description: terms.length === 0 ? [t('No term has begun yet')] : terms.map(describeTerm),
  }
}

/** Returns the width that a phase's label needs in the full figure. */
function getMinPhaseEm(phase: Phase, term: Term): number {
  if (showsOutcome(phase, term)) return MIN_PHASE_EM.outcome
  return phase.kind === 'election' ? MIN_PHASE_EM.election : MIN_PHASE_EM.other
}

/** Lists the possible labels of a phase in the full figure, longest first. */
function listPhaseLabels(phase: PlacedPhase): string[] {
  const { kind, term } = phase
  if (!showsOutcome(phase, term)) return [kind === 'election' ? t('election') : t('no leader')]
  return [describeOutcome(term), ...(term.leader === undefined ? [] : [formatServerName(term.leader)])]
}

/** Centers a term's name over its phases, at the height `y`. The name is abbreviated if it does not fit. */
function buildTermName(
  { minFontSize }: FigureOptions,
  term: Term,
  phases: readonly PlacedPhase[],
  y: number,
  fontSize: number,
): FigureShape[] {
  const termPhases = phases.filter((phase) => phase.term === term)
  const maxWidth = sum(termPhases, (phase) => phase.width)
  const anchor = { x: (termPhases[0]?.x ?? 0) + maxWidth / 2, y }
  const textOptions = { fontSize, minFontSize, maxWidth, style: 'strong', term: term.number } as const
  return fitText([nameTerm(term), abbreviateTerm(term)], anchor, textOptions)
}

/**
 * Builds a server's statuses over time: a line while it follows, a box while it campaigns or leads, and dashes while it
 * is down. If the lesson hides the servers' roles, a running server is always a line.
 */
function buildLane(
  options: FigureOptions,
  phases: readonly PlacedPhase[],
  id: ServerId,
  lane: Box,
  fontSize: number,
): FigureShape[] {
  const { moment, minFontSize, omitted } = options
  // A lesson hides all roles by omitting the leader's crown.
  const hidesRoles = omitted.includes('crown')
  const last = phases.at(-1)
  if (last === undefined) return []
  // Time is linear only within a phase, so a change is placed relative to the phase in which it happened.
  const xOf = ({ event, at }: EventTime) => {
    const phase = phases.findLast(({ start }) => start.event <= event)
    if (phase === undefined) return lane.x
    const fraction = clamp((at - phase.start.at) / Math.max(1, phase.duration), 0, 1)
    return lerp(phase.x, phase.x + phase.width, fraction)
  }
  const changes = moment.statusChanges.filter(({ server }) => server === id)
  const { y } = centerOf(lane)
  return changes.flatMap((change, i): FigureShape[] => {
    const { role, state, term } = change
    const next = changes[i + 1]
    const x = xOf(change)
    const end = next === undefined ? last.x + last.width : xOf(next)
    if (end - x < 1) return []
    const isDown = state === 'down'
    if (isDown || hidesRoles || role === 'follower' || role === 'pre-candidate') {
      const look = { hasHead: false, isDashed: isDown, term: isDown ? undefined : term }
      const ends = [x, end].map((x) => ({ x, y }))
      return [lineShape(ends, (isDown ? LINE_WIDTH_EM.down : LINE_WIDTH_EM.running) * fontSize, look)]
    }
    const isLeader = role === 'leader'
    const textOptions = {
      fontSize: Math.min(fontSize, MAX_LANE_FONT_SHARE * lane.height),
      minFontSize,
      maxWidth: end - x - TEXT_PADDING_EM * fontSize,
    } as const
    return [
      panelShape(isLeader ? 'solid' : 'tinted', { ...lane, x, width: end - x }, term),
      ...fitText(
        [ROLE_NAMES[role]],
        { x: (x + end) / 2, y },
        { ...textOptions, style: isLeader ? 'inverse' : 'note' },
      ),
    ]
  })
}
