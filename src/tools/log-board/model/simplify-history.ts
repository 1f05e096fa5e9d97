// In the history that `history.ts` finds, followers get their entries very late.
//
// Two rewrites are tried greedily, and each is kept only if the history still obeys Raft and ends in the same logs:
// 1. Add a recipient to a term. For the logs `1 2`, `1 2` and `1 2`, the history may have S1 write entry 1 in isolation
//    and send both entries in term 2. Sending entry 1 to everyone in term 1 needs no partition.
// 2. If a server leads twice in a row, let one of its recipients lead the first of the two terms. The server then
//    does not have to be deposed in between.

import { dequal } from 'dequal'
import { commonPrefixLength, getLogEnd, isLogEndUpToDate, type LogBoardState } from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'
import { winsElection } from './votes.ts'

/** Returns a history that produces the same logs but takes fewer partitions and restarts to simulate. */
export function simplifyLeaderHistory(board: LogBoardState, history: LeaderTermHistory): LeaderTermHistory {
  // The rewrites below do not preserve votes.
  if (board.some(({ votedFor }) => votedFor !== null)) return history
  return avoidReelections(board, replicateEarly(board, history))
}

function replicateEarly(board: LogBoardState, history: LeaderTermHistory): LeaderTermHistory {
  let best = history
  for (const { term } of history)
    for (let s = 0; s < board.length; s++) {
      best = revalidate(board, withRecipient(best, term, serverId(s + 1))) ?? best
    }
  return best
}

function avoidReelections(board: LogBoardState, history: LeaderTermHistory): LeaderTermHistory {
  let best = history
  for (const [i, { leader, recipients }] of history.entries()) {
    if (best[i + 1]?.leader !== leader) continue
    for (const { server } of recipients) {
      const swapped = revalidate(board, withLeader(best, i, server))
      if (swapped === null) continue
      best = swapped
      break
    }
  }
  return best
}

/**
 * Returns a copy of the history in which `server` also receives the leader's whole log in `term`. Returns
 * `null` if that server already leads or receives entries then.
 */
function withRecipient(history: LeaderTermHistory, term: Term, server: ServerId): LeaderTermHistory | null {
  const leaderTerm = history.find((current) => current.term === term)
  if (leaderTerm === undefined || takesPartIn(leaderTerm, server)) return null
  const { finalLength } = leaderTerm
  const nextTermWithServer = history.find((current) => current.term > term && takesPartIn(current, server))
  return history.map((current) => {
    if (current === leaderTerm)
      return { ...current, recipients: [...current.recipients, { server, length: finalLength }] }
    if (current !== nextTermWithServer) return current
    // If the server was to receive a log of the same length in this later term, it no longer needs to.
    return {
      ...current,
      recipients: current.recipients.filter(
        (recipient) => recipient.server !== server || recipient.length !== finalLength,
      ),
    }
  })
}

const takesPartIn = ({ leader, recipients }: ReconstructedLeaderTerm, server: ServerId): boolean =>
  leader === server || recipients.some((recipient) => recipient.server === server)

/**
 * Swaps the leader of `history[i]` with the follower `server`. Returns `null` if that follower does not receive the
 * leader's entire log, or would then lead twice in a row itself.
 */
function withLeader(history: LeaderTermHistory, i: number, server: ServerId): LeaderTermHistory | null {
  const leaderTerm = history[i] as ReconstructedLeaderTerm
  const { finalLength } = leaderTerm
  if (history[i + 1]?.leader === server || history[i - 1]?.leader === server) return null
  const receivesEntireLog = leaderTerm.recipients.some(
    (recipient) => recipient.server === server && recipient.length === finalLength,
  )
  if (!receivesEntireLog) return null
  const others = leaderTerm.recipients.filter((recipient) => recipient.server !== server)
  const recipients = [...others, { server: leaderTerm.leader, length: finalLength }]
  return history.map((current) =>
    current === leaderTerm ? { ...leaderTerm, leader: server, recipients } : current,
  )
}

/**
 * Plays `history` forward from empty logs, and returns it with its voters recomputed. Returns `null` if it breaks a
 * Raft rule or its final logs differ from `board`. A rewrite that did not apply passes `null`, and gets it back.
 */
function revalidate(board: LogBoardState, history: LeaderTermHistory | null): LeaderTermHistory | null {
  if (history === null) return null
  let logs: readonly (readonly Term[])[] = board.map(() => [])
  const ids = board.map((_, position) => serverId(position + 1))
  const logOf = (id: ServerId) => logs[id - 1] as readonly Term[]
  const checked: ReconstructedLeaderTerm[] = []
  for (const leaderTerm of history) {
    const { term, leader, lengthAtElection, finalLength, recipients } = leaderTerm
    const reachedTerm = (id: ServerId) => (board[id - 1]?.currentTerm ?? Infinity) >= term
    const logAtElection = logOf(leader)
    const wouldGrantVote = (id: ServerId) => isLogEndUpToDate(getLogEnd(logAtElection), getLogEnd(logOf(id)))
    const voters = ids.filter((id) => id !== leader && reachedTerm(id) && wouldGrantVote(id))
    if (logAtElection.length !== lengthAtElection) return null
    if (!reachedTerm(leader) || !winsElection(voters, board)) return null
    const log = [...logAtElection, ...Array.from({ length: finalLength - lengthAtElection }, () => term)]
    const logsAfterTerm = [...logs]
    logsAfterTerm[leader - 1] = log
    for (const { server, length } of recipients) {
      const received = log.slice(0, length)
      // The history says that the follower's log becomes `received`. A follower that already has those entries keeps
      // its log as it is (§5.3), so the transfer would be either needless or a truncation that Raft never makes.
      const alreadyHasEntries = commonPrefixLength(received, logOf(server)) === received.length
      if (!reachedTerm(server) || alreadyHasEntries) return null
      logsAfterTerm[server - 1] = received
    }
    logs = logsAfterTerm
    checked.push({ ...leaderTerm, voters })
  }
  return logs.every((log, s) => dequal(log, board[s]?.log)) ? checked : null
}
