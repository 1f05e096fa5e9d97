import type { LogBasedElectionResult, LogBoardState } from '#analysis/logs/board.ts'
import { getLogBoardNumbering, getServerLabel } from '#analysis/logs/board.ts'
import { formatCitation } from '#content/narration/paper-sections.ts'
import { t } from '#core/i18n/translate.ts'
import { countTextColumns } from '#ui/components/text-width.ts'
import { escapeXml } from '#ui/images/svg-attributes.ts'
import type { CommitStatus, LogBoardAnalysis } from './model/analyze.ts'
import {
  COMMIT_STATUS_LABELS,
  describeEarlierEntries,
  describeElectionResultFromLogs,
  describeLeaderAndCommitIndex,
  formatVerdict,
  REACHABILITY_VERDICTS,
  withServerLabels,
} from './model/text/answers.ts'
import { explainUnreachableLogs } from './model/text/unreachable.ts'

interface LogDiagramOptions {
  /** Whether to color entries by term. Otherwise the image is black on white. */
  readonly colored: boolean
  /** The analysis with which to annotate the logs, or `null` to draw only the logs. */
  readonly solution: LogBoardAnalysis | null
  /** A base64-encoded WOFF2 font, embedded so that the image looks the same everywhere. */
  readonly font: string
}

/** The colors of terms 1 to 8. They must match the light theme's `--term-N` CSS variables. */
export const LIGHT_THEME_TERM_COLORS = [
  '#0a7694',
  '#b0520a',
  '#6f4bd8',
  '#2e7d32',
  '#c2185b',
  '#7a6200',
  '#3d5a98',
  '#8d3fa0',
] as const
const BLACK = '#111'
const CELL_PX = 40
const ROW_PX = 46
/** The width of a label such as `S1`, and of the space after it for the word "down". */
const LABEL_PX = 28
const STATUS_PX = 48
const TOP_PX = 44
const MARGIN_PX = 20

