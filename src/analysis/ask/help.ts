import type { Micros, ServerId } from '../../core/base/ids.ts'
import type { Host } from '../../core/simulation/host.ts'
import { type Cluster, countQuorum, currentLeader, isQuorum } from '../queries/cluster.ts'
import { clusterOf } from '../queries/world.ts'
import type { Future, Moment, Played } from './future.ts'

/** One step of a remedy. */
export type Help =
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
export interface Helped {
  readonly help: readonly Help[]
  /** Other remedies with as many steps that also worked. */
  readonly instead: readonly (readonly Help[])[]
  readonly future: Played
  /** How long after the moment it happens, in µs. */
  readonly after: Micros
}

/** No answer tries more futures than this. */
const MOST_FUTURES = 60
const MAX_ALTERNATIVES = 2

/**
 * Tries futures with ever more help until something happens in one; first the one in which the cluster just goes on.
 * `also` is help that only matters for this question.
 */
export function leastHelp(
  moment: Moment,
  also: readonly Help[],
  happens: (future: Future, help: readonly Help[]) => boolean,
): Helped | null {
  const { hosts } = moment.state
  const triedBefore = moment.tried
  const instead: (readonly Help[])[] = []
  let least: Omit<Helped, 'instead'> | null = null
  const cluster = clusterOf(moment.state)
  const leader = currentLeader(cluster.servers)
  const depose =
    leader === null ? [] : (['Crash', 'Reboot'] as const).map((kind) => ({ kind, server: leader.id }))
  for (const help of sets<Help>([...basics(moment, hosts), ...also, ...depose])) {
    if (least !== null && (help.length > least.help.length || instead.length === MAX_ALTERNATIVES)) break
    if (moment.isOver || moment.tried - triedBefore >= MOST_FUTURES) break
    if (help.length > 0 && !isWorthTrying(cluster, help)) continue
    const future = moment.begin()
    for (const one of help) {
      if (one.kind === 'Reboot') {
        future.act({ kind: 'Crash', server: one.server })
        future.act({ kind: 'Restart', server: one.server })
      } else if (one.kind !== 'Command' && one.kind !== 'Elect') future.act(one)
    }
    if (!happens(future, help)) continue
    if (least !== null) {
      instead.push(help)
      continue
    }
    const played = future.played()
    least = { help, future: played, after: (played.until - moment.at) as Micros }
  }
  return least && { ...least, instead }
}

function basics(moment: Moment, hosts: readonly Host[]): Help[] {
  const { network } = moment.state
  const cut = hosts.some((a) => hosts.some((b) => network.isCut(a.id, b.id)))
  return [
    ...(cut ? [{ kind: 'Heal' } as const] : []),
    ...hosts.filter(({ paused }) => paused).map(({ id }) => ({ kind: 'Resume', server: id }) as const),
    ...hosts.filter(({ up }) => !up).map(({ id }) => ({ kind: 'Restart', server: id }) as const),
  ]
}

/** All subsets, the smallest first; of one size, those with what comes first. */
function* sets<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let size = 0; size <= all.length; size++) yield* ofSize(all, size)
}

function* ofSize<T>(all: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) return yield []
  for (const [i, one] of all.entries())
    for (const rest of ofSize(all.slice(i + 1), size - 1)) yield [one, ...rest]
}

/** Rejects remedies that contradict themselves, or that leave no server with a running quorum. */
function isWorthTrying({ servers, settings }: Cluster, help: readonly Help[]): boolean {
  const has = (kind: Help['kind'], id: ServerId) =>
    help.some((one) => one.kind === kind && 'server' in one && one.server === id)
  const runs = (id: ServerId) =>
    servers[id - 1]?.state === 'up' ? !has('Crash', id) : has('Restart', id) || has('Resume', id)
  if (help.filter(({ kind }) => kind === 'Elect').length > 1) return false
  if (help.some((one) => (one.kind === 'Elect' || one.kind === 'Reboot') && !runs(one.server))) return false
  return servers.some(({ id, members }) => runs(id) && isQuorum(countQuorum(members, settings, runs)))
}
