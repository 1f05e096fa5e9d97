// Apart from `log.ts`, so that the page can compare logs without loading the code that changes them.

/** The term and index of a log's last entry. Both are 0 for an empty log. */
export interface LogEndPosition {
  readonly term: number
  readonly index: number
}

/**
 * Compares two logs by their ends: the later last term wins, and with equal terms the longer log (§5.4.1). The result
 * is positive if `a` is more up-to-date than `b`, negative if it is less, and 0 if they are equally up-to-date.
 */
export const compareLogEnds = (a: LogEndPosition, b: LogEndPosition): number =>
  a.term - b.term || a.index - b.index
