// A learner's Raft program runs in a sandbox, which the simulator enters once for each call of a handler. The program
// is untrusted, so all that comes out is validated here, and an invalid value is blamed on the line of the program that
// produced it.

import { ProgramError, type ProgramFault } from './program-error.ts'

/** The methods that the simulator calls on a learner's server (docs/build-raft.md). */
export type HandlerName =
  'onStart' | 'onElectionTimeout' | 'onHeartbeatTimeout' | 'onCommand' | `on${RpcKind}` | `on${RpcKind}Reply`

type RpcKind = 'RequestVote' | 'AppendEntries'

/** A call of one handler. With `start`, the server is first created and given its saved state. */
export interface HandlerCall {
  readonly server: number
  readonly handler: HandlerName
  readonly args: readonly unknown[]
  readonly start?: {
    readonly peers: readonly number[]
    /** Seeds the server's `Math.random`. */
    readonly seed: number
    readonly saved: SavedState | null
  }
}

/** A log entry as a program sees it. Like messages, it may have further fields. */
export interface ProgramEntry {
  readonly term: number
  readonly command?: unknown
}

/** What `persist()` saves. `log[0]` is a placeholder. */
export interface SavedState {
  readonly currentTerm: number
  readonly votedFor: number | null
  readonly log: readonly ProgramEntry[]
}

/** The fields of a program's server that the simulator reads. */
interface ProgramState extends SavedState {
  readonly role: 'follower' | 'candidate' | 'leader'
  readonly commitIndex: number
}

const REQUEST_INTEGERS = [
  'lastLogIndex',
  'lastLogTerm',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
] as const

/** A request of either kind. Only the term is required here, because the exercise adds the other fields gradually. */
type ProgramRequest = {
  readonly term: number
  readonly candidateId?: unknown
  readonly leaderId?: unknown
  readonly entries?: readonly ProgramEntry[]
} & {
  readonly [Name in (typeof REQUEST_INTEGERS)[number]]?: number
}

/** A reply of either kind. */
export interface ProgramReply {
  readonly term: number
  readonly voteGranted?: boolean
  readonly success?: boolean
}

/** A request that a handler sent at `line`. */
export interface SentRequest {
  readonly kind: RpcKind
  readonly peer: number
  readonly request: ProgramRequest
  readonly line: number
}

/** What a line can do: change a variable, shorten the log or reset the election timer. */
export type LineEffect = keyof ProgramState | 'matchIndex' | 'truncate' | 'timer'

/** What only the page needs to know about a call. The lists are empty unless the sandbox is interactive. */
export interface CallInspection {
  /** The ranges of lines that ran, inclusive. */
  readonly ran: readonly { readonly first: number; readonly last: number }[]
  /** The server's own fields after the call, as abbreviated text. The log is given by its length. */
  readonly fields: readonly { readonly name: string; readonly value: string }[]
  /** What the program wrote to `console`. */
  readonly output: readonly string[]
  /** The server's nextIndex for each peer, in order, with `null` where it has none. */
  readonly nextIndexes: readonly (number | null)[]
}

/** Everything that one call of a handler did. */
export interface HandlerResult {
  /** The server's variables after the call. */
  readonly state: ProgramState
  /** A leader's matchIndex for each peer, in order, with `null` where it has none. */
  readonly matchIndexes: readonly (number | null)[]
  /** Whether the class has no such handler. */
  readonly isMissing: boolean
  readonly inspection: CallInspection
  /** The length of the JSON that this was read from. */
  readonly size: number
  /** The state at the last call of `persist()`, if there was one. */
  readonly saved: SavedState | null
  readonly sends: readonly SentRequest[]
  readonly applies: readonly { readonly index: number; readonly command: unknown; readonly line: number }[]
  readonly reply: ProgramReply | null
  /** What `onCommand` returned, if that was a Boolean. */
  readonly acceptsCommand: boolean | null
  /**
   * The line that declares the handler (`first`), the last line to run (`last`), and the last line that had each
   * effect. For example, `votedFor` is the last line that changed votedFor, and is undefined if none did.
   */
  readonly lines: { readonly first: number; readonly last: number } & {
    readonly [Effect in LineEffect]?: number
  }
}

