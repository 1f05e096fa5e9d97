import type { LogBoardState } from './board.ts'
import { commonPrefixLength, findBoardHistory, MAX_SERVERS_FOR_EXACT_SEARCH } from './past.ts'

/** Whether an entry was committed in every correct history that ends in these logs, in some, or in none. */
export type CommitStatus = 'yes' | 'maybe' | 'no'

/** A search that finds nothing proves nothing in a large cluster; its fate is `null` then. */
type StatusOrUnknown = CommitStatus | null

/**
 * The fate of each entry of each log, for logs that a correct cluster can reach. A committed entry stays on a majority,
 * so only what is on one now can have been committed.
 */
export function computeCommitStatuses(board: LogBoardState): readonly (readonly StatusOrUnknown[])[] {
  const common = findMajorityPrefix(board)
  const statuses = statusesOfPrefix(board, common)
  return board.map(({ log }) => {
    const shared = commonPrefixLength(log, common.log)
    return log.map((_, i) => (i < shared ? (statuses[i] as StatusOrUnknown) : 'no'))
  })
}

/** The longest part of a log that a majority has. */
interface MajorityPrefix {
  readonly server: number
  readonly log: LogBoardState[number]['log']
}

function findMajorityPrefix(board: LogBoardState): MajorityPrefix {
  let best: MajorityPrefix = { server: 0, log: [] }
  for (const [server, { log }] of board.entries()) {
    const shared = board.map((other) => commonPrefixLength(log, other.log)).sort((a, b) => b - a)
    const length = shared[Math.floor(board.length / 2)] as number
    if (length > best.log.length) best = { server, log: log.slice(0, length) }
  }
  return best
}

function statusesOfPrefix(board: LogBoardState, { server, log }: MajorityPrefix): StatusOrUnknown[] {
  const statuses: StatusOrUnknown[] = []
  const isExact = board.length <= MAX_SERVERS_FOR_EXACT_SEARCH
  // An entry is committed with any later one.
  let mayBeCommitted = false
  for (let length = log.length; length > 0; length--) {
    const entry = { server, length }
    mayBeCommitted ||= findBoardHistory(board, { committed: entry }) !== null
    const mustBeCommitted = mayBeCommitted && findBoardHistory(board, { uncommitted: entry }) === null
    if (mayBeCommitted && !mustBeCommitted) statuses[length - 1] = 'maybe'
    else statuses[length - 1] = isExact ? (mayBeCommitted ? 'yes' : 'no') : null
  }
  return statuses
}
