// Infers what a program's names for message types, message fields and roles mean.

import { group } from 'd3-array'
import type { Role } from '#core/raft/model/server.ts'
import type {
  NumberedTraceLine,
  RawFieldValue,
  RawTraceMessage,
  TraceMessage,
} from '../events/parsed-line.ts'
import { normalizeName } from '../formats/fields.ts'
import type { TraceConventions, TraceMapping } from './conventions.ts'
import { hasTypeOf, type MessageExample, type MissingField, suggestFields } from './missing-fields.ts'

type MessageType = NonNullable<TraceConventions['types'][string]>
type FieldMeaning = NonNullable<TraceConventions['fields'][string]>
type FieldValue = RawFieldValue | undefined
type FieldPatterns = Partial<Record<FieldMeaning, readonly RegExp[]>>

/** The first pattern that matches a normalized type name decides. */
const TYPE_PATTERNS: readonly (readonly [RegExp, MessageType])[] = [
  [
    /client|timeoutnow|transfer|readindex|propos|forward|redirect|^(read|write|cas|init|error)(ok)?$/,
    'ignore',
  ],
  [/prevote|preelect/, 'PreVote'],
  [/vote|^rv(?![aeiou])/, 'RequestVote'],
  [/snap/, 'InstallSnapshot'],
  [/append|heartbeat|replicat|^log(req|res)|^ae(?![aeiou])/, 'AppendEntries'],
]
const REPLY_NAME = /reply|respons|resp$|result|res$|ack$|answer|ok$|granted|rpcr$/

// Patterns for normalized field names, best first. Three letters are initials, as in `pLI` for prevLogIndex.
const TERM = [
  /^term$/,
  /^(cur(rent)?)?term(num(ber)?|no|id)$/,
  /^(?!.*(log|prev|last|conflict|snap|includ|entr|commit|req|^x)).*term$/,
  /^(epoch|view)$/,
]
const LAST_INDEX = [/last.*(index|idx)/, /log(index|idx|len|length|size)$/, /^[lp]li$/]
const LAST_TERM = [/last.*term/, /logterm$/, /^[lp]lt$/]
const REJECTED = [/^(is)?(reject|denied|refuse)/]
const VOTE_REQUEST = { term: TERM, lastLogIndex: LAST_INDEX, lastLogTerm: LAST_TERM }
const VOTE_REPLY = {
  term: TERM,
  voteGranted: [/grant/, /^(voted?|success|ok|accept(ed)?)$/],
  rejected: REJECTED,
}
const FIELD_PATTERNS: Readonly<Record<Exclude<MessageType, 'ignore'>, FieldPatterns>> = {
  RequestVote: VOTE_REQUEST,
  PreVote: VOTE_REQUEST,
  RequestVoteReply: VOTE_REPLY,
  PreVoteReply: VOTE_REPLY,
  AppendEntries: {
    term: TERM,
    prevLogIndex: [/pre.*(index|idx|len|length)$/, ...LAST_INDEX],
    prevLogTerm: [/pre.*term/, ...LAST_TERM],
    entries: [/entries$/, /^(logs?|suffix)$/],
    leaderCommit: [/commit(?!.*term)/, /^lci?$/],
  },
  AppendEntriesReply: {
    term: TERM,
    success: [/succe/, /^(ok|accept(ed)?)$/],
    rejected: REJECTED,
    matchIndex: [/^match(ed)?(index|idx)$/],
  },
  InstallSnapshot: {
    term: TERM,
    lastIncludedIndex: [/(includ|snap).*(index|idx)/, ...LAST_INDEX],
    lastIncludedTerm: [/(includ|snap).*term/, ...LAST_TERM],
  },
  InstallSnapshotReply: { term: TERM },
}

/** The messages of one type, with a sample value for each field name and the name found for each meaning. */
interface MessageSchema {
  readonly kind: MessageType | null
  readonly type: string
  readonly samples: Map<string, FieldValue>
  readonly names: Partial<Record<FieldMeaning, string>>
  /** The first few messages. */
  readonly examples: MessageExample[]
}

const MAX_EXAMPLES = 1000

