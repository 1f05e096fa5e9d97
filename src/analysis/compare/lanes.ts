import type { Micros, ServerId } from '../../core/base/ids.ts'
import type { ServerStatusChange } from '../../core/simulation/columns.ts'

/** A time interval during which a server's role, term or process state differed between two runs. */
export interface StatusDiffInterval {
  readonly server: ServerId
  readonly from: Micros
  readonly to: Micros
}

/**
 * Returns the intervals, up to time `to`, in which a server's role, term or process state differed between
 * two runs. `a` and `b` are the runs' status changes.
 */
export function findStatusDiffIntervals(
  a: readonly ServerStatusChange[],
  b: readonly ServerStatusChange[],
  to: Micros,
): readonly StatusDiffInterval[] {
  const all = [
    ...a.map((condition) => ({ condition, side: 0 })),
    ...b.map((condition) => ({ condition, side: 1 })),
  ]
    .filter(({ condition }) => condition.at <= to)
    .sort((x, y) => x.condition.at - y.condition.at)
  const latest = [new Map<ServerId, string>(), new Map<ServerId, string>()] as const
  const since = new Map<ServerId, Micros>()
  const found: StatusDiffInterval[] = []
  const end = (server: ServerId, at: Micros) => {
    const from = since.get(server)
    since.delete(server)
    if (from !== undefined && from < at) found.push({ server, from, to: at })
  }
  for (const { condition, side } of all) {
    const { server, role, term, state, at } = condition
    latest[side as 0 | 1].set(server, `${role} ${term} ${state}`)
    if (latest[0].get(server) === latest[1].get(server)) end(server, at)
    else if (!since.has(server)) since.set(server, at)
  }
  for (const server of [...since.keys()]) end(server, to)
  return found
}
