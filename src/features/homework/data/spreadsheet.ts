// The library's other builds compress in a worker, which the Content Security Policy forbids.
import writeXlsxFile from 'write-excel-file/universal-single-thread'
import type { ClassReport } from './class-report.ts'
import { tabulateGrades } from './report-text.ts'

/** The widest that a column gets, in characters. Longer text wraps. */
const MAX_COLUMN_WIDTH = 40
const COLUMN_PADDING = 2
/** The number format that keeps a cell's contents text, even when it is edited. */
const TEXT_FORMAT = '@'

/** Writes the class's scores as an `.xlsx` file. Unlike in a CSV file, an ID such as `007` stays text there. */
export function writeGradesAsXlsx(report: ClassReport): Promise<Blob> {
  const rows = tabulateGrades(report)
  const columns = rows[0]?.map((_, i) => ({
    width: Math.min(MAX_COLUMN_WIDTH, Math.max(...rows.map((row) => measure(row[i]))) + COLUMN_PADDING),
  }))
  const cells = rows.map((row) =>
    row.map((value) =>
      typeof value === 'string' ? { value, type: String, format: TEXT_FORMAT, wrap: true } : value,
    ),
  )
  return writeXlsxFile(cells, { ...(columns && { columns }), stickyRowsCount: 1 }).toBlob()
}

/** A Chinese character is as wide as two others. */
const measure = (value: unknown): number => `${value ?? ''}`.replace(/\p{Script=Han}/gu, '  ').length
