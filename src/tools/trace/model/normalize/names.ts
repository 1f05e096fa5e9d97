// Translates the messages in a trace from the program's own names to the paper's. For example, a `Ballot` with the
// fields `{ epoch: 2, lastLogIdx: 5, lastLogTerm: 1 }` becomes a RequestVote for term 2.
//
// 1. Decide which RPC each message is, and group the messages of each type into a schema.
// 2. Decide what the fields of each schema mean. Some messages omit fields, so this looks at all of them together.
// 3. Convert each message according to its schema.
//
// The user's `mapping` of names to meanings overrides the decisions in steps 1 and 2.

import { group } from 'd3-array'
import type {
  NumberedTraceLine,
  RawFieldValue,
  RawTraceMessage,
  RecordedLogEntry,
  TraceMessage,
} from '../events/parsed-line.ts'
import type { TraceMapping } from './conventions.ts'
import { type FieldMeaning, identifyFields, type MessageSchema } from './field-names.ts'
import { classifyMessage, type RpcKind, replyTo } from './message-types.ts'
import type { MessageExample } from './missing-fields.ts'

/** A raw message still has the program's names. The readers of other formats produce Raft messages directly. */
type AnyMessage = TraceMessage | RawTraceMessage

/** The RPC that each of the program's type names stands for, or `null` if the name is not understood. */
type KindByType = Map<string, RpcKind | null>

/** How many messages of each schema are kept. If no name fits a required field, their values suggest candidates. */
const MAX_EXAMPLES = 1000
/** How a recorded entry marks a term that the trace does not show. */
const UNKNOWN_TERM = Number.NaN

/**
 * Replaces the raw messages in `lines`, in place, with Raft messages. Terms and indexes keep the program's numbering.
 * Also returns the required fields that were not found, and the tables `types` and `fields`. These give the meaning of
 * each of the program's names, or `null` if the name is not understood.
 */
export function interpretMessages(lines: readonly NumberedTraceLine<AnyMessage>[], mapping: TraceMapping) {
  const { kindByType, schemas, lineSchemas, omitsZeros } = collectSchemas(lines, mapping)
  const types = resolveUnknownTypes(kindByType, new Set(lineSchemas.flatMap(({ message }) => message ?? [])))

  const fields = new Map<string, FieldMeaning | null>()
  const missingFields = schemas.flatMap((schema) => identifyFields(schema, fields, mapping))

  const convert = (message: AnyMessage | null, schema: MessageSchema | undefined) => {
    if (message?.kind !== 'Raw') return message
    return schema === undefined ? null : toTraceMessage(message, schema, omitsZeros)
  }
  return {
    types,
    fields,
    missingFields,
    lines: lines.map((line, i): NumberedTraceLine => {
      const reply = convert(line.reply, lineSchemas[i]?.reply)
      const message = convert(line.message, lineSchemas[i]?.message)
      return Object.assign(line, { message, reply: reply?.kind === 'Other' ? null : reply })
    }),
  }
}

/**
 * Groups the raw messages into schemas. `lineSchemas` holds the schemas of each line's message and reply. `omitsZeros`
 * is true if no field is ever 0 or `false`, which suggests an encoder that leaves out default values.
 */
function collectSchemas(lines: readonly NumberedTraceLine<AnyMessage>[], mapping: TraceMapping) {
  const kindByType: KindByType = new Map()
  const schemas = new Map<string, MessageSchema>()
  let omitsZeros = true
  const addToSchema = (
    { state, node, peer }: NumberedTraceLine<AnyMessage>,
    message: AnyMessage | null,
    request?: MessageSchema,
  ) => {
    if (message?.kind !== 'Raw') return undefined
    // A `recv` line can hold both a request and the handler's reply. Such a reply has no type name of its own.
    const { type, kind } = request
      ? { type: request.type, kind: replyTo(request.kind) }
      : classifyMessage(message, kindByType, mapping)
    const key = `${kind} ${type}`
    const schema: MessageSchema = schemas.get(key) ?? {
      kind,
      type,
      samples: new Map(),
      names: {},
      examples: [],
    }
    schemas.set(key, schema)
    addExample(schema, { fields: message.fields, term: state.term, node, peer })
    omitsZeros &&= Object.values(message.fields).every((value) => value !== 0 && value !== false)
    return schema
  }
  const lineSchemas = lines.map((line) => {
    const message = addToSchema(line, line.message)
    return { message, reply: message && addToSchema(line, line.reply, message) }
  })
  return { kindByType, schemas: [...schemas.values()], lineSchemas, omitsZeros }
}

