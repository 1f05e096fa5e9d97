import type { ServerId, Term } from '../../core/base/ids.ts'
import { hasBrokenRaftAssumptions } from '../../core/simulation/rules-broken.ts'
import type { World } from '../../core/simulation/world.ts'
import {
  clusterConfiguration,
  countQuorum,
  getCommitKnowledge,
  type QuorumCount,
} from '../queries/cluster.ts'
import { findServersStoringEntry, getEntryOutcome, type LogEntryRef, logHasEntry } from '../queries/entry.ts'
import { type CommitObstacle, findCommitObstacles } from '../queries/obstacles.ts'
import { findLeaderHost, summarizeCluster } from '../queries/world.ts'
import { baseTimeoutMicros, type ForkPoint, type SimulatedFuture } from './future.ts'
import { findSmallestRemedy, type Remedy, type RemedyStep } from './help.ts'

/** The answer to "What must happen before this entry is committed?" */
export interface CommitAnswer {
  readonly kind: 'commit'
  readonly entry: LogEntryRef
  readonly fate: 'committed' | 'replaced' | 'open'
  /** True if no Raft rule has been broken so far in this run. */
  readonly rulesIntact: boolean
  /** The running servers whose commitIndex has reached the entry's index. */
  readonly knownBy: readonly ServerId[]
  /** How many members have the entry on disk. */
  readonly stored: QuorumCount
  /** The total number of servers, including non-members. */
  readonly servers: number
  readonly obstacles: readonly CommitObstacle[]
  readonly leader: { readonly id: ServerId; readonly term: Term; readonly hasIt: boolean } | null
  /** The smallest remedy that commits the entry, or `null` if none was found. */
  readonly found: Remedy | null
  readonly tried: number
}

export function findCommitConditions(fork: ForkPoint, entry: LogEntryRef): CommitAnswer {
  const { setup, state } = fork
  const { hosts } = state
  const fate = getEntryOutcome(state, entry)
  const leader = findLeaderHost(hosts)
  const cluster = summarizeCluster(state)
  const holders = findServersStoringEntry(hosts, entry)
  const elections = hosts
    .filter((host) => host.server.role !== 'leader' && logHasEntry(host.server.log, entry))
    .map(({ id }): RemedyStep => ({ kind: 'Elect', server: id }))
  const extraSteps: readonly RemedyStep[] = [{ kind: 'Command' }, ...elections]
  const found =
    fate === 'open'
      ? findSmallestRemedy(fork, extraSteps, (future, help) => tryToCommitEntry(future, help, entry))
      : null
  return {
    kind: 'commit',
    entry,
    fate,
    rulesIntact: !hasBrokenRaftAssumptions({ setup, scriptDone: state.scriptDone }),
    knownBy: getCommitKnowledge(cluster, entry.index).knownBy,
    stored: countQuorum(clusterConfiguration(cluster.servers), state.settings, (id) => holders.includes(id)),
    servers: hosts.length,
    obstacles: findCommitObstacles(cluster),
    leader: leader && {
      id: leader.id,
      term: leader.server.currentTerm,
      hasIt: logHasEntry(leader.server.log, entry),
    },
    found,
    tried: fork.tried,
  }
}

function tryToCommitEntry(future: SimulatedFuture, help: readonly RemedyStep[], entry: LogEntryRef): boolean {
  const timeout = 4 * baseTimeoutMicros(future.world)
  const isDecided = (world: World) => getEntryOutcome(world, entry) !== 'open'
  for (const step of help) if (step.kind === 'Elect' && !future.elect(step.server)) return false
  if (help.some(({ kind }) => kind === 'Command')) {
    const leads = ({ hosts }: World) => findLeaderHost(hosts) !== null
    if (!future.runUntil((world) => leads(world) || isDecided(world), timeout)) return false
    const leader = findLeaderHost(future.world.hosts)
    if (leader !== null)
      future.intervene({
        kind: 'Command',
        server: leader.id,
        command: { kind: 'Put', key: 'new', value: '1' },
      })
  }
  return future.runUntil(isDecided, timeout) && getEntryOutcome(future.world, entry) === 'committed'
}
