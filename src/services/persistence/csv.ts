import { csvFormatRows } from 'd3'

type Cell = string | number | boolean | null | undefined

/**
 * Matches where a spreadsheet would see a formula begin: at the start of the text or after a semicolon, if
 * the next character other than spaces and quotes is `=`, `+`, `-`, `@` or the full-width form of one.
 */
const FORMULA_START = /(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g
/** Makes Excel read the file as UTF-8. */
const BYTE_ORDER_MARK = '\ufeff'

/**
 * Formats rows as a CSV file for spreadsheets. Text can come from someone else's link or file, so text that a
 * spreadsheet would run as a formula gets a leading apostrophe. That includes text after a semicolon, at
 * which some spreadsheets start a new cell.
 */
export function formatCsv(rows: readonly (readonly Cell[])[]): string {
  const cells = rows.map((row) => row.map(formatCell))
  return `${BYTE_ORDER_MARK}${csvFormatRows(cells)}\n`
}

const formatCell = (cell: Cell): string =>
  typeof cell === 'string' ? cell.replace(FORMULA_START, "$1'") : String(cell ?? '')
