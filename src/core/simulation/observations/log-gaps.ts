// Measures what neither a leader nor its follower can know: how their logs differ, and whether the follower lacks an
// entry because it missed it, or only because the entry is still on its way.

import { type LogIndex, logIndex } from '../../base/ids.ts'
import { findTermAt, type Log, lastIndex, termAt } from '../../raft/model/log.ts'
import { type AppendEntries, indexOfLastNewEntry, type Message } from '../../raft/model/messages.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Host } from '../cluster/host.ts'
import type { WorldState } from '../cluster/world-state.ts'
import type { FactAnnotations, FactOfKind } from '../model/facts.ts'

/** How a follower's log differs from its leader's, in entries. */
export interface LogGap {
  /** The leader's entries that the follower does not have. */
  readonly missing: number
  /** The follower's entries that must make way for those. */
  readonly conflicting: number
}

/** Compares two logs. Compacted entries count as equal, except the last, whose term is kept. */
export function measureLogGap(leader: Log, follower: Log): LogGap {
  const lastCompacted = Math.max(leader.lastCompactedIndex, follower.lastCompactedIndex)
  let lastMatch = logIndex(Math.min(leader.length, follower.length))
  while (lastMatch >= lastCompacted && termAt(leader, lastMatch) !== termAt(follower, lastMatch)) lastMatch--
  const missing = leader.length - lastMatch
  return { missing, conflicting: missing === 0 ? 0 : follower.length - lastMatch }
}

/** Returns the gap that a message will run into or help to close, or `null` for anything else, such as a new command. */
export function findGapOf(
  message: Message,
  { hosts, settings }: Pick<WorldState, 'hosts' | 'settings'>,
): LogGap | null {
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return null
  const [leader, recipient] = [hosts[message.from - 1]?.server, hosts[message.to - 1]]
  if (leader === undefined || recipient === undefined || message.term < recipient.server.currentTerm)
    return null
  const gap = measureLogGap(leader.log, recipient.server.log)
  if (message.kind === 'InstallSnapshot')
    return message.lastIncludedIndex > recipient.server.commitIndex ? gap : null
  const firstMissing = logIndex(leader.log.length - gap.missing + 1)
  if (indexOfLastNewEntry(message) < firstMissing) return null
  // In a pipeline, the entries before a request's may still be on their way (Thesis §10.2.2).
  const isLogTooShort = message.prevLogIndex >= firstMissing && settings.pipeline === 0
  const isOld =
    firstMissing <= leader.log.lastCompactedIndex || hasMissed(recipient, message, leader.log, firstMissing)
  return gap.conflicting > 0 || isLogTooShort || isOld ? gap : null
}

/**
 * Call when a server's messages cannot reach `host`. If that server is a leader, records that the host has missed the
 * leader's entries up to its current last index.
 */
export function noteMissedEntries(host: Host, { id, role, currentTerm, log }: Server): void {
  if (role === 'leader') host.missed[id] = { term: currentTerm, upTo: lastIndex(log) }
}

/**
 * Examines the entries `first` through `last` that a follower has just appended. If it had missed them, returns whether
 * it has now caught up completely or partly. Returns `null` for ordinary replication.
 */
export function noteCatchUp(
  { first, last }: FactOfKind<'EntriesAppended'>,
  host: Host,
  leader: Server,
): FactAnnotations | null {
  const request = { from: leader.id, term: host.server.currentTerm }
  if (!hasMissed(host, request, host.server.log, first)) return null
  const isNextEntryCompacted = last < leader.log.lastCompactedIndex
  const isStillBehind = isNextEntryCompacted || hasMissed(host, request, leader.log, logIndex(last + 1))
  return { catchUp: isStillBehind ? 'partial' : 'complete' }
}

/** Whether a follower has yet to get entries that it missed from the leader that it now follows. */
export function isCatchingUp(host: Host, { hosts }: Pick<WorldState, 'hosts'>): boolean {
  const { leaderId, log, currentTerm: term } = host.server
  const leader = leaderId === null ? undefined : hosts[leaderId - 1]?.server
  if (leader?.role !== 'leader' || leader.currentTerm !== term) return false
  const next = logIndex(Math.max(lastIndex(log) + 1, leader.log.lastCompactedIndex))
  return hasMissed(host, { from: leader.id, term }, leader.log, next)
}

/**
 * A follower has missed an entry of `log` if it is from an earlier term than a request, since its own leader did not
 * deliver it, or if the request's sender already had it when it last failed to reach the follower.
 */
function hasMissed(
  follower: Host,
  request: Pick<AppendEntries, 'from' | 'term'>,
  log: Log,
  index: LogIndex,
): boolean {
  const missed = follower.missed[request.from]
  const term = findTermAt(log, index)
  return term !== null && (term < request.term || (term === missed?.term && index <= missed.upTo))
}
