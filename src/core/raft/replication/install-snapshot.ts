// Figure 13, "InstallSnapshot RPC": the receiver's side (§7).

import { logIndex, NEVER } from '../../base/ids.ts'
import { resetElectionTimer } from '../election/election-timer.ts'
import { acknowledgeLeader } from '../election/terms.ts'
import type { RaftContext } from '../model/effects.ts'
import { compactLogTo, emptyLogAfterSnapshot, findTermAt } from '../model/log.ts'
import type { InstallSnapshot } from '../model/messages.ts'
import { copyServer, loadSnapshot, type Server, syncPeersWithConfiguration } from '../model/server.ts'
import { listStoredConfigurations, type Snapshot } from '../model/state-machine.ts'
import * as report from '../reports/snapshots.ts'

/** A snapshot of which `received` contiguous bytes have arrived: Figure 13's snapshot file. */
type SnapshotFile = NonNullable<Server['incomingSnapshot']>

/** Handles a chunk of a leader's snapshot (Figure 13, "Receiver implementation"). Call `adoptHigherTerm` first. */
export function onInstallSnapshot(server: Server, request: InstallSnapshot, context: RaftContext): void {
  const { procedures } = context

  // 1. Reply immediately if term < currentTerm. Otherwise, the sender is this term's leader.
  if (isLeaderStale(server, request, context)) return reply(server, request, 0, context)
  acknowledgeLeader(server, request, context)

  // Not in the figure: skip a delayed snapshot that has nothing new, because it would roll the server back.
  if (procedures.isSnapshotObsolete(server, request, context))
    return acknowledgeObsoleteSnapshot(server, request, context)

  // 2. Create a new snapshot file if this is the first chunk.
  const file = findSnapshotFile(server, request) ?? createSnapshotFile(request)

  // 3. Write the data into it at the given offset, unless an earlier chunk was lost.
  if (leavesGap(server, request, file, context)) return reply(server, request, file.received, context)
  server.incomingSnapshot = writeChunk(file, request)

  // 4. Reply and wait for more chunks if done is false.
  if (!request.done) procedures.awaitMoreChunks(server, request, context)
  else installSnapshot(server, request, request.snapshot, context)
}

/** Steps 5 to 8 of Figure 13, once the whole snapshot has arrived. */
export function installSnapshot(
  server: Server,
  request: InstallSnapshot,
  snapshot: Snapshot,
  context: RaftContext,
): void {
  const { procedures, out } = context
  const before = copyServer(server)

  // 5. Save the snapshot file, and discard any existing or partial snapshot.
  server.snapshot = snapshot
  server.incomingSnapshot = null

  // 6. If a log entry has the index and term of the snapshot's last included entry, retain the entries after it.
  // 7. Otherwise, discard the entire log.
  if (procedures.containsLastIncludedEntry(server, snapshot, context))
    compactLogTo(server.log, snapshot.lastIncludedIndex)
  else procedures.discardLog(server, snapshot, context)

  // 8. Reset the state machine from the snapshot, and load its configuration. The figure skips this after step 6,
  // and would reach the same state by applying the entries.
  procedures.resetStateMachine(server, snapshot, context)
  loadConfiguration(server, snapshot, context)

  out.persist(server)
  report.snapshotInstalled(server, before, request, context)
  reply(server, request, request.snapshot.bytes, context)
}

function isLeaderStale(server: Server, request: InstallSnapshot, context: RaftContext): boolean {
  const isStale = request.term < server.currentTerm
  report.leaderTermChecked(server, request, isStale, context)
  return isStale
}

/** Whether everything in the snapshot is already committed on this server. */
export function isSnapshotObsolete(server: Server, request: InstallSnapshot, context: RaftContext): boolean {
  const isObsolete = request.lastIncludedIndex <= server.commitIndex
  report.obsolescenceChecked(server, request, isObsolete, context)
  return isObsolete
}

function acknowledgeObsoleteSnapshot(server: Server, request: InstallSnapshot, context: RaftContext): void {
  report.snapshotIgnored(server, request, context)
  reply(server, request, request.snapshot.bytes, context)
}

/** Returns what has already arrived of the request's snapshot from the same leader, or `null` if nothing has. */
function findSnapshotFile({ incomingSnapshot }: Server, request: InstallSnapshot): SnapshotFile | null {
  const isSame =
    incomingSnapshot?.leader === request.leaderId &&
    incomingSnapshot.snapshot.lastIncludedIndex === request.lastIncludedIndex &&
    incomingSnapshot.snapshot.lastIncludedTerm === request.lastIncludedTerm
  return isSame ? incomingSnapshot : null
}

const createSnapshotFile = ({ leaderId, snapshot }: InstallSnapshot): SnapshotFile => ({
  leader: leaderId,
  snapshot,
  received: 0,
})

/** Whether the chunk starts after the end of the file. The reply then tells the leader where to resume. */
function leavesGap(
  server: Server,
  request: InstallSnapshot,
  file: SnapshotFile,
  context: RaftContext,
): boolean {
  const hasGap = request.offset > file.received
  report.chunkChecked(server, request, hasGap ? file : writeChunk(file, request), hasGap, context)
  return hasGap
}

const writeChunk = (file: SnapshotFile, { offset, bytes, snapshot }: InstallSnapshot): SnapshotFile => ({
  leader: file.leader,
  snapshot,
  received: Math.max(file.received, offset + bytes),
})

/** Step 4: acknowledges the chunks that have arrived. */
export function awaitMoreChunks(server: Server, request: InstallSnapshot, context: RaftContext): void {
  const received = server.incomingSnapshot?.received ?? 0
  report.chunkStored(server, request, received, context)
  reply(server, request, received, context)
}

/** Step 6: whether the log has the snapshot's last included entry. */
export function containsLastIncludedEntry(server: Server, snapshot: Snapshot, context: RaftContext): boolean {
  const matches = findTermAt(server.log, snapshot.lastIncludedIndex) === snapshot.lastIncludedTerm
  report.lastIncludedEntryChecked(server, snapshot, matches, context)
  return matches
}

/** Step 7: leaves an empty log that continues from the snapshot. */
export function discardLog(server: Server, snapshot: Snapshot, context: RaftContext): void {
  report.discardingLog(server, context)
  server.log = emptyLogAfterSnapshot(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm)
  server.logVersion++
  server.durableIndex = logIndex(Math.min(server.durableIndex, snapshot.lastIncludedIndex))
}

/** Step 8: replaces the state machine, commitIndex and lastApplied with the snapshot's. */
export function resetStateMachine(server: Server, snapshot: Snapshot, context: RaftContext): void {
  report.loadingSnapshot(snapshot, context)
  loadSnapshot(server, snapshot)
}

function loadConfiguration(server: Server, snapshot: Snapshot, context: RaftContext): void {
  server.configurations = listStoredConfigurations(snapshot.configuration, server)
  syncPeersWithConfiguration(server, context.now)
  // The timer is off while a server may not start elections. The new configuration may allow it to.
  if (server.electionDue === NEVER) resetElectionTimer(server, context)
}

/** Tells the leader how many bytes of the snapshot have been `received`. The full size ends the transfer. */
function reply(server: Server, request: InstallSnapshot, received: number, { out }: RaftContext): void {
  out.send({
    kind: 'InstallSnapshotReply',
    from: server.id,
    to: request.from,
    leader: server.leaderId,
    term: server.currentTerm,
    lastIncludedIndex: request.lastIncludedIndex,
    received,
    done: received >= request.snapshot.bytes,
    rpcId: request.rpcId,
    requestTerm: request.term,
  })
}
