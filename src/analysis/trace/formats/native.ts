import type { Role } from '../../../core/raft/model/server.ts'
import type {
  LineParseResult,
  RecordedEntryId,
  RecordedLog,
  RecordedLogEntry,
  RecordedServerState,
  TraceEventKind,
  TraceMessage,
} from '../parsed-line.ts'
import { coerceToNumber, coerceToString, isNonArrayObject, JsonFieldReader } from './fields.ts'
import type { TraceFormat } from './format.ts'

/** Whitewater's own NDJSON trace format, specified in docs/trace.md. */
export const NATIVE_TRACE_FORMAT: TraceFormat = {
  name: 'trace',
  create: () => {
    const habits = { indexes: new Indexes(), roles: new Roles() }
    return { json: (object) => read(new JsonFieldReader(object), habits) }
  },
}

/**
 * Converts log indexes to the paper's 1-based form. A 0-based implementation is detected by an index of −1,
 * which it logs while its log is still empty.
 */
class Indexes {
  private first = 1

  from(index: number): number {
    if (index < 0) this.first = 0
    return index + 1 - this.first
  }

  /** Treats one missing field as 0, since encoders may omit zeros. Returns `null` if both are missing. */
  place(index: number | undefined, term: number | undefined): RecordedEntryId | null {
    if (index === undefined && term === undefined) return null
    return { index: this.from(index ?? 0), term: Math.max(0, term ?? 0) }
  }
}

/** Decodes numeric roles, given that a server starts as a follower and is a candidate after a timeout. */
class Roles {
  private readonly known = new Map<string, Role>()

  of(name: string | undefined, event: TraceEventKind): Role | undefined {
    if (name === undefined || !/^\d+$/.test(name)) return parseRaftRole(name)
    if (event === 'start') this.known.set(name, 'follower')
    const isNew = !this.known.has(name)
    if (event === 'timeout' && isNew) this.known.set(name, 'candidate')
    // Without a start event, assume that the first number seen means follower.
    else if (isNew) this.known.set(name, this.known.size === 0 ? 'follower' : 'leader')
    return this.known.get(name)
  }
}

interface Habits {
  readonly indexes: Indexes
  readonly roles: Roles
}

const EVENTS: Readonly<Record<string, TraceEventKind>> = {
  start: 'start',
  restart: 'start',
  crash: 'crash',
  timeout: 'timeout',
  send: 'send',
  recv: 'recv',
  receive: 'recv',
  propose: 'propose',
  apply: 'apply',
  state: 'state',
}

function read(fields: JsonFieldReader, { indexes, roles }: Habits): LineParseResult {
  const node = fields.text('node')
  const event = fields.text('event')
  if (node === undefined) return { why: 'It has no "node".' }
  if (event === undefined) return { why: 'It has no "event".' }
  const kind = EVENTS[event.toLowerCase()]
  if (kind === undefined) return { why: `The event "${event.slice(0, 40)}" is unknown.` }
  const peer = kind === 'send' || kind === 'recv' ? (fields.text('peer') ?? null) : null
  const type = typeOf(fields.text('type') ?? '')
  const message = peer === null ? null : saidOf(type, fields.inside('msg', 'message'), indexes)
  const index = fields.number('index')
  const reply = kind === 'recv' ? fields.inside('reply') : undefined
  return {
    node,
    event: kind,
    at: fields.number('t', 'time') ?? null,
    state: stateOf(fields, indexes, roles.of(fields.text('role'), kind)),
    peer,
    message,
    reply: reply === undefined || message === null ? null : saidOf(`${type}reply`, reply, indexes),
    id: fields.text('id') ?? null,
    index: index === undefined ? null : indexes.from(index),
    command: commandOf(fields.get('command')),
  }
}

function stateOf(fields: JsonFieldReader, indexes: Indexes, role: Role | undefined): RecordedServerState {
  const state: { -readonly [K in keyof RecordedServerState]: RecordedServerState[K] } = {}
  const term = fields.number('term')
  const commit = fields.number('commit')
  const log = logOf(fields)
  const snapshot = placeOf(fields.get('snap'))
  if (term !== undefined) state.term = term
  if (fields.has('vote')) state.vote = voteOf(fields.text('vote'))
  if (role !== undefined) state.role = role
  if (commit !== undefined) state.commit = indexes.from(commit)
  if (log !== undefined) state.log = log
  if (snapshot !== undefined) state.snapshot = snapshot
  return state
}

const voteOf = (vote: string | undefined): string | null =>
  vote === undefined || vote === '' || vote === '-1' ? null : vote

/** Parses a role name such as "StateLeader" or "pre_candidate". Returns `undefined` if it is not recognized. */
export function parseRaftRole(name: string | undefined): Role | undefined {
  const plain = (name ?? '').toLowerCase()
  if (plain.includes('leader')) return 'leader'
  if (plain.includes('candidate')) return plain.includes('pre') ? 'pre-candidate' : 'candidate'
  return plain.includes('follower') ? 'follower' : undefined
}

