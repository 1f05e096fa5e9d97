// Some stale reads are possible only for a moment, such as the rest of a deposed leader's lease. Independent random
// actions rarely put a whole write and then a read into that moment, so this action waits for each step.

import type { RandomSequence } from '#core/base/random.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { isLeaderHost } from '../queries/world.ts'
import type { SteppedSimulation } from './counterexample.ts'

/** How many events to wait for a second leader, and then for the reply to the write. */
const MAX_WAIT_EVENTS = 40
const KEY = 'x'

/**
 * Writes through the newest leader and, as soon as the client has the reply, reads from another server that answers
 * reads itself: a deposed leader, or a follower if follower reads are on. Does less if there is no such server.
 * @param intervene Adds an intervention to the run and applies it. Returns whether the run goes on.
 * @returns Whether the run goes on.
 */
export function readAfterWrite(
  run: SteppedSimulation,
  random: RandomSequence,
  intervene: (intervention: Intervention) => boolean,
): boolean {
  const { world } = run
  const waitUntil = (isReady: () => boolean): boolean => {
    for (let i = 0; i < MAX_WAIT_EVENTS && !isReady(); i++) if (!run.advance(1)) return false
    return true
  }
  const answersReads = (host: Host) =>
    isLeaderHost(host) || (host.up && world.settings.followerReads !== 'off')
  if (!waitUntil(() => world.hosts.filter(answersReads).length > 1)) return false
  const [writer] = world.hosts
    .filter(isLeaderHost)
    .sort((a, b) => b.server.currentTerm - a.server.currentTerm)
  const readers = world.hosts.filter((host) => host !== writer && answersReads(host))
  if (writer === undefined || readers.length === 0) return true
  const client = world.client(MANUAL_CLIENT_ID)
  // Values are unique, so a read identifies the write that it saw.
  const value = `${client.lastSerial + 1}`
  return (
    intervene({ kind: 'Command', server: writer.id, command: { kind: 'Put', key: KEY, value } }) &&
    waitUntil(() => !client.open.some(({ command }) => command.kind === 'Put' && command.value === value)) &&
    intervene({ kind: 'Command', server: random.pick(readers).id, command: { kind: 'Get', key: KEY } })
  )
}
