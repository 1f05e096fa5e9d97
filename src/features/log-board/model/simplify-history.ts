import { commonPrefixLength, getLogEnd, isLogEndUpToDate, type LogBoardState } from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'
import { winsElection } from './votes.ts'

/**
 * Returns a history that produces the same logs but takes fewer interventions to replay. Entries are
 * replicated as early as possible, which saves partitions. Where possible, no server leads twice in a row.
 */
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
  if (leaderTerm === undefined || leaderTerm.leader === server) return null
  if (leaderTerm.recipients.some((recipient) => recipient.server === server)) return null
  const next = history.find(
    (current) =>
      current.term > term &&
      (current.leader === server || current.recipients.some((recipient) => recipient.server === server)),
  )
  return history.map((current) => {
    if (current === leaderTerm)
      return { ...current, recipients: [...current.recipients, { server, length: current.to }] }
    if (current !== next) return current
    return {
      ...current,
      recipients: current.recipients.filter(
        (recipient) => recipient.server !== server || recipient.length !== leaderTerm.to,
      ),
    }
  })
}

/** Swaps the leader of `history[i]` with a follower that receives its entire log. */
function withLeader(history: LeaderTermHistory, i: number, server: ServerId): LeaderTermHistory | null {
  const leaderTerm = history[i] as ReconstructedLeaderTerm
  if (history[i + 1]?.leader === server || history[i - 1]?.leader === server) return null
  if (
    !leaderTerm.recipients.some(
      (recipient) => recipient.server === server && recipient.length === leaderTerm.to,
    )
  )
    return null
  const others = leaderTerm.recipients.filter((recipient) => recipient.server !== server)
  const recipients = [...others, { server: leaderTerm.leader, length: leaderTerm.to }]
  return history.map((current) =>
    current === leaderTerm ? { ...leaderTerm, leader: server, recipients } : current,
  )
}

/**
 * Returns `history` with its voters recomputed, or `null` if it breaks a Raft rule or its final logs differ
 * from `board`.
 */
function revalidate(board: LogBoardState, history: LeaderTermHistory | null): LeaderTermHistory | null {
  if (history === null) return null
  let logs: readonly (readonly Term[])[] = board.map(() => [])
  const checked: ReconstructedLeaderTerm[] = []
  for (const leaderTerm of history) {
    const { term, leader, from, to, recipients } = leaderTerm
    const reachedTerm = (id: ServerId) => (board[id - 1]?.currentTerm ?? Infinity) >= term
    const logAtElection = logs[leader - 1] as readonly Term[]
    const noMoreUpToDate = logs.flatMap((log, s) =>
      isLogEndUpToDate(getLogEnd(logAtElection), getLogEnd(log)) ? [serverId(s + 1)] : [],
    )
    const voters = noMoreUpToDate.filter((id) => id !== leader && reachedTerm(id))
    if (logAtElection.length !== from || !reachedTerm(leader) || !winsElection(voters, board)) return null
    const log = [...logAtElection, ...Array.from({ length: to - from }, () => term)]
    const next = [...logs]
    next[leader - 1] = log
    for (const { server, length } of recipients) {
      const received = log.slice(0, length)
      // Entries that the follower already has would not truncate its log.
      const hasThem = commonPrefixLength(received, logs[server - 1] as readonly Term[]) === received.length
      if (!reachedTerm(server) || hasThem) return null
      next[server - 1] = received
    }
    logs = next
    checked.push({ ...leaderTerm, voters })
  }
  return logs.every((log, s) => `${log}` === `${board[s]?.log}`) ? checked : null
}
