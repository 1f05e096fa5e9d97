// What is still open in a frame: where the logs differ, who is about to time out, and what became of commands without a reply.

import { groups } from 'd3-array'
import { dequal } from 'dequal'
import { listUserOperations } from '#analysis/queries/clients.ts'
import { canSendMessage, runningLeaders } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '#core/raft/model/commands.ts'
import { isVoter } from '#core/raft/model/configuration.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/** Entries that some servers have, or lack. */
export interface EntrySet {
  readonly servers: readonly ServerId[]
  /** Empty if the entries are too many to name, hold no command, or lie outside the frame's window. */
  readonly entries: readonly (EntryId & { readonly command: KeyValueCommand })[]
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
    listEntriesToName(server, Math.min(length, countMatchingEntries(server, reference)), server.lastIndex),
  )

/** Lists what `servers` lack of the first `length` entries of `reference`. */
export const listMissingEntries = (
  servers: readonly ServerViewModel[],
  reference: ServerViewModel,
  length: number = reference.lastIndex,
): EntrySet[] =>
  collectEntries(servers, (server) =>
    listEntriesToName(reference, countMatchingEntries(server, reference), length),
  )

/** Groups the servers that have equal results, and leaves out those with none. */
function collectEntries(
  servers: readonly ServerViewModel[],
  findEntries: (server: ServerViewModel) => EntrySet['entries'] | null,
): EntrySet[] {
  return groups(servers, (server) => JSON.stringify(findEntries(server))).flatMap(([, alike]) => {
    const entries = findEntries(alike[0] as ServerViewModel)
    return entries === null ? [] : { servers: alike.map(({ id }) => id), entries }
  })
}

/** Returns `EntrySet.entries` for a server's entries after index `after` through `last`, or `null` if there are none. */
export function listEntriesToName(
  { entries }: ServerViewModel,
  after: number,
  last: number,
): EntrySet['entries'] | null {
  if (last <= after) return null
  const known = entries.filter(({ index }) => index > after && index <= last)
  const commands = known.flatMap(({ index, term, command }) =>
    isKeyValueCommand(command) ? { index, term, command } : [],
  )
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

/** What the simulator knows about a command that has no reply. */
export type CommandFate = 'committed' | 'lost' | 'undelivered' | 'retrying' | 'unknown'

/** Returns the fate of a command, over all the attempts at it. `reference` must have all the committed entries. */
export function getCommandFate(
  { command, once, state }: ClientOperation,
  reference: ServerViewModel,
  { committed, clients }: Frame,
): CommandFate {
  if (once ? state === 'backing off' : state !== 'given up') return 'retrying'
  const appended = listUserOperations(clients).flatMap(({ entry, lostIn, ...attempt }) =>
    entry && attempt.result === null && dequal(attempt.command, command)
      ? { ...entry, isLost: lostIn !== undefined }
      : [],
  )
  if (appended.some(({ index, term }) => index <= committed && findTermAt(reference, index) === term))
    return 'committed'
  // The simulator follows the entries of only those commands that are sent once.
  if (!once || appended.some(({ isLost }) => !isLost)) return 'unknown'
  return appended.length === 0 ? 'undelivered' : 'lost'
}
