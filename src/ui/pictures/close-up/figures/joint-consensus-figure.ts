// Builds Figure 11 of the Raft paper (§6) for the run's latest membership change. It has two parts:
// - A chart with one line each for C_old, C_old,new and C_new, which grows as the change proceeds.
// - Below the chart, the old and the new set of servers, and the majority that a decision needs from each.
//
// Sizes are in pixels unless their name says ems.

import { sum } from 'd3-array'
import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import { clamp } from '#core/base/clamp.ts'
import type { ServerId } from '#core/base/ids.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { quorumSize } from '#core/bugs/bugs.ts'
import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isSameConfiguration, isSameServerSet } from '#core/raft/model/configuration.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { type Box, centerOf, lerp, rightOf, type Size } from '../../common/geometry.ts'
import { measureTally, type Tally } from '../../common/TallyGlyph.tsx'
import { fitText, tallyShape, textShape } from '../../logs/scene/shapes.ts'
import type { EventTime } from '../../logs/scene/timing.ts'
import { combineScenes, fitFontSize, MARGIN_EM, smallFontSize } from '../scene/scene.ts'
import { MIN_RADIUS_EM, measureDiscRows, packDiscs, type Spot, serverShape } from './discs.ts'
import { colorTermOf, type FigureOptions, type FigureScene, listFacts, progressOf } from './figure.ts'
import {
  buildTimeAxis,
  type FigureShape,
  fade,
  lineShape,
  panelShape,
  stackText,
  wrapText,
} from './figure-shapes.ts'

const NAMES = { old: 'C_old', joint: 'C_old,new', new: 'C_new' } as const

/** The font shrinks to give the figure this width. At the smallest font, the figure narrows down to `MIN_WIDTH_EM`. */
const PREFERRED_WIDTH_EM = 38
const MIN_WIDTH_EM = 28
/** The box around a set of servers. `line` is the height of its title and of its tally. `gap` is between two boxes. */
const SET_EM = { line: 1.5, padding: 0.2, gap: 1 } as const
/** The heights of the figure's parts, from top to bottom. `row` and `set` are scaled to the available height. */
const BAND_EM = { title: 1.5, row: 1.45, axis: 1.5, set: 5.9 } as const
/** The largest factor by which the rows and the sets are scaled. */
const MAX_STRETCH = 1.5
/** The chart has one row for each configuration. */
const ROW_COUNT = 3
/** The width of the configurations' names, left of their lines. */
const NAME_WIDTH_EM = 5.2
const LINE_WIDTH_EM = 0.22
const MAX_RADIUS_EM = 1.4
/** How far down its band each of these is centered, as a fraction. The tally is measured up from the bottom. */
const CENTER_SHARE = { periodTitle: 0.55, axis: 0.45, setTitle: 0.6, tally: 0.58 } as const

/** The phases of a change in order, each with its relative width in the chart. Time is not to scale. */
const PHASE_WIDTHS = { old: 3, jointCreated: 2, jointCommitted: 0.7, newCreated: 2, newCommitted: 3 } as const
type Phase = keyof typeof PHASE_WIDTHS
const PHASES = Object.keys(PHASE_WIDTHS) as Phase[]

/** The latest membership change, as far as it has come in the log of `source`. */
interface Change {
  /** The server whose log is taken to have the cluster's current configuration. */
  readonly source: ServerViewModel
  /** The voters of C_old. */
  readonly old: readonly ServerId[]
  /** The voters of C_new, or `null` if no change has been requested. Set even before the change's first entry. */
  readonly next: readonly ServerId[] | null
  /** Has a key for each phase that has been reached. The value is when it began, or `undefined` if that is unknown. */
  readonly phases: ReadonlyMap<Phase, EventTime | undefined>
  /** The leader that stepped down because C_new leaves it out, and when it did. */
  readonly removedLeader: (EventTime & { readonly server: ServerId }) | undefined
}

