import type { Micros } from '../../base/ids.ts'
import { leadershipWithin, ledAlikeUntil } from '../../compare/leadership.ts'
import { isRunningLeader, runningLeaders } from '../../queries/cluster.ts'
import type { Fact } from '../../simulation/facts.ts'
import { PROPERTY_WORDS } from '../../words/safety/safety.ts'
import { type Apart, type Outcome, outcomeWords } from '../../words/what-if.ts'
import type { Frame, ServerFrame } from '../../worker/protocol.ts'
import type { Run } from '../run/run.ts'

/** What became of a run since it parted from another, in one or two sentences. */
export function outcomeOf(run: Run, other: Run, parted: Micros | undefined): readonly [string, string] {
  const [here, there] = [run.state.getState().frame, other.state.getState().frame]
  const now = Math.floor(run.player.now) as Micros
  const isParted = parted !== undefined && parted <= now
  // What is told begins where one of them lost the leader that both had.
  const alike = ledAlikeUntil(run.records.conditions, other.records.conditions, now)
  const from = isParted ? (alike ?? parted) : now
  const leadership = leadershipWithin(run.records.conditions, from, now)
  const { first, last } = leadership
  const deposed =
    first === null || first.server === last?.server ? undefined : here?.servers[first.server - 1]
  return outcomeWords({
    ...leadership,
    parted: isParted,
    why: first === null ? null : lossOf(run, first.server, from, now),
    unaware: last !== null && deposed !== undefined && isRunningLeader(deposed),
    committed: [here?.committed ?? 0, there?.committed ?? 0],
    ...(here === null || there === null ? ALIKE : serversApart(here, there)),
    broken: (here?.safety.broken ?? []).map((id) => PROPERTY_WORDS[id].name),
  })
}

const ALIKE = { deposed: null, term: null, state: null, log: null }

/** The servers that differ most: in their terms, in whether they are up, and in the length of their logs. */
function serversApart(here: Frame, there: Frame): Pick<Outcome, keyof typeof ALIKE> {
  const { servers } = here
  const missing = there.servers[servers.length]
  const other = servers.find(({ id, state }) => state !== there.servers[id - 1]?.state)
  const followers = servers.filter(({ role }) => role !== 'leader')
  return {
    deposed: deposedApart(here, there),
    term: furthestApart(followers, there, ({ currentTerm }) => currentTerm),
    state:
      missing !== undefined
        ? { server: missing.id, is: 'missing' }
        : other === undefined
          ? null
          : { server: other.id, is: other.state },
    log: furthestApart(servers, there, ({ lastIndex }) => lastIndex),
  }
}

/** Where both runs have the same leader, an older one may have heard of it in one of them only. */
function deposedApart(here: Frame, there: Frame): Outcome['deposed'] {
  const [[latest, old], [other, older]] = [runningLeaders(here.servers), runningLeaders(there.servers)]
  if (latest?.id !== other?.id || latest?.currentTerm !== other?.currentTerm || old?.id === older?.id)
    return null
  if (old !== undefined) return { server: old.id, knows: false }
  const it = older && here.servers[older.id - 1]
  return it?.state === 'up' ? { server: it.id, knows: true } : null
}

function furthestApart(
  servers: readonly ServerFrame[],
  { servers: others }: Frame,
  of: (server: ServerFrame) => number,
): Apart | null {
  const all = servers.map((one) => ({ server: one.id, here: of(one), there: of(others[one.id - 1] ?? one) }))
  const distance = ({ here, there }: Apart) => Math.abs(here - there)
  const found = all.toSorted((a, b) => distance(b) - distance(a))[0]
  return found === undefined || distance(found) === 0 ? null : found
}

/** How a server lost its leadership, if it did. */
function lossOf({ records }: Run, server: number, from: number, to: number): Fact | null {
  const found = records.facts.find(({ at, fact }) => {
    if (at < from || at > to || !('server' in fact) || fact.server !== server) return false
    if (fact.kind === 'TermAdopted') return fact.role === 'leader'
    return fact.kind === 'SteppedDown' || fact.kind === 'ServerCrashed' || fact.kind === 'ServerPaused'
  })
  return found?.fact ?? null
}
