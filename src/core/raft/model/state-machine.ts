// The state machine that Raft replicates, and its snapshots (§7). It consists of a key-value store and the clients'
// sessions. A session remembers the results of a client's recent commands, so that a command that is retried, and
// therefore appears twice in the log, takes effect only once (Thesis §6.3).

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
  /** The client sessions that were evicted so that a new one could be opened. */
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
  const sessionId = request?.session ?? null
  if (request === null || sessionId === null)
    return { result: applyKeyValueCommand(state.store, command), skipped: null, ended: NO_SESSIONS }
  const session = state.sessions.get(sessionId)
  if (session === undefined) return EXPIRED
  if (request.serial < session.firstOpen) return NO_LONGER_AWAITED
  const cachedResult = session.answers.get(request.serial)
  const result = cachedResult ?? applyKeyValueCommand(state.store, command)
  // Cache this result, and drop the results that the client no longer waits for.
  const firstOpen = Math.max(session.firstOpen, request.firstOpen)
  const answers = new Map<number, CommandResult>()
  for (const [serial, answer] of session.answers) if (serial >= firstOpen) answers.set(serial, answer)
  answers.set(request.serial, result)
  state.sessions.set(sessionId, { client: session.client, usedAt: entry.index, firstOpen, answers })
  return { result, skipped: cachedResult === undefined ? null : 'Repeated', ended: NO_SESSIONS }
}

const DONE: CommandResult = { kind: 'Done' }
const NO_SESSIONS: readonly EndedSession[] = []
const NO_EFFECT: ApplyEntryResult = { result: null, skipped: null, ended: NO_SESSIONS }
/** The outcome of a request that is older than its session's `firstOpen`. It is neither applied nor answered. */
const NO_LONGER_AWAITED: ApplyEntryResult = { result: null, skipped: 'Repeated', ended: NO_SESSIONS }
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
  let oldest: EndedSession | null = null
  let oldestUse = Infinity
  for (const [session, { client, usedAt }] of sessions) {
    if (usedAt >= oldestUse) continue
    oldestUse = usedAt
    oldest = { session, client }
  }
  assert(oldest !== null, 'there are sessions')
  return oldest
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
      const actual = store.get(command.key) ?? null
      if (actual !== command.expected) return { kind: 'Mismatch', value: actual }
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
  initial: ConfigurationWithLogIndex,
  { snapshot, log }: { readonly snapshot: Snapshot | null; readonly log: Log },
): ConfigurationWithLogIndex[] {
  const configurations: ConfigurationWithLogIndex[] = [snapshot?.configuration ?? initial]
  const from = logIndex(lastSnapshotIndex({ snapshot }) + 1)
  for (const { index, command } of entriesBetween(log, from, lastIndex(log)))
    if (command.kind === 'Configuration') configurations.push({ index, configuration: command.configuration })
  return configurations
}

/**
 * Returns a snapshot's simulated size in bytes: 32 for a header, 2 for each key-value pair plus 1 per character, 24
 * for each session, and 16 for each cached result.
 */
export function snapshotBytes(store: Snapshot['store'], sessions: Snapshot['sessions']): number {
  let bytes = 32
  for (const [key, value] of store) bytes += 2 + key.length + value.length
  for (const { answers } of sessions.values()) bytes += 24 + 16 * answers.size
  return bytes
}
