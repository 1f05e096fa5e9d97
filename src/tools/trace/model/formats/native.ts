// Reads Whitewater's own trace format (docs/trace.md), in which a user's Raft program logs one JSON object per event:
//
//   {"t":412031,"node":3,"event":"timeout","term":2,"vote":3,"role":"candidate","commit":1,"log":[1]}
//   {"t":412040,"node":3,"event":"send","peer":2,"type":"RequestVote","msg":{"Term":2,"LastLogIndex":1}}
//
// Names and numbers stay as the program wrote them. A later pass works out what they mean.

import { isJsonObject } from '#core/base/json.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_TRACE_SERVERS } from '../events/event.ts'
import type {
  LineParseResult,
  ParsedTraceLine,
  RawFieldValue,
  RawTraceMessage,
  RecordedEntryId,
  RecordedLog,
  RecordedLogEntry,
  RecordedServerState,
  TraceEventKind,
  TraceLineReader,
} from '../events/parsed-line.ts'
import { coerceToNumber, coerceToString, JsonFieldReader } from './fields.ts'

const EVENT_KINDS = new Map<string, TraceEventKind>([
  ...(['start', 'crash', 'timeout', 'send', 'recv', 'propose', 'apply', 'state'] as const).map(
    (kind) => [kind, kind] as const,
  ),
  ['restart', 'start'],
  ['receive', 'recv'],
])

/** The longest name or string that is kept. Longer strings in a message are payloads, which no check needs. */
const MAX_NAME_LENGTH = 100
/** How many fields of each object in a message are read, and how deeply those objects may be nested. */
const MAX_OBJECT_FIELDS = 30
const MAX_MESSAGE_DEPTH = 3
/** How much of an unknown event's name an error message quotes. */
const MAX_QUOTED_LENGTH = 40

/** Parses the lines of one trace, which it must be given in order. */
export class NativeTraceReader implements TraceLineReader {
  /** Each server's latest whole log. Most traces repeat it on every line, so it is shared to save memory. */
  private readonly logs = new Map<string, { from: null; entries: RecordedLogEntry[]; length: number }>()
  /** The text in which each structured command first appeared, by its other texts and by the one with sorted keys. */
  private readonly spellings = new Map<string, string>()
  /** One shared object for each distinct entry, by command and then by term. */
  private readonly entries = new Map<string | null, Map<number, RecordedLogEntry>>()

  /** Parses a line that is a JSON object. Returns `{ why }`, with an error message, if the line cannot be read. */
  readonly json = (object: object): LineParseResult => {
    const fields = new JsonFieldReader(object)
    const node = fields.text('node')
    const name = fields.text('event')
    if (node === undefined) return { why: t('The line has no "node" field.') }
    if (name === undefined) return { why: t('The line has no "event" field.') }
    const event = EVENT_KINDS.get(name.toLowerCase())
    // An event with an unknown name counts as a `state` event if the line shows any state.
    if (event === undefined && !['term', 'role', 'commit', 'log'].some((field) => fields.has(field)))
      return { why: t('The event "{event}" is unknown.', { event: name.slice(0, MAX_QUOTED_LENGTH) }) }
    if (event === 'apply' && fields.number('index') === undefined)
      return { why: t('The line has no "index" field.') }
    return {
      node,
      event: event ?? 'state',
      at: fields.number('t', 'time') ?? null,
      run: fields.text('run'),
      state: this.readState(node, fields),
      ...this.readExchange(event, fields),
      id: fields.text('id') ?? null,
      index: fields.number('index') ?? null,
      command: this.readCommand(fields.get('command')),
    }
  }

  /** Reads the message of a `send` or `recv` line, with its peer and the reply. */
  private readExchange(
    event: TraceEventKind | undefined,
    fields: JsonFieldReader,
  ): Pick<ParsedTraceLine, 'peer' | 'message' | 'reply'> {
    if (event !== 'send' && event !== 'recv') return { peer: null, message: null, reply: null }
    const reply = event === 'recv' ? fields.get('reply') : undefined
    return {
      peer: fields.text('peer') ?? null,
      message: this.readMessage(fields.text('type') ?? '', fields.get('msg', 'message')),
      reply: reply === undefined ? null : this.readMessage('', reply),
    }
  }

  /**
   * Reads the server's state. A field that is absent gives `undefined`, for unchanged. A term, role, commit or log that
   * cannot be read gives `null`, for unknown.
   *
   * A `null` in the line counts as absent, with two exceptions. `"vote":null` means that the server has not voted, and
   * `"members":null` that the members are unknown.
   */
  private readState(node: string, fields: JsonFieldReader): RecordedServerState {
    const read = <Value>(value: unknown, convert: (value: unknown) => Value | undefined) =>
      value === undefined ? undefined : (convert(value) ?? null)
    const hasVote = fields.has('vote') || fields.has('votedfor')
    return {
      term: read(fields.get('term', 'currentterm', 'termnumber'), coerceToNumber),
      vote: hasVote ? readAsText(fields.get('vote', 'votedfor')) : undefined,
      role: read(fields.get('role') ?? fields.text('state'), readRole),
      commit: read(fields.get('commit', 'commitindex'), coerceToNumber),
      log: read(fields.get('log'), (log) =>
        Array.isArray(log) ? this.readLog(node, log, fields.number('logfrom')) : undefined,
      ),
      snapshot: readEntryId(fields.get('snap')),
      members: fields.has('members') ? readMembers(fields.get('members')) : undefined,
    }
  }