/** Reconstructs the latest change from a server's configuration and the run's records. `null` if no server has one. */
function findChange(moment: PlaybackMoment): Change | null {
  const { servers, highestCommitIndex } = moment.frame
  const source = findServerWithCurrentMembership(servers)
  if (source === null) return null
  const { members, leaderState } = source
  const appends = listFacts(moment, ['ConfigurationAppended'])
  const latestAppend = appends.findLast(
    ({ fact }) => fact.index === members.index && isSameConfiguration(fact.configuration, members),
  )
  const findCommit = (record: typeof latestAppend) =>
    record &&
    listFacts(moment, ['Committed'], record.event).find(({ fact }) => fact.last >= record.fact.index)
  const phases = new Map<Phase, EventTime | undefined>([['old', undefined]])
  const isCommitted = members.index <= highestCommitIndex

  // The server is in C_old,new.
  if (members.next !== null) {
    phases.set('jointCreated', latestAppend)
    if (isCommitted) phases.set('jointCommitted', findCommit(latestAppend))
    return { source, old: members.voters, next: members.next, phases, removedLeader: undefined }
  }

  // The server is in C_old if no change of the voters is on record. It is also in C_old if it has been asked for a
  // change, to the voters `target`, but has not appended the entry yet.
  const target = leaderState?.change?.target ?? null
  const previous = latestAppend?.fact.oldConfiguration
  const haveVotersChanged = previous !== undefined && !isSameServerSet(previous.voters, members.voters)
  if (target !== null || latestAppend === undefined || !haveVotersChanged)
    return { source, old: members.voters, next: target, phases, removedLeader: undefined }

  // The server is in C_new. It got there through C_old,new, unless the change did not use joint consensus.
  if (previous.next !== null) {
    const jointAppend = appends.findLast(
      ({ event, fact }) => event <= latestAppend.event && isSameConfiguration(fact.configuration, previous),
    )
    phases.set('jointCreated', jointAppend).set('jointCommitted', findCommit(jointAppend))
  }
  phases.set('newCreated', latestAppend)
  if (isCommitted) phases.set('newCommitted', findCommit(latestAppend))
  const stepDown = listFacts(moment, ['SteppedDown'], latestAppend.event).find(
    ({ fact }) => fact.why.kind === 'Removed',
  )
  const removedLeader = stepDown && { ...stepDown, server: stepDown.fact.server }
  return { source, old: previous.voters, next: members.voters, phases, removedLeader }
}

/** Returns the minimum size of Figure 11 in ems, at which either set has space for all the servers. */
export function measureJointConsensusFigure({ moment, width, minFontSize }: FigureOptions): Size {
  const setWidth = (Math.max(MIN_WIDTH_EM, width / minFontSize) - 2 * MARGIN_EM - SET_EM.gap) / 2
  const discs = measureDiscRows(moment.frame.servers.length, setWidth - 2 * SET_EM.padding)
  // A set needs space for its title, discs and tally. The chart's rows are scaled by the same factor as the sets.
  const setHeight = discs + 2 * (SET_EM.line + SET_EM.padding)
  const stretch = setHeight / BAND_EM.set
  return {
    width: MIN_WIDTH_EM,
    height: MARGIN_EM + BAND_EM.title + BAND_EM.axis + stretch * (ROW_COUNT * BAND_EM.row + BAND_EM.set),
  }
}

/** Builds Figure 11 for the latest membership change. A single-server change has no joint configuration. */
export function buildJointConsensusFigure(options: FigureOptions): FigureScene {
  const change = findChange(options.moment)
  if (change === null) return { shapes: [], description: [] }
  const fixedEm = BAND_EM.title + BAND_EM.axis
  const stretchedEm = ROW_COUNT * BAND_EM.row + BAND_EM.set
  const fontSize = fitFontSize(options, PREFERRED_WIDTH_EM, fixedEm + stretchedEm)
  const margin = MARGIN_EM * fontSize
  const stretch = clamp(((options.height - margin) / fontSize - fixedEm) / stretchedEm, 0, MAX_STRETCH)
  const chart = {
    x: margin,
    y: (options.height - (fixedEm + stretch * stretchedEm) * fontSize) / 2,
    width: options.width - 2 * margin,
    height: (BAND_EM.title + ROW_COUNT * stretch * BAND_EM.row) * fontSize,
  }
  const area = {
    ...chart,
    y: chart.y + chart.height + BAND_EM.axis * fontSize,
    height: stretch * BAND_EM.set * fontSize,
  }
  return combineScenes(
    { shapes: buildChart(options, change, chart, fontSize), description: describePhases(change) },
    buildSets(options, change, area, fontSize),
  )
}