/** Replaces raw messages with Raft messages, and returns the names that it inferred. Numbers are unchanged. */
export function interpretMessages(
  lines: readonly NumberedTraceLine<TraceMessage | RawTraceMessage>[],
  mapping: TraceMapping,
) {
  const types = new Map<string, MessageType | null>()
  const schemas = new Map<string, MessageSchema>()
  let omitsZeros = true
  const register = (
    { state, node, peer }: (typeof lines)[number],
    raw: TraceMessage | RawTraceMessage | null,
    request?: MessageSchema,
  ) => {
    if (raw?.kind !== 'Raw') return undefined
    const { type, kind } = request
      ? { ...request, kind: replyTo(request.kind) }
      : classify(raw, types, mapping)
    const key = `${kind} ${type}`
    const schema: MessageSchema = schemas.get(key) ?? {
      kind,
      type,
      samples: new Map(),
      names: {},
      examples: [],
    }
    schemas.set(key, schema)
    addExample(schema, { fields: raw.fields, term: state.term, node, peer })
    omitsZeros &&= Object.values(raw.fields).every((value) => value !== 0 && value !== false)
    return schema
  }
  const lineSchemas = lines.map((line) => {
    const request = register(line, line.message)
    return [request, request && register(line, line.reply, request)]
  })
  // A name that is understood only through the fields is listed if it always stands for the same type.
  for (const [type, requests] of group(
    new Set(lineSchemas.map(([request]) => request)),
    (schema) => schema?.type ?? '',
  )) {
    if (types.get(type) !== null || requests.some((schema) => schema?.kind === null)) continue
    if (requests.length === 1 && type !== '') types.set(type, requests[0]?.kind ?? null)
    else types.delete(type)
  }
  const fields = new Map<string, FieldMeaning | null>()
  const missingFields = [...schemas.values()].flatMap((schema) => findFields(schema, fields, mapping))
  const convert = (raw: TraceMessage | RawTraceMessage | null, schema: MessageSchema | undefined) =>
    raw?.kind === 'Raw' ? (schema?.kind === undefined ? null : toTraceMessage(raw, schema, omitsZeros)) : raw
  return {
    types,
    fields,
    missingFields,
    lines: lines.map((line, i): NumberedTraceLine => {
      const reply = convert(line.reply, lineSchemas[i]?.[1])
      const message = convert(line.message, lineSchemas[i]?.[0])
      return Object.assign(line, { message, reply: reply?.kind === 'Other' ? null : reply })
    }),
  }
}

function addExample({ examples, samples }: MessageSchema, example: MessageExample): void {
  if (examples.length < MAX_EXAMPLES) examples.push(example)
  for (const name in example.fields)
    if ((samples.get(name) ?? null) === null) samples.set(name, example.fields[name])
}

const replyTo = (kind: MessageType | null): MessageType =>
  kind === null || kind === 'ignore' || kind.endsWith('Reply') ? 'ignore' : (`${kind}Reply` as MessageType)

/** Returns an own property, so that a name such as `constructor` is not found on the prototype. */
const lookUp = <Value>(table: Readonly<Record<string, Value>> | undefined, name: string) =>
  table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined

/** Decides a message's kind from its type name, or else from a type field inside it, or else from its fields. */
function classify(raw: RawTraceMessage, types: Map<string, MessageType | null>, mapping: TraceMapping) {
  const byName = (type: string) => {
    if (!types.has(type)) types.set(type, lookUp(mapping.types, type) ?? classifyTypeName(type))
    return types.get(type) ?? null
  }
  let { type } = raw
  let kind = byName(type)
  const names = Object.keys(raw.fields)
  const typeField =
    kind === null && names.find((name) => /(^|msg|message|rpc|body)(type|kind)$/.test(normalizeName(name)))
  if (typeField) {
    types.delete(type)
    type = String(raw.fields[typeField])
    kind = byName(type)
  }
  if (lookUp(mapping.types, type)) return { type, kind }
  const shape = kind?.endsWith('Reply') ? kind : classifyFieldNames(names)
  // Some programs use one name for a request and its reply, or mark a PreVote with a flag.
  if (kind === null || shape === `${kind}Reply`) kind = shape
  const isPreVote = names.some((name) => raw.fields[name] === true && normalizeName(name).includes('prevote'))
  return { type, kind: isPreVote ? ((kind?.replace('RequestVote', 'PreVote') as MessageType) ?? null) : kind }
}

function classifyTypeName(type: string): MessageType | null {
  const name = normalizeName(type.slice(Math.max(...[...'.:/'].map((mark) => type.lastIndexOf(mark))) + 1))
  const kind = TYPE_PATTERNS.find(([pattern]) => pattern.test(name))?.[1] ?? null
  return kind !== null && REPLY_NAME.test(name) ? replyTo(kind) : kind
}

