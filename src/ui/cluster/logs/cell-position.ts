/** Identifies a cell of the logs by server ID and log index. */
export interface LogCellPosition {
  readonly server: number
  readonly index: number
}

/** Returns the DOM ID of a cell, without the prefix of its drawing. */
export const logCellElementId = ({ server, index }: LogCellPosition): string => `log-${server}-${index}`
