import type { Micros, ServerId } from '#core/base/ids.ts'
import { subsets } from '#core/base/subsets.ts'
import { type ClusterSummary, countVotersTowardQuorum, currentLeader, isQuorum } from '../queries/cluster.ts'
import { summarizeCluster } from '../queries/world.ts'
import type { ForkedSimulation, ForkedSimulationScript, SimulationForkPoint } from './forked-simulation.ts'

/** One action that may help a stalled cluster commit, such as restarting a server or healing the network. */
export type RepairAction =
  | { readonly kind: 'Restart'; readonly server: ServerId }
  | { readonly kind: 'Resume'; readonly server: ServerId }
  | { readonly kind: 'Heal' }
  | { readonly kind: 'Crash'; readonly server: ServerId }
  /** The server crashes and restarts immediately, which ends its leadership. */
  | { readonly kind: 'Reboot'; readonly server: ServerId }

/** A repair, or one of the further actions that a particular entry may need in order to be committed. */
export type CommitRecoveryAction =
  | RepairAction
  /** The server wins an election. */
  | { readonly kind: 'Elect'; readonly server: ServerId }
  /** A client sends a new command. */
  | { readonly kind: 'Command' }

/**
 * The fewest actions found, such as restarts, that let a stalled cluster commit, and a script that
 * demonstrates them. A smaller set may exist.
 */
export interface CommitRecoveryPlan<Action = RepairAction> {
  /** The actions to take. Empty if waiting is enough. */
  readonly actions: readonly Action[]
  /** Other sets of actions, of the same size as `actions`, that also lead to a commit. */
  readonly alternatives: readonly (readonly Action[])[]
  readonly future: ForkedSimulationScript
  /** How long it takes to commit an entry with this plan, in simulated time. */
  readonly timeToCommit: Micros
}

/** The maximum number of action sets that `findSmallestCommitRecoveryPlan` simulates. */
const MAX_FUTURES = 60
const MAX_ALTERNATIVES = 2

/**
 * Searches for the fewest actions, such as restarts, that get the cluster to commit, by trying sets of them, smallest
 * first. Returns `null` if it finds none.
 * @param extraActions Actions to try besides restarting, resuming, healing and crashing the leader.
 * @param succeeds Tests one set of actions. It must perform any `Elect` and `Command` actions itself.
 */
export function findSmallestCommitRecoveryPlan<Extra extends CommitRecoveryAction>(
  fork: SimulationForkPoint,
  extraActions: readonly Extra[],
  succeeds: (future: ForkedSimulation, actions: readonly CommitRecoveryAction[]) => boolean,
): CommitRecoveryPlan<RepairAction | Extra> | null {
  const cluster = summarizeCluster(fork.state)
  const possibleActions = [...listRepairActions(fork), ...extraActions, ...listActionsToDeposeLeader(cluster)]
  const maxForkCount = fork.forkCount + MAX_FUTURES
  let plan: CommitRecoveryPlan<RepairAction | Extra> | null = null
  // Smaller sets come first, so the first that succeeds is the plan, and later ones are its alternatives.
  for (const actions of subsets(possibleActions)) {
    if (fork.isBudgetExhausted || fork.forkCount >= maxForkCount) break
    if (plan !== null && !canAddAlternative(plan, actions)) break
    if (!isWorthTrying(cluster, actions)) continue
    const future = createFutureWith(fork, actions)
    if (!succeeds(future, actions)) continue
    plan = plan === null ? buildPlan(fork, future, actions) : addAlternative(plan, actions)
  }
  return plan
}

/** Lists the actions that undo the present faults. */
function listRepairActions(fork: SimulationForkPoint): RepairAction[] {
  const { hosts, network } = fork.state
  const hasCut = hosts.some((from) => hosts.some((to) => network.isCut(from.id, to.id)))
  const actions: RepairAction[] = []
  if (hasCut) actions.push({ kind: 'Heal' })
  for (const { id, paused } of hosts) if (paused) actions.push({ kind: 'Resume', server: id })
  for (const { id, up } of hosts) if (!up) actions.push({ kind: 'Restart', server: id })
  return actions
}

function listActionsToDeposeLeader({ servers }: ClusterSummary): RepairAction[] {
  const leader = currentLeader(servers)
  if (leader === null) return []
  return [
    { kind: 'Crash', server: leader.id },
    { kind: 'Reboot', server: leader.id },
  ]
}

/** Starts a future and performs the actions in it, except for `Elect` and `Command`, which are left to `succeeds`. */
function createFutureWith(
  fork: SimulationForkPoint,
  actions: readonly CommitRecoveryAction[],
): ForkedSimulation {
  const future = fork.createFuture()
  for (const action of actions) {
    if (action.kind === 'Reboot') {
      future.intervene({ kind: 'Crash', server: action.server })
      future.intervene({ kind: 'Restart', server: action.server })
    } else if (action.kind !== 'Command' && action.kind !== 'Elect') future.intervene(action)
  }
  return future
}

function buildPlan<Action>(
  fork: SimulationForkPoint,
  future: ForkedSimulation,
  actions: readonly Action[],
): CommitRecoveryPlan<Action> {
  const script = future.toScript()
  return {
    actions,
    future: script,
    timeToCommit: (script.until - fork.at) as Micros,
    alternatives: [],
  }
}

const canAddAlternative = <Action>(plan: CommitRecoveryPlan<Action>, actions: readonly Action[]): boolean =>
  actions.length === plan.actions.length && plan.alternatives.length < MAX_ALTERNATIVES

const addAlternative = <Action>(
  plan: CommitRecoveryPlan<Action>,
  actions: readonly Action[],
): CommitRecoveryPlan<Action> => ({ ...plan, alternatives: [...plan.alternatives, actions] })

/** Whether a set of recovery actions is free of contradictions and leaves a quorum of servers running. */
function isWorthTrying(
  { servers, settings }: ClusterSummary,
  actions: readonly CommitRecoveryAction[],
): boolean {
  // Simply waiting is always tried.
  if (actions.length === 0) return true
  const hasAction = (kind: CommitRecoveryAction['kind'], id: ServerId) =>
    actions.some((action) => action.kind === kind && 'server' in action && action.server === id)
  const willRun = (id: ServerId) => {
    const isRunningNow = servers[id - 1]?.state === 'up'
    return isRunningNow ? !hasAction('Crash', id) : hasAction('Restart', id) || hasAction('Resume', id)
  }

  const electsSeveralServers = actions.filter(({ kind }) => kind === 'Elect').length > 1
  if (electsSeveralServers) return false
  const needsStoppedServer = actions.some(
    (action) => (action.kind === 'Elect' || action.kind === 'Reboot') && !willRun(action.server),
  )
  if (needsStoppedServer) return false
  // Servers can disagree about the membership, so a quorum of any running server's configuration will do.
  return servers.some(
    ({ id, members }) => willRun(id) && isQuorum(countVotersTowardQuorum(members, settings, willRun)),
  )
}
