import { type ServerId, serverId } from '../../core/base/ids.ts'
import { getLogEnd, isLogEndUpToDate, type LogBoardState } from './board.ts'

/** How a server would fare if it started an election now, in a term without votes so far. */
export interface BoardElectionResult {
  readonly server: ServerId
  readonly up: boolean
  readonly wins: boolean
  /** The other servers that are up: those that would vote for it, and those that refuse, as their logs are newer. */
  readonly voters: readonly ServerId[]
  readonly newer: readonly ServerId[]
}

/** §5.2, §5.4.1: a candidate needs a majority of all servers, and a server votes for no log older than its own. */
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