/** The chart's scales. Its right edge is the present. */
interface Chart {
  readonly area: Box
  readonly fontSize: number
  /** The font size of everything but the configurations' names. */
  readonly smallSize: number
  readonly minFontSize: number
  /** How far a phase has appeared, from 0 to 1. */
  appearanceOf(phase: Phase): number
  /** Where a phase starts. One that has not been reached starts at the right edge. */
  xOf(phase: Phase): number
  /** The middle of a row, counted from the bottom. */
  yOf(row: number): number
}

function layOutChart(options: FigureOptions, { phases }: Change, area: Box, fontSize: number): Chart {
  const { minFontSize } = options
  const appearanceOf = (phase: Phase) => (phases.has(phase) ? progressOf(options, phases.get(phase)) : 0)
  const sumWidths = (some: readonly Phase[]) =>
    sum(some, (phase) => appearanceOf(phase) * PHASE_WIDTHS[phase])
  const shareBefore = (phase: Phase) => sumWidths(PHASES.slice(0, PHASES.indexOf(phase))) / sumWidths(PHASES)
  const pitch = (area.height - BAND_EM.title * fontSize) / ROW_COUNT
  return {
    area,
    fontSize,
    smallSize: smallFontSize(options, fontSize),
    minFontSize,
    appearanceOf,
    xOf: (phase) => lerp(area.x + NAME_WIDTH_EM * fontSize, rightOf(area), shareBefore(phase)),
    yOf: (row) => area.y + area.height - (row + 0.5) * pitch,
  }
}

/** Builds the configurations over time, and the periods in which one of them can decide alone. */
function buildChart(options: FigureOptions, change: Change, area: Box, fontSize: number): FigureShape[] {
  const { phases, removedLeader } = change
  const chart = layOutChart(options, change, area, fontSize)
  const { xOf, appearanceOf, smallSize } = chart
  const hasJoint = phases.has('jointCreated')
  const newRow = hasJoint ? 2 : 1
  const left = xOf('old')
  const right = rightOf(area)
  const oldEnd = xOf(hasJoint ? 'jointCommitted' : 'newCommitted')
  const newStart = xOf('newCreated')
  // Without a joint configuration, the two periods overlap. Each title stays out of the overlap.
  const oldPeriod = buildPeriod(chart, NAMES.old, {
    shaded: [left, oldEnd],
    title: [left, Math.min(oldEnd, newStart)],
  })
  const newPeriod = buildPeriod(chart, NAMES.new, {
    shaded: [newStart, right],
    title: [Math.max(oldEnd, newStart), right],
  })
  const stepDown = removedLeader === undefined ? [] : buildStepDown(chart, removedLeader.server, newRow)
  const axisY = area.y + area.height + CENTER_SHARE.axis * BAND_EM.axis * fontSize
  return [
    ...oldPeriod,
    ...fade(newPeriod, appearanceOf('newCreated')),
    // C_old is committed from the start, so its line has no dashed part.
    ...buildLine(chart, NAMES.old, { row: 0, created: 'old', committed: 'old', end: oldEnd }),
    ...buildLine(chart, NAMES.joint, {
      row: 1,
      created: 'jointCreated',
      committed: 'jointCommitted',
      end: xOf('newCommitted'),
    }),
    ...buildLine(chart, NAMES.new, {
      row: newRow,
      created: 'newCreated',
      committed: 'newCommitted',
      end: right,
    }),
    ...fade(stepDown, progressOf(options, removedLeader)),
    ...buildTimeAxis({ x: left, y: axisY }, right, smallSize),
  ]
}

/**
 * Builds a configuration's name and its line up to the x coordinate `end`. The line is dashed from the phase `created`
 * to the phase `committed`, and solid from there. Builds nothing if `created` has not been reached.
 */
function buildLine(
  { area, fontSize, smallSize, appearanceOf, xOf, yOf }: Chart,
  name: string,
  { row, created, committed, end }: { row: number; created: Phase; committed: Phase; end: number },
): FigureShape[] {
  const y = yOf(row)
  const segment = (from: number, to: number, isDashed: boolean) => {
    const points = [from, to].map((x) => ({ x, y }))
    return to > from
      ? [lineShape(points, LINE_WIDTH_EM * fontSize, { style: 'strong', hasHead: false, isDashed })]
      : []
  }
  const anchor = { x: xOf(created) - 0.4 * smallSize, y, align: 'right' } as const
  const note = textShape(t('not committed'), anchor, { fontSize: smallSize, style: 'note' })
  const shapes = [
    textShape(name, { x: area.x, y, align: 'left' }, { fontSize, style: 'strong', hasSubscript: true }),
    ...segment(xOf(created), xOf(committed), true),
    ...segment(xOf(committed), end, false),
    ...fade([note], 1 - appearanceOf(committed)),
  ]
  return fade(shapes, appearanceOf(created))
}

