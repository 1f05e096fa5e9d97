// Some stale reads are possible only during a short window, such as the remainder of a deposed leader's lease.
// Independent random actions rarely fit a whole write and then a read into that window, so this action does both.

import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { isLeaderHost } from '../queries/world.ts'
import type { SteppedSimulation } from './counterexample.ts'

/** How many events to wait for a second server that answers reads, and then for the reply to the write. */
const MAX_WAIT_EVENTS = 40
const KEY = 'x'

/**
 * Tries to provoke a stale read. Writes through the newest leader and, as soon as the client has the reply, reads from
 * another server that answers reads itself: a deposed leader, or a follower if follower reads are on. Sends nothing if
 * either server is missing.
 * @param intervene Applies an intervention. Returns false if the run has ended.
 * @returns False if the run has ended, for example at a violation.
 */
export function readAfterWrite(
  run: SteppedSimulation,
  random: RandomSequence,
  intervene: (intervention: Intervention) => boolean,
): boolean {
  const { world } = run
  /** Runs until `isReady` holds or `MAX_WAIT_EVENTS` have passed. Returns false only if the run has ended. */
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
  // Write the request's serial number, which is unique, so that a read identifies the write that it saw.
  const value = `${client.lastSerial + 1}`
  const isWritePending = () =>
    client.pending.some(({ command }) => command.kind === 'Put' && command.value === value)
  return (
    intervene({ kind: 'Command', server: writer.id, command: { kind: 'Put', key: KEY, value } }) &&
    waitUntil(() => !isWritePending()) &&
    intervene({ kind: 'Command', server: random.pick(readers).id, command: { kind: 'Get', key: KEY } })
  )
}
