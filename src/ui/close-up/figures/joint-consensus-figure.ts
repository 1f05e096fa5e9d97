// Figure 11: the configurations of a membership change over time, and the majorities that a decision needs (§6).

import { sum } from 'd3-array'
import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { quorumSize } from '#core/bugs/bugs.ts'
import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isSameConfiguration, isSameServerSet } from '#core/raft/model/configuration.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { fitText, tallyShape, textShape } from '../../cluster/logs/scene/shapes.ts'
import type { EventTime } from '../../cluster/logs/scene/timing.ts'
import { type Box, centerOf, clamp, lerp, rightOf, type Size } from '../../cluster/scene/geometry.ts'
import { measureTally } from '../../cluster/scene/TallyGlyph.tsx'
import { formatServerName } from '../../components/format.ts'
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

const WIDTH_EM = 38
const MIN_WIDTH_EM = 28
/** A set of servers: the height of its title and of its tally, its padding, and the gap to the other set. */
const SET_EM = { line: 1.5, padding: 0.2, gap: 1 } as const
/** The heights of the figure's bands. The rows of the chart and the sets of servers grow if there is room. */
const BAND_EM = { title: 1.5, row: 1.45, axis: 1.5, set: 5.9 } as const
const MAX_STRETCH = 1.5
const NAME_WIDTH_EM = 5.2

/** The stages of a change in order, each with its share of the chart. The figure is not to scale. */
const STAGE_WIDTHS = { old: 3, jointCreated: 2, jointCommitted: 0.7, newCreated: 2, newCommitted: 3 } as const
type Stage = keyof typeof STAGE_WIDTHS
const STAGES = Object.keys(STAGE_WIDTHS) as Stage[]

/** The latest membership change, as far as it has come in the log of `source`. */
interface Change {
  readonly source: ServerViewModel
  readonly old: readonly ServerId[]
  /** `null` if no change has begun. It is known before any entry is appended, while new servers catch up. */
  readonly next: readonly ServerId[] | null
  /** The stages that have been reached, with the event that began each if it is on record. */
  readonly stages: ReadonlyMap<Stage, EventTime | undefined>
  /** The leader that stepped down because C_new leaves it out. */
  readonly removedLeader: (EventTime & { readonly server: ServerId }) | undefined
}

function findChange(moment: PlaybackMoment): Change | null {
  const { servers, committed } = moment.frame
  const source = findServerWithCurrentMembership(servers)
  if (source === null) return null
  const { members, leaderState } = source
  const appends = listFacts(moment, ['ConfigurationAppended'])
  const append = appends.findLast(
    ({ fact }) => fact.index === members.index && isSameConfiguration(fact.configuration, members),
  )
  const findCommit = (record: typeof append) =>
    record &&
    listFacts(moment, ['Committed'], record.event).find(({ fact }) => fact.last >= record.fact.index)
  const stages = new Map<Stage, EventTime | undefined>([['old', undefined]])
  const isCommitted = members.index <= committed
  if (members.next !== null) {
    stages.set('jointCreated', append)
    if (isCommitted) stages.set('jointCommitted', findCommit(append))
    return { source, old: members.voters, next: members.next, stages, removedLeader: undefined }
  }
  const target = leaderState?.change?.target ?? null
  const was = append?.fact.was
  if (
    append === undefined ||
    was === undefined ||
    isSameServerSet(was.voters, members.voters) ||
    target !== null
  )
    return { source, old: members.voters, next: target, stages, removedLeader: undefined }
  if (was.next !== null) {
    const joint = appends.findLast(
      ({ event, fact }) => event <= append.event && isSameConfiguration(fact.configuration, was),
    )
    stages.set('jointCreated', joint).set('jointCommitted', findCommit(joint))
  }
  stages.set('newCreated', append)
  if (isCommitted) stages.set('newCommitted', findCommit(append))
  const stepDown = listFacts(moment, ['SteppedDown'], append.event).find(
    ({ fact }) => fact.why.kind === 'Removed',
  )
  const removedLeader = stepDown && { ...stepDown, server: stepDown.fact.server }
  return { source, old: was.voters, next: members.voters, stages, removedLeader }
}

