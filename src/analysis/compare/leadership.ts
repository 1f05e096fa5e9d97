import type { Micros, ServerId, Term } from '../../core/base/ids.ts'
import type { Condition } from '../../core/simulation/columns.ts'
import { currentLeader } from '../queries/cluster.ts'

export interface Reign {
  readonly server: ServerId
  readonly term: number
}

/** Who led a run over a stretch of time. */
export interface Leadership {
  /** Who led at its beginning and at its end: of several, the one of the latest term; `null` if there was none. */
  readonly first: Reign | null
  readonly last: Reign | null
  /** How long there was no leader. */
  readonly without: number
}

/** `conditions` has each change of a server's condition, in the order of time. */
export function leadershipWithin(conditions: readonly Condition[], from: Micros, to: Micros): Leadership {
  const reigns = reignsIn(conditions, to)
  const ends = reigns.slice(1).map(({ at }) => at)
  const without = reigns
    .map(({ at, leader }, i) => (leader === null ? Math.max(0, (ends[i] ?? to) - Math.max(at, from)) : 0))
    .reduce((sum, time) => sum + time, 0)
  return {
    first: reigns.findLast(({ at }) => at < from)?.leader ?? null,
    last: reigns.at(-1)?.leader ?? null,
    without,
  }
}

/** Until when two runs last had the same leader, or both had none; `null` if they never had. */
export function ledAlikeUntil(a: readonly Condition[], b: readonly Condition[], to: Micros): Micros | null {
  const [here, there] = [reignsIn(a, to), reignsIn(b, to)]
  const times = [...here, ...there].map(({ at }) => at).sort((x, y) => y - x)
  let until = to
  for (const time of times) {
    const [one, other] = [here, there].map(
      (reigns) => reigns.findLast(({ at }) => at <= time)?.leader ?? null,
    )
    if (one?.server === other?.server && one?.term === other?.term) return until
    until = time
  }
  return null
}

interface Change {
  readonly at: Micros
  readonly leader: Reign | null
}

/** Who leads from when on. */
function reignsIn(conditions: readonly Condition[], to: Micros): readonly Change[] {
  const latest = new Map<ServerId, Condition>()
  const reigns: { at: Micros; leader: Reign | null }[] = []
  for (const condition of conditions) {
    if (condition.at > to) break
    latest.set(condition.server, condition)
    const leader = leaderIn(latest)
    const before = reigns.at(-1)
    if (before?.at === condition.at) before.leader = leader
    else if (
      before === undefined ||
      before.leader?.term !== leader?.term ||
      before.leader?.server !== leader?.server
    )
      reigns.push({ at: condition.at, leader })
  }
  return reigns
}

function leaderIn(latest: ReadonlyMap<ServerId, Condition>): Reign | null {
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
