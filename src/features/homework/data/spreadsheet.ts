// The library's other builds compress in a worker, which the Content Security Policy forbids.
import writeXlsxFile, { type Cell } from 'write-excel-file/universal-single-thread'
import type { ClassReport } from './class-report.ts'
import { tabulateGrades } from './report-text.ts'

/** The widest column that Excel allows, in characters. */
const MAX_COLUMN_WIDTH = 255
const COLUMN_PADDING = 2
/** The number format that keeps a cell's contents text, even when it is edited. */
const TEXT_FORMAT = '@'

/** Writes the class's scores as an `.xlsx` file. Unlike in a CSV file, an ID such as `007` stays text there. */
export function writeGradesAsXlsx(report: ClassReport): Promise<Blob> {
  const rows = tabulateGrades(report)
  const columns = rows[0]?.map((_, i) => ({
    width: Math.min(MAX_COLUMN_WIDTH, Math.max(...rows.map((row) => measure(row[i]))) + COLUMN_PADDING),
  }))
  const cells = rows.map((row) => row.map(toCell))
  return writeXlsxFile(cells, { ...(columns && { columns }), stickyRowsCount: 1 }).toBlob()
}

/** Numbers are aligned like text, so that they stand below their headings. */
function toCell(value: string | number | null): Cell {
  if (typeof value === 'string') return { value, type: String, format: TEXT_FORMAT }
  return value === null ? null : { value, align: 'left' }
}

/** A Chinese character is as wide as two others. */
const measure = (value: unknown): number => `${value ?? ''}`.replace(/\p{Script=Han}/gu, '  ').length
