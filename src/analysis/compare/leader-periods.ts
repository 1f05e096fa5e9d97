import type { Micros, ServerId, Term } from '#core/base/ids.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import { currentLeader } from '../queries/cluster.ts'

/** A server as the leader of one term. */
export interface Leader {
  readonly server: ServerId
  readonly term: number
}

/** A stretch of a run with one leader, or with none. It lasts until the next one begins. */
export interface LeaderPeriod {
  /** The running leader with the highest term. */
  readonly leader: Leader | null
  readonly from: Micros
  /** False if it may have begun before `from`, because a long run keeps only its recent records. */
  readonly isStartKnown: boolean
}

/** Divides a run into periods by who leads, oldest first. `statusChanges` must be in event order. */
export function listLeaderPeriods(statusChanges: readonly ServerStatusChange[]): readonly LeaderPeriod[] {
  const statusByServer = new Map<ServerId, ServerStatusChange>()
  let periods: LeaderPeriod[] = []
  let hasSeenChange = false
  for (const status of statusChanges) {
    hasSeenChange ||= statusByServer.has(status.server)
    statusByServer.set(status.server, status)
    const leader = findLeader([...statusByServer.values()])
    // The records open with a status for each server, and say nothing about the time before the last of those.
    if (!hasSeenChange) periods = [{ leader, from: status.at, isStartKnown: status.at === 0 }]
    else if (!isSameLeader(periods.at(-1)?.leader ?? null, leader))
      periods.push({ leader, from: status.at, isStartKnown: true })
  }
  return periods
}

/** Whether the server and the term are both the same, or there is no leader in either case. */
export const isSameLeader = (a: Leader | null, b: Leader | null): boolean =>
  a?.server === b?.server && a?.term === b?.term

function findLeader(statuses: readonly ServerStatusChange[]): Leader | null {
  const leader = currentLeader(
    statuses.map(({ server, role, state, term }) => ({ id: server, role, state, currentTerm: term as Term })),
  )
  return leader && { server: leader.id, term: leader.currentTerm }
}
