import { type ServerId, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { getLogEnd, isLogEndUpToDate, predictElectionsFromLogs } from '../logs/board.ts'
import {
  getPracticeServer,
  type PracticeCluster,
  type PracticeServer,
  type VoteCase,
  type VoteSituation,
  type WinnersCase,
  type WinnersSituation,
} from './cases.ts'
import { listServerIds, withServer } from './clusters.ts'
import { generateClusterWithoutShortcut } from './shortcuts.ts'

const GRANTED: readonly VoteSituation[] = ['repeatedRequest', 'equal', 'longer', 'shorterButNewer']
const REFUSED: readonly VoteSituation[] = ['olderTerm', 'alreadyVoted', 'longerButOlder', 'shorter']

/** The situations that vote questions are drawn from. Half of them grant the vote. */
export const VOTE_SITUATIONS = [...GRANTED, ...REFUSED]

const isUpToDate = (server: PracticeServer, other: PracticeServer): boolean =>
  isLogEndUpToDate(getLogEnd(server.log), getLogEnd(other.log))

/** Names how a candidate's log compares with a voter's, or returns `null` if it is not an instructive case. */
function compareLogs(candidate: PracticeServer, voter: PracticeServer): VoteSituation | null {
  const [own, other] = [getLogEnd(candidate.log), getLogEnd(voter.log)]
  if (own.term < other.term) return own.index > other.index ? 'longerButOlder' : null
  if (own.term > other.term) return own.index < other.index ? 'shorterButNewer' : null
  if (own.index === other.index) return 'equal'
  return own.index > other.index ? 'longer' : 'shorter'
}

/** Starts an election in `before`. Returns `null` if the random choices do not lead to `situation`. */
export function tryVoteCase(
  random: RandomSequence,
  before: PracticeCluster,
  situation: VoteSituation,
): VoteCase | null {
  const candidate = random.pick(listServerIds(before))
  const voter = random.pick(listServerIds(before, candidate))
  const [asking, asked] = [getPracticeServer(before, candidate), getPracticeServer(before, voter)]
  const next = term(asking.currentTerm + 1)
  let cluster = withServer(before, candidate, { currentTerm: next, votedFor: candidate })
  if (situation === 'olderTerm' || situation === 'alreadyVoted' || situation === 'repeatedRequest') {
    // The logs must allow the vote, so that only the term or the earlier vote decides.
    if (!isUpToDate(asking, asked)) return null
    const isEligible = (id: ServerId) => isUpToDate(getPracticeServer(before, id), asked)
    const rivals = listServerIds(before, candidate).filter(isEligible)
    const votedFor = situation === 'repeatedRequest' ? candidate : random.pick(rivals)
    const vote = { currentTerm: situation === 'olderTerm' ? term(next + 1) : next, votedFor }
    cluster = withServer(withServer(cluster, votedFor, vote), voter, vote)
  } else if (compareLogs(asking, asked) !== situation) return null
  return { kind: 'vote', situation, cluster, candidate, voter }
}

const CLASSIC_WINNERS_SITUATIONS = ['longestLoses', 'outdatedWins', 'equalLogs', 'serverDown'] as const

/**
 * The situations that questions about election winners are drawn from. Each classic case yields to some
 * shortcut, so they make up only a third of the questions.
 */
export const WINNERS_SITUATIONS: readonly WinnersSituation[] = [
  ...CLASSIC_WINNERS_SITUATIONS,
  ...new Array<WinnersSituation>(8).fill('noShortcut'),
]

/** Lists the servers that would win if they started the next election. */
export const listWinners = (cluster: PracticeCluster): ServerId[] =>
  predictElectionsFromLogs(cluster).flatMap(({ server, wins }) => (wins ? [server] : []))

/**
 * Asks who can win in `before`, or for `noShortcut` in a cluster of its own. Returns `null` if the random choices do
 * not lead to `situation`.
 */
export function tryWinnersCase(
  random: RandomSequence,
  before: PracticeCluster,
  situation: WinnersSituation,
): WinnersCase | null {
  if (situation === 'noShortcut')
    return { kind: 'winners', situation, cluster: generateClusterWithoutShortcut(random) }
  const down = situation === 'serverDown' ? random.pick(listServerIds(before)) : null
  const cluster = down === null ? before : withServer(before, down, { up: false })
  const solution = listWinners(cluster)
  const winners = solution.map((id) => getPracticeServer(cluster, id))
  const longest = Math.max(...cluster.map(({ log }) => log.length))
  const latestTerm = Math.max(...cluster.map(({ log }) => getLogEnd(log).term))
  const hasOutdatedWinner = winners.some(({ log }) => getLogEnd(log).term < latestTerm)
  const countOlderLogs = (server: PracticeServer) =>
    cluster.filter((other) => !isUpToDate(other, server)).length
  const isInstructive = {
    longestLoses: cluster.some((server) => server.log.length === longest && !winners.includes(server)),
    outdatedWins: hasOutdatedWinner && winners.length < cluster.length,
    // Some winner needs the vote of a server whose log equals its own.
    equalLogs:
      hasOutdatedWinner && winners.some((winner) => (countOlderLogs(winner) + 1) * 2 < cluster.length),
    // Some running server would have won with the vote of the server that is down.
    serverDown: listWinners(before).some((id) => id !== down && !solution.includes(id)),
  }
  return isInstructive[situation] ? { kind: 'winners', situation, cluster } : null
}
