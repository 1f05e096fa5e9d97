import { memo } from 'react'
import { logOffsetStyle } from './places.ts'
import { OVERSCAN_COLUMNS } from './sizes.ts'

interface IndexHeaderProps {
  readonly first: number
  readonly columns: number
  readonly column: number
  readonly last: number
}

/** The header row of log indexes. */
export const IndexHeader = memo(function Indexes({ first, columns, column, last }: IndexHeaderProps) {
  const from = Math.max(1, first - OVERSCAN_COLUMNS)
  const to = Math.min(last, first + columns + OVERSCAN_COLUMNS)
  return (
    <tr className="logs-indexes" aria-rowindex={1}>
      {Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i).map((index) => (
        <th
          key={index}
          className="logs-index"
          scope="col"
          aria-colindex={index}
          style={logOffsetStyle((index - 1) * column)}
        >
          {index}
        </th>
      ))}
    </tr>
  )
})
