import { micros } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { createRandomInterventions } from './random-actions.ts'

/** The chance that the target receives only the late TimeoutNow, and no copy on time. */
const ONLY_LATE_PERCENT = 50
/** How late the TimeoutNow may be, in maximum election timeouts. */
const DELAYS_IN_TIMEOUTS = [1, 2]

/**
 * Starts a leadership transfer whose TimeoutNow arrives only after the leader has given up on it (Thesis §3.10). This
 * targets bugs in which a leader serves reads under its lease while another server gets elected.
 *
 * Also cuts a link from the target, so that one server will not hear of the late election. Sometimes a copy of the
 * TimeoutNow arrives on time. Stops early if there is no leader, or if it does not send TimeoutNow at once.
 * @param intervene Applies an intervention. Returns false if the run has ended.
 * @returns False if the run has ended, for example at a violation.
 */
export function transferLate(
  world: World,
  random: RandomSequence,
  intervene: (intervention: Intervention) => boolean,
): boolean {
  const [transfer] = createRandomInterventions('Transfer', world, random)
  if (transfer?.kind !== 'Transfer') return true
  if (!intervene(transfer)) return false

  const timeoutNow = world.network.inFlight
    .all()
    .find(({ message, sentAt }) => message.kind === 'TimeoutNow' && sentAt === world.now)
  if (timeoutNow === undefined) return true

  const { id: message } = timeoutNow
  const { to: target } = transfer
  const delay = micros(world.settings.electionTimeoutMax * random.pick(DELAYS_IN_TIMEOUTS))
  const otherHosts = world.hosts.filter(({ id }) => id !== target)
  const sendsCopyOnTime = !random.chance(ONLY_LATE_PERCENT)
  if (sendsCopyOnTime && !intervene({ kind: 'Duplicate', message })) return false
  if (!intervene({ kind: 'Delay', message, by: delay })) return false
  return intervene({ kind: 'Cut', from: target, to: random.pick(otherHosts).id })
}
