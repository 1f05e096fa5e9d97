import { logIndex, type ServerId } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/host.ts'
import type { Intervention } from '#core/simulation/script.ts'
import type { World } from '#core/simulation/world.ts'

/** The state against which a challenge's goal is checked after each event. */
export interface ChallengeGoalContext {
  readonly world: World
  /** The servers that have crashed so far. */
  readonly crashed: ReadonlySet<ServerId>
  /** The leaders that saw a higher term and stepped down in the latest event. */
  readonly deposed: readonly ServerId[]
  /** Whether the latest event gave a client a reply that violates linearizability. */
  readonly violatesLinearizability: boolean
}

const HALF_SECOND_MICROS = 500_000

/** Maps each challenge ID to a predicate that is true if the latest event solves it. */
export const CHALLENGE_GOAL_PREDICATES: Readonly<Record<string, (context: ChallengeGoalContext) => boolean>> =
  {
    'elect-s4': ({ world }) => listRunningLeaders(world).some(({ id }) => id === 4),
    'two-leaders-at-once': ({ world }) => listRunningLeaders(world).length > 1,
    'race-ahead': ({ world }) =>
      listRunningLeaders(world).some((leader) =>
        world.hosts.some(({ server }) => server.currentTerm >= leader.currentTerm + 3),
      ),
    'hands-off': ({ world, deposed }) =>
      deposed.some(
        (id) =>
          !world.setup.script.some(({ act }, i) => i < world.scriptDone && actsOnServer(world, act, id)),
      ),
    'stop-all-commits': ({ world, crashed }) =>
      crashed.size === 0 &&
      world.hosts.every(isRunning) &&
      listRunningLeaders(world).length > 0 &&
      world.clients.some(({ open }) =>
        open.some(({ issuedAt }) => world.now - issuedAt >= HALF_SECOND_MICROS),
      ),
    'three-crashes': ({ world, crashed }) => {
      if (crashed.size < 3 || world.clients.some(({ open }) => open.length > 0)) return false
      const operations = world.clients.flatMap(({ done }) => done)
      return (
        operations.length >= 3 &&
        operations.every(({ state }) => state === 'answered') &&
        listRunningLeaders(world).length === 1
      )
    },
    'longer-than-the-leader': ({ world }) => {
      const [leader] = listRunningLeaders(world).sort((a, b) => b.currentTerm - a.currentTerm)
      return (
        leader !== undefined &&
        world.hosts.some(
          (host) =>
            isRunning(host) &&
            host.server.role === 'follower' &&
            host.server.log.length >= leader.log.length + 3,
        )
      )
    },
    'build-figure-8': ({ world }) =>
      listRunningLeaders(world).some((leader) => hasOldEntryOnMajority(world, leader)),
    'read-the-past': ({ violatesLinearizability }) => violatesLinearizability,
  }

/** Whether an intervention names a server, or is a partition that leaves it on its own. */
function actsOnServer({ hosts }: World, act: Intervention, id: ServerId): boolean {
  if (act.kind !== 'Partition') return 'server' in act && act.server === id
  const sideOf = (server: ServerId) => act.groups.findIndex((group) => group.includes(server))
  return hosts.every(({ server }) => server.id === id || sideOf(server.id) !== sideOf(id))
}

const isRunning = ({ up, paused }: Host): boolean => up && !paused

const listRunningLeaders = ({ hosts }: World): Server[] =>
  hosts.filter((host) => isRunning(host) && host.server.role === 'leader').map(({ server }) => server)

/**
 * Whether a majority stores an uncommitted entry from before the leader's term (Raft §5.4.2). By the Log Matching
 * Property, it is enough to check the first uncommitted index.
 */
function hasOldEntryOnMajority(world: World, leader: Server): boolean {
  const index = logIndex(world.committed + 1)
  const storedTerm = (server: Server | undefined) =>
    server !== undefined && index > server.log.base && index <= server.log.length
      ? termAt(server.log, index)
      : null
  const term = storedTerm(leader)
  const latest = leader.configurations.at(-1)
  if (term === null || term >= leader.currentTerm || latest === undefined) return false
  return hasQuorum(latest.configuration, (id) => storedTerm(world.hostOf(id)?.server) === term)
}
