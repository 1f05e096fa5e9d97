// Figure 2: the last rule for leaders, which commits entries, and the first for all servers, which applies them. A
// bug's replacement of a procedure may need the context, so some functions take one that they do not use.

import { type LogIndex, logIndex } from '../../base/ids.ts'
import { InvariantViolationError, type RaftContext } from '../model/effects.ts'
import { entryAt, findTermAt, type LogEntry, termAt } from '../model/log.ts'
import { highestOnMajority, matchIndexOf } from '../model/majority.ts'
import type { Server } from '../model/server.ts'
import { type ApplyEntryResult, applyEntry } from '../model/state-machine.ts'
import * as report from '../reports/commitment.ts'
import { scheduleCompactionIfNeeded } from './compaction.ts'

/**
 * The commit rule (§5.3, §5.4.2): if there is an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
 * log[N].term = currentTerm, set commitIndex = N. Terms never decrease along a log, so if the highest N on a majority
 * fails, so does every lower one.
 */
export function advanceCommitIndex(server: Server, context: RaftContext): void {
  const { procedures } = context
  const n = logIndex(highestOnMajority(server, matchIndexOf, context))
  if (n > server.commitIndex && procedures.isFromCurrentTerm(server, n, context))
    procedures.commit(server, n, context)
  else report.nothingCommitted(server, n, context)
}

/**
 * Whether log[n].term = currentTerm. An entry from an earlier term is never committed by counting replicas, because a
 * later leader could still overwrite it (Figure 8).
 */
export const isFromCurrentTerm = (server: Server, n: LogIndex, _context: RaftContext): boolean =>
  termAt(server.log, n) === server.currentTerm

/** Commits the leader's entry `n`, and with it all entries before it. */
export function commit(server: Server, n: LogIndex, context: RaftContext): void {
  report.committing(server, n, context)
  setCommitIndex(server, n)
}

/**
 * Sets commitIndex and discards a partially received snapshot that is now obsolete.
 * @throws InvariantViolationError if commitIndex would decrease.
 */
export function setCommitIndex(server: Server, to: LogIndex): void {
  const from = server.commitIndex
  if (to < from) throw new InvariantViolationError(server, { kind: 'CommitMovesBack', from, to })
  server.commitIndex = to
  const { incomingSnapshot } = server
  if (incomingSnapshot !== null && incomingSnapshot.snapshot.lastIncludedIndex <= to)
    server.incomingSnapshot = null
}

/** If commitIndex > lastApplied, applies the entries up to commitIndex (§5.3). */
export function applyCommitted(server: Server, context: RaftContext): void {
  if (server.commitIndex > server.lastApplied) applyUpTo(server, server.commitIndex, context)
}

/** Applies the entries after lastApplied, up to `last`, in order. */
export function applyUpTo(server: Server, last: LogIndex, context: RaftContext): void {
  const { lastApplied } = server
  report.applying(server, last, context)
  while (server.lastApplied < last) applyNextEntry(server, context)
  report.applied(server, lastApplied, context)
  scheduleCompactionIfNeeded(server, context)
}

/** Increments lastApplied, applies log[lastApplied] to the state machine, and responds to the entry's client. */
export function applyNextEntry(server: Server, context: RaftContext): void {
  server.lastApplied = logIndex(server.lastApplied + 1)
  const entry = entryAt(server.log, server.lastApplied)
  const outcome = applyEntry(server, entry)
  report.sessionsChanged(server, entry, outcome, context)
  respondToClient(server, entry, outcome, context)
}

/**
 * Sends an applied entry's result to its client (§5.3). Only the leader that appended the entry responds. A joint
 * configuration gets no response, because the client is answered when the final configuration is applied.
 */
function respondToClient(server: Server, entry: LogEntry, outcome: ApplyEntryResult, context: RaftContext) {
  const { command, index, term, request } = entry
  const { result } = outcome
  if (request === null || result === null || server.role !== 'leader' || term !== server.currentTerm) return
  const isJointConfiguration = command.kind === 'Configuration' && command.configuration.next !== null
  if (isJointConfiguration) return
  const { id } = server
  const { client: to, serial } = request
  report.commandAnswered(server, entry, outcome, context)
  context.out.send({ kind: 'ClientReply', from: id, to, leader: id, serial, result, upTo: index })
}

/**
 * Whether the leader has committed an entry of its own term, and so knows everything that is committed (§8, Thesis
 * §6.4). `findTermAt` returns `null` for the last compacted entry, but the log keeps its term.
 */
export const hasCommittedInCurrentTerm = ({ log, commitIndex, currentTerm }: Server): boolean =>
  (commitIndex === log.lastCompactedIndex ? log.lastCompactedTerm : findTermAt(log, commitIndex)) ===
  currentTerm
