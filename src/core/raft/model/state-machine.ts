import { assert, unreachable } from '../../base/assert.ts'
import { type ClientId, type LogIndex, logIndex, type Term } from '../../base/ids.ts'
import { type CommandResult, incrementValue, isKeyValueCommand, type KeyValueCommand } from './commands.ts'
import type { ConfigurationWithLogIndex } from './configuration.ts'
import { entriesBetween, type Log, type LogEntry, lastIndex } from './log.ts'

/** The replicated record that lets servers detect a client's duplicate requests (Thesis §6.3). Immutable. */
export interface ClientSession {
  readonly client: ClientId
  /** The index of the last entry that used this session. */
  readonly usedAt: LogIndex
  /** The serial number of the client's oldest unanswered request. Older requests are never applied again. */
  readonly firstOpen: number
  /** Cached results for requests that the client may still retry, by serial number. */
  readonly answers: ReadonlyMap<number, CommandResult>
}

/** Open client sessions, keyed by the index of the entry that opened each one. */
export type ClientSessions = Map<LogIndex, ClientSession>

/** The replicated state: servers that have applied the same entries have the same state. */
export interface StateMachine {
  readonly store: KeyValueStore
  readonly sessions: ClientSessions
}

interface EndedSession {
  readonly session: LogIndex
  readonly client: ClientId
}

/** The result and side effects of applying one log entry to the state machine. */
export interface ApplyEntryResult {
  /** The result for the client, or `null` if no reply is needed. */
  readonly result: CommandResult | null
  /** Why the command was skipped (a duplicate, or an expired session), or `null` if it was not. */
  readonly skipped: 'Repeated' | 'SessionExpired' | null
  /** The client sessions that were evicted to make room for a new one. */
  readonly ended: readonly EndedSession[]
}

/**
 * Applies a committed entry to the state machine. Client sessions keep a retried request from being applied
 * twice (Thesis §6.3).
 */
export function applyEntry(state: StateMachine, entry: LogEntry): ApplyEntryResult {
  const { command, request } = entry
  if (command.kind === 'OpenSession') return openSession(state, entry, command.most)
  if (command.kind === 'Configuration') return { result: DONE, skipped: null, ended: NO_SESSIONS }
  if (!isKeyValueCommand(command)) return NO_EFFECT
  const session = request?.session ?? null
  if (request === null || session === null)
    return { result: applyKeyValueCommand(state.store, command), skipped: null, ended: NO_SESSIONS }
  const open = state.sessions.get(session)
  if (open === undefined) return EXPIRED
  if (request.serial < open.firstOpen) return ANSWERED
  const known = open.answers.get(request.serial)
  const result = known ?? applyKeyValueCommand(state.store, command)
  const firstOpen = Math.max(open.firstOpen, request.firstOpen)
  const answers = new Map<number, CommandResult>()
  for (const [serial, answer] of open.answers) if (serial >= firstOpen) answers.set(serial, answer)
  answers.set(request.serial, result)
  state.sessions.set(session, { client: open.client, usedAt: entry.index, firstOpen, answers })
  return { result, skipped: known === undefined ? null : 'Repeated', ended: NO_SESSIONS }
}

const DONE: CommandResult = { kind: 'Done' }
const NO_SESSIONS: readonly EndedSession[] = []
const NO_EFFECT: ApplyEntryResult = { result: null, skipped: null, ended: NO_SESSIONS }
const ANSWERED: ApplyEntryResult = { result: null, skipped: 'Repeated', ended: NO_SESSIONS }
const EXPIRED: ApplyEntryResult = {
  result: { kind: 'SessionExpired' },
  skipped: 'SessionExpired',
  ended: NO_SESSIONS,
}

/**
 * Opens a client session, evicting the least recently used ones to stay within `maxSessions`. The limit comes
 * from the log entry, so all servers evict the same sessions (Thesis §6.3).
 */
