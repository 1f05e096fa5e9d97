// Figure 2, "Leaders": what a server does when it wins an election, and how a leader appends to its own log.

import { assert } from '../../base/assert.ts'
import { logIndex, NEVER } from '../../base/ids.ts'
import type { EntryPayload, RequestId } from '../model/commands.ts'
import type { RaftContext } from '../model/effects.ts'
import { appendToLog, type LogEntry, lastIndex } from '../model/log.ts'
import { queueAppendEntries, resetPeers, type Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { scheduleQuorumCheck } from './check-quorum.ts'

/**
 * Makes a candidate the leader, resets its per-follower state and queues the initial heartbeats (§5.2; Figure
 * 2, "Leaders: Upon election").
 */
export function becomeLeader(server: Server, context: RaftContext): void {
  assert(server.role === 'candidate', 'only a candidate becomes leader')
  report.electionWon(server, context)
  server.role = 'leader'
  server.leaderId = server.id
  server.electionDue = NEVER
  context.procedures.initializeProgress(server, context)
  startExtensions(server, context)
  queueAppendEntries(server.peers, 'Heartbeat')
}

/** Figure 2, "Volatile state on leaders": each nextIndex starts at the last log index + 1, each matchIndex at 0. */
export function initializeProgress(server: Server, context: RaftContext): void {
  resetPeers(server)
  server.lastRpcId = 0
  server.lastReportedHeldIndex = logIndex(0)
  report.progressInitialized(server, context)
}

/** What a new leader does beyond Figure 2, for CheckQuorum, leases and the no-op of §8. */
function startExtensions(server: Server, context: RaftContext): void {
  for (const peer of server.peers) peer.heardAt = context.now
  scheduleQuorumCheck(server, context)
  server.isLeaseDisabled = false
  if (context.settings.noOp) appendNoOp(server, context)
}

/** Appends a no-op, so that a new leader learns what is committed without waiting for a client (§8). */
function appendNoOp(server: Server, context: RaftContext): void {
  const { index } = appendLeaderEntry(server, { kind: 'NoOp' }, null, context)
  report.noOpAppended(server, index, context)
}

/** Appends an entry in the leader's current term, persists it and returns it (§5.3). The caller queues replication. */
export function appendLeaderEntry(
  server: Server,
  command: EntryPayload,
  request: RequestId | null,
  context: RaftContext,
): LogEntry {
  const entry = { index: logIndex(lastIndex(server.log) + 1), term: server.currentTerm, command, request }
  appendToLog(server.log, entry)
  context.out.persist(server)
  return entry
}
