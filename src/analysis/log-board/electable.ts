import { type ServerId, serverId } from '../../core/base/ids.ts'
import { getLogEnd, isLogEndUpToDate, type LogBoardState } from './board.ts'

/** The result that a server on the log board would get if it started an election in a new term. */
export interface BoardElectionResult {
  readonly server: ServerId
  readonly up: boolean
  readonly wins: boolean
  /** The other running servers that would vote for it. Those in `newer` refuse because their logs are newer. */
  readonly voters: readonly ServerId[]
  readonly newer: readonly ServerId[]
}

/**
 * Returns, for each server, whether it would win an election now. A candidate needs a majority of all servers
 * (§5.2), and a voter rejects a log that is less up-to-date than its own (§5.4.1).
 */
export function predictBoardElections(board: LogBoardState): readonly BoardElectionResult[] {
  return board.map(({ log, up }, candidate) => {
    const others = board.flatMap((other, s) =>
      other.up && s !== candidate ? [{ id: serverId(s + 1), last: getLogEnd(other.log) }] : [],
    )
    const isVoter = ({ last }: (typeof others)[number]) => isLogEndUpToDate(getLogEnd(log), last)
    const voters = others.filter(isVoter).map(({ id }) => id)
    const newer = others.filter((other) => !isVoter(other)).map(({ id }) => id)
    const wins = up && (voters.length + 1) * 2 > board.length
    return { server: serverId(candidate + 1), up, wins, voters, newer }
  })
}
