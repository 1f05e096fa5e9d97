// What is still open in a frame: where the logs differ, who is about to time out, and which of the user's commands have no reply.

import { groups } from 'd3-array'
import { dequal } from 'dequal'
import { canSendMessage, runningLeaders } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '#core/raft/model/commands.ts'
import { isVoter } from '#core/raft/model/configuration.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/** Entries that some servers have, or lack. */
export interface EntrySet {
  readonly servers: readonly ServerId[]
  /** Empty if the entries are too many to name, hold no command, or lie outside the frame's window. */
  readonly commands: readonly KeyValueCommand[]
}

/** The most entries that are named by their commands. */
const MAX_NAMED_ENTRIES = 4

/** Lists what `servers` have beyond the first `length` entries of `reference`, which may be fewer than it has. */
export const listExtraEntries = (
  servers: readonly ServerViewModel[],
  reference: ServerViewModel,
  length: number = reference.lastIndex,
): EntrySet[] =>
  collectEntries(servers, (server) =>
    nameEntries(server, Math.min(length, countMatchingEntries(server, reference)), server.lastIndex),
  )

/** Lists what `servers` lack of the first `length` entries of `reference`. */
export const listMissingEntries = (
  servers: readonly ServerViewModel[],
  reference: ServerViewModel,
  length: number = reference.lastIndex,
): EntrySet[] =>
  collectEntries(servers, (server) => nameEntries(reference, countMatchingEntries(server, reference), length))

/** Groups the servers that have equal results, and leaves out those with none. */
function collectEntries(
  servers: readonly ServerViewModel[],
  findEntries: (server: ServerViewModel) => EntrySet['commands'] | null,
): EntrySet[] {
  return groups(servers, (server) => JSON.stringify(findEntries(server))).flatMap(([, alike]) => {
    const commands = findEntries(alike[0] as ServerViewModel)
    return commands === null ? [] : { servers: alike.map(({ id }) => id), commands }
  })
}

/** Returns `EntrySet.commands` for a server's entries after index `after` through `last`, or `null` if there are none. */
export function nameEntries(
  { entries }: ServerViewModel,
  after: number,
  last: number,
): EntrySet['commands'] | null {
  if (last <= after) return null
  const known = entries.filter(({ index }) => index > after && index <= last).map(({ command }) => command)
  const commands = known.filter(isKeyValueCommand)
  return known.length === last - after && commands.length <= MAX_NAMED_ENTRIES ? commands : []
}

/**
 * Returns the length of the common prefix of two logs. By Log Matching (§5.3), it ends at the last index where their
 * terms agree. A frame has only the last few terms, so this is an upper bound if the logs part before those.
 */
function countMatchingEntries(a: ServerViewModel, b: ServerViewModel): number {
  for (let index = Math.min(a.lastIndex, b.lastIndex); ; index--) {
    const [own, other] = [findTermAt(a, index), findTermAt(b, index)]
    if (own === other || own === undefined || other === undefined) return index
  }
}

const findTermAt = ({ tail, lastIndex }: ServerViewModel, index: number): number | undefined =>
  tail[tail.length - 1 - (lastIndex - index)]

/** Lists the running voters that no leader's heartbeats reach, and whose election timers will therefore run out. */
export const listVotersWithoutLeader = (frame: Frame): ServerViewModel[] =>
  frame.servers.filter(
    ({ id, state, members }) =>
      state === 'up' &&
      isVoter(members, id) &&
      !runningLeaders(frame.servers).some((leader) => canSendMessage(frame, leader.id, id)),
  )

/** Whether such a voter will time out within one election timeout. A slow clock can put that off. */
export const isElectionDue = (frame: Frame): boolean =>
  listVotersWithoutLeader(frame).some(
    ({ electionDue }) => electionDue <= frame.at + frame.settings.electionTimeoutMax,
  )

/** Lists the user's commands that have no reply, except those that the user has retried, or has given up and moved on from. */
export function listUnansweredCommands({ clients: [client] }: Frame): ClientOperation[] {
  const operations = [...(client?.done ?? []), ...(client?.open ?? [])].sort((a, b) => a.serial - b.serial)
  const isSuperseded = ({ serial, command, state, cause }: ClientOperation) =>
    operations.some(
      (later) =>
        later.serial > serial &&
        (dequal(later.command, command) || (state === 'given up' && later.issuedIn > cause)),
    )
  return operations.filter(
    (operation) =>
      operation.result === null && isKeyValueCommand(operation.command) && !isSuperseded(operation),
  )
}

/** What the simulator knows about a command that has no reply. */
export type CommandFate = 'committed' | 'lost' | 'undelivered' | 'retrying' | 'unknown'

/** Returns a command's fate. `reference` must have all the committed entries. */
export function getCommandFate(
  { entry, lostIn, once, state }: ClientOperation,
  reference: ServerViewModel,
  { committed }: Frame,
): CommandFate {
  if (lostIn !== undefined) return 'lost'
  if (entry && entry.index <= committed && findTermAt(reference, entry.index) === entry.term)
    return 'committed'
  const willResend = once ? state === 'backing off' : state !== 'given up'
  if (willResend) return 'retrying'
  return once && entry === undefined ? 'undelivered' : 'unknown'
}
