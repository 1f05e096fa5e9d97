// The picture of a summary's panel: the servers' logs, drawn with the rows of the lessons' Figure 8.

import { formatPartitionGroups } from '#content/narration/sentence.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { RunSummary, SummaryPanel } from '#narrator/summary/summary.ts'
import {
  buildIndexLabels,
  buildLog,
  CROWN_OR_CROSS_WIDTH_EM,
  crownOrCrossShape,
  describeRow,
  indexBox,
  isLeading,
  type LogGrid,
  nameShape,
  spanBox,
} from '../../pictures/close-up/scene/log-row.ts'
import { type CloseUpScene, combineScenes } from '../../pictures/close-up/scene/scene.ts'
import { type Band, estimateLabelWidth, rightOf, type Size } from '../../pictures/common/geometry.ts'
import { getEntryLook } from '../../pictures/logs/scene/rows.ts'
import {
  fitText,
  pathShape,
  rectShape,
  type Shape,
  snapshotShape,
  textShape,
} from '../../pictures/logs/scene/shapes.ts'
import {
  formatRowName,
  formatVote,
  formatVotesHeader,
  layOutPanel,
  PAUSE_WIDTH_EM,
  type PanelLayout,
  WIDE_LETTER_FACTOR,
} from './panel-layout.ts'
import {
  findEarlierSnapshot,
  groupBySide,
  isNonVoter,
  isOutdatedLeader,
  listNewStretches,
  listVotesOf,
} from './panel-marks.ts'

/** Builds a panel's picture, in which all text has at least `fontSize`. See `layOutPanel` for `maxWidth`. */
export function buildPanelScene(
  panel: SummaryPanel,
  fontSize: number,
  maxWidth = Infinity,
): CloseUpScene & Size {
  const layout = layOutPanel(panel, fontSize, maxWidth)
  const { width, height, rows } = layout
  const walls = layout.walls.map((y) => pathShape('wall', `M0 ${y}H${width}`))
  const sides =
    walls.length === 0
      ? []
      : [t('The network splits: {groups}', { groups: formatPartitionGroups(panel.sides) })]
  const scene = combineScenes(
    { shapes: [...buildHeader(panel, layout), ...walls], description: sides },
    ...rows.map(({ server, band }) => ({
      shapes: buildRow(panel, omitSavedState(server), band, layout),
      description: [describeServer(panel, server)],
    })),
  )
  return { ...scene, width, height }
}

/** Returns the size of a panel's picture in pixels. Without `maxWidth`, that is its natural size. */
export function measurePanel(panel: SummaryPanel, fontSize: number, maxWidth = Infinity): Size {
  const { width, height } = layOutPanel(panel, fontSize, maxWidth)
  return { width, height }
}

/** Only some snapshots would have room for their state, and the others would then seem to have none. */
const omitSavedState = (server: ServerViewModel): ServerViewModel => ({
  ...server,
  snapshot: server.snapshot && { ...server.snapshot, store: [] },
})

/** The least space between two index numbers. */
const INDEX_GAP_EM = 0.3

function buildHeader(
  { election }: SummaryPanel,
  { grid, headerY, votesX, hasShortVotes }: PanelLayout,
): Shape[] {
  const { fontSize } = grid
  const labelPitch = estimateLabelWidth(String(grid.last), fontSize) + INDEX_GAP_EM * fontSize
  const columnsPerLabel = Math.ceil(labelPitch / grid.pitch)
  const indexes = buildIndexLabels(grid, headerY).filter((_, i) => i % columnsPerLabel === 0)
  if (election === null) return indexes
  const anchor = { x: votesX, y: headerY, align: 'left' } as const
  return [
    ...indexes,
    textShape(formatVotesHeader(election.term, hasShortVotes), anchor, { fontSize, style: 'note' }),
  ]
}

function buildRow(panel: SummaryPanel, server: ServerViewModel, band: Band, layout: PanelLayout): Shape[] {
  const { grid, marksX, votesX, hasShortVotes } = layout
  const { fontSize } = grid
  const y = band.y + band.height / 2
  const mark = crownOrCrossShape(server, marksX, band, fontSize)
  const shapes: Shape[] = [
    { ...nameShape(server, formatRowName(panel, server), 0, band, fontSize), leaderTerm: null },
    mark.kind === 'name' && isOutdatedLeader(panel, server) ? { ...mark, style: 'outdated' } : mark,
    ...buildLog(server, grid, band, {
      targets: [],
      hasOpenQuestion: false,
      minFontSize: WIDE_LETTER_FACTOR * fontSize,
    }),
    ...buildLogStart(panel, server, band, layout),
    ...listNewStretches(panel, server.id).map(({ first, last }) => outlineShape(grid, band, first, last)),
  ]
  if (server.state === 'paused') {
    const centerEm = isLeading(server)
      ? CROWN_OR_CROSS_WIDTH_EM + PAUSE_WIDTH_EM / 2
      : CROWN_OR_CROSS_WIDTH_EM / 2
    shapes.push(pauseShape(marksX + centerEm * fontSize, y, fontSize))
  }
  const vote = formatVote(panel, server, hasShortVotes)
  if (vote !== '') {
    const candidates = listVotesOf(panel, server.id)
    const usualStyle = candidates.includes(server.id) ? 'strong' : 'note'
    const style = candidates.length > 1 ? 'loss' : usualStyle
    shapes.push(textShape(vote, { x: votesX, y, align: 'left' }, { fontSize, style }))
  }
  return shapes
}

