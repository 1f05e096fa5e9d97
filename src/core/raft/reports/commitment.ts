// What a server reports about client commands, and about committing and applying them. Callers import this file as
// `report`, so a call reads `report.committing(…)`. Each function's comment says when it is called.

import { type LogIndex, logIndex, type ServerId } from '../../base/ids.ts'
import { isKeyValueCommand } from '../model/commands.ts'
import { listVoters } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { entriesBetween, type LogEntry, termAt } from '../model/log.ts'
import { matchIndexOf } from '../model/majority.ts'
import type { ClientRequest } from '../model/messages.ts'
import type { CommittedTerm } from '../model/rules.ts'
import { currentConfiguration, type Server } from '../model/server.ts'
import type { ApplyEntryResult } from '../model/state-machine.ts'

/** The leader has appended a client's command as `entry`. */
export function commandAppended(
  { id }: Server,
  { from: client, command }: ClientRequest,
  { index, term }: LogEntry,
  { out, rules }: RaftContext,
): void {
  rules?.report('leader.append', true, { index, term })
  out.fact({ kind: 'CommandAppended', server: id, rule: '§5.3', client, index, term, command })
}

/** The server has redirected a client to the leader. */
export function clientRedirected(
  { id, leaderId: leader }: Server,
  { from: client, command }: ClientRequest,
  { out, rules }: RaftContext,
): void {
  rules?.report('follower.redirect', true, { leaderId: leader })
  out.fact({ kind: 'CommandRedirected', server: id, rule: '§8', client, leader, command })
}

/** Returns the voters that the leader knows to store the entry at `index`. */
const listVotersStoring = (server: Server, index: LogIndex): ServerId[] =>
  listVoters(currentConfiguration(server)).filter((voter) => matchIndexOf(server, voter) >= index)

/** The leader is about to commit the entries up to `index`. */
export function committing(server: Server, index: LogIndex, { out, rules }: RaftContext): void {
  const { id, log, commitIndex, currentTerm } = server
  const storedOn = listVotersStoring(server, index)
  rules?.report('leader.commit', true, { index, commitIndex, holders: storedOn })
  // `leader.ownTerm` forbids committing an entry from an earlier term, so it takes effect only by blocking a commit.
  rules?.report('leader.ownTerm', false, { index, entryTerm: termAt(log, index), currentTerm })
  const first = logIndex(commitIndex + 1)
  const oldTermCount = entriesBetween(log, first, index).filter(({ term }) => term !== currentTerm).length
  out.fact({
    kind: 'Committed',
    server: id,
    rule: '§5.4.2',
    first,
    last: index,
    storedOn,
    oldTermEntryCount: oldTermCount,
  })
}

/**
 * The leader has nothing new to commit. `index` is the last entry that a majority stores. If that entry is
 * uncommitted, it is from an earlier term, and the rule `leader.ownTerm` is holding it back (§5.4.2).
 *
 * The leader checks after every input. To report each such entry only once, this function changes the server: it
 * stores `index` in `lastReportedHeldIndex`.
 */
export function nothingCommitted(server: Server, index: LogIndex, { out, rules }: RaftContext): void {
  const { id, log, commitIndex, currentTerm: term } = server
  rules?.report('leader.commit', false, { index, commitIndex, holders: listVotersStoring(server, index) })
  if (index <= commitIndex || index === server.lastReportedHeldIndex) return
  server.lastReportedHeldIndex = index
  const entryTerm = termAt(log, index)
  rules?.report('leader.ownTerm', true, { index, entryTerm, currentTerm: term })
  // In joint consensus, the entry is on a majority of the old voters and on a majority of the new ones (§6).
  const isJointConsensus = currentConfiguration(server).next !== null
  const quorum = isJointConsensus ? ({ storedBy: 'Majorities' } as const) : {}
  out.fact({ kind: 'CommitHeld', server: id, rule: '§5.4.2', index, entryTerm, term, ...quorum })
}

/** The leader has checked whether it has committed an entry in its term, before a read or a membership change. */
export function ownEntryChecked(
  { log, commitIndex, currentTerm }: Server,
  rule: 'read.ownEntry' | 'membership.ownEntry',
  mustWait: boolean,
  { rules }: RaftContext,
): void {
  const values: CommittedTerm = { commitIndex, entryTerm: termAt(log, commitIndex), currentTerm }
  rules?.report(rule, mustWait, values)
}

/** The server is about to apply the entries up to `to`. */
export function applying({ commitIndex, lastApplied }: Server, to: LogIndex, { rules }: RaftContext): void {
  rules?.report('server.apply', true, { commitIndex, lastApplied, to })
}

/** The server has applied the entries after index `after`. */
export function applied({ id, lastApplied: last }: Server, after: LogIndex, { out }: RaftContext): void {
  out.fact({ kind: 'Applied', server: id, rule: '§5.3', first: logIndex(after + 1), last })
}

/** The leader is sending a client the result of its entry. */
export function commandAnswered(
  { id }: Server,
  { index, command, request }: LogEntry,
  { result, skipped }: ApplyEntryResult,
  { out }: RaftContext,
): void {
  if (request === null || result === null || !isKeyValueCommand(command)) return
  const { client } = request
  out.fact({
    kind: 'CommandAnswered',
    server: id,
    rule: '§8',
    client,
    index,
    command,
    result,
    skipReason: skipped,
  })
}

/**
 * Applying an entry may have opened or ended a client session, or skipped a command (Thesis §6.3). Only the leader
 * emits facts, since all servers get the same outcome.
 */
export function sessionsChanged(
  server: Server,
  { index, request, command }: LogEntry,
  { result, skipped, ended }: ApplyEntryResult,
  { out, rules }: RaftContext,
): void {
  if (request === null) return
  const { id } = server
  const { client, serial } = request
  if (command.kind === 'OpenSession')
    rules?.report('session.open', true, { client, index, evictedCount: ended.length })
  // A session answers a repeated command with its saved result. It keeps no result for a command that the client has
  // stopped waiting for. Such a command is called closed.
  const isRepeated = skipped === 'Repeated'
  const isClosed = isRepeated && result === null
  if (isRepeated) rules?.report('session.duplicate', true, { client, serial, index, isClosed })
  if (skipped === 'SessionExpired') rules?.report('session.expired', true, { client, serial, index })
  if (server.role !== 'leader') return
  const why = isClosed ? 'Closed' : skipped
  if (why !== null)
    out.fact({ kind: 'CommandSkipped', server: id, rule: 'Thesis §6.3', client, index, serial, why })
  for (const endedSession of ended)
    out.fact({ kind: 'SessionEnded', server: id, rule: 'Thesis §6.3', ...endedSession })
  if (command.kind === 'OpenSession')
    out.fact({ kind: 'SessionOpened', server: id, rule: 'Thesis §6.3', client, session: index })
}
