import type { Micros, ServerId, Term } from '../../core/base/ids.ts'
import type { ServerStatusChange } from '../../core/simulation/columns.ts'
import { currentLeader } from '../queries/cluster.ts'

export interface LeaderAndTerm {
  readonly server: ServerId
  readonly term: number
}

/** Who led a run over a stretch of time. */
export interface LeadershipSummary {
  /** Who led at its beginning and at its end: of several, the one of the latest term; `null` if there was none. */
  readonly first: LeaderAndTerm | null
  readonly last: LeaderAndTerm | null
  /** How long there was no leader. */
  readonly leaderlessMicros: number
}

/** `conditions` has each change of a server's condition, in the order of time. */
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

/** Until when two runs last had the same leader, or both had none; `null` if they never had. */
export function findLeaderDivergenceTime(
  a: readonly ServerStatusChange[],
  b: readonly ServerStatusChange[],
  to: Micros,
): Micros | null {
  const [changesA, changesB] = [listLeaderChanges(a, to), listLeaderChanges(b, to)]
  const times = [...changesA, ...changesB].map(({ at }) => at).sort((x, y) => y - x)
  let until = to
  for (const time of times) {
    const [one, other] = [changesA, changesB].map(
      (leaderChanges) => leaderChanges.findLast(({ at }) => at <= time)?.leader ?? null,
    )
    if (one?.server === other?.server && one?.term === other?.term) return until
    until = time
  }
  return null
}

interface LeaderChange {
  readonly at: Micros
  readonly leader: LeaderAndTerm | null
}

/** Who leads from when on. */
function listLeaderChanges(
  statusChanges: readonly ServerStatusChange[],
  to: Micros,
): readonly LeaderChange[] {
  const latest = new Map<ServerId, ServerStatusChange>()
  const leaderChanges: { at: Micros; leader: LeaderAndTerm | null }[] = []
  for (const condition of statusChanges) {
    if (condition.at > to) break
    latest.set(condition.server, condition)
    const leader = leaderIn(latest)
    const before = leaderChanges.at(-1)
    if (before?.at === condition.at) before.leader = leader
    else if (
      before === undefined ||
      before.leader?.term !== leader?.term ||
      before.leader?.server !== leader?.server
    )
      leaderChanges.push({ at: condition.at, leader })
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