/** Shows what the ellipsis before the first column would hide: a snapshot, or that the log ends there. */
function buildLogStart(
  panel: SummaryPanel,
  server: ServerViewModel,
  band: Band,
  { grid, snapshotsX }: PanelLayout,
): Shape[] {
  const { first, last, fontSize } = grid
  const shapes: Shape[] = []
  const snapshot = findEarlierSnapshot(panel, server)
  if (snapshot !== null) {
    // The snapshot covers the ellipsis unless that stands for entries too.
    const ellipsis = indexBox(grid, band, first - 1)
    const hidesEntries = snapshot.lastCompactedIndex < Math.min(server.lastIndex, first - 1)
    const right = hidesEntries ? ellipsis.x : rightOf(ellipsis)
    shapes.push(snapshotShape(snapshot, { ...band, x: snapshotsX, width: right - snapshotsX }))
  }
  if (server.lastIndex > 0 && server.lastIndex < first - 1) {
    const { x, width } = spanBox(grid, band, first, last)
    const texts = [t('ends at index {index}', { index: server.lastIndex }), String(server.lastIndex)]
    const style = { fontSize, minFontSize: fontSize, maxWidth: width, style: 'note' } as const
    shapes.push(...fitText(texts, { x, y: band.y + band.height / 2, align: 'left' }, style))
  }
  return shapes
}

const OUTLINE_GAP_PX = 2.75

/** Outlines new entries. In a narrow grid, the outline keeps to the middle of the space between two cells. */
function outlineShape(grid: LogGrid, band: Band, first: number, last: number): Shape {
  const { x, y, width, height } = spanBox(grid, band, first, last)
  const gap = Math.min(OUTLINE_GAP_PX, (grid.pitch - indexBox(grid, band, first).width) / 2)
  return rectShape('focus', {
    x: x - gap,
    y: y - OUTLINE_GAP_PX,
    width: width + 2 * gap,
    height: height + 2 * OUTLINE_GAP_PX,
  })
}

const PAUSE_BARS_EM = { distance: 0.36, height: 0.7 } as const

function pauseShape(x: number, y: number, fontSize: number): Shape {
  const [distance, height] = [PAUSE_BARS_EM.distance * fontSize, PAUSE_BARS_EM.height * fontSize]
  return pathShape('pause', `M${x - distance / 2} ${y - height / 2}v${height}m${distance} 0v${-height}`)
}

const describeServer = (panel: SummaryPanel, server: ServerViewModel): string =>
  joinPhrases(
    describeRow(server, { showsAllCommits: true }),
    isOutdatedLeader(panel, server) && t('leader of an earlier term'),
    isNonVoter(panel, server) && t('not a voter'),
    panel.election !== null && listVotesOf(panel, server.id).length > 0 && formatVote(panel, server, false),
  )

/** Explains the marks that a summary's pictures use. Empty if they have none. */
export const describeLegend = (summary: RunSummary): string => listLegendItems(summary).join(' · ')

export function listLegendItems({ panels }: RunSummary): string[] {
  const hasServer = (test: (panel: SummaryPanel, server: ServerViewModel) => boolean) =>
    panels.some((panel) => panel.servers.some((server) => test(panel, server)))
  const hasLook = (look: string) =>
    hasServer((_, server) => server.entries.some(({ index }) => getEntryLook(server, index) === look))
  return [
    hasServer((_, { entries }) => entries.length > 0) && t('Number in an entry: its term'),
    hasLook('committed') && t('Solid: committed, even if the server does not know'),
    hasLook('stored') && t('Tinted: not committed'),
    hasLook('unwritten') && t('Dotted: not on disk yet'),
    panels.some(({ newEntries }) => newEntries.length > 0) && t('Outlined: new in this part'),
    hasServer((_, { snapshot }) => (snapshot?.lastCompactedIndex ?? 0) > 0) &&
      t('Solid block without a term: snapshot'),
    hasServer((panel, server) => isLeading(server) && !isOutdatedLeader(panel, server)) && t('Crown: leader'),
    hasServer(isOutdatedLeader) && t('Hollow crown: leader of an earlier term'),
    hasServer((_, { state }) => state === 'down') && t('Cross: crashed'),
    hasServer((_, { state }) => state === 'paused') && t('Two bars: paused'),
    hasServer(isNonVoter) && t('Asterisk: not a voter'),
    panels.some((panel) => groupBySide(panel).length > 1) && t('Line between servers: partition'),
  ].filter((item) => item !== false)
}
