// Draws the practice questions about elections: "does this server grant its vote?" and "which servers can win?". Each
// `try` function is given a random cluster and a situation to exercise. It returns `null` if the cluster does not fit,
// and the caller tries again.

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

/** Whether the log of `server` is at least as up-to-date as that of `other` (§5.4.1). */
const isUpToDate = (server: PracticeServer, other: PracticeServer): boolean =>
  isLogEndUpToDate(getLogEnd(server.log), getLogEnd(other.log))

/** Names how a candidate's log compares with a voter's, or returns `null` if it is not an instructive case. */
function compareLogs(candidate: PracticeServer, voter: PracticeServer): VoteSituation | null {
  const candidateEnd = getLogEnd(candidate.log)
  const voterEnd = getLogEnd(voter.log)
  if (candidateEnd.term < voterEnd.term) return candidateEnd.index > voterEnd.index ? 'longerButOlder' : null
  if (candidateEnd.term > voterEnd.term) return candidateEnd.index < voterEnd.index ? 'shorterButNewer' : null
  if (candidateEnd.index === voterEnd.index) return 'equal'
  return candidateEnd.index > voterEnd.index ? 'longer' : 'shorter'
}

/** Starts an election in `initial`. Returns `null` if the random choices do not lead to `situation`. */
export function tryVoteCase(
  random: RandomSequence,
  initial: PracticeCluster,
  situation: VoteSituation,
): VoteCase | null {
  const candidate = random.pick(listServerIds(initial))
  const otherServers = listServerIds(initial).filter((id) => id !== candidate)
  const voter = random.pick(otherServers)
  const candidateState = getPracticeServer(initial, candidate)
  const voterState = getPracticeServer(initial, voter)
  const electionTerm = term(candidateState.currentTerm + 1)
  let cluster = withServer(initial, candidate, { currentTerm: electionTerm, votedFor: candidate })
  if (situation === 'olderTerm' || situation === 'alreadyVoted' || situation === 'repeatedRequest') {
    // The logs must allow the vote, so that only the term or the earlier vote decides.
    if (!isUpToDate(candidateState, voterState)) return null
    const isEligible = (id: ServerId) => isUpToDate(getPracticeServer(initial, id), voterState)
    // The voter can be the rival itself, in which case it has started an election of its own.
    const rivals = otherServers.filter(isEligible)
    const votedFor = situation === 'repeatedRequest' ? candidate : random.pick(rivals)
    // In `olderTerm`, the candidate's request is the older one: the voter has already moved on to the next term.
    const voterTerm = situation === 'olderTerm' ? term(electionTerm + 1) : electionTerm
    const termAndVote = { currentTerm: voterTerm, votedFor }
    // The server that got the vote is a candidate in that term, so it has voted for itself.
    cluster = withServer(cluster, votedFor, termAndVote)
    cluster = withServer(cluster, voter, termAndVote)
  } else if (compareLogs(candidateState, voterState) !== situation) return null
  return { kind: 'vote', situation, cluster, candidate, voter }
}

const SITUATIONS_WITH_SHORTCUT = ['longestLoses', 'outdatedWins', 'equalLogs', 'serverDown'] as const
const NO_SHORTCUT_WEIGHT = 2 * SITUATIONS_WITH_SHORTCUT.length

/**
 * The situations that questions about election winners are drawn from. A third of the questions can be solved by a
 * shortcut, such as comparing only the logs' last terms. The others, `noShortcut`, need both terms and lengths.
 */
export const WINNERS_SITUATIONS: readonly WinnersSituation[] = [
  ...SITUATIONS_WITH_SHORTCUT,
  ...new Array<WinnersSituation>(NO_SHORTCUT_WEIGHT).fill('noShortcut'),
]

/** Lists the servers that would win if they started the next election. */
export const listWinners = (cluster: PracticeCluster): ServerId[] =>
  predictElectionsFromLogs(cluster).flatMap(({ server, wins }) => (wins ? [server] : []))

/**
 * Asks who can win an election in the `initial` cluster. For `noShortcut`, it generates a suitable cluster instead.
 * Returns `null` if the random choices do not lead to `situation`.
 */
export function tryWinnersCase(
  random: RandomSequence,
  initial: PracticeCluster,
  situation: WinnersSituation,
): WinnersCase | null {
  if (situation === 'noShortcut')
    return { kind: 'winners', situation, cluster: generateClusterWithoutShortcut(random) }
  const down = situation === 'serverDown' ? random.pick(listServerIds(initial)) : null
  const cluster = down === null ? initial : withServer(initial, down, { up: false })
  const winnerIds = listWinners(cluster)
  const winners = winnerIds.map((id) => getPracticeServer(cluster, id))
  const longest = Math.max(...cluster.map(({ log }) => log.length))
  const latestTerm = Math.max(...cluster.map(({ log }) => getLogEnd(log).term))
  // Unless some winner's log ends in an old term, the answer is just a choice among the logs with the latest term.
  const hasOutdatedWinner = winners.some(({ log }) => getLogEnd(log).term < latestTerm)
  const countOlderLogs = (server: PracticeServer) =>
    cluster.filter((other) => !isUpToDate(other, server)).length
  // A winner's own vote and those of the older logs fall short of a majority.
  const needsVoteOfEqualLog = (winner: PracticeServer) => countOlderLogs(winner) + 1 < cluster.length / 2
  const isInstructive = {
    longestLoses: cluster.some((server) => server.log.length === longest && !winners.includes(server)),
    outdatedWins: hasOutdatedWinner && winners.length < cluster.length,
    equalLogs: hasOutdatedWinner && winners.some(needsVoteOfEqualLog),
    // Some running server would have won with the vote of the server that is down.
    serverDown: listWinners(initial).some((id) => id !== down && !winnerIds.includes(id)),
  }
  return isInstructive[situation] ? { kind: 'winners', situation, cluster } : null
}
