import { assert } from '../base/assert.ts'
import type { ClientId, LogIndex } from '../base/ids.ts'
import { isCommand, type Result } from './commands.ts'
import { applyCommand, type KeyValues } from './key-value.ts'
import type { Entry } from './log.ts'

/** A client's session (D 6.3), part of the replicated state. Replaced, never changed. */
export interface Session {
  readonly client: ClientId
  /** The last entry that used it. */
  readonly usedAt: LogIndex
  /** The client has the answers to all earlier requests, so none of them is applied again. */
  readonly firstOpen: number
  /** The answers that the client may still ask for, by serial number. */
  readonly answers: ReadonlyMap<number, Result>
}

/** By the index of the entry that opened the session, oldest first. */
export type Sessions = Map<LogIndex, Session>

/** The replicated state: servers that have applied the same entries have the same state. */
export interface StateMachine {
  readonly store: KeyValues
  readonly sessions: Sessions
}

export interface EndedSession {
  readonly session: LogIndex
  readonly client: ClientId
}

/** What happened when an entry was applied. */
export interface Outcome {
  /** The answer; `null` if no client waits for one. */
  readonly result: Result | null
  /** Why the command changed nothing: it was applied before, or its session has ended. */
  readonly skipped: 'Repeated' | 'SessionExpired' | null
  /** The sessions that ended to make room for a new one. */
  readonly ended: readonly EndedSession[]
}

/** Applies one committed entry. The outcome depends only on state and entry, so it is the same on all servers. */
export function applyEntry(state: StateMachine, entry: Entry): Outcome {
  const { command, request } = entry
  if (command.kind === 'OpenSession') return openSession(state, entry, command.most)
  if (command.kind === 'Configuration') return { result: DONE, skipped: null, ended: NONE }
  if (!isCommand(command)) return NOTHING
  const session = request?.session ?? null
  if (request === null || session === null)
    return { result: applyCommand(state.store, command), skipped: null, ended: NONE }
  const open = state.sessions.get(session)
  if (open === undefined) return EXPIRED
  if (request.serial < open.firstOpen) return ANSWERED
  const known = open.answers.get(request.serial)
  const result = known ?? applyCommand(state.store, command)
  const firstOpen = Math.max(open.firstOpen, request.firstOpen)
  const answers = new Map<number, Result>()
  for (const [serial, answer] of open.answers) if (serial >= firstOpen) answers.set(serial, answer)
  answers.set(request.serial, result)
  state.sessions.set(session, { client: open.client, usedAt: entry.index, firstOpen, answers })
  return { result, skipped: known === undefined ? null : 'Repeated', ended: NONE }
}

const DONE: Result = { kind: 'Done' }
const NONE: readonly EndedSession[] = []
const NOTHING: Outcome = { result: null, skipped: null, ended: NONE }
const ANSWERED: Outcome = { result: null, skipped: 'Repeated', ended: NONE }
const EXPIRED: Outcome = { result: { kind: 'SessionExpired' }, skipped: 'SessionExpired', ended: NONE }

/** D 6.3: the limit is part of the entry, so every server ends the same session at the same entry. */
function openSession({ sessions }: StateMachine, { index, request }: Entry, most: number): Outcome {
  if (request === null) return NOTHING
  const ended: EndedSession[] = []
  // The limit may have been higher when the others were opened.
  while (sessions.size > 0 && sessions.size >= most) {
    const longest = leastRecentlyUsed(sessions)
    ended.push(longest)
    sessions.delete(longest.session)
  }
  sessions.set(index, { client: request.client, usedAt: index, firstOpen: 0, answers: new Map() })
  return { result: { kind: 'SessionOpened', session: index }, skipped: null, ended }
}

function leastRecentlyUsed(sessions: Sessions): EndedSession {
  let found: EndedSession | null = null
  let least = Infinity
  for (const [session, { client, usedAt }] of sessions) {
    if (usedAt >= least) continue
    least = usedAt
    found = { session, client }
  }
  assert(found !== null, 'there are sessions')
  return found
}
