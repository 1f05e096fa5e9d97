import { logIndex, type ServerId } from '../../core/base/ids.ts'
import { isSamePayload, type Payload } from '../../core/raft/commands.ts'
import { entriesBetween } from '../../core/raft/log.ts'
import type { World } from '../../core/simulation/world.ts'
import { currentLeader, isLeaderRuledOut, reachesQuorum } from '../queries/cluster.ts'
import { type Obstacle, obstaclesOf } from '../queries/obstacles.ts'
import { clusterOf, leaderOf } from '../queries/world.ts'
import { type Future, type Moment, waitUnitMicros } from './future.ts'
import { type Helped, leastHelp } from './help.ts'

/** Whether a command that a client sends now is committed. */
export interface ProgressAnswer {
  readonly kind: 'progress'
  /** Whether it is proven that no new command is committed unless somebody intervenes. */
  readonly isRuledOut: boolean
  readonly obstacles: readonly Obstacle[]
  readonly leader: ServerId | null
  /** With no help if it goes on by itself; `null` if no future was found in which it goes on. */
  readonly found: Helped | null
  readonly tried: number
}

/** Sends a new command, first to the cluster as it is and then with remedies, until one is committed. */
export function canProgress(moment: Moment): ProgressAnswer {
  const cluster = clusterOf(moment.state)
  const past = moment.setup.script.slice(0, moment.state.scriptDone)
  // A membership change that is still under way could shrink the quorum.
  const hasFixedMembers = past.every(({ act }) => act.kind !== 'ChangeMembers')
  const isDisconnected = cluster.servers.every((server) => !reachesQuorum(cluster, server))
  const values = new Set(
    past.map(({ act }) =>
      act.kind === 'Command' && act.command.kind === 'Put' && act.command.key === KEY
        ? act.command.value
        : null,
    ),
  )
  let unused = 1
  while (values.has(`${unused}`)) unused++
  const found = leastHelp(moment, [], (future) => commitsNew(future, `${unused}`))
  return {
    kind: 'progress',
    isRuledOut: isLeaderRuledOut(cluster) || (hasFixedMembers && isDisconnected),
    obstacles: obstaclesOf(cluster),
    leader: currentLeader(cluster.servers)?.id ?? null,
    found,
    tried: moment.tried,
  }
}

const KEY = 'new'

/** A leader without a majority can be replaced: the command then goes to the next one. */
const MOST_LEADERS = 4

function commitsNew(future: Future, value: string): boolean {
  const { world } = future
  const patience = 6 * waitUnitMicros(world)
  const command = { kind: 'Put', key: KEY, value } as const
  const isCommitted = watchCommit(world, command)
  let term = 0
  const hasNewLeader = () => (leaderOf(world.hosts)?.server.currentTerm ?? 0) > term
  for (let sent = 0; future.until(() => isCommitted() || hasNewLeader(), patience); sent++) {
    const leader = leaderOf(world.hosts)
    if (isCommitted() || leader === null || sent === MOST_LEADERS) break
    term = leader.server.currentTerm
    future.act({ kind: 'Command', server: leader.id, command })
  }
  return isCommitted()
}

/** Returns a check, to call after each event, for this very command: other entries can get ahead of it in the log. */
function watchCommit({ hosts }: World, command: Payload): () => boolean {
  const checked = hosts.map(({ server }) => server.commitIndex)
  let isCommitted = false
  return () => {
    for (const { id, server } of hosts) {
      const fresh = entriesBetween(server.log, logIndex((checked[id - 1] ?? 0) + 1), server.commitIndex)
      isCommitted ||= fresh.some((entry) => isSamePayload(entry.command, command))
      checked[id - 1] = server.commitIndex
    }
    return isCommitted
  }
}
