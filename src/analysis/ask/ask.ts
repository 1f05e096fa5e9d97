import { unreachable } from '#core/base/assert.ts'
import { logIndex, type ServerId } from '#core/base/ids.ts'
import { type EntryPayload, isSamePayload } from '#core/raft/model/commands.ts'
import { type EntryId, entriesBetween } from '#core/raft/model/log.ts'
import { canHaveEffect } from '#core/simulation/interventions/intervention-traits.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { canServerReachQuorum, currentLeader } from '../queries/cluster.ts'
import {
  type CommitObstacle,
  findCommitObstacles,
  isClusterStuckWithoutLeader,
} from '../queries/obstacles.ts'
import { findLeaderHost, getEntryCommitOutcome, logHasEntry, summarizeCluster } from '../queries/world.ts'
import {
  type CommitRecoveryAction,
  type CommitRecoveryPlan,
  findSmallestCommitRecoveryPlan,
} from './commit-recovery.ts'
import { runElectionTrial, tryElection } from './election-trial.ts'
import {
  type ForkedSimulation,
  type ForkedSimulationScript,
  maxElectionTimeoutOrRoundTripMicros,
  type SimulationForkPoint,
} from './forked-simulation.ts'
import { analyzeEntryLoss, type EntryLossAnalysis } from './loss.ts'

/** A question about what can happen next. *Why?* asks the two about an entry, and *Ask* the others. */
export type ClusterQuestion =
  | { readonly kind: 'election'; readonly server: ServerId }
  | { readonly kind: 'loss'; readonly entry: EntryId }
  | { readonly kind: 'commit'; readonly entry: EntryId }
  | { readonly kind: 'progress' }

/** The answer to a `ClusterQuestion`. It has the same `kind` as the question. */
export type ClusterQuestionAnswer =
  ElectionAnswer | EntryLossAnalysis | EntryCommitAnalysis | ClusterProgressAnalysis

/**
 * Answers a question such as "Can this entry be lost?" by simulating what could happen after the saved state `fork`.
 * The experiments run on copies of the simulation.
 */
export function answerClusterQuestion(
  fork: SimulationForkPoint,
  question: ClusterQuestion,
): ClusterQuestionAnswer {
  switch (question.kind) {
    case 'election':
      return simulateElection(fork, question.server)
    case 'loss':
      return analyzeEntryLoss(fork, question.entry)
    case 'commit':
      return analyzeEntryCommit(fork, question.entry)
    case 'progress':
      return analyzeClusterProgress(fork)
    default:
      return unreachable(question)
  }
}

/** Whether a server would win an election started now, with a script that plays the election. */
interface ElectionAnswer {
  readonly kind: 'election'
  readonly wins: boolean
  readonly future: ForkedSimulationScript
}

/** Simulates `server` starting an election from the saved state `fork`, and reports whether it wins. */
export function simulateElection(fork: SimulationForkPoint, server: ServerId): ElectionAnswer {
  const { trial, script } = tryElection(() => fork.createFuture(), server)
  return { kind: 'election', wins: trial.wins, future: script }
}

/** Whether an entry can still be committed. */
interface EntryCommitAnalysis {
  readonly kind: 'commit'
  /** The fewest actions found that get the entry committed. `null` if there are none, or if its index is decided. */
  readonly recoveryPlan: CommitRecoveryPlan<CommitRecoveryAction> | null
}

/** Searches for the fewest actions, such as restarts, that get an uncommitted entry committed. */
export function analyzeEntryCommit(fork: SimulationForkPoint, entry: EntryId): EntryCommitAnalysis {
  if (getEntryCommitOutcome(fork.state, entry) !== 'open') return { kind: 'commit', recoveryPlan: null }
  const elections = fork.state.hosts
    .filter((host) => host.server.role !== 'leader' && logHasEntry(host.server.log, entry))
    .map(({ id }): CommitRecoveryAction => ({ kind: 'Elect', server: id }))
  const extraActions: readonly CommitRecoveryAction[] = [{ kind: 'Command' }, ...elections]
  const recoveryPlan = findSmallestCommitRecoveryPlan(fork, extraActions, (future, actions) =>
    tryToCommitEntry(future, actions, entry),
  )
  return { kind: 'commit', recoveryPlan }
}

/** The key that the experiments' commands write to. */
const PROBE_KEY = 'new'

/** How long an experiment waits for a leader or a commit, in election timeouts or round trips, whichever is longer. */
const TIMEOUTS_TO_WAIT = { forEntry: 4, forNewCommand: 6 }

/**
 * Performs the `Elect` and `Command` actions among `actions`, and returns whether `entry` is then committed. The search
 * has already performed the other actions, such as restarts, in creating `future`.
 */
function tryToCommitEntry(
  future: ForkedSimulation,
  actions: readonly CommitRecoveryAction[],
  entry: EntryId,
): boolean {
  const timeout = TIMEOUTS_TO_WAIT.forEntry * maxElectionTimeoutOrRoundTripMicros(future.world)
  const isDecided = (world: World) => getEntryCommitOutcome(world, entry) !== 'open'
  for (const action of actions)
    if (action.kind === 'Elect' && !runElectionTrial(future, action.server).trial.wins) return false
  if (actions.some(({ kind }) => kind === 'Command')) {
    const hasLeader = ({ hosts }: World) => findLeaderHost(hosts) !== null
    if (!future.runUntil((world) => hasLeader(world) || isDecided(world), timeout)) return false
    const leader = findLeaderHost(future.world.hosts)
    if (leader !== null) future.sendCommand(leader.id, { kind: 'Put', key: PROBE_KEY, value: '1' })
  }
  return future.runUntil(isDecided, timeout) && getEntryCommitOutcome(future.world, entry) === 'committed'
}

