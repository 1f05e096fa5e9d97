// Where the parts of a panel's picture go. From left to right, a row has the server's name, its crown or cross, its
// log and its vote. Sizes are in pixels unless their name says ems.

import { max } from 'd3-array'
import { formatNodeList } from '#content/narration/node-list.ts'
import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { SummaryPanel } from '#narrator/summary/summary.ts'
import { formatEntryTerm, formatServerName } from '../../components/format.ts'
import {
  CROWN_OR_CROSS_WIDTH_EM,
  INDEX_ZERO_WIDTH_EM,
  indexBox,
  isLeading,
  type LogGrid,
} from '../../pictures/close-up/scene/log-row.ts'
import { type Band, estimateLabelWidth, type Size } from '../../pictures/common/geometry.ts'
import { formatEntryLabel } from '../../pictures/logs/scene/shapes.ts'
import { findEarlierSnapshot, groupBySide, isNonVoter, listVotesOf } from './panel-marks.ts'

export interface PanelLayout extends Size {
  /** The least `maxWidth` at which the entries keep their commands. */
  readonly minLabeledWidth: number
  readonly grid: LogGrid
  /** The left edge of the crowns and crosses. */
  readonly marksX: number
  /** The left edge of the snapshots that end before the first column. */
  readonly snapshotsX: number
  /** The left edge of the votes. */
  readonly votesX: number
  readonly hasShortVotes: boolean
  /** The middle of the line above the rows. */
  readonly headerY: number
  readonly rows: readonly { readonly server: ServerViewModel; readonly band: Band }[]
  /** The y of each wall between two sides of a partition. */
  readonly walls: readonly number[]
}

/** How much wider than its estimate a short text can be, if it has an arrow or several capitals. */
export const WIDE_LETTER_FACTOR = 1.15
export const PAUSE_WIDTH_EM = 0.9
const WIDTH_EM = {
  /** A longer command is shortened. */
  maxLabel: 5.5,
  /** The place of an ellipsis after the last column. */
  ellipsis: 1,
  /** The most that `indexBox` leaves between two cells. */
  betweenCells: 0.35,
  /** What a column needs besides its term and command, if they are side by side. */
  aroundLabel: 0.6,
  /** Keeps a crown clear of the outline of a new entry. */
  beforeLog: 0.15,
  /** What a snapshot from before the first column needs besides its index. */
  aroundSnapshotIndex: 1.4,
  beforeVotes: 0.4,
} as const
/** The space in a cell that `EntryGlyph` keeps free of text. */
const CELL_PADDING_PX = { narrow: 4, stacked: 5, flat: 12 } as const
const HEIGHT_EM = { header: 1.3, wall: 0.6 } as const
/** How much higher a cell is than its one or two lines of text. */
const EXTRA_HEIGHT_PX = { flat: 10, stacked: 6 } as const
/** It leaves room for the outlines of new entries in both rows. */
const ROW_GAP_PX = 9

/**
 * Lays out a panel. To keep to `maxWidth`, it shortens the votes and narrows the cells, which then put the command
 * below the term, or leave it out. The result is wider only if not even the terms fit.
 */
export function layOutPanel(panel: SummaryPanel, fontSize: number, maxWidth: number): PanelLayout {
  const { servers, columns, election } = panel
  const measureWidest = (texts: readonly string[]) =>
    max(texts, (text) => estimateLabelWidth(text, fontSize)) ?? 0
  const marksX = WIDE_LETTER_FACTOR * measureWidest(servers.map((server) => formatRowName(panel, server)))
  const hasPausedLeader = servers.some((server) => server.state === 'paused' && isLeading(server))
  const gutterEm = CROWN_OR_CROSS_WIDTH_EM + (hasPausedLeader ? PAUSE_WIDTH_EM : 0) + WIDTH_EM.beforeLog
  const snapshotsX = marksX + gutterEm * fontSize
  const snapshotIndex = max(servers, (server) => findEarlierSnapshot(panel, server)?.lastIncludedIndex)
  const snapshotWidth =
    snapshotIndex === undefined
      ? 0
      : measureWidest([String(snapshotIndex)]) + WIDTH_EM.aroundSnapshotIndex * fontSize
  const logX = snapshotsX + snapshotWidth + (columns.first > 1 ? INDEX_ZERO_WIDTH_EM * fontSize : 0)
  const ellipsisWidth = servers.some(({ lastIndex }) => lastIndex > columns.last)
    ? WIDTH_EM.ellipsis * fontSize
    : 0
  const measureVotes = (isShort: boolean) =>
    election === null
      ? 0
      : WIDTH_EM.beforeVotes * fontSize +
        measureWidest([
          formatVotesHeader(election.term, isShort),
          ...servers.map((server) => formatVote(panel, server, isShort)),
        ])

  const columnCount = Math.max(0, columns.last - columns.first + 1)
  const cells = measureCells(panel, fontSize)
  const available = maxWidth - logX - ellipsisWidth
  const hasShortVotes = columnCount * cells.naturalPitch + measureVotes(false) > available
  const votesWidth = measureVotes(hasShortVotes)
  const pitch = clamp((available - votesWidth) / Math.max(1, columnCount), cells.minPitch, cells.naturalPitch)
  const grid = { x: logX, pitch, ...columns, fontSize }
  const logRight = logX + columnCount * pitch + ellipsisWidth

  const headerHeight = columnCount > 0 || election !== null ? HEIGHT_EM.header * fontSize : 0
  return {
    ...stackRows(panel, headerHeight, chooseCellHeight(grid, cells), fontSize),
    width: Math.ceil(logRight + votesWidth - ROUNDING_TOLERANCE_PX),
    minLabeledWidth: Math.ceil(logX + columnCount * cells.stackedPitch + ellipsisWidth + votesWidth),
    grid,
    marksX,
    snapshotsX,
    votesX: logRight + WIDTH_EM.beforeVotes * fontSize,
    hasShortVotes,
    headerY: headerHeight / 2,
  }
}