/** Returns the least size of Figure 11 in ems, at which either set has room for all the servers. */
export function measureJointConsensusFigure({ moment, width, minFontSize }: FigureOptions): Size {
  const setWidth = (Math.max(MIN_WIDTH_EM, width / minFontSize) - 2 * MARGIN_EM - SET_EM.gap) / 2
  const discs = measureDiscRows(moment.frame.servers.length, setWidth - 2 * SET_EM.padding)
  const stretch = (discs + 2 * (SET_EM.line + SET_EM.padding)) / BAND_EM.set
  return {
    width: MIN_WIDTH_EM,
    height: MARGIN_EM + BAND_EM.title + BAND_EM.axis + stretch * (3 * BAND_EM.row + BAND_EM.set),
  }
}

/** Builds Figure 11 for the latest membership change. A single-server change has no joint configuration. */
export function buildJointConsensusFigure(options: FigureOptions): FigureScene {
  const change = findChange(options.moment)
  if (change === null) return { shapes: [], description: [] }
  const [fixedEm, stretchedEm] = [BAND_EM.title + BAND_EM.axis, 3 * BAND_EM.row + BAND_EM.set]
  const fontSize = fitFontSize(options, WIDTH_EM, fixedEm + stretchedEm)
  const margin = MARGIN_EM * fontSize
  const stretch = clamp(((options.height - margin) / fontSize - fixedEm) / stretchedEm, 0, MAX_STRETCH)
  const chart = {
    x: margin,
    y: (options.height - (fixedEm + stretch * stretchedEm) * fontSize) / 2,
    width: options.width - 2 * margin,
    height: (BAND_EM.title + 3 * stretch * BAND_EM.row) * fontSize,
  }
  const area = {
    ...chart,
    y: chart.y + chart.height + BAND_EM.axis * fontSize,
    height: stretch * BAND_EM.set * fontSize,
  }
  return combineScenes(
    { shapes: buildChart(options, change, chart, fontSize), description: describeStages(change) },
    buildSets(options, change, area, fontSize),
  )
}

/** The chart's scales. Its right edge is now. */
interface Chart {
  readonly area: Box
  readonly fontSize: number
  /** The font size of everything but the configurations' names. */
  readonly small: number
  readonly minFontSize: number
  /** How far a stage has appeared, from 0 to 1. */
  appearanceOf(stage: Stage): number
  /** Where a stage starts. One that has not been reached starts at the right edge. */
  xOf(stage: Stage): number
  /** The middle of a row, counted from the bottom. */
  yOf(row: number): number
}

function layOutChart(options: FigureOptions, { stages }: Change, area: Box, fontSize: number): Chart {
  const { minFontSize } = options
  const appearanceOf = (stage: Stage) => (stages.has(stage) ? progressOf(options, stages.get(stage)) : 0)
  const sumWidths = (some: readonly Stage[]) =>
    sum(some, (stage) => appearanceOf(stage) * STAGE_WIDTHS[stage])
  const shareBefore = (stage: Stage) => sumWidths(STAGES.slice(0, STAGES.indexOf(stage))) / sumWidths(STAGES)
  const pitch = (area.height - BAND_EM.title * fontSize) / 3
  return {
    area,
    fontSize,
    small: smallFontSize(options, fontSize),
    minFontSize,
    appearanceOf,
    xOf: (stage) => lerp(area.x + NAME_WIDTH_EM * fontSize, rightOf(area), shareBefore(stage)),
    yOf: (row) => area.y + area.height - (row + 0.5) * pitch,
  }
}

/** Builds the configurations over time, and the periods in which one of them can decide alone. */
function buildChart(options: FigureOptions, change: Change, area: Box, fontSize: number): FigureShape[] {
  const { stages, removedLeader } = change
  const chart = layOutChart(options, change, area, fontSize)
  const { xOf, appearanceOf, small } = chart
  const hasJoint = stages.has('jointCreated')
  const newRow = hasJoint ? 2 : 1
  const [left, right] = [xOf('old'), rightOf(area)]
  const [oldEnd, newStart] = [xOf(hasJoint ? 'jointCommitted' : 'newCommitted'), xOf('newCreated')]
  const newPeriod = buildPeriod(chart, NAMES.new, [newStart, right], [Math.max(oldEnd, newStart), right])
  const stepDown = removedLeader === undefined ? [] : buildStepDown(chart, removedLeader.server, newRow)
  const axisY = area.y + area.height + 0.45 * BAND_EM.axis * fontSize
  return [
    ...buildPeriod(chart, NAMES.old, [left, oldEnd], [left, Math.min(oldEnd, newStart)]),
    ...fade(newPeriod, appearanceOf('newCreated')),
    ...buildLine(chart, NAMES.old, 0, ['old', 'old'], oldEnd),
    ...buildLine(chart, NAMES.joint, 1, ['jointCreated', 'jointCommitted'], xOf('newCommitted')),
    ...buildLine(chart, NAMES.new, newRow, ['newCreated', 'newCommitted'], right),
    ...fade(stepDown, progressOf(options, removedLeader)),
    ...buildTimeAxis({ x: left, y: axisY }, right, small),
  ]
}

