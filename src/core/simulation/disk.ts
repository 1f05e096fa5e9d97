import { logIndex, type Micros, NEVER } from '../base/ids.ts'
import type { CompletedWrite } from '../raft/durable.ts'
import { copyLog } from '../raft/log.ts'
import type { Message } from '../raft/messages.ts'
import type { PersistentState, Server } from '../raft/server.ts'
import type { Host } from './host.ts'
import type { Settings } from './settings.ts'

/**
 * Starts or queues a write of the server's persistent state. An idle disk with zero latency writes
 * synchronously.
 */
export function persistServerState(
  host: Host,
  server: Server,
  settings: Settings,
  now: Micros,
  cause: number,
): void {
  const { writing } = host
  const latency = writing.latency ?? settings.diskLatency
  if (latency === 0 && writing.content === null) {
    host.disk = copyPersistentState(server, host.disk)
    server.durableIndex = logIndex(server.log.length)
    server.durableTerm = server.currentTerm
    return
  }
  writing.asked++
  if (writing.content === null) beginWrite(host, server, latency, now, cause)
}

function beginWrite({ writing }: Host, server: Server, latency: number, now: Micros, cause: number): void {
  writing.content = { disk: copyPersistentState(server, null), logVersion: server.logVersion }
  writing.covers = writing.asked
  writing.doneAt = (now + latency) as Micros
  writing.cause = cause
}

/** Copies a server's persistent state (Figure 2), overwriting `reuse` if given to avoid an allocation. */
function copyPersistentState(
  { currentTerm, votedFor, log, snapshot }: Server,
  reuse: PersistentState | null,
): PersistentState {
  if (reuse === null) return { currentTerm, votedFor, log: copyLog(log), snapshot }
  reuse.currentTerm = currentTerm
  reuse.votedFor = votedFor
  reuse.log.buffer = log.buffer
  reuse.log.length = log.length
  reuse.log.base = log.base
  reuse.log.baseTerm = log.baseTerm
  reuse.snapshot = snapshot
  return reuse
}

/**
 * Completes the current disk write and starts the next if one is queued. Returns the messages that can now be
 * sent, and what was written (`null` if the disk was idle).
 */
export function finishDiskWrite(
  host: Host,
  settings: Settings,
  now: Micros,
  cause: number,
): { readonly released: readonly Message[]; readonly written: CompletedWrite | null } {
  const { writing, server } = host
  const { content, covers, held } = writing
  if (content === null) return { released: [], written: null }
  // A keyframe may still refer to what was being written.
  host.disk = { ...content.disk, log: copyLog(content.disk.log) }
  writing.content = null
  writing.doneAt = NEVER
  writing.held = held.filter(({ needs }) => needs > covers)
  if (writing.asked > covers) beginWrite(host, server, writing.latency ?? settings.diskLatency, now, cause)
  const released = held.filter(({ needs }) => needs <= covers).map(({ message }) => message)
  const { disk, logVersion } = content
  const upTo = logIndex(disk.log.length)
  return { released, written: { term: disk.currentTerm, upTo, logVersion } }
}

/** Queues a message if it must wait for a pending disk write. Returns whether it was queued. */
export function holdUntilPersisted({ writing, server }: Host, message: Message, settings: Settings): boolean {
  if (writing.content === null || !requiresPersistence(message)) return false
  // Thesis §10.2.1: a leader may replicate entries before they reach its own disk.
  if (settings.parallelWrite && server.role === 'leader' && message.kind === 'AppendEntries') return false
  writing.held = [...writing.held, { message, needs: writing.asked }]
  return true
}

/**
 * Whether the sender's state must be on disk before it sends this message (Figure 2: "before responding to
 * RPCs").
 */
function requiresPersistence(message: Message): boolean {
  switch (message.kind) {
    case 'RequestVote':
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
      return true
    case 'AppendEntries':
      return message.entries.length > 0
    default:
      return false
  }
}
