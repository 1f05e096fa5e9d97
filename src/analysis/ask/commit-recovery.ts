import type { Micros, ServerId } from '#core/base/ids.ts'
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
  const cluster = summarizeCluster(fork.state)
  const possibleSteps = [...listRepairSteps(fork), ...extraSteps, ...listStepsToDeposeLeader(cluster)]
  const maxForkCount = fork.forkCount + MAX_FUTURES
  let plan: CommitRecoveryPlan | null = null
  // Smaller sets come first, so the first that succeeds is the plan, and later ones are its alternatives.
  for (const steps of subsets(possibleSteps)) {
    if (fork.isBudgetExhausted || fork.forkCount >= maxForkCount) break
    if (plan !== null && !canAddAlternative(plan, steps)) break
    if (!isWorthTrying(cluster, steps)) continue
    const future = createFutureWith(fork, steps)
    if (!succeeds(future, steps)) continue
    plan = plan === null ? buildPlan(fork, future, steps) : addAlternative(plan, steps)
  }
  return plan
}

/** Lists the steps that undo the present faults. */
function listRepairSteps(fork: SimulationForkPoint): CommitRecoveryStep[] {
  const { hosts, network } = fork.state
  const hasCut = hosts.some((a) => hosts.some((b) => network.isCut(a.id, b.id)))
  return [
    ...(hasCut ? [{ kind: 'Heal' } as const] : []),
    ...hosts.filter(({ paused }) => paused).map(({ id }) => ({ kind: 'Resume', server: id }) as const),
    ...hosts.filter(({ up }) => !up).map(({ id }) => ({ kind: 'Restart', server: id }) as const),
  ]
}

function listStepsToDeposeLeader({ servers }: ClusterSummary): CommitRecoveryStep[] {
  const leader = currentLeader(servers)
  if (leader === null) return []
  return [
    { kind: 'Crash', server: leader.id },
    { kind: 'Reboot', server: leader.id },
  ]
}

/** Starts a continuation and takes the steps in it, except for `Elect` and `Command`. */
function createFutureWith(fork: SimulationForkPoint, steps: readonly CommitRecoveryStep[]): ForkedSimulation {
  const future = fork.createFuture()
  for (const step of steps) {
    if (step.kind === 'Reboot') {
      future.intervene({ kind: 'Crash', server: step.server })
      future.intervene({ kind: 'Restart', server: step.server })
    } else if (step.kind !== 'Command' && step.kind !== 'Elect') future.intervene(step)
  }
  return future
}

function buildPlan(
  fork: SimulationForkPoint,
  future: ForkedSimulation,
  steps: readonly CommitRecoveryStep[],
): CommitRecoveryPlan {
  const script = future.toScript()
  return { steps, future: script, timeToCommit: (script.until - fork.at) as Micros, alternatives: [] }
}

const canAddAlternative = (plan: CommitRecoveryPlan, steps: readonly CommitRecoveryStep[]): boolean =>
  steps.length === plan.steps.length && plan.alternatives.length < MAX_ALTERNATIVES

const addAlternative = (
  plan: CommitRecoveryPlan,
  steps: readonly CommitRecoveryStep[],
): CommitRecoveryPlan => ({ ...plan, alternatives: [...plan.alternatives, steps] })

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
  // Simply waiting is always tried.
  if (steps.length === 0) return true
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
