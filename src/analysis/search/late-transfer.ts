import { micros } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { createRandomInterventions } from './random-actions.ts'

/**
 * Starts a leadership transfer whose TimeoutNow arrives only after the leader has given up on it (Thesis §3.10).
 * Also cuts a link from the target, so that one server will not hear of the late election. Sometimes a copy of the
 * TimeoutNow arrives on time.
 * @param intervene Adds an intervention to the run and applies it. Returns whether the run goes on.
 * @returns Whether the run goes on.
 */
export function transferLate(
  world: World,
  random: RandomSequence,
  intervene: (intervention: Intervention) => boolean,
): boolean {
  const [transfer] = createRandomInterventions('Transfer', world, random)
  if (transfer?.kind !== 'Transfer') return true
  if (!intervene(transfer)) return false
  const flight = world.network.inFlight
    .all()
    .find(({ message, sentAt }) => message.kind === 'TimeoutNow' && sentAt === world.now)
  if (flight === undefined) return true
  const { name: message } = flight
  const { to: target } = transfer
  const by = micros(world.settings.electionTimeoutMax * random.pick([1, 2]))
  const others = world.hosts.filter(({ id }) => id !== target)
  return (
    (random.chance(50) || intervene({ kind: 'Duplicate', message })) &&
    intervene({ kind: 'Delay', message, by }) &&
    intervene({ kind: 'Cut', from: target, to: random.pick(others).id })
  )
}
