/** Identifies a cell in the grid of logs: its row by the server's ID, and its column by the log index. */
export interface LogCellPosition {
  readonly server: number
  readonly index: number
}

/** The column of the servers' names, which comes before the first log index. */
export const NAME_COLUMN = 0

/** Returns the DOM ID of a cell. Callers put a prefix before it, because a page can show more than one grid. */
export const logCellElementId = ({ server, index }: LogCellPosition): string => `log-${server}-${index}`