function openSession(
  { sessions }: StateMachine,
  { index, request }: LogEntry,
  maxSessions: number,
): ApplyEntryResult {
  if (request === null) return NO_EFFECT
  const ended: EndedSession[] = []
  // Several evictions are needed if the session limit has been lowered.
  while (sessions.size > 0 && sessions.size >= maxSessions) {
    const oldest = leastRecentlyUsed(sessions)
    ended.push(oldest)
    sessions.delete(oldest.session)
  }
  sessions.set(index, { client: request.client, usedAt: index, firstOpen: 0, answers: new Map() })
  return { result: { kind: 'SessionOpened', session: index }, skipped: null, ended }
}

function leastRecentlyUsed(sessions: ClientSessions): EndedSession {
  let found: EndedSession | null = null
  let oldestUse = Infinity
  for (const [session, { client, usedAt }] of sessions) {
    if (usedAt >= oldestUse) continue
    oldestUse = usedAt
    found = { session, client }
  }
  assert(found !== null, 'there are sessions')
  return found
}

/** The contents of the replicated key-value store that serves as Raft's state machine (§2). */
export type KeyValueStore = Map<string, string>

/** Applies a key-value command to `store`, mutating it, and returns the result for the client. */
export function applyKeyValueCommand(store: KeyValueStore, command: KeyValueCommand): CommandResult {
  switch (command.kind) {
    case 'Put':
      store.set(command.key, command.value)
      return { kind: 'Done' }
    case 'Get':
      return { kind: 'Found', value: store.get(command.key) ?? null }
    case 'Delete':
      store.delete(command.key)
      return { kind: 'Done' }
    case 'Increment':
      store.set(command.key, incrementValue(store.get(command.key) ?? null))
      return { kind: 'Done' }
    case 'CompareAndSet': {
      const found = store.get(command.key) ?? null
      if (found !== command.expected) return { kind: 'Mismatch', value: found }
      store.set(command.key, command.value)
      return { kind: 'Done' }
    }
    default:
      return unreachable(command)
  }
}

/** An immutable copy of the state machine that replaces the log entries through `lastIncludedIndex` (§7). */
export interface Snapshot {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly store: ReadonlyMap<string, string>
  readonly sessions: ReadonlyMap<LogIndex, ClientSession>
  /** The cluster configuration as of the snapshot's last entry. */
  readonly configuration: ConfigurationWithLogIndex
  /** The snapshot's simulated size in bytes. */
  readonly bytes: number
}

/** Returns the last index that the snapshot covers, or 0 without one. The log may retain entries before it. */
export const lastSnapshotIndex = ({ snapshot }: { readonly snapshot: Snapshot | null }): LogIndex =>
  snapshot === null ? logIndex(0) : snapshot.lastIncludedIndex

/**
 * Returns the cluster configurations in a snapshot and log, oldest first. Without a snapshot, the list starts
 * with the given initial configuration.
 */
export function listStoredConfigurations(
  first: ConfigurationWithLogIndex,
  { snapshot, log }: { readonly snapshot: Snapshot | null; readonly log: Log },
): ConfigurationWithLogIndex[] {
  const found: ConfigurationWithLogIndex[] = [snapshot?.configuration ?? first]
  const from = logIndex(lastSnapshotIndex({ snapshot }) + 1)
  for (const { index, command } of entriesBetween(log, from, lastIndex(log)))
    if (command.kind === 'Configuration') found.push({ index, configuration: command.configuration })
  return found
}

/** Returns a snapshot's simulated size in bytes: a header, one byte per character, and 8 bytes per number. */
export function snapshotBytes(store: Snapshot['store'], sessions: Snapshot['sessions']): number {
  let bytes = 32
  for (const [key, value] of store) bytes += 2 + key.length + value.length
  for (const { answers } of sessions.values()) bytes += 24 + 16 * answers.size
  return bytes
}