function logOf(fields: JsonFieldReader): RecordedLog | undefined {
  const log = fields.get('log')
  if (!Array.isArray(log)) return undefined
  const from = fields.number('logfrom') ?? null
  const entries = parseLogEntries(log)
  // Some implementations keep a dummy entry at index 0.
  const hasDummy = entries[0]?.term === 0 && (from === null || from === 0)
  return { from: from === 0 ? 1 : from, entries: hasDummy ? entries.slice(1) : entries }
}

/** Parses log entries given as terms, `[term, command]` pairs or objects. */
function parseLogEntries(list: readonly unknown[]): RecordedLogEntry[] {
  return list.map((entry) => {
    if (typeof entry === 'number') return justTerm(entry)
    if (Array.isArray(entry)) return { term: coerceToNumber(entry[0]) ?? 0, command: commandOf(entry[1]) }
    if (!isNonArrayObject(entry)) return justTerm(coerceToNumber(entry) ?? 0)
    const fields = new JsonFieldReader(entry)
    return { term: fields.number('term') ?? 0, command: commandOf(fields.get('command', 'cmd', 'data')) }
  })
}

const withoutCommand: RecordedLogEntry[] = []

/** Returns an entry without a command, interned by term because most traces log only terms. */
function justTerm(term: number): RecordedLogEntry {
  if (!(term >= 0 && term < 10_000 && Number.isInteger(term))) return { term, command: null }
  for (let next = withoutCommand.length; next <= term; next++)
    withoutCommand.push({ term: next, command: null })
  return withoutCommand[term] as RecordedLogEntry
}

const commandOf = (command: unknown): string | null =>
  command === undefined || command === null ? null : (coerceToString(command) ?? JSON.stringify(command))

function placeOf(pair: unknown): RecordedEntryId | undefined {
  if (!Array.isArray(pair)) return undefined
  const [index, term] = pair.map(coerceToNumber)
  return index === undefined || index === 0 ? undefined : { index, term: term ?? 0 }
}

const types = new Map<string, string>()

/** `*raft.RequestVoteArgs` → `requestvote`, `AppendEntriesResponse` → `appendentriesreply` */
function typeOf(name: string): string {
  const known = types.get(name)
  if (known !== undefined) return known
  const plain = name
    .replace(/^.*[.:/]/, '')
    .replace(/[^a-zA-Z]/g, '')
    .toLowerCase()
    .replace(/(response|resp|result|res|reply|ok)$/, 'reply')
    .replace(/(args|arguments|rpc)$/, '')
    .replace(/(?<=vote|entries|append|snapshot)(request|req)$/, '')
  if (types.size < 1000) types.set(name, plain)
  return plain
}

/** Parses a message from its normalized type name and its fields. */
function saidOf(type: string, fields: JsonFieldReader | undefined, indexes: Indexes): TraceMessage {
  const given = fields ?? new JsonFieldReader({})
  const term = given.number('term') ?? 0
  switch (type) {
    case 'requestvote':
    case 'vote':
    case 'prevote':
    case 'requestprevote':
      return {
        kind: type.includes('pre') ? 'PreVote' : 'RequestVote',
        term,
        last: indexes.place(
          given.number('lastlogindex', 'lastindex', 'lastlogidx'),
          given.number('lastlogterm', 'lastterm'),
        ),
      }
    case 'requestvotereply':
    case 'votereply':
    case 'prevotereply':
    case 'requestprevotereply': {
      const granted = given.get('votegranted', 'granted', 'voted') === true
      return { kind: type.includes('pre') ? 'PreVoteReply' : 'RequestVoteReply', term, granted }
    }
    case 'appendentries':
    case 'append':
    case 'heartbeat': {
      const entries = given.get('entries', 'logentries', 'log')
      const leaderCommit = given.number('leadercommit', 'leadercommitindex', 'commitindex', 'commit')
      return {
        kind: 'AppendEntries',
        term,
        prev: indexes.place(
          given.number('prevlogindex', 'previndex', 'prevlogidx'),
          given.number('prevlogterm', 'prevterm'),
        ),
        entries: Array.isArray(entries) ? parseLogEntries(entries) : [],
        leaderCommit: leaderCommit === undefined ? 0 : indexes.from(leaderCommit),
      }
    }
    case 'appendentriesreply':
    case 'appendreply':
    case 'heartbeatreply':
      return { kind: 'AppendEntriesReply', term, success: given.get('success') === true }
    case 'installsnapshot': {
      const last = indexes.place(
        given.number('lastincludedindex', 'lastindex'),
        given.number('lastincludedterm', 'lastterm'),
      )
      return { kind: 'InstallSnapshot', term, last }
    }
    case 'installsnapshotreply':
      return { kind: 'InstallSnapshotReply', term }
    default:
      return { kind: 'Other', name: type, term: given.number('term') ?? null }
  }
}
