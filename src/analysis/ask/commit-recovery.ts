import type { Micros, ServerId } from '#core/base/ids.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { type ClusterSummary, countVotersTowardQuorum, currentLeader, isQuorum } from '../queries/cluster.ts'
import { summarizeCluster } from '../queries/world.ts'
import type { ForkedSimulation, ForkedSimulationScript, SimulationForkPoint } from './forked-simulation.ts'

/** One action that may help a stalled cluster commit, such as restarting a server or healing the network. */
export type CommitRecoveryStep =
  | { readonly kind: 'Restart'; readonly server: ServerId }
  | { readonly kind: 'Resume'; readonly server: ServerId }
  | { readonly kind: 'Heal' }
  | { readonly kind: 'Crash'; readonly server: ServerId }
  /** The server crashes and restarts immediately, which ends its leadership. */
  | { readonly kind: 'Reboot'; readonly server: ServerId }
  /** The server wins an election. */
  | { readonly kind: 'Elect'; readonly server: ServerId }
  /** A client sends a new command. */
  | { readonly kind: 'Command' }

/**
 * The fewest actions found, such as restarts, that let a stalled cluster commit, and a script that
 * demonstrates them. A smaller set may exist.
 */
export interface CommitRecoveryPlan {
  readonly steps: readonly CommitRecoveryStep[]
  /** Other sets of actions, of the same size as `steps`, that also lead to a commit. */
  readonly alternatives: readonly (readonly CommitRecoveryStep[])[]
  readonly future: ForkedSimulationScript
  /** How long it takes to commit an entry with this plan, in simulated time. */
  readonly timeToCommit: Micros
}

/** The maximum number of action sets that `findSmallestCommitRecoveryPlan` simulates. */
const MAX_FUTURES = 60
const MAX_ALTERNATIVES = 2

/**
 * Searches for the fewest actions, such as restarts, that get the cluster to commit. Returns `null` if it
 * finds none.
 * @param extraSteps Actions to try besides restarting, resuming, healing and crashing the leader.
 * @param succeeds Tests one set of actions. It must perform any `Elect` and `Command` steps itself.
 */
export function findSmallestCommitRecoveryPlan(
  fork: SimulationForkPoint,
  extraSteps: readonly CommitRecoveryStep[],
  succeeds: (future: ForkedSimulation, steps: readonly CommitRecoveryStep[]) => boolean,
): CommitRecoveryPlan | null {
  const { hosts } = fork.state
  const triedBefore = fork.forkCount
  const alternatives: (readonly CommitRecoveryStep[])[] = []
  let smallest: Omit<CommitRecoveryPlan, 'alternatives'> | null = null
  const cluster = summarizeCluster(fork.state)
  const leader = currentLeader(cluster.servers)
  const depose =
    leader === null ? [] : (['Crash', 'Reboot'] as const).map((kind) => ({ kind, server: leader.id }))
  for (const steps of subsets<CommitRecoveryStep>([
    ...recoverySteps(fork, hosts),
    ...extraSteps,
    ...depose,
  ])) {
    if (
      smallest !== null &&
      (steps.length > smallest.steps.length || alternatives.length === MAX_ALTERNATIVES)
    )
      break
    if (fork.isBudgetExhausted || fork.forkCount - triedBefore >= MAX_FUTURES) break
    if (steps.length > 0 && !isWorthTrying(cluster, steps)) continue
    const future = fork.createFuture()
    for (const step of steps) {
      if (step.kind === 'Reboot') {
        future.intervene({ kind: 'Crash', server: step.server })
        future.intervene({ kind: 'Restart', server: step.server })
      } else if (step.kind !== 'Command' && step.kind !== 'Elect') future.intervene(step)
    }
    if (!succeeds(future, steps)) continue
    if (smallest !== null) {
      alternatives.push(steps)
      continue
    }
    const script = future.toScript()
    smallest = { steps, future: script, timeToCommit: (script.until - fork.at) as Micros }
  }
  return smallest && { ...smallest, alternatives }
}

function recoverySteps(fork: SimulationForkPoint, hosts: readonly Host[]): CommitRecoveryStep[] {
  const { network } = fork.state
  const cut = hosts.some((a) => hosts.some((b) => network.isCut(a.id, b.id)))
  return [
    ...(cut ? [{ kind: 'Heal' } as const] : []),
    ...hosts.filter(({ paused }) => paused).map(({ id }) => ({ kind: 'Resume', server: id }) as const),
    ...hosts.filter(({ up }) => !up).map(({ id }) => ({ kind: 'Restart', server: id }) as const),
  ]
}

/** Yields all subsets, ordered by size and then lexicographically. */
function* subsets<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let size = 0; size <= all.length; size++) yield* subsetsOfSize(all, size)
}

function* subsetsOfSize<T>(all: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) return yield []
  for (const [i, item] of all.entries())
    for (const rest of subsetsOfSize(all.slice(i + 1), size - 1)) yield [item, ...rest]
}

/** Whether a set of recovery actions is free of contradictions and leaves a quorum of servers running. */
function isWorthTrying({ servers, settings }: ClusterSummary, steps: readonly CommitRecoveryStep[]): boolean {
  const has = (kind: CommitRecoveryStep['kind'], id: ServerId) =>
    steps.some((step) => step.kind === kind && 'server' in step && step.server === id)
  const runs = (id: ServerId) =>
    servers[id - 1]?.state === 'up' ? !has('Crash', id) : has('Restart', id) || has('Resume', id)
  if (steps.filter(({ kind }) => kind === 'Elect').length > 1) return false
  if (steps.some((step) => (step.kind === 'Elect' || step.kind === 'Reboot') && !runs(step.server)))
    return false
  return servers.some(
    ({ id, members }) => runs(id) && isQuorum(countVotersTowardQuorum(members, settings, runs)),
  )
}
