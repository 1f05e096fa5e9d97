// An acknowledgment from an earlier term can do harm only if its leader loses the entry, is reelected, and receives it
// while another entry at that index is uncommitted. Independent random faults almost never line up like that.

import { millis, type ServerId } from '#core/base/ids.ts'
import { termAt } from '#core/raft/model/log.ts'
import type { AppendEntriesReply } from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'

/** Longer than a run of the search, so that a held message arrives only when it is delivered. */
const HOLD_DURATION = millis(5000)

type Acknowledgment = InFlightMessage & { readonly message: AppendEntriesReply }

/**
 * Returns the next step toward a reelected leader that receives an acknowledgment of an entry that it no longer has,
 * or an empty list if no step applies. Other actions must first leave a leader with entries on a minority, and then
 * replace those entries.
 */
export function pursueStaleReply(world: World): readonly Intervention[] {
  const acknowledgments = world.network.inFlight.all().filter(isAcknowledgment)
  const outdated = acknowledgments.find(({ message }) => isReplaced(serverIn(world, message.to), message))
  if (outdated !== undefined) return deliverAfterReelection(world, outdated)
  return acknowledgments
    .filter(({ arrivesAt, sentAt }) => arrivesAt - sentAt < HOLD_DURATION)
    .filter(({ message }) => isOnMinority(world, message))
    .map(({ name: message }) => ({ kind: 'Delay', message, by: HOLD_DURATION }))
}

const serverIn = (world: World, id: ServerId): Server => (world.hostOf(id) as Host).server

const isAcknowledgment = (flight: InFlightMessage): flight is Acknowledgment =>
  flight.message.kind === 'AppendEntriesReply' && flight.message.success

/** Whether only a minority of the logs reach the acknowledged index. */
const isOnMinority = ({ hosts }: World, { lastNewEntryIndex }: AppendEntriesReply): boolean =>
  2 * hosts.filter(({ server }) => server.log.length >= lastNewEntryIndex).length <= hosts.length

/** Whether the server's log lacks the acknowledged index, or has a later term's uncommitted entry there. */
function isReplaced({ log, commitIndex }: Server, reply: AppendEntriesReply): boolean {
  const { lastNewEntryIndex: index, requestTerm } = reply
  return index > log.length || (index > Math.max(commitIndex, log.base) && termAt(log, index) > requestTerm)
}

function deliverAfterReelection(world: World, { name, message }: Acknowledgment): readonly Intervention[] {
  const { id, role, log } = serverIn(world, message.to)
  if (role === 'follower') return [{ kind: 'TimeOut', server: id }]
  if (role !== 'leader') return []
  if (message.lastNewEntryIndex > log.length)
    return [{ kind: 'Command', server: id, command: { kind: 'Put', key: 'z', value: `${log.length + 1}` } }]
  // The leader keeps one server too few for a majority, so that the acknowledgment makes the difference.
  const others = world.hosts.map((host) => host.id).filter((other) => other !== id && other !== message.from)
  const side = [id, ...others.slice(0, Math.floor(world.hosts.length / 2) - 1)]
  return [
    { kind: 'Deliver', message: name },
    { kind: 'Partition', groups: [side] },
  ]
}