/** The answer to "Would a command sent now be committed?" */
export interface ClusterProgressAnalysis {
  readonly kind: 'progress'
  /** True if it is proven that no new command can be committed without an intervention. */
  readonly isProvenStuck: boolean
  /** Whether the simulation, left to itself, halts because a server reaches a state that correct Raft rules out. */
  readonly haltsUnaided: boolean
  /** The present conditions that delay or prevent commits, such as too few running servers. */
  readonly obstacles: readonly CommitObstacle[]
  readonly leader: ServerId | null
  /** The fewest actions, such as restarts, that let a command commit (possibly zero). `null` if the search failed. */
  readonly recoveryPlan: CommitRecoveryPlan | null
  /** How many futures were simulated. */
  readonly futureCount: number
}

/** Tests whether a new command would commit. If not, searches for actions, such as restarts, that let it. */
export function analyzeClusterProgress(fork: SimulationForkPoint): ClusterProgressAnalysis {
  const cluster = summarizeCluster(fork.state)
  const { interventionCount } = fork.state
  const pastScript = fork.setup.script.slice(0, interventionCount)
  const isDisconnected = cluster.servers.every((server) => !canServerReachQuorum(cluster, server))
  // If no server can reach a quorum, nothing can be committed. That is certain only if no action so far could change
  // the voters, because a membership change in progress might still shrink the quorum.
  const hasFixedMembers = pastScript.every(({ act }) => !canHaveEffect(act, 'voters'))
  const probeValue = findUnusedProbeValue(pastScript)
  // One of the search's experiments takes no action at all. Note whether that one halts, rather than simulate it again.
  let haltsUnaided = false
  const recoveryPlan = findSmallestCommitRecoveryPlan(fork, [], (future, actions) => {
    const isCommitted = tryToCommitCommand(future, probeValue)
    const hasFailedInvariant = future.world.halted?.fact.kind === 'Impossible'
    if (actions.length === 0) haltsUnaided = !isCommitted && hasFailedInvariant
    return isCommitted
  })
  return {
    kind: 'progress',
    haltsUnaided,
    isProvenStuck: isClusterStuckWithoutLeader(cluster) || (hasFixedMembers && isDisconnected),
    obstacles: findCommitObstacles(cluster),
    leader: currentLeader(cluster.servers)?.id ?? null,
    recoveryPlan,
    futureCount: fork.forkCount,
  }
}

/** Returns a value that `script` never writes to `PROBE_KEY`, so that no earlier command looks like the test one. */
function findUnusedProbeValue(script: readonly ScriptItem[]): string {
  const usedValues = new Set<string>()
  for (const { act } of script)
    if (act.kind === 'Command' && act.command.kind === 'Put' && act.command.key === PROBE_KEY)
      usedValues.add(act.command.value)
  let candidate = 1
  while (usedValues.has(`${candidate}`)) candidate++
  return `${candidate}`
}

/** The maximum number of successive leaders to which `analyzeClusterProgress` sends a test command. */
const MAX_LEADERS = 4

/** Sends a test command to the leader, and again to each later leader. Returns whether the command is committed. */
function tryToCommitCommand(future: ForkedSimulation, value: string): boolean {
  const { world } = future
  const timeout = TIMEOUTS_TO_WAIT.forNewCommand * maxElectionTimeoutOrRoundTripMicros(world)
  const command = { kind: 'Put', key: PROBE_KEY, value } as const
  const isCommitted = watchCommit(world, command)
  let lastLeaderTerm = 0
  const hasNewLeader = () => (findLeaderHost(world.hosts)?.server.currentTerm ?? 0) > lastLeaderTerm
  const waitForCommitOrNewLeader = () => future.runUntil(() => isCommitted() || hasNewLeader(), timeout)

  let hasTimedOut = !waitForCommitOrNewLeader()
  for (let sentCount = 0; !hasTimedOut && sentCount < MAX_LEADERS; sentCount++) {
    if (isCommitted()) return true
    const leader = findLeaderHost(world.hosts)
    if (leader === null) break
    lastLeaderTerm = leader.server.currentTerm
    future.sendCommand(leader.id, command)
    hasTimedOut = !waitForCommitOrNewLeader()
  }
  return isCommitted()
}

/**
 * Returns a function, to be called after each event, that reports whether `command` has been committed. It
 * matches by payload because the command's index is not known in advance.
 */
function watchCommit({ hosts }: World, command: EntryPayload): () => boolean {
  const lastSeenCommitIndexes = new Map(hosts.map(({ id, server }) => [id, server.commitIndex]))
  let isCommitted = false
  return () => {
    for (const { id, server } of hosts) {
      const firstUnseen = logIndex((lastSeenCommitIndexes.get(id) ?? 0) + 1)
      const newlyCommitted = entriesBetween(server.log, firstUnseen, server.commitIndex)
      isCommitted ||= newlyCommitted.some((entry) => isSamePayload(entry.command, command))
      lastSeenCommitIndexes.set(id, server.commitIndex)
    }
    return isCommitted
  }
}
