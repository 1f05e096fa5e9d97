// One action of the counterexample search. It targets the bug in which a leader counts an acknowledgment (a successful
// AppendEntries reply) from an earlier term. That does harm only in this sequence:
// 1. A follower acknowledges an entry that is on a minority, and the acknowledgment is delayed.
// 2. The leader is deposed and loses the entry.
// 3. It is elected again, and has another, uncommitted entry at that index.
// 4. The acknowledgment arrives, and the leader counts it for the wrong entry.
//
// Independent random faults almost never line up like that, so this action brings about 1, 3 and 4 on purpose.

import { millis, type ServerId } from '#core/base/ids.ts'
import { termAt } from '#core/raft/model/log.ts'
import type { AppendEntriesReply } from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'

/** Longer than a run of the search, so that a held message stays in flight until it is explicitly delivered. */
const HOLD_DURATION = millis(5000)

type Acknowledgment = InFlightMessage & { readonly message: AppendEntriesReply }

/**
 * Returns the interventions that take the sequence above one step further, or an empty list if none applies now. Other
 * random actions must leave a leader with entries on a minority, and then replace them.
 */
export function pursueStaleReply(world: World): readonly Intervention[] {
  const acknowledgments = world.network.inFlight.all().filter(isAcknowledgment)
  const outdated = acknowledgments.find(({ message }) =>
    hasLostAcknowledgedEntry(getServer(world, message.to), message),
  )
  if (outdated !== undefined) return deliverAfterReelection(world, outdated)
  // Hold each acknowledgment of an entry that is on a minority, unless it is already held.
  return acknowledgments
    .filter(({ arrivesAt, sentAt }) => arrivesAt - sentAt < HOLD_DURATION)
    .filter(({ message }) => isOnMinority(world, message))
    .map(({ id: message }) => ({ kind: 'Delay', message, by: HOLD_DURATION }))
}

const getServer = (world: World, id: ServerId): Server => (world.hostOf(id) as Host).server

const isAcknowledgment = (flight: InFlightMessage): flight is Acknowledgment =>
  flight.message.kind === 'AppendEntriesReply' && flight.message.success

/** Whether only a minority of the logs reach the acknowledged index. */
const isOnMinority = ({ hosts }: World, { lastNewEntryIndex }: AppendEntriesReply): boolean =>
  2 * hosts.filter(({ server }) => server.log.length >= lastNewEntryIndex).length <= hosts.length

/** Whether the server's log lacks the acknowledged index, or has a later term's uncommitted entry there. */
function hasLostAcknowledgedEntry({ log, commitIndex }: Server, reply: AppendEntriesReply): boolean {
  const { lastNewEntryIndex, requestTerm } = reply
  if (lastNewEntryIndex > log.length) return true
  const isCommittedOrCompacted =
    lastNewEntryIndex <= commitIndex || lastNewEntryIndex <= log.lastCompactedIndex
  return !isCommittedOrCompacted && termAt(log, lastNewEntryIndex) > requestTerm
}

/**
 * Returns whichever is due next for the recipient of an outdated acknowledgment: starting an election, appending
 * entries up to the acknowledged index, or receiving the acknowledgment.
 */
function deliverAfterReelection(
  world: World,
  { id: name, message }: Acknowledgment,
): readonly Intervention[] {
  const { id, role, log } = getServer(world, message.to)
  if (role === 'follower') return [{ kind: 'TimeOut', server: id }]
  if (role !== 'leader') return []
  if (message.lastNewEntryIndex > log.length)
    return [{ kind: 'Command', server: id, command: { kind: 'Put', key: 'z', value: `${log.length + 1}` } }]
  // Leave the leader in a group that is one server short of a majority, and that excludes the acknowledgment's sender.
  // Counting the acknowledgment then makes the difference between committing and not committing.
  const others = world.hosts.map((host) => host.id).filter((other) => other !== id && other !== message.from)
  const minoritySize = Math.floor(world.hosts.length / 2)
  const leaderGroup = [id, ...others.slice(0, minoritySize - 1)]
  return [
    { kind: 'Deliver', message: name },
    { kind: 'Partition', groups: [leaderGroup] },
  ]
}