/** Builds a configuration's name and its line up to `end`, which is dashed until its entry is committed. */
function buildLine(
  { area, fontSize, small, appearanceOf, xOf, yOf }: Chart,
  name: string,
  row: number,
  [created, committed]: readonly [Stage, Stage],
  end: number,
): FigureShape[] {
  const y = yOf(row)
  const segment = (from: number, to: number, isDashed: boolean) => {
    const points = [from, to].map((x) => ({ x, y }))
    return to > from
      ? [lineShape(points, 0.22 * fontSize, { style: 'strong', hasHead: false, isDashed })]
      : []
  }
  const anchor = { x: xOf(created) - 0.4 * small, y, align: 'right' } as const
  const note = textShape(t('not committed'), anchor, { fontSize: small, style: 'note' })
  const shapes = [
    textShape(name, { x: area.x, y, align: 'left' }, { fontSize, style: 'strong', hasSubscript: true }),
    ...segment(xOf(created), xOf(committed), true),
    ...segment(xOf(committed), end, false),
    ...fade([note], 1 - appearanceOf(committed)),
  ]
  return fade(shapes, appearanceOf(created))
}

type Span = readonly [from: number, to: number]

/** Shades the time in which a configuration can decide alone. Its title keeps to the part that it does not share. */
function buildPeriod(
  chart: Chart,
  configuration: string,
  [start, end]: Span,
  [from, to]: Span,
): FigureShape[] {
  const { area, fontSize, small, minFontSize } = chart
  const texts = [
    t('{configuration} can decide alone', { configuration }),
    t('{configuration} alone', { configuration }),
  ]
  const anchor = { x: (from + to) / 2, y: area.y + 0.55 * BAND_EM.title * fontSize }
  return [
    panelShape('band', { ...area, x: start, width: end - start }),
    ...fitText(texts, anchor, {
      fontSize: small,
      minFontSize,
      maxWidth: to - from,
      style: 'note',
      hasSubscript: true,
    }),
  ]
}

/** Points at the moment at which C_new, in `row`, is committed and a leader outside it steps down. */
function buildStepDown(
  { area, fontSize, small, xOf, yOf }: Chart,
  server: ServerId,
  row: number,
): FigureShape[] {
  // It keeps clear of the end of the line below.
  const x = xOf('newCommitted') + 0.4 * small
  const points = [yOf(0) + 0.5 * small, yOf(row) + 0.3 * fontSize].map((y) => ({ x, y }))
  const left = x + 0.3 * small
  const lines = wrapText(
    t('{server} steps down', { server: formatServerName(server) }),
    small,
    rightOf(area) - left,
  )

  return [
    lineShape(points, 0.1 * fontSize, { style: 'strong' }),
    ...stackText(lines, { x: left, y: yOf(0), align: 'left' }, { fontSize: small, style: 'strong' }, 'up'),
  ]
}

/** Builds the old and the new set of servers side by side. */
function buildSets(options: FigureOptions, change: Change, area: Box, fontSize: number): FigureScene {
  const { old, next, stages } = change
  const gap = SET_EM.gap * fontSize
  const half = { ...area, width: (area.width - gap) / 2 }
  const [isJoint, isNew] = [stages.has('jointCreated'), stages.has('newCreated')]
  const catchUp = listFacts(options.moment, ['CatchUpStarted']).at(-1)
  const arrival =
    next === null ? 0 : progressOf(options, catchUp ?? stages.get(isJoint ? 'jointCreated' : 'newCreated'))
  const oldBox = { ...half, x: lerp(centerOf(area).x - half.width / 2, area.x, arrival) }
  const parts = [
    buildSet(options, change, { name: NAMES.old, ids: old, isNeeded: !isNew, box: oldBox, fontSize }),
  ]
  if (next !== null) {
    const box = { ...half, x: rightOf(half) + gap }
    const isNeeded = isJoint || isNew
    const set = buildSet(options, change, { name: NAMES.new, ids: next, isNeeded, box, fontSize })
    parts.push({ ...set, shapes: fade(set.shapes, 2 * arrival - 1) })
  }
  return combineScenes(...parts)
}

