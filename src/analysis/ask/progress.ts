import { logIndex, type ServerId } from '../../core/base/ids.ts'
import { type EntryPayload, isSamePayload } from '../../core/raft/commands.ts'
import { entriesBetween } from '../../core/raft/log.ts'
import type { World } from '../../core/simulation/world.ts'
import { currentLeader, isLeaderRuledOut, reachesQuorum } from '../queries/cluster.ts'
import { type CommitObstacle, findCommitObstacles } from '../queries/obstacles.ts'
import { findLeaderHost, summarizeCluster } from '../queries/world.ts'
import { baseTimeoutMicros, type ForkPoint, type SimulatedFuture } from './future.ts'
import { findSmallestRemedy, type Remedy } from './help.ts'

/** The answer to "Would a command sent now be committed?" */
export interface ProgressAnswer {
  readonly kind: 'progress'
  /** True if it is proven that no new command can be committed without an intervention. */
  readonly isRuledOut: boolean
  readonly obstacles: readonly CommitObstacle[]
  readonly leader: ServerId | null
  /** The smallest remedy, which has no steps if the cluster commits on its own. `null` if none was found. */
  readonly found: Remedy | null
  readonly tried: number
}

/** Sends a new command, first to the cluster as it is and then with remedies, until one is committed. */
export function analyzeProgress(fork: ForkPoint): ProgressAnswer {
  const cluster = summarizeCluster(fork.state)
  const past = fork.setup.script.slice(0, fork.state.scriptDone)
  // A membership change in progress could shrink the quorum.
  const hasFixedMembers = past.every(({ act }) => act.kind !== 'ChangeMembers')
  const isDisconnected = cluster.servers.every((server) => !reachesQuorum(cluster, server))
  const values = new Set(
    past.map(({ act }) =>
      act.kind === 'Command' && act.command.kind === 'Put' && act.command.key === PROBE_KEY
        ? act.command.value
        : null,
    ),
  )
  let unused = 1
  while (values.has(`${unused}`)) unused++
  const found = findSmallestRemedy(fork, [], (future) => tryToCommitCommand(future, `${unused}`))
  return {
    kind: 'progress',
    isRuledOut: isLeaderRuledOut(cluster) || (hasFixedMembers && isDisconnected),
    obstacles: findCommitObstacles(cluster),
    leader: currentLeader(cluster.servers)?.id ?? null,
    found,
    tried: fork.tried,
  }
}

const PROBE_KEY = 'new'

/** A leader without a quorum may be replaced, so the command is sent to up to this many successive leaders. */
const MAX_LEADERS = 4

function tryToCommitCommand(future: SimulatedFuture, value: string): boolean {
  const { world } = future
  const timeout = 6 * baseTimeoutMicros(world)
  const command = { kind: 'Put', key: PROBE_KEY, value } as const
  const isCommitted = watchCommit(world, command)
  let term = 0
  const hasNewLeader = () => (findLeaderHost(world.hosts)?.server.currentTerm ?? 0) > term
  for (let sent = 0; future.runUntil(() => isCommitted() || hasNewLeader(), timeout); sent++) {
    const leader = findLeaderHost(world.hosts)
    if (isCommitted() || leader === null || sent === MAX_LEADERS) break
    term = leader.server.currentTerm
    future.intervene({ kind: 'Command', server: leader.id, command })
  }
  return isCommitted()
}

/**
 * Returns a function, to be called after each event, that reports whether `command` has been committed. It
 * matches by payload because the command's index is not known in advance.
 */
function watchCommit({ hosts }: World, command: EntryPayload): () => boolean {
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