/** Keeps a panel that fills `maxWidth` exactly from being rounded up beyond it. */
const ROUNDING_TOLERANCE_PX = 0.01

export function formatRowName(panel: SummaryPanel, server: ServerViewModel): string {
  const name = formatServerName(server.id)
  return isNonVoter(panel, server) ? `${name}*` : name
}

export const formatVotesHeader = (term: number, isShort: boolean): string =>
  isShort ? t('votes') : t('votes in term {term}', { term })

/** Returns an empty string for a server that has not voted. */
export function formatVote(panel: SummaryPanel, { id }: ServerViewModel, isShort: boolean): string {
  const candidates = listVotesOf(panel, id)
  if (candidates.length === 0) return ''
  return isShort
    ? `→${candidates.map(formatServerName).join(' ')}`
    : t('voted for {candidate}', { candidate: formatNodeList(candidates) })
}

function measureCells({ servers }: SummaryPanel, fontSize: number) {
  const entries = servers.flatMap((server) => server.entries)
  const termWidth = estimateLabelWidth(formatEntryTerm(max(entries, ({ term }) => term) ?? 1), fontSize)
  const labelWidths = entries.map(({ command }) =>
    Math.min(
      WIDTH_EM.maxLabel * fontSize,
      estimateLabelWidth(formatEntryLabel(command), WIDE_LETTER_FACTOR * fontSize),
    ),
  )
  // Without entries, the columns hold snapshots, whose title needs about as much space as a long command.
  const labelWidth = max(labelWidths) ?? (WIDTH_EM.maxLabel * fontSize) / 2
  return {
    termWidth,
    labelWidths,
    minPitch: termWidth + WIDTH_EM.betweenCells * fontSize + CELL_PADDING_PX.narrow,
    stackedPitch: labelWidth + CELL_PADDING_PX.stacked + WIDTH_EM.betweenCells * fontSize,
    naturalPitch: termWidth + labelWidth + WIDTH_EM.aroundLabel * fontSize + CELL_PADDING_PX.flat,
  }
}

/** A cell has two lines if that makes room for a command which does not fit beside its term. */
function chooseCellHeight(
  grid: LogGrid,
  { termWidth, labelWidths }: ReturnType<typeof measureCells>,
): number {
  const { width } = indexBox(grid, { y: 0, height: 0 }, grid.first)
  const isStacked = labelWidths.some(
    (label) => label + CELL_PADDING_PX.stacked <= width && width < termWidth + label + CELL_PADDING_PX.flat,
  )
  return isStacked ? 2 * grid.fontSize + EXTRA_HEIGHT_PX.stacked : grid.fontSize + EXTRA_HEIGHT_PX.flat
}

function stackRows(panel: SummaryPanel, top: number, cellHeight: number, fontSize: number) {
  const rows: PanelLayout['rows'][number][] = []
  const walls: number[] = []
  let y = top
  for (const side of groupBySide(panel)) {
    if (rows.length > 0) {
      walls.push(y + (HEIGHT_EM.wall * fontSize) / 2)
      y += HEIGHT_EM.wall * fontSize
    }
    for (const server of side) {
      rows.push({ server, band: { y: y + ROW_GAP_PX / 2, height: cellHeight } })
      y += cellHeight + ROW_GAP_PX
    }
  }
  return { rows, walls, height: Math.ceil(y) }
}
