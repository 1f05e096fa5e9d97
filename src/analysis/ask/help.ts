import type { Micros, ServerId } from '../../core/base/ids.ts'
import type { Host } from '../../core/simulation/host.ts'
import { type ClusterSummary, countQuorum, currentLeader, isQuorum } from '../queries/cluster.ts'
import { summarizeCluster } from '../queries/world.ts'
import type { ForkPoint, FutureScript, SimulatedFuture } from './future.ts'

/** One step of a remedy. */
export type RemedyStep =
  | { readonly kind: 'Restart'; readonly server: ServerId }
  | { readonly kind: 'Resume'; readonly server: ServerId }
  | { readonly kind: 'Heal' }
  | { readonly kind: 'Crash'; readonly server: ServerId }
  /** It crashes and restarts at once, which ends its leadership. */
  | { readonly kind: 'Reboot'; readonly server: ServerId }
  /** It wins an election. */
  | { readonly kind: 'Elect'; readonly server: ServerId }
  /** A client sends a new command. */
  | { readonly kind: 'Command' }

/** The smallest remedy that was found, and the future in which it works. It is an example, not a requirement. */
export interface Remedy {
  readonly steps: readonly RemedyStep[]
  /** Other remedies with as many steps that also worked. */
  readonly alternatives: readonly (readonly RemedyStep[])[]
  readonly future: FutureScript
  /** How long after the moment it happens, in µs. */
  readonly after: Micros
}

/** No answer tries more futures than this. */
const MAX_FUTURES = 60
const MAX_ALTERNATIVES = 2

/**
 * Tries futures with ever more help until something happens in one; first the one in which the cluster just goes on.
 * `also` is help that only matters for this question.
 */
export function findSmallestRemedy(
  fork: ForkPoint,
  extraSteps: readonly RemedyStep[],
  succeeds: (future: SimulatedFuture, help: readonly RemedyStep[]) => boolean,
): Remedy | null {
  const { hosts } = fork.state
  const triedBefore = fork.tried
  const alternatives: (readonly RemedyStep[])[] = []
  let smallest: Omit<Remedy, 'instead'> | null = null
  const cluster = summarizeCluster(fork.state)
  const leader = currentLeader(cluster.servers)
  const depose =
    leader === null ? [] : (['Crash', 'Reboot'] as const).map((kind) => ({ kind, server: leader.id }))
  for (const steps of subsets<RemedyStep>([...recoverySteps(fork, hosts), ...extraSteps, ...depose])) {
    if (
      smallest !== null &&
      (steps.length > smallest.steps.length || alternatives.length === MAX_ALTERNATIVES)
    )
      break
    if (fork.isBudgetExhausted || fork.tried - triedBefore >= MAX_FUTURES) break
    if (steps.length > 0 && !isWorthTrying(cluster, steps)) continue
    const future = fork.createFuture()
    for (const one of steps) {
      if (one.kind === 'Reboot') {
        future.intervene({ kind: 'Crash', server: one.server })
        future.intervene({ kind: 'Restart', server: one.server })
      } else if (one.kind !== 'Command' && one.kind !== 'Elect') future.intervene(one)
    }
    if (!succeeds(future, steps)) continue
    if (smallest !== null) {
      alternatives.push(steps)
      continue
    }
    const played = future.toScript()
    smallest = { steps, future: played, after: (played.until - fork.at) as Micros }
  }
  return smallest && { ...smallest, alternatives }
}

function recoverySteps(fork: ForkPoint, hosts: readonly Host[]): RemedyStep[] {
  const { network } = fork.state
  const cut = hosts.some((a) => hosts.some((b) => network.isCut(a.id, b.id)))
  return [
    ...(cut ? [{ kind: 'Heal' } as const] : []),
    ...hosts.filter(({ paused }) => paused).map(({ id }) => ({ kind: 'Resume', server: id }) as const),
    ...hosts.filter(({ up }) => !up).map(({ id }) => ({ kind: 'Restart', server: id }) as const),
  ]
}

/** All subsets, the smallest first; of one size, those with what comes first. */
function* subsets<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let size = 0; size <= all.length; size++) yield* subsetsOfSize(all, size)
}

function* subsetsOfSize<T>(all: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) return yield []
  for (const [i, one] of all.entries())
    for (const rest of subsetsOfSize(all.slice(i + 1), size - 1)) yield [one, ...rest]
}

/** Rejects remedies that contradict themselves, or that leave no server with a running quorum. */
function isWorthTrying({ servers, settings }: ClusterSummary, help: readonly RemedyStep[]): boolean {
  const has = (kind: RemedyStep['kind'], id: ServerId) =>
    help.some((one) => one.kind === kind && 'server' in one && one.server === id)
  const runs = (id: ServerId) =>
    servers[id - 1]?.state === 'up' ? !has('Crash', id) : has('Restart', id) || has('Resume', id)
  if (help.filter(({ kind }) => kind === 'Elect').length > 1) return false
  if (help.some((one) => (one.kind === 'Elect' || one.kind === 'Reboot') && !runs(one.server))) return false
  return servers.some(({ id, members }) => runs(id) && isQuorum(countQuorum(members, settings, runs)))
}