type Span = readonly [from: number, to: number]

/** Shades the time in which a configuration can decide alone, and centers a title within the span `title`. */
function buildPeriod(
  chart: Chart,
  configuration: string,
  { shaded: [start, end], title: [titleStart, titleEnd] }: { shaded: Span; title: Span },
): FigureShape[] {
  const { area, fontSize, smallSize, minFontSize } = chart
  const texts = [
    t('{configuration} can decide alone', { configuration }),
    t('{configuration} alone', { configuration }),
  ]
  const anchor = {
    x: (titleStart + titleEnd) / 2,
    y: area.y + CENTER_SHARE.periodTitle * BAND_EM.title * fontSize,
  }
  return [
    panelShape('band', { ...area, x: start, width: end - start }),
    ...fitText(texts, anchor, {
      fontSize: smallSize,
      minFontSize,
      maxWidth: titleEnd - titleStart,
      style: 'note',
      hasSubscript: true,
    }),
  ]
}

/** Points at the moment at which C_new, in `row`, is committed and a leader outside it steps down. */
function buildStepDown(
  { area, fontSize, smallSize, xOf, yOf }: Chart,
  server: ServerId,
  row: number,
): FigureShape[] {
  // Shift the arrow to the right, so that it does not touch the previous configuration's line, which ends here.
  const x = xOf('newCommitted') + 0.4 * smallSize
  const points = [yOf(0) + 0.5 * smallSize, yOf(row) + 0.3 * fontSize].map((y) => ({ x, y }))
  const left = x + 0.3 * smallSize
  const lines = wrapText(
    t('{server} steps down', { server: formatServerName(server) }),
    smallSize,
    rightOf(area) - left,
  )

  return [
    lineShape(points, 0.1 * fontSize, { style: 'strong' }),
    ...stackText(
      lines,
      { x: left, y: yOf(0), align: 'left' },
      { fontSize: smallSize, style: 'strong' },
      'up',
    ),
  ]
}

/** Builds the old and the new set of servers. The old set is centered until a change begins, and then slides left. */
function buildSets(options: FigureOptions, change: Change, area: Box, fontSize: number): FigureScene {
  const { old, next, phases } = change
  const gap = SET_EM.gap * fontSize
  const half = { ...area, width: (area.width - gap) / 2 }
  const isJoint = phases.has('jointCreated')
  const isNew = phases.has('newCreated')
  const catchUp = listFacts(options.moment, ['CatchUpStarted']).at(-1)
  const changeStart = catchUp ?? phases.get(isJoint ? 'jointCreated' : 'newCreated')
  const arrival = next === null ? 0 : progressOf(options, changeStart)
  const oldBox = { ...half, x: lerp(centerOf(area).x - half.width / 2, area.x, arrival) }
  const parts = [
    buildSet(options, change, { name: NAMES.old, ids: old, isNeeded: !isNew, box: oldBox, fontSize }),
  ]
  if (next !== null) {
    const box = { ...half, x: rightOf(half) + gap }
    const isNeeded = isJoint || isNew
    const set = buildSet(options, change, { name: NAMES.new, ids: next, isNeeded, box, fontSize })
    // The new set fades in during the second half of the old set's slide.
    parts.push({ ...set, shapes: fade(set.shapes, 2 * arrival - 1) })
  }
  return combineScenes(...parts)
}

interface ServerSet {
  readonly name: string
  readonly ids: readonly ServerId[]
  /** Whether a decision now needs a majority of these servers. */
  readonly isNeeded: boolean
  readonly box: Box
  readonly fontSize: number
}

