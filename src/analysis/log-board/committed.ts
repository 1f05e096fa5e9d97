import type { Board } from './board.ts'
import { findPast, MOST_PROVEN, sharedLength } from './past.ts'

/** Whether an entry was committed in every correct history that ends in these logs, in some, or in none. */
export type Fate = 'yes' | 'maybe' | 'no'

/** A search that finds nothing proves nothing in a large cluster; its fate is `null` then. */
type Found = Fate | null

/**
 * The fate of each entry of each log, for logs that a correct cluster can reach. A committed entry stays on a majority,
 * so only what is on one now can have been committed.
 */
export function fatesOf(board: Board): readonly (readonly Found[])[] {
  const common = onMajority(board)
  const fates = fatesOn(board, common)
  return board.map(({ log }) => {
    const shared = sharedLength(log, common.log)
    return log.map((_, i) => (i < shared ? (fates[i] as Found) : 'no'))
  })
}

/** The longest part of a log that a majority has. */
interface Common {
  readonly server: number
  readonly log: Board[number]['log']
}

function onMajority(board: Board): Common {
  let best: Common = { server: 0, log: [] }
  for (const [server, { log }] of board.entries()) {
    const shared = board.map((other) => sharedLength(log, other.log)).sort((a, b) => b - a)
    const length = shared[Math.floor(board.length / 2)] as number
    if (length > best.log.length) best = { server, log: log.slice(0, length) }
  }
  return best
}

function fatesOn(board: Board, { server, log }: Common): Found[] {
  const fates: Found[] = []
  const isExact = board.length <= MOST_PROVEN
  // An entry is committed with any later one.
  let can = false
  for (let length = log.length; length > 0; length--) {
    const place = { server, length }
    can ||= findPast(board, { committed: place }) !== null
    const cannotBut = can && findPast(board, { uncommitted: place }) === null
    if (can && !cannotBut) fates[length - 1] = 'maybe'
    else fates[length - 1] = isExact ? (can ? 'yes' : 'no') : null
  }
  return fates
}