/** An exported picture of the servers' logs: a standalone SVG document and its size in pixels. */
export interface LogDiagramSvg {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/**
 * Renders the logs as SVG in the style of Raft Figure 7: a row per server, a column per index, terms in the
 * cells.
 */
export function renderLogDiagramSvg(
  board: LogBoardState,
  { colored, solution, font }: LogDiagramOptions,
): LogDiagramSvg {
  const { firstIndex, hidden } = getLogBoardNumbering(board)
  const columns = Math.max(1, ...board.map(({ log }) => log.length - hidden))
  const colorOf = (term: number) =>
    colored ? (LIGHT_THEME_TERM_COLORS[(term - 1) % LIGHT_THEME_TERM_COLORS.length] as string) : BLACK
  const statuses = solution === null || solution.kind === 'impossible' ? null : solution.commitStatuses
  const labelPx = Math.max(LABEL_PX, ...board.map(({ label = '' }) => 11 * countTextColumns(label) + 6))
  const left = MARGIN_PX + labelPx + STATUS_PX
  const describeElection = (election: LogBasedElectionResult) =>
    withServerLabels(formatVerdict(describeElectionResultFromLogs(election, board.length)), board)
  const afterCells = left + columns * CELL_PX + 18
  const rows = board.flatMap(({ log, up }, s) => {
    const y = TOP_PX + s * ROW_PX
    const candidate = solution === null || solution.kind === 'impossible' ? undefined : solution.candidates[s]
    return [
      renderText(MARGIN_PX, y + 25, getServerLabel(board, s + 1), 'font-weight="650"'),
      ...(up ? [] : [renderText(MARGIN_PX + labelPx, y + 25, t('down'), 'font-size="13" fill="#666"')]),
      ...log
        .slice(hidden)
        .map((term, i) =>
          renderCell(left + i * CELL_PX, y, term, colorOf(term), statuses?.[s]?.[hidden + i] ?? null),
        ),
      ...(candidate ? [renderText(afterCells, y + 25, describeElection(candidate), 'font-size="14"')] : []),
    ]
  })
  const below = TOP_PX + board.length * ROW_PX + 12
  const verdictLines = [
    describeLeaderAndCommitIndex(board),
    ...(solution === null ? [] : describeReachability(solution, board)).map((line) =>
      withServerLabels(line, board),
    ),
  ].filter((line) => line !== '')
  const legend = statuses === null ? [] : renderLegend(below)
  const first = below + (statuses === null ? 14 : 44)
  const lines = verdictLines.map((line, i) => renderText(MARGIN_PX, first + i * 22, line, 'font-size="14"'))
  const header = Array.from({ length: columns }, (_, i) =>
    renderText(
      left + i * CELL_PX + CELL_PX / 2,
      TOP_PX - 12,
      `${firstIndex + i}`,
      `font-size="${Math.min(13, Math.floor(60 / `${firstIndex + columns}`.length))}" text-anchor="middle"`,
    ),
  )
  const annotated =
    statuses === null || solution === null || solution.kind === 'impossible' ? [] : solution.candidates
  const width = Math.ceil(
    MARGIN_PX +
      Math.max(
        left + columns * CELL_PX,
        statuses === null ? 0 : 450,
        ...annotated.map((election) => afterCells + estimateTextWidth(describeElection(election))),
        ...verdictLines.map((line) => MARGIN_PX + estimateTextWidth(line)),
      ),
  )
  const height = verdictLines.length === 0 ? below : first + verdictLines.length * 22
  const title = t('Logs of {count, plural, one {# server} other {# servers}}', { count: board.length })
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="WhitewaterSheet, Inter, sans-serif" font-size="17" fill="${BLACK}">`,
    `<title>${escapeXml(title)}</title>`,
    `<style>@font-face{font-family:WhitewaterSheet;src:url(data:font/woff2;base64,${font}) format("woff2");font-weight:400 700}</style>`,
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    ...header,
    ...rows,
    ...legend,
    ...lines,
    '</svg>',
  ].join('\n')
  return { svg, width, height }
}

/** Returns the SVG for a log entry in the look of `EntryGlyph`. One that is possibly committed has a solid corner. */
function renderCell(x: number, y: number, term: number, color: string, status: CommitStatus | null): string {
  const [left, top, size] = [x + 2.5, y + 2.5, CELL_PX - 5]
  const isSolid = status === 'yes'
  const paint = `fill="${color}" fill-opacity="${isSolid ? 1 : 0.14}" stroke="${color}" stroke-width="1.5"`
  const corner = `<path d="M${left} ${top + 18}v-11a7 7 0 0 1 7-7h11z" fill="${color}"/>`
  return [
    `<rect x="${left}" y="${top}" width="${size}" height="${size}" rx="7" ${paint}/>`,
    status === 'maybe' ? corner : '',
    renderText(
      x + CELL_PX / 2,
      y + CELL_PX / 2 + 6,
      `${term}`,
      `text-anchor="middle" font-weight="650" fill="${isSolid ? '#fff' : color}"`,
    ),
  ].join('')
}

function renderLegend(y: number): string[] {
  const item = (x: number, status: CommitStatus) =>
    `<g transform="translate(${x} ${y}) scale(0.45)">${renderCell(0, 0, 0, '#444', status).replace(/<text.*/, '')}</g>` +
    renderText(x + 24, y + 14, COMMIT_STATUS_LABELS[status], 'font-size="13"')
  return [item(MARGIN_PX, 'yes'), item(MARGIN_PX + 166, 'maybe'), item(MARGIN_PX + 326, 'no')]
}

/** Returns one sentence per line. */
function describeReachability(result: LogBoardAnalysis, board: LogBoardState): string[] {
  const verdict = REACHABILITY_VERDICTS[result.kind]
  if (result.kind !== 'impossible') return [verdict, describeEarlierEntries(board)]
  const { sentences, rule } = explainUnreachableLogs(result.why, board)
  return [verdict, ...sentences, formatCitation(rule), describeEarlierEntries(board)]
}

const renderText = (x: number, y: number, text: string, attributes: string): string =>
  `<text x="${x}" y="${y}" ${attributes}>${escapeXml(text)}</text>`

/** Returns a generous estimate of the pixel width of `text` in a 14 px font. */
const estimateTextWidth = (text: string): number => countTextColumns(text) * 7.4