interface ServerSet {
  readonly name: string
  readonly ids: readonly ServerId[]
  /** Whether a decision needs a majority of it now. */
  readonly isNeeded: boolean
  readonly box: Box
  readonly fontSize: number
}

/** Builds a set of servers. If its majority is needed, a tally counts its copies of the last entry. */
function buildSet(
  options: FigureOptions,
  { source }: Change,
  { name, ids, isNeeded, box, fontSize }: ServerSet,
): FigureScene {
  const { minFontSize } = options
  const { servers, settings } = options.moment.frame
  const members = servers.filter(({ id }) => ids.includes(id))
  const small = smallFontSize(options, fontSize)
  const line = SET_EM.line * fontSize
  const needed = quorumSize(ids, settings)
  const idleTitle =
    name === NAMES.old
      ? t('{configuration}: no longer needed', { configuration: name })
      : t('{configuration}: not needed yet', { configuration: name })
  const title = isNeeded
    ? t('{configuration}: {needed} of {size} needed', { configuration: name, needed, size: ids.length })
    : idleTitle
  const { x } = centerOf(box)
  const area = {
    x: box.x + SET_EM.padding * fontSize,
    y: box.y + line,
    width: box.width - 2 * SET_EM.padding * fontSize,
    height: box.height - 2 * line,
  }
  const spots = packDiscs(members.length, area, {
    minRadius: MIN_RADIUS_EM * minFontSize,
    maxRadius: 1.4 * fontSize,
    hasCrowns: true,
  })
  const shapes: FigureShape[] = [
    panelShape(isNeeded ? 'group' : 'absent', box),
    ...fitText(
      [title, name],
      { x, y: box.y + 0.6 * line },
      {
        fontSize,
        minFontSize,
        maxWidth: area.width,
        style: isNeeded ? 'strong' : 'note',
        hasSubscript: true,
      },
    ),
    ...members.map((server, i) => serverShape(options, server, spots[i] as Spot)),
  ]
  const names = formatList(ids.map(formatServerName))
  const { lastIndex: index, lastTerm: term } = source
  if (!isNeeded || index === 0) return { shapes, description: [joinPhrases(title, names)] }
  const granted = members.filter(
    (server) =>
      server.lastIndex >= index &&
      (server.entries.find((entry) => entry.index === index)?.term ?? server.lastTerm) === term,
  ).length
  const tally = { voters: ids.length, granted, refused: 0, needed, term: colorTermOf(options, term) }
  const values = { count: granted, index: displayIndex(index) }
  const count = t('{count, plural, one {# copy} other {# copies}} of entry {index}', values)
  const size = measureTally(tally, fontSize)
  const y = box.y + box.height - 0.58 * line
  const [words] = fitText(
    [count],
    { x, y, align: 'left' },
    { fontSize: small, minFontSize, maxWidth: area.width - size.width - small, style: 'note' },
  )
  const left = x - (size.width + (words === undefined ? 0 : words.box.width + small / 2)) / 2
  shapes.push(tallyShape(tally, { x: left, y, align: 'left' }, fontSize))
  if (words !== undefined) shapes.push({ ...words, box: { ...words.box, x: left + size.width + small / 2 } })
  return { shapes, description: [joinPhrases(title, names, count)] }
}

function describeStages({ stages, removedLeader }: Change): string[] {
  const describe = (configuration: string, created: Stage, committed: Stage) => {
    if (stages.has(committed)) return [t('{configuration} is committed', { configuration })]
    return stages.has(created) ? [t('{configuration} is not committed yet', { configuration })] : []
  }
  return [
    ...describe(NAMES.joint, 'jointCreated', 'jointCommitted'),
    ...describe(NAMES.new, 'newCreated', 'newCommitted'),
    ...(removedLeader === undefined
      ? []
      : [t('{server} steps down', { server: formatServerName(removedLeader.server) })]),
  ]
}
