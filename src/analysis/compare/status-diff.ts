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
  readonly first: LeaderAndTerm | null
  readonly last: LeaderAndTerm | null
  readonly leaderlessMicros: number
}

/** Summarizes a run's leadership between `from` and `to`. `statusChanges` must be sorted by time. */
export function summarizeLeadership(
  statusChanges: readonly ServerStatusChange[],
  from: Micros,
  to: Micros,
): LeadershipSummary {
  const leaderChanges = listLeaderChanges(statusChanges, to)
  const ends = leaderChanges.slice(1).map(({ at }) => at)
  const leaderlessMicros = leaderChanges
    .map(({ at, leader }, i) => (leader === null ? Math.max(0, (ends[i] ?? to) - Math.max(at, from)) : 0))
    .reduce((sum, time) => sum + time, 0)
  return {
    first: leaderChanges.findLast(({ at }) => at < from)?.leader ?? null,
    last: leaderChanges.at(-1)?.leader ?? null,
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
  const [changesA, changesB] = [listLeaderChanges(a, to), listLeaderChanges(b, to)]
  const times = [...changesA, ...changesB].map(({ at }) => at).sort((x, y) => y - x)
  let until = to
  for (const time of times) {
    const [leaderA, leaderB] = [changesA, changesB].map(
      (leaderChanges) => leaderChanges.findLast(({ at }) => at <= time)?.leader ?? null,
    )
    if (leaderA?.server === leaderB?.server && leaderA?.term === leaderB?.term) return until
    until = time
  }
  return null
}

interface LeaderChange {
  readonly at: Micros
  readonly leader: LeaderAndTerm | null
}

/** Returns every change of leader up to the given time, oldest first. */
function listLeaderChanges(
  statusChanges: readonly ServerStatusChange[],
  to: Micros,
): readonly LeaderChange[] {
  const latest = new Map<ServerId, ServerStatusChange>()
  const leaderChanges: { at: Micros; leader: LeaderAndTerm | null }[] = []
  for (const change of statusChanges) {
    if (change.at > to) break
    latest.set(change.server, change)
    const leader = leaderIn(latest)
    const before = leaderChanges.at(-1)
    if (before?.at === change.at) before.leader = leader
    else if (
      before === undefined ||
      before.leader?.term !== leader?.term ||
      before.leader?.server !== leader?.server
    )
      leaderChanges.push({ at: change.at, leader })
  }
  return leaderChanges
}

function leaderIn(latest: ReadonlyMap<ServerId, ServerStatusChange>): LeaderAndTerm | null {
  const leader = currentLeader(
    [...latest.values()].map(({ server, role, state, term }) => ({
      id: server,
      role,
      state,
      currentTerm: term as Term,
    })),
  )
  return leader && { server: leader.id, term: leader.currentTerm }
}
