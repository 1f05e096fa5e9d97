// Translates the messages in a trace from the program's own names to the paper's. For example, a `Ballot` with the
// fields `{ epoch: 2, lastLogIdx: 5, lastLogTerm: 1 }` becomes a RequestVote for term 2.
//
// 1. Decide which RPC each message is, and group the messages of each type into a schema.
// 2. Decide what the fields of each schema mean. Some messages omit fields, so this looks at all of them together.
// 3. Convert each message according to its schema.
//
// The user's `mapping` of names to meanings overrides the decisions in steps 1 and 2.

import { group } from 'd3-array'
import type { NumberedTraceLine, RawTraceMessage, TraceMessage } from '../events/parsed-line.ts'
import type { TraceMapping } from './conventions.ts'
import { type FieldMeaning, identifyFields, type MessageSchema } from './field-names.ts'
import { classifyMessage, type RpcKind, replyTo } from './message-types.ts'
import type { MessageExample } from './missing-fields.ts'

/** A raw message still has the program's names. The readers of other formats produce Raft messages directly. */
type AnyMessage = TraceMessage | RawTraceMessage

/** How many messages of each schema are kept, to suggest fields by their values. */
const MAX_EXAMPLES = 1000

/**
 * Replaces the raw messages in `lines`, in place, with Raft messages. Their numbers are unchanged. Also returns what
 * each of the program's names for `types` and `fields` was taken to mean, and which required fields were not found.
 */
export function interpretMessages(lines: readonly NumberedTraceLine<AnyMessage>[], mapping: TraceMapping) {
  const { types, schemas, lineSchemas, omitsZeros } = collectSchemas(lines, mapping)
  listTypesRecognizedByFields(types, new Set(lineSchemas.map(({ message }) => message)))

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
  const types = new Map<string, RpcKind | null>()
  const schemas = new Map<string, MessageSchema>()
  let omitsZeros = true
  const addToSchema = (
    { state, node, peer }: NumberedTraceLine<AnyMessage>,
    message: AnyMessage | null,
    request?: MessageSchema,
  ) => {
    if (message?.kind !== 'Raw') return undefined
    // A reply on its request's line has no type name of its own.
    const { type, kind } = request
      ? { type: request.type, kind: replyTo(request.kind) }
      : classifyMessage(message, types, mapping)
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
  return { types, schemas: [...schemas.values()], lineSchemas, omitsZeros }
}

function addExample({ examples, samples }: MessageSchema, example: MessageExample): void {
  if (examples.length < MAX_EXAMPLES) examples.push(example)
  for (const name in example.fields)
    if ((samples.get(name) ?? null) === null) samples.set(name, example.fields[name])
}

/**
 * Corrects `types` for the type names that mean nothing by themselves, but whose messages were all recognized by their
 * fields. Such a name is listed with its RPC if it always stands for the same one, and is otherwise left out.
 */
function listTypesRecognizedByFields(
  types: Map<string, RpcKind | null>,
  schemas: ReadonlySet<MessageSchema | undefined>,
): void {
  for (const [type, schemasOfType] of group(schemas, (schema) => schema?.type ?? '')) {
    if (types.get(type) !== null || schemasOfType.some((schema) => schema?.kind === null)) continue
    if (schemasOfType.length === 1 && type !== '') types.set(type, schemasOfType[0]?.kind ?? null)
    else types.delete(type)
  }
}

/** Converts one message. If `omitsZeros`, a field that it leaves out counts as 0, as in protobuf's JSON encoding. */
function toTraceMessage(
  raw: RawTraceMessage,
  { kind, type, names }: MessageSchema,
  omitsZeros: boolean,
): TraceMessage {
  // Gives `undefined` if no message of this type has such a field.
  const read = (meaning: FieldMeaning) => {
    const name = names[meaning]
    if (name === undefined) return undefined
    return raw.fields[name] ?? (omitsZeros ? 0 : null)
  }
  const number = (meaning: FieldMeaning) => {
    const value = read(meaning)
    return typeof value === 'number' && Number.isSafeInteger(value) ? value : null
  }
  const outcome = (meaning: FieldMeaning) => {
    const isRejected = parseFlag(read('rejected')) ?? isRejectionType(type)
    return parseFlag(read(meaning)) ?? (isRejected === null ? null : !isRejected)
  }
  const entryId = (indexField: FieldMeaning, termField: FieldMeaning) => {
    const index = number(indexField)
    return index === null ? null : { index, term: number(termField) ?? Number.NaN }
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
    case 'AppendEntries': {
      const list = read('entries')
      // A request has no entries if it leaves out the list that others of its type have, or if its type is a heartbeat
      // that never has a list. Without a list, the entries of any other request are unknown.
      const isEmpty = list === null || list === 0 || (list === undefined && /heartbeat/i.test(type))
      const entriesIfNoList = isEmpty ? [] : null
      const entries = Array.isArray(list) ? list : entriesIfNoList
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