/** Keeps a message among the schema's `examples`, and each field's first value other than `null` in its `samples`. */
function addExample({ examples, samples }: MessageSchema, example: MessageExample): void {
  if (examples.length < MAX_EXAMPLES) examples.push(example)
  for (const name in example.fields) {
    const sample = samples.get(name)
    if (sample === undefined || sample === null) samples.set(name, example.fields[name])
  }
}

/**
 * Returns a copy of `kindByType` that takes account of the messages that were recognized by their fields. For example,
 * the name `Ballot` is not understood. If every `Ballot` has the fields of a RequestVote, the name is listed as one.
 * If some are requests and the others replies, the name has no single meaning and is left out.
 */
function resolveUnknownTypes(kindByType: KindByType, schemas: ReadonlySet<MessageSchema>): KindByType {
  const resolved = new Map(kindByType)
  for (const [type, schemasOfType] of group(schemas, (schema) => schema.type)) {
    const kinds = schemasOfType.map(({ kind }) => kind)
    const isNameUnknown = kindByType.get(type) === null
    const areAllRecognized = !kinds.includes(null)
    if (!isNameUnknown || !areAllRecognized) continue
    const hasName = type !== ''
    if (hasName && kinds.length === 1) resolved.set(type, kinds[0] ?? null)
    else resolved.delete(type)
  }
  return resolved
}

/** Converts one message. If `omitsZeros`, a field that it leaves out counts as 0, as in protobuf's JSON encoding. */
function toTraceMessage(
  raw: RawTraceMessage,
  { kind, type, names: fieldNameByMeaning }: MessageSchema,
  omitsZeros: boolean,
): TraceMessage {
  const valueIfOmitted = omitsZeros ? 0 : null
  const hasField = (meaning: FieldMeaning) => fieldNameByMeaning[meaning] !== undefined
  const read = (meaning: FieldMeaning): RawFieldValue => {
    const name = fieldNameByMeaning[meaning]
    if (name === undefined) return null
    return raw.fields[name] ?? valueIfOmitted
  }
  const number = (meaning: FieldMeaning) => {
    const value = read(meaning)
    return typeof value === 'number' && Number.isSafeInteger(value) ? value : null
  }
  // Whether a reply says yes. That shows in the given field, or else in a `rejected` field, or else in the type name.
  const outcome = (meaning: FieldMeaning) => {
    const isAccepted = parseFlag(read(meaning))
    if (isAccepted !== null) return isAccepted
    const isRejected = parseFlag(read('rejected')) ?? isRejectionType(type)
    return isRejected === null ? null : !isRejected
  }
  const entryId = (indexField: FieldMeaning, termField: FieldMeaning) => {
    const index = number(indexField)
    return index === null ? null : { index, term: number(termField) ?? UNKNOWN_TERM }
  }
  const term = number('term')
  // Programs written for Jepsen's Maelstrom link a reply to its request with these fields.
  const id = raw.fields[kind?.endsWith('Reply') ? 'in_reply_to' : 'msg_id']
  const rpc = id === undefined ? undefined : String(id)
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
      return { kind, term, rpc, last: entryId('lastLogIndex', 'lastLogTerm') }
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return { kind, term, rpc, granted: outcome('voteGranted') }
    case 'AppendEntries':
      return {
        kind,
        term,
        rpc,
        entries: hasField('entries') ? parseEntries(read('entries')) : inferEntriesFromType(type),
        prev: entryId('prevLogIndex', 'prevLogTerm'),
        leaderCommit: number('leaderCommit'),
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

/** Reads a request's entries, or returns `null` if they are unknown. An omitted list reads as `null` or 0. */
function parseEntries(value: RawFieldValue): readonly RecordedLogEntry[] | null {
  if (Array.isArray(value)) return value
  const isOmitted = value === null || value === 0
  return isOmitted ? [] : null
}

/** For a type of request that never lists entries: a heartbeat has none, and those of other types are unknown. */
function inferEntriesFromType(type: string): readonly RecordedLogEntry[] | null {
  return /heartbeat/i.test(type) ? [] : null
}

/** Reads a Boolean, which may also be written as 1, 0, "OK" or "FAILED". Returns `null` for anything else. */
function parseFlag(value: unknown): boolean | null {
  const text = String(value)
  if (/^(true|1|ok|success)$/i.test(text)) return true
  return /^(false|0|fail\w*)$/i.test(text) ? false : null
}

/** Returns true for a type name such as `AppendReplyFailed`, false for one such as `VoteGranted`, or else `null`. */
function isRejectionType(type: string): boolean | null {
  if (/fail|reject|denied/i.test(type)) return true
  return /success|granted/i.test(type) ? false : null
}