const ROLES = ['follower', 'candidate', 'leader'] as const
const MAX_LOG_LENGTH = 500
/** A leader may send each entry that a follower lacks in a request of its own. */
const MAX_SENDS_PER_CALL = MAX_LOG_LENGTH
const MAX_INTEGER = 1e9
/** How many characters of an invalid value an error message quotes. */
const MAX_VALUE_LENGTH = 60
/** The most characters in a displayed field or line of output. */
const MAX_TEXT_LENGTH = 200
/** The most fields, lines of output or per-peer indexes that are read from one call. */
const MAX_ITEMS = 30
const MAX_LINE_RANGES = 1000
/** Limits the nesting of a value, so that later code such as `JSON.stringify` does not run out of stack on it. */
const MAX_DEPTH = 100

interface CallSite {
  readonly call: HandlerCall
  readonly peers: readonly number[]
  /** The line of the handler. */
  readonly line: number
  /** The line on which each method or field of the program is declared. */
  readonly memberLines: ReadonlyMap<string, number>
}

/**
 * Reads the JSON that the sandbox returns for a call.
 * @throws ProgramError at the first value that the API does not allow.
 */
export function parseHandlerResult(
  json: string,
  { call, peers, line, memberLines }: CallSite,
): HandlerResult {
  const atHandler = new ValueReader(line)
  const {
    fault,
    isMissing,
    state,
    saved,
    sends,
    applies,
    returned,
    matchIndexes,
    lines: reportedLines,
    ...inspected
  } = atHandler.json(json)
  if (fault === 'noClass' || fault === 'async') throw new ProgramError({ kind: fault }, line)
  const validLines = Object.entries(atHandler.object('lines', reportedLines)).filter(([, value]) =>
    isInteger(value),
  )
  const lines: HandlerResult['lines'] = { last: line, ...Object.fromEntries(validLines), first: line }
  const atEnd = new ValueReader(lines.last)
  // An invalid field is blamed on the line that last changed it. If none did, it is blamed on its declaration when
  // the server has just been created, and otherwise on the handler.
  const atField = (name: keyof ProgramState) =>
    new ValueReader(lines[name] ?? (call.start && memberLines.get(name)) ?? line)
  const readSaved = ({ currentTerm, votedFor, log }: Fields): SavedState => ({
    currentTerm: atField('currentTerm').integer('currentTerm', currentTerm),
    votedFor: atField('votedFor').oneOf('votedFor', votedFor, [null, call.server, ...peers], 'vote'),
    log: atField('log').log(log),
  })
  const fields = atEnd.object('state', state)
  return {
    state: {
      ...readSaved(fields),
      role: atField('role').oneOf('role', fields['role'], ROLES, 'role'),
      commitIndex: atField('commitIndex').integer('commitIndex', fields['commitIndex']),
    },
    matchIndexes: readIndexes(matchIndexes),
    inspection: readInspection(inspected),
    isMissing: isMissing === true,
    size: json.length,
    saved: typeof saved === 'string' ? readSaved(atEnd.json(saved)) : null,
    sends: atEnd.objects('sends', sends, MAX_SENDS_PER_CALL).map((send) => readSend(send, peers)),
    applies: atEnd.objects('applies', applies, MAX_LOG_LENGTH).map(readApply),
    reply: readReply(returned, call.handler, atEnd),
    acceptsCommand: typeof returned === 'boolean' ? returned : null,
    lines,
  }
}

const readList = (list: unknown, maxLength: number): unknown[] =>
  Array.isArray(list) ? list.slice(0, maxLength) : []
const readIndexes = (list: unknown) =>
  readList(list, MAX_ITEMS).map((index) => (isInteger(index) ? index : null))
const readText = (text: unknown) => (typeof text === 'string' ? text.slice(0, MAX_TEXT_LENGTH) : '')

/**
 * Reads the JSON of a `CallInspection`.
 * @throws ProgramError unless it is an object.
 */
export const parseCallInspection = (json: string): CallInspection =>
  readInspection(new ValueReader(1).json(json))

/** These values are only displayed, so a bad one is dropped instead of failing the run. */
const readInspection = ({ ran, fields, output, nextIndexes }: Fields): CallInspection => ({
  ran: readList(ran, MAX_LINE_RANGES)
    .map(Object)
    .filter(({ first, last }) => isInteger(first) && isInteger(last)),
  fields: readList(fields, MAX_ITEMS)
    .map(Object)
    .map(({ name, value }) => ({ name: readText(name), value: readText(value) })),
  output: readList(output, MAX_ITEMS).map(readText),
  nextIndexes: readIndexes(nextIndexes),
})

