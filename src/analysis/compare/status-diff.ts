import type { Micros, ServerId, Term } from '#core/base/ids.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import { currentLeader } from '../queries/cluster.ts'

interface LeaderAndTerm {
  readonly server: ServerId
  readonly term: number
}

/** Who led a run at the start and end of a time interval, and how long it had no leader. */
export interface LeadershipSummary {
  /** The leader at the start of the interval (the one with the highest term), or `null` if there was none. */
  readonly firstLeader: LeaderAndTerm | null
  /** The same at the end of the interval. */
  readonly lastLeader: LeaderAndTerm | null
  readonly leaderlessMicros: number
}

/** Summarizes a run's leadership between `from` and `to`, for *What if*. `statusChanges` must be sorted by time. */
export function summarizeLeadership(
  statusChanges: readonly ServerStatusChange[],
  from: Micros,
  to: Micros,
): LeadershipSummary {
  const leaderChanges = listLeaderChanges(statusChanges, to)
  let leaderlessMicros = 0
  for (const [i, { at, leader }] of leaderChanges.entries()) {
    if (leader !== null) continue
    const start = Math.max(at, from)
    const end = leaderChanges[i + 1]?.at ?? to
    if (end > start) leaderlessMicros += end - start
  }
  return {
    firstLeader: leaderChanges.findLast(({ at }) => at < from)?.leader ?? null,
    lastLeader: leaderChanges.at(-1)?.leader ?? null,
    leaderlessMicros,
  }
}

/**
 * Returns the last time at which two runs had the same leader and term, or `null` if they never did. Two runs
 * without a leader also count as the same.
 * @param to The time at which the comparison ends.
 */
export function findLastLeaderAgreementTime(
  a: readonly ServerStatusChange[],
  b: readonly ServerStatusChange[],
  to: Micros,
): Micros | null {
  const changesA = listLeaderChanges(a, to)
  const changesB = listLeaderChanges(b, to)
  const timesLatestFirst = [...changesA, ...changesB].map(({ at }) => at).sort((x, y) => y - x)
  // Neither leader changes between two of these times. Go back until the runs agree in such an interval.
  let intervalEnd = to
  for (const intervalStart of timesLatestFirst) {
    if (isSameLeader(findLeaderAt(changesA, intervalStart), findLeaderAt(changesB, intervalStart)))
      return intervalEnd
    intervalEnd = intervalStart
  }
  return null
}

const findLeaderAt = (changes: readonly LeaderChange[], time: Micros): LeaderAndTerm | null =>
  changes.findLast(({ at }) => at <= time)?.leader ?? null

const isSameLeader = (a: LeaderAndTerm | null, b: LeaderAndTerm | null): boolean =>
  a?.server === b?.server && a?.term === b?.term

interface LeaderChange {
  readonly at: Micros
  readonly leader: LeaderAndTerm | null
}

/** Returns every change of leader up to the given time, oldest first. */
function listLeaderChanges(
  statusChanges: readonly ServerStatusChange[],
  to: Micros,
): readonly LeaderChange[] {
  const statusByServer = new Map<ServerId, ServerStatusChange>()
  const leaderChanges: { at: Micros; leader: LeaderAndTerm | null }[] = []
  for (const change of statusChanges) {
    if (change.at > to) break
    statusByServer.set(change.server, change)
    const leader = leaderIn(statusByServer)
    const previous = leaderChanges.at(-1)
    // Of several changes at one instant, only the result counts.
    if (previous?.at === change.at) previous.leader = leader
    else if (previous === undefined || !isSameLeader(previous.leader, leader))
      leaderChanges.push({ at: change.at, leader })
  }
  return leaderChanges
}

function leaderIn(statusByServer: ReadonlyMap<ServerId, ServerStatusChange>): LeaderAndTerm | null {
  const leader = currentLeader(
    [...statusByServer.values()].map(({ server, role, state, term }) => ({
      id: server,
      role,
      state,
      currentTerm: term as Term,
    })),
  )
  return leader && { server: leader.id, term: leader.currentTerm }
}
