import type { LogBoardState } from './board.ts'
import { commonPrefixLength, findBoardHistory, MAX_SERVERS_FOR_EXACT_SEARCH } from './past.ts'

/**
 * Whether an entry is committed in all (`yes`), some (`maybe`) or none (`no`) of the histories that lead to a
 * board.
 */
export type CommitStatus = 'yes' | 'maybe' | 'no'

/** `null` when the cluster is too large for a failed search to prove anything. */
type StatusOrUnknown = CommitStatus | null

/**
 * Returns the commit status of every entry on a reachable board, by server and then by log position. A
 * committed entry stays on a majority, so only the prefix that a majority shares needs to be searched.
 */
export function computeCommitStatuses(board: LogBoardState): readonly (readonly StatusOrUnknown[])[] {
  const common = findMajorityPrefix(board)
  const statuses = statusesOfPrefix(board, common)
  return board.map(({ log }) => {
    const shared = commonPrefixLength(log, common.log)
    return log.map((_, i) => (i < shared ? (statuses[i] as StatusOrUnknown) : 'no'))
  })
}

/** The longest log prefix stored on a majority, and the 0-based index of a server that has it. */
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
  // Committing an entry also commits all earlier ones.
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