/** Builds the box of a set of servers. If its majority is needed, a tally counts the copies of the newest entry. */
function buildSet(options: FigureOptions, { source }: Change, set: ServerSet): FigureScene {
  const { name, ids, isNeeded, box, fontSize } = set
  const { minFontSize } = options
  const { servers, settings } = options.moment.frame
  const members = servers.filter(({ id }) => ids.includes(id))
  const lineHeight = SET_EM.line * fontSize
  const needed = quorumSize(ids, settings)
  const title = formatSetTitle(set, needed)
  const discArea = getDiscArea(set)
  const spots = packDiscs(members.length, discArea, {
    minRadius: MIN_RADIUS_EM * minFontSize,
    maxRadius: MAX_RADIUS_EM * fontSize,
    hasCrowns: true,
  })
  const shapes: FigureShape[] = [
    panelShape(isNeeded ? 'group' : 'absent', box),
    ...fitText(
      [title, name],
      { x: centerOf(box).x, y: box.y + CENTER_SHARE.setTitle * lineHeight },
      {
        fontSize,
        minFontSize,
        maxWidth: discArea.width,
        style: isNeeded ? 'strong' : 'note',
        hasSubscript: true,
      },
    ),
    ...members.map((server, i) => serverShape(options, server, spots[i] as Spot)),
  ]
  const names = formatList(ids.map(formatServerName))
  const { lastIndex, lastTerm } = source
  if (!isNeeded || lastIndex === 0) return { shapes, description: [joinPhrases(title, names)] }

  const copies = members.filter((server) => hasEntry(server, lastIndex, lastTerm)).length
  const tally = {
    voters: ids.length,
    granted: copies,
    refused: 0,
    needed,
    term: colorTermOf(options, lastTerm),
  }
  const values = { count: copies, index: displayIndex(lastIndex) }
  const caption = t('{count, plural, one {# copy} other {# copies}} of entry {index}', values)
  shapes.push(...buildTally(options, set, tally, caption))
  return { shapes, description: [joinPhrases(title, names, caption)] }
}

function formatSetTitle({ name, ids, isNeeded }: ServerSet, needed: number): string {
  if (isNeeded)
    return t('{configuration}: {needed} of {size} needed', { configuration: name, needed, size: ids.length })
  return name === NAMES.old
    ? t('{configuration}: no longer needed', { configuration: name })
    : t('{configuration}: not needed yet', { configuration: name })
}

/** Returns the part of a set's box that lies between its title and its tally. */
function getDiscArea({ box, fontSize }: ServerSet): Box {
  const lineHeight = SET_EM.line * fontSize
  return {
    x: box.x + SET_EM.padding * fontSize,
    y: box.y + lineHeight,
    width: box.width - 2 * SET_EM.padding * fontSize,
    height: box.height - 2 * lineHeight,
  }
}

/** Whether a server's log has an entry. If that part of the log is not loaded, the log's last term is compared. */
function hasEntry({ lastIndex, lastTerm, entries }: ServerViewModel, index: number, term: number): boolean {
  if (lastIndex < index) return false
  const entry = entries.find((candidate) => candidate.index === index)
  return (entry?.term ?? lastTerm) === term
}

/** Centers a tally and its caption at the bottom of a set's box. The caption is left out if it does not fit. */
function buildTally(options: FigureOptions, set: ServerSet, tally: Tally, caption: string): FigureShape[] {
  const { box, fontSize } = set
  const smallSize = smallFontSize(options, fontSize)
  const gap = smallSize / 2
  const tallyWidth = measureTally(tally, fontSize).width
  const { x } = centerOf(box)
  const y = box.y + box.height - CENTER_SHARE.tally * (SET_EM.line * fontSize)
  const maxWidth = getDiscArea(set).width - tallyWidth - smallSize
  const [text] = fitText(
    [caption],
    { x, y, align: 'left' },
    { fontSize: smallSize, minFontSize: options.minFontSize, maxWidth, style: 'note' },
  )
  const captionWidth = text === undefined ? 0 : text.box.width + gap
  const left = x - (tallyWidth + captionWidth) / 2
  const shapes: FigureShape[] = [tallyShape(tally, { x: left, y, align: 'left' }, fontSize)]
  if (text !== undefined) shapes.push({ ...text, box: { ...text.box, x: left + tallyWidth + gap } })
  return shapes
}

/** Describes the chart for screen readers. */
function describePhases({ phases, removedLeader }: Change): string[] {
  const describe = (configuration: string, created: Phase, committed: Phase) => {
    if (phases.has(committed)) return [t('{configuration} is committed', { configuration })]
    return phases.has(created) ? [t('{configuration} is not committed yet', { configuration })] : []
  }
  return [
    ...describe(NAMES.joint, 'jointCreated', 'jointCommitted'),
    ...describe(NAMES.new, 'newCreated', 'newCommitted'),
    ...(removedLeader === undefined
      ? []
      : [t('{server} steps down', { server: formatServerName(removedLeader.server) })]),
  ]
}
