import type { LogBoardAnalysis } from '../../analysis/log-board/answer.ts'
import type { LogBoardState } from '../../analysis/log-board/board.ts'
import type { CommitStatus } from '../../analysis/log-board/committed.ts'
import { describeBoardCandidate, explainUnreachableLogs } from '../../content/narration/board.ts'
import { nameOf, serverId } from '../../core/base/ids.ts'

export interface Look {
  /** Terms have the colours that they have on the page in its light theme; else all is black on white. */
  readonly colored: boolean
  /** `null` for the logs alone. */
  readonly solution: LogBoardAnalysis | null
  /** The page's font as base64, so that the picture looks the same everywhere. */
  readonly font: string
}

/** The page's colours of terms 1 to 8 in its light theme. */
export const INKS = [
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
const CELL = 40
const ROW = 46
const LEFT = 96
const TOP = 44
const EDGE = 20

export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/** Logs drawn as in Figure 7: a row for each server, a column for each index, and the terms in the cells. */
export function pictureOf(board: LogBoardState, { colored, solution, font }: Look): Picture {
  const columns = Math.max(1, ...board.map(({ log }) => log.length))
  const inkOf = (term: number) => (colored ? (INKS[(term - 1) % INKS.length] as string) : BLACK)
  const fates = solution === null || solution.kind === 'impossible' ? null : solution.fates
  const afterCells = LEFT + columns * CELL + 18
  const rows = board.flatMap(({ log, up }, s) => {
    const y = TOP + s * ROW
    const candidate = solution === null || solution.kind === 'impossible' ? undefined : solution.candidates[s]
    return [
      text(EDGE, y + 25, nameOf(serverId(s + 1)), 'font-weight="650"'),
      ...(up ? [] : [text(EDGE + 28, y + 25, 'down', 'font-size="13" fill="#666"')]),
      ...log.map((term, i) => cell(LEFT + i * CELL, y, term, inkOf(term), fates?.[s]?.[i] ?? null)),
      ...(candidate
        ? [text(afterCells, y + 25, describeBoardCandidate(candidate, board.length), 'font-size="14"')]
        : []),
    ]
  })
  const below = TOP + board.length * ROW + 12
  const words = solution === null ? [] : wordsOf(solution)
  const key = fates === null ? [] : keyAt(below)
  const first = below + (fates === null ? 14 : 44)
  const lines = words.map((line, i) => text(EDGE, first + i * 22, line, 'font-size="14"'))
  const header = Array.from({ length: columns }, (_, i) =>
    text(LEFT + i * CELL + CELL / 2, TOP - 12, `${i + 1}`, 'font-size="13" text-anchor="middle"'),
  )
  const told =
    fates === null || solution === null || solution.kind === 'impossible' ? [] : solution.candidates
  const width = Math.ceil(
    EDGE +
      Math.max(
        LEFT + columns * CELL,
        fates === null ? 0 : 440,
        ...told.map((one) => afterCells + widthOf(describeBoardCandidate(one, board.length))),
        ...words.map((line) => EDGE + widthOf(line)),
      ),
  )
  const height = solution === null ? below : first + words.length * 22
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="WhitewaterSheet, Inter, sans-serif" font-size="17" fill="${BLACK}">`,
    `<title>Logs of ${board.length} servers</title>`,
    `<style>@font-face{font-family:WhitewaterSheet;src:url(data:font/woff2;base64,${font}) format("woff2");font-weight:400 700}</style>`,
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    ...header,
    ...rows,
    ...key,
    ...lines,
    '</svg>',
  ].join('\n')
  return { svg, width, height }
}

/** As on the page: certainly committed entries are filled, others by half or not at all. Without a solution all look alike. */
function cell(x: number, y: number, term: number, ink: string, fate: CommitStatus | null): string {
  const box = `x="${x + 1.5}" y="${y + 1.5}" width="${CELL - 3}" height="${CELL - 3}"`
  const [left, top, right, bottom] = [x + 1.5, y + 1.5, x + CELL - 1.5, y + CELL - 1.5]
  const tint = `fill="${ink}" fill-opacity="0.2"`
  const filled = fate === 'maybe' ? `<path d="M${left} ${top}H${right}L${left} ${bottom}Z" ${tint}/>` : ''
  const inside = fate === 'yes' ? tint : 'fill="none"'
  const dashes = fate === 'no' ? ' stroke-dasharray="4 3"' : ''
  return [
    filled,
    `<rect ${box} ${inside} stroke="${ink}" stroke-width="1.5"${dashes}/>`,
    text(x + CELL / 2, y + CELL / 2 + 6, `${term}`, `text-anchor="middle" font-weight="600" fill="${ink}"`),
  ].join('')
}

function keyAt(y: number): string[] {
  const small = (x: number, fate: CommitStatus) =>
    `<g transform="translate(${x} ${y}) scale(0.45)">${cell(0, 0, 0, '#444', fate).replace(/<text.*/, '')}</g>`
  return [
    small(EDGE, 'yes') + text(EDGE + 24, y + 14, 'certainly committed', 'font-size="13"'),
    small(EDGE + 166, 'maybe') + text(EDGE + 190, y + 14, 'may be committed', 'font-size="13"'),
    small(EDGE + 318, 'no') + text(EDGE + 342, y + 14, 'not committed', 'font-size="13"'),
  ]
}

function wordsOf(answer: LogBoardAnalysis): string[] {
  if (answer.kind === 'possible') return ['A correct cluster can get here.']
  if (answer.kind === 'undecided') return ['Whether a correct cluster can get here is not decided.']
  const { text: why, rule } = explainUnreachableLogs(answer.why)
  // A sentence a line.
  return ['A correct cluster cannot get here.', ...why.split(/(?<=\.) /), rule]
}

const text = (x: number, y: number, words: string, more: string): string =>
  `<text x="${x}" y="${y}" ${more}>${words.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`

/** At 14 px, on the safe side. */
const widthOf = (words: string): number => words.length * 7.4