const SHAPES: readonly (readonly [RegExp, MessageType])[] = [
  [/grant/, 'RequestVoteReply'],
  [/succe/, 'AppendEntriesReply'],
  [/includ/, 'InstallSnapshot'],
  [/prev(?!ote)|entries/, 'AppendEntries'],
  [/candidate|lastlog/, 'RequestVote'],
]

function classifyFieldNames(names: readonly string[]): MessageType | null {
  const text = names.map(normalizeName).join()
  return (/term|index|idx/.test(text) && SHAPES.find(([pattern]) => pattern.test(text))?.[1]) || null
}

/** Meanings that play the same part in different messages. The user's choice of one stands for all of them. */
const EQUIVALENT_MEANINGS: readonly (readonly FieldMeaning[])[] = [
  ['lastLogIndex', 'prevLogIndex', 'lastIncludedIndex'],
  ['lastLogTerm', 'prevLogTerm', 'lastIncludedTerm'],
  ['voteGranted', 'success'],
]

/** Fills in `schema.names`, adds the schema's names to `fields`, and returns the fields that it lacks. */
function findFields(
  schema: MessageSchema,
  fields: Map<string, FieldMeaning | null>,
  mapping: TraceMapping,
): MissingField[] {
  const { kind, samples, names, examples } = schema
  if (kind === null || kind === 'ignore') return []
  const wanted = Object.entries(FIELD_PATTERNS[kind]) as [FieldMeaning, readonly RegExp[]][]
  const unused = new Set([...samples.keys()].filter((name) => !lookUp(mapping.fields, name)))
  for (const [meaning, patterns] of wanted) {
    const name = findMappedField(meaning, samples, mapping) ?? guessField(meaning, patterns, samples, unused)
    if (name === undefined) continue
    names[meaning] = name
    unused.delete(name)
    if (!fields.get(name)) fields.set(name, meaning)
  }
  const needed = wanted.filter(([meaning]) => meaning !== 'rejected' && meaning !== 'matchIndex')
  const missing = needed.filter(([meaning]) => !names[meaning] && !(names.rejected && meaning !== 'term'))
  if (missing.length > 0) for (const name of unused) fields.set(name, fields.get(name) ?? null)
  return missing.map(([meaning]) => ({ meaning, candidates: suggestFields(meaning, [...unused], examples) }))
}

const equivalentsOf = (meaning: FieldMeaning): readonly FieldMeaning[] =>
  EQUIVALENT_MEANINGS.find((set) => set.includes(meaning)) ?? [meaning]

/** Returns the field to which the user has given this meaning or an equivalent one. */
function findMappedField(
  meaning: FieldMeaning,
  samples: MessageSchema['samples'],
  mapping: TraceMapping,
): string | undefined {
  const equivalents = equivalentsOf(meaning)
  return [...samples.keys()].find((name) => equivalents.includes(lookUp(mapping.fields, name) ?? 'ignore'))
}

/** Returns the unused field whose name, or else whose type of value, suggests this meaning. */
function guessField(
  meaning: FieldMeaning,
  patterns: readonly RegExp[],
  samples: MessageSchema['samples'],
  unused: ReadonlySet<string>,
): string | undefined {
  const isOutcome = equivalentsOf(meaning).includes('success')
  const isFlag = isOutcome || meaning === 'rejected'
  const fits = (value: FieldValue) => hasTypeOf(meaning, value)
  const candidates = [...unused].filter(
    (name) => isFlag || samples.get(name) === null || fits(samples.get(name)),
  )
  const [byName] = patterns.flatMap((pattern) =>
    candidates.filter((name) => pattern.test(normalizeName(name))),
  )
  if (byName !== undefined) return byName
  // A reply's only Boolean is its outcome, and a request's only list holds its entries.
  if (!isOutcome && meaning !== 'entries') return undefined
  const fitting = candidates.filter(
    (name) => fits(samples.get(name)) && !/reject|denied|refuse|conflict|fail|done/i.test(name),
  )
  return fitting.length === 1 ? fitting[0] : undefined
}