  /**
   * Reads the entries from index `from` on, or the whole log if there is no `from`, which gives `from: null`.
   *
   * A whole log shares the array of the server's previous one if the two agree wherever they overlap. Later lines may
   * append to that array, so the result's `length` says how many of its entries belong to this line.
   */
  private readLog(node: string, items: readonly unknown[], from: number | undefined): RecordedLog {
    const entries = items.map(this.readEntry)
    const { length } = entries
    if (from !== undefined) return { from, entries, length }
    const previous = this.logs.get(node)
    const shared = previous?.entries ?? []
    const canShare = entries.every((entry, i) => i >= shared.length || entry === shared[i])
    if (canShare && previous?.length === length) return previous
    if (canShare) for (const entry of entries.slice(shared.length)) shared.push(entry)
    const log = { from: null, entries: canShare ? shared : entries, length }
    this.logs.set(node, log)
    return log
  }

  /**
   * Reads an entry given as a term (`2`), an object (`{"term":2,"command":"x=3"}`) or a tuple (`[2,"x=3"]`). A tuple
   * such as `["x=3",2]` is also accepted: if it has exactly one number, that is the term, and the command is ignored.
   */
  private readonly readEntry = (item: unknown): RecordedLogEntry => {
    if (isJsonObject(item)) {
      const fields = new JsonFieldReader(item)
      const command = this.readCommand(fields.get('command', 'cmd', 'data'))
      return this.intern(fields.number('term', 'logterm', 'entryterm', 'commandterm', 'termnumber'), command)
    }
    if (!Array.isArray(item)) return this.intern(coerceToNumber(item), null)
    if (typeof item[0] === 'number') return this.intern(item[0], this.readCommand(item[1]))
    const numbers = item.filter((part) => typeof part === 'number')
    return this.intern(numbers.length === 1 ? numbers[0] : undefined, null)
  }

  /** Returns a command as text. Servers may write the keys of one object in different orders. */
  private readCommand(value: unknown): string | null {
    const text = readAsText(value)
    if (text === null || typeof value !== 'object') return text
    const known = this.spellings.get(text)
    if (known !== undefined) return known
    const sorted = JSON.stringify(value, sortKeys)
    const first = this.spellings.get(sorted) ?? text
    this.spellings.set(sorted, first).set(text, first)
    return first
  }

  /** Returns the shared object for an entry. Its term is `NaN` if `givenTerm` is missing or not an integer. */
  private intern(givenTerm: number | undefined, command: string | null): RecordedLogEntry {
    const term = givenTerm !== undefined && Number.isSafeInteger(givenTerm) ? givenTerm : Number.NaN
    const byTerm = this.entries.get(command) ?? new Map<number, RecordedLogEntry>()
    const known = byTerm.get(term)
    if (known !== undefined) return known
    const entry = { term, command }
    this.entries.set(command, byTerm.set(term, entry))
    return entry
  }

  private readMessage(type: string, body: unknown): RawTraceMessage {
    const fields = {}
    const object = typeof body === 'object' && body !== null ? body : { value: body }
    this.addFields(fields, object)
    return { kind: 'Raw', type: type.slice(0, MAX_NAME_LENGTH), fields }
  }

  /** Flattens `object` into `fields`, so that `{ prev: { index: 5 } }` adds the key `prev.index`. */
  private addFields(fields: Record<string, RawFieldValue>, object: object, prefix = '', depth = 1): void {
    for (const key of Object.keys(object).slice(0, MAX_OBJECT_FIELDS)) {
      const [name, value] = [prefix + key, (object as Record<string, unknown>)[key]]
      if (name.length > MAX_NAME_LENGTH || name === '__proto__') continue
      const fieldValue = this.readFieldValue(value)
      if (fieldValue !== undefined) fields[name] = fieldValue
      else if (isJsonObject(value) && depth < MAX_MESSAGE_DEPTH)
        this.addFields(fields, value, `${name}.`, depth + 1)
    }
  }

  /** Reads a scalar or a list of entries. Returns `undefined` for a nested object or a long string. */
  private readFieldValue(value: unknown): RawFieldValue | undefined {
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) return value
    if (typeof value === 'string' && value.length <= MAX_NAME_LENGTH) return coerceToNumber(value) ?? value
    return Array.isArray(value) ? value.map(this.readEntry) : undefined
  }
}

/** Returns any JSON value as text, or `null` if the value is absent or `null`. */
const readAsText = (value: unknown): string | null =>
  value === undefined || value === null ? null : (coerceToString(value) ?? JSON.stringify(value))

const sortKeys = (_: string, value: unknown): unknown =>
  isJsonObject(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value

/** Returns a role's name without the data that Rust adds, as in `Follower(State { … })` or `{"Follower": { … }}`. */
function readRole(role: unknown): string | undefined {
  const name = isJsonObject(role) ? Object.keys(role)[0] : coerceToString(role)
  return name?.slice(0, MAX_NAME_LENGTH).split(/[({]/, 1)[0]
}

const readMembers = (members: unknown): string[] | null =>
  Array.isArray(members) && members.length <= MAX_TRACE_SERVERS
    ? members.map((member) => readAsText(member) ?? '')
    : null

/** Reads `[index, term]`. A missing term becomes `NaN`. */
function readEntryId(pair: unknown): RecordedEntryId | undefined {
  const [index, term = Number.NaN] = Array.isArray(pair) ? pair.map(coerceToNumber) : []
  return index === undefined ? undefined : { index, term }
}