function readSend({ kind, peer, request, line }: Fields, peers: readonly number[]): SentRequest {
  const read = new ValueReader(line)
  const fields = read.object('request', request)
  for (const name of REQUEST_INTEGERS) if (name in fields) read.integer(`request.${name}`, fields[name])
  if ('entries' in fields) read.entries('request.entries', fields['entries'])
  return {
    kind: kind === 'RequestVote' ? kind : 'AppendEntries',
    // Accept an ID such as '2' too, because a program that loops over the keys of nextIndex gets strings.
    peer: read.oneOf('peer', typeof peer === 'string' ? Number(peer) || peer : peer, peers, 'peer'),
    request: { ...fields, term: read.integer('request.term', fields['term']) },
    line: read.line,
  }
}

function readApply({ index, command, line }: Fields): HandlerResult['applies'][number] {
  const read = new ValueReader(line)
  return { index: read.integer('index', index), command, line: read.line }
}

/** Returns `null` if the handler returned nothing, or is not one that answers a request. */
function readReply(returned: unknown, handler: HandlerName, read: ValueReader): ProgramReply | null {
  if (returned === undefined || (handler !== 'onRequestVote' && handler !== 'onAppendEntries')) return null
  const fields = read.object('reply', returned)
  const outcome = handler === 'onRequestVote' ? 'voteGranted' : 'success'
  read.oneOf(`reply.${outcome}`, fields[outcome], [true, false], 'boolean')
  return { ...fields, term: read.integer('reply.term', fields['term']) }
}

type Fields = Readonly<Record<string, unknown>>
type Expectation = Extract<ProgramFault, { kind: 'malformed' }>['expected']

const isInteger = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_INTEGER

const isDeeperThan = (depth: number, value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (depth === 0 || Object.values(value).some((item) => isDeeperThan(depth - 1, item)))

/**
 * Checks the values that one line of a program has produced. Each method returns its value, or throws a `ProgramError`
 * at that line. `name` is what the error message calls the value, such as `reply.term`.
 */
class ValueReader {
  readonly line: number

  constructor(line: unknown) {
    this.line = isInteger(line) ? line : 1
  }

  integer(name: string, value: unknown): number {
    return isInteger(value) ? value : this.reject(name, value, 'integer')
  }

  oneOf<Value>(name: string, value: unknown, allowed: readonly Value[], expected: Expectation): Value {
    return allowed.includes(value as Value) ? (value as Value) : this.reject(name, value, expected)
  }

  object(name: string, value: unknown): Fields {
    return typeof value === 'object' && value !== null
      ? (value as Fields)
      : this.reject(name, value, 'object')
  }

  objects(name: string, value: unknown, maxLength: number): Fields[] {
    if (!Array.isArray(value)) return this.reject(name, value, 'array')
    if (value.length > maxLength) throw new ProgramError({ kind: 'tooLarge' }, this.line)
    return value.map((item, i) => this.object(`${name}[${i}]`, item))
  }

  entries(name: string, value: unknown): readonly ProgramEntry[] {
    this.objects(name, value, MAX_LOG_LENGTH).forEach(({ term }, i) => {
      this.integer(`${name}[${i}].term`, term)
    })
    return value as ProgramEntry[]
  }

  log(value: unknown): readonly ProgramEntry[] {
    const log = this.entries('log', value)
    return log[0]?.term === 0 ? log : this.reject('log[0]', log[0], 'placeholder')
  }

  json(text: string): Fields {
    // The interpreter returns an empty string if it has no memory left for the real one.
    if (text === '') throw new ProgramError({ kind: 'outOfMemory' }, this.line)
    let value: unknown
    try {
      value = JSON.parse(text)
    } catch {
      return this.reject('state', text, 'object')
    }
    if (isDeeperThan(MAX_DEPTH, value)) throw new ProgramError({ kind: 'tooDeep' }, this.line)
    return this.object('state', value)
  }

  private reject(name: string, value: unknown, expected: Expectation): never {
    const text = String(JSON.stringify(value)).slice(0, MAX_VALUE_LENGTH)
    throw new ProgramError({ kind: 'malformed', name, value: text, expected }, this.line)
  }
}