/** `omitsZeros` is true for encoders that leave out default values, as protobuf's JSON encoders do. */
function toTraceMessage(
  raw: RawTraceMessage,
  { kind, type, names }: MessageSchema,
  omitsZeros: boolean,
): TraceMessage {
  const read = (meaning: FieldMeaning) => {
    const name = names[meaning]
    return name === undefined ? undefined : (raw.fields[name] ?? (omitsZeros ? 0 : null))
  }
  const number = (meaning: FieldMeaning) => {
    const value = read(meaning)
    return typeof value === 'number' && Number.isSafeInteger(value) ? value : null
  }
  const flag = (meaning: FieldMeaning) => {
    const value = String(read(meaning))
    return /^(true|1|ok|success)$/i.test(value) ? true : /^(false|0|fail\w*)$/i.test(value) ? false : null
  }
  const outcome = (meaning: FieldMeaning) => {
    const rejected =
      flag('rejected') ??
      (/fail|reject|denied/i.test(type) ? true : /success|granted/i.test(type) ? false : null)
    return flag(meaning) ?? (rejected === null ? null : !rejected)
  }
  const entryId = (indexField: FieldMeaning, termField: FieldMeaning) => {
    const index = number(indexField)
    return index === null ? null : { index, term: number(termField) ?? Number.NaN }
  }
  const term = number('term')
  const id = raw.fields[kind?.endsWith('Reply') ? 'in_reply_to' : 'msg_id']
  const rpc = id === undefined ? undefined : String(id)
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
      return { kind, term, rpc, last: entryId('lastLogIndex', 'lastLogTerm') }
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return { kind, term, rpc, granted: outcome('voteGranted') }
    case 'AppendEntries': {
      const list = read('entries')
      const isEmpty = list === null || list === 0 || (list === undefined && /heartbeat/i.test(type))
      const entries = Array.isArray(list) ? list : isEmpty ? [] : null
      return {
        kind,
        term,
        rpc,
        entries,
        prev: entryId('prevLogIndex', 'prevLogTerm'),
        leaderCommit: number('leaderCommit'),
      }
    }
    case 'AppendEntriesReply':
      return {
        kind,
        term,
        rpc,
        success: outcome('success'),
        match: outcome('success') ? number('matchIndex') : null,
      }
    case 'InstallSnapshot':
      return { kind, term, rpc, last: entryId('lastIncludedIndex', 'lastIncludedTerm') }
    case 'InstallSnapshotReply':
      return { kind, term, rpc }
    default:
      return { kind: 'Other', name: type, term, isKnown: kind === 'ignore' }
  }
}

/** Infers the meaning of each role name. Numbers and private names are recognized by what the servers do. */
export function inferRoles(
  lines: readonly NumberedTraceLine[],
  mapping: TraceMapping,
): Map<string, Role | null> {
  const tallies = tallyRoleActions(lines)
  const roles = new Map(
    [...tallies.keys()].map((name) => [name, lookUp(mapping.roles, name) ?? parseRole(name)]),
  )
  const unknown = () => [...tallies].filter(([name]) => roles.get(name) === null)
  for (const role of ['follower', 'leader', 'candidate'] as const) {
    if ([...roles.values()].includes(role)) continue
    const [best] = unknown().sort(([, a], [, b]) => b[role] - a[role])
    if (best !== undefined && best[1][role] > 0) roles.set(best[0], role)
  }
  const [last] = unknown()
  const missing = (['follower', 'candidate', 'leader'] as const).filter(
    (role) => ![...roles.values()].includes(role),
  )
  if (last !== undefined && roles.size === 3 && missing.length === 1) roles.set(last[0], missing[0] ?? null)
  return roles
}

/** Counts, for each role name, the lines on which a server does what is typical of each role. */
function tallyRoleActions(lines: readonly NumberedTraceLine[]) {
  const tallies = new Map<string, Record<'follower' | 'candidate' | 'leader', number>>()
  for (const { state, event, message } of lines) {
    if (typeof state.role !== 'string') continue
    const tally = tallies.get(state.role) ?? { follower: 0, candidate: 0, leader: 0 }
    tallies.set(state.role, tally)
    const action = `${event} ${message?.kind ?? ''}`
    if (action === 'start ' || action === 'recv AppendEntries') tally.follower++
    if (action === 'timeout ' || action === 'send RequestVote') tally.candidate++
    if (['propose ', 'send AppendEntries', 'recv AppendEntriesReply'].includes(action)) tally.leader++
  }
  return tallies
}

function parseRole(name: string): Role | null {
  if (/cand/i.test(name)) return /pre/i.test(name) ? 'pre-candidate' : 'candidate'
  return /follow|learner/i.test(name) ? 'follower' : /lead/i.test(name) ? 'leader' : null
}
