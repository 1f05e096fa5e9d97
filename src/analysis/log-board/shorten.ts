import { type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import { type Board, isUpToDate, lastOf } from './board.ts'
import type { Past, Reign } from './reign.ts'

/**
 * Makes a past easier to play. A search back in time gives followers their entries as late as possible, and each one that
 * is left out has to be cut off. So here they take all of a leader's log as soon as they can. A follower that had the same
 * log as a leader can also lead in its place, so that no server has to be deposed to lead once more.
 */
export function shortened(board: Board, past: Past): Past {
  // Given votes would have to fit as well.
  if (board.some(({ votedFor }) => votedFor !== null)) return past
  let best = past
  for (const { term } of past)
    for (let s = 0; s < board.length; s++) {
      best = inOrder(board, withTaker(best, term, serverId(s + 1))) ?? best
    }
  for (const [i, { leader, takers }] of past.entries()) {
    if (best[i + 1]?.leader !== leader) continue
    for (const { server } of best[i]?.takers ?? takers) {
      const other = inOrder(board, withLeader(best, i, server))
      if (other === null) continue
      best = other
      break
    }
  }
  return best
}

/** The follower takes all that the leader of this term has. Where it takes no more later, it takes nothing then. */
function withTaker(past: Past, term: Term, server: ServerId): Past | null {
  const reign = past.find((one) => one.term === term)
  if (reign === undefined || reign.leader === server) return null
  if (reign.takers.some((taker) => taker.server === server)) return null
  const next = past.find(
    (one) =>
      one.term > term && (one.leader === server || one.takers.some((taker) => taker.server === server)),
  )
  return past.map((one) => {
    if (one === reign) return { ...one, takers: [...one.takers, { server, length: one.to }] }
    if (one !== next) return one
    return {
      ...one,
      takers: one.takers.filter((taker) => taker.server !== server || taker.length !== reign.to),
    }
  })
}

/** A follower that takes all of a leader's log trades places with it. */
function withLeader(past: Past, i: number, server: ServerId): Past | null {
  const reign = past[i] as Reign
  if (past[i + 1]?.leader === server || past[i - 1]?.leader === server) return null
  if (!reign.takers.some((taker) => taker.server === server && taker.length === reign.to)) return null
  const others = reign.takers.filter((taker) => taker.server !== server)
  const takers = [...others, { server: reign.leader, length: reign.to }]
  return past.map((one) => (one === reign ? { ...reign, leader: server, takers } : one))
}

/** The same past with the voters that it has now; `null` if it breaks a rule, or does not end in the logs of the board. */
function inOrder(board: Board, past: Past | null): Past | null {
  if (past === null) return null
  let logs: readonly (readonly Term[])[] = board.map(() => [])
  const checked: Reign[] = []
  for (const reign of past) {
    const { term, leader, from, to, takers } = reign
    const isThere = (id: ServerId) => (board[id - 1]?.currentTerm ?? Infinity) >= term
    const base = logs[leader - 1] as readonly Term[]
    const votes = logs.flatMap((log, s) => (isUpToDate(lastOf(base), lastOf(log)) ? [serverId(s + 1)] : []))
    const voters = votes.filter((id) => id !== leader && isThere(id))
    if (base.length !== from || !isThere(leader) || (voters.length + 1) * 2 <= board.length) return null
    const log = [...base, ...Array.from({ length: to - from }, () => term)]
    const next = [...logs]
    next[leader - 1] = log
    for (const { server, length } of takers) {
      const taken = log.slice(0, length)
      // Entries that a follower has already would erase nothing.
      if (!isThere(server) || isPart(taken, logs[server - 1] as readonly Term[])) return null
      next[server - 1] = taken
    }
    logs = next
    checked.push({ ...reign, voters })
  }
  return logs.every((log, s) => `${log}` === `${board[s]?.log}`) ? checked : null
}

const isPart = (part: readonly Term[], log: readonly Term[]): boolean =>
  part.length <= log.length && part.every((term, i) => term === log[i])
