// Queries for the caption that explains a cluster's open problems: where the logs differ, and what became of commands
// without a reply. They read a frame, which has only part of each log: a window of entries, and the terms of the last few.

import { dequal } from 'dequal'
import { listUserOperations } from '#analysis/queries/clients.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '#core/raft/model/commands.ts'
import type { EntryId } from '#core/raft/model/log.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { findTermAt } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'

/** Entries that some servers have, or lack. */
export interface EntrySet {
  readonly servers: readonly ServerId[]
  /**
   * The entries whose commands a sentence can name. Empty if they are too many, hold no command, or lie
   * outside the frame's window.
   */
  readonly entries: readonly (EntryId & { readonly command: KeyValueCommand })[]
}

/** The most entries that are named by their commands. */
const MAX_NAMED_ENTRIES = 4

/**
 * Finds the entries that `servers` have in addition to the first `length` entries of `reference`. Servers with the
 * same additional entries share one `EntrySet`.
 */
export const listExtraEntries = (
  servers: readonly ServerViewModel[],
  reference: ServerViewModel,
  length: number = reference.lastIndex,
): EntrySet[] =>
  collectEntries(servers, (server) =>
    listEntriesToName(server, Math.min(length, countMatchingEntries(server, reference)), server.lastIndex),
  )

/** Lists which of the first `length` entries of `reference` each of `servers` lacks. */
export const listMissingEntries = (
  servers: readonly ServerViewModel[],
  reference: ServerViewModel,
  length: number = reference.lastIndex,
): EntrySet[] =>
  collectEntries(servers, (server) =>
    listEntriesToName(reference, countMatchingEntries(server, reference), length),
  )

/** Groups the servers for which `findEntries` gives equal results, and leaves out those for which it gives `null`. */
function collectEntries(
  servers: readonly ServerViewModel[],
  findEntries: (server: ServerViewModel) => EntrySet['entries'] | null,
): EntrySet[] {
  const setsByEntries = new Map<string, EntrySet>()
  for (const server of servers) {
    const entries = findEntries(server)
    if (entries === null) continue
    const key = JSON.stringify(entries)
    const earlierServers = setsByEntries.get(key)?.servers ?? []
    setsByEntries.set(key, { servers: [...earlierServers, server.id], entries })
  }
  return [...setsByEntries.values()]
}

/**
 * Lists a server's entries with key-value commands after index `after`, up to and including index `last`.
 * Returns `null` if that range is empty, so that there is nothing to report. An empty list means that there are
 * entries, but that a sentence cannot name them (see `EntrySet.entries`).
 */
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
  const isWholeRangeKnown = known.length === last - after
  return isWholeRangeKnown && commands.length <= MAX_NAMED_ENTRIES ? commands : []
}

/**
 * Returns the length of the common prefix of two logs. By Log Matching (§5.3), it ends at the last index
 * where their terms agree. A frame has only the last few terms, so this is an upper bound if the logs diverge
 * before those.
 */
function countMatchingEntries(a: ServerViewModel, b: ServerViewModel): number {
  let index = Math.min(a.lastIndex, b.lastIndex)
  while (isKnownConflict(findTermAt(a, index), findTermAt(b, index))) index--
  return index
}

const isKnownConflict = (term: number | undefined, otherTerm: number | undefined): boolean =>
  term !== undefined && otherTerm !== undefined && term !== otherTerm

/** Whether an entry, or one before it in its log, conflicts with a committed one. Raft can then never commit it. */
export function isDoomed(
  { committedTerms, highestCommitIndex: last }: Frame,
  { index, term }: { index: number; term: number },
): boolean {
  const committed = committedTerms?.findLast((first) => first.index <= Math.min(index, last))?.term ?? term
  // Terms never fall within a log, so a later entry from an earlier term follows a conflict.
  return index <= last ? term !== committed : term < committed
}

/** What the simulator knows about a command that has no reply. */
export type CommandOutcome = 'committed' | 'lost' | 'undelivered' | 'retrying' | 'unknown'

/**
 * Returns what became of an unanswered command, over all the attempts to send it.
 * @param reference A server that has all the committed entries.
 */
export function getCommandOutcome(
  { command, once, state }: ClientOperation,
  reference: ServerViewModel,
  { highestCommitIndex, clients }: Frame,
): CommandOutcome {
  // The client retries an ordinary command until it gives up. It resends a command marked `once` only after a
  // server has rejected it, never for lack of a reply.
  const willRetry = once ? state === 'backing off' : state !== 'given up'
  if (willRetry) return 'retrying'

  // The user may have sent the same command several times, and each attempt is a separate operation. These are
  // the log entries that leaders appended for the unanswered attempts.
  const appended = listUserOperations(clients).flatMap(({ entry, lostIn, ...attempt }) =>
    entry && attempt.result === null && dequal(attempt.command, command)
      ? { ...entry, isLost: lostIn !== undefined }
      : [],
  )
  if (
    appended.some(({ index, term }) => index <= highestCommitIndex && findTermAt(reference, index) === term)
  )
    return 'committed'
  // The simulator tracks entries only for commands that are sent once. An entry that is not lost may yet be
  // committed.
  if (!once || appended.some(({ isLost }) => !isLost)) return 'unknown'
  return appended.length === 0 ? 'undelivered' : 'lost'
}
