// Infers which of Raft's RPCs a message in a trace is. Programs have their own names, such as `*raft.RequestVoteArgs`
// or `append_entries_res`. Here a message's "type" is the program's name, and its "kind" is the paper's.
// The patterns match normalized names, which are in lowercase and have no punctuation.

import type { RawTraceMessage } from '../events/parsed-line.ts'
import { normalizeName } from '../formats/fields.ts'
import { lookUpName, type TraceConventions, type TraceMapping } from './conventions.ts'

/** One of Raft's requests or replies, or `ignore` for a message that no check needs, such as a client's. */
export type RpcKind = NonNullable<TraceConventions['types'][string]>

/** The first pattern that matches a type name decides. */
const TYPE_PATTERNS: readonly (readonly [RegExp, RpcKind])[] = [
  // `ClientRequest`, `TimeoutNow`, `read_ok`
  [
    /client|timeoutnow|transfer|readindex|propos|forward|redirect|^(read|write|cas|init|error)(ok)?$/,
    'ignore',
  ],
  [/prevote|preelect/, 'PreVote'],
  // `RequestVoteArgs`, or the initials in `RVReply` when no vowel follows them
  [/vote|^rv(?![aeiou])/, 'RequestVote'],
  [/snap/, 'InstallSnapshot'],
  // `AppendEntriesArgs`, `LogRequest`, or the initials in `AEReply`
  [/append|heartbeat|replicat|^log(req|res)|^ae(?![aeiou])/, 'AppendEntries'],
]
/** The type name of a reply: `RequestVoteReply`, `append_entries_res`, `AppendAck`, `VoteGranted`, `VoteDenied` */
const REPLY_NAME =
  /reply|respons|resp$|result|res$|ack$|answer|ok$|granted|denied|refused|accepted|rejected|rpcr$/
/** A field inside a message that holds its type name: `type`, `msg_type`, `body.type`, `rpcKind` */
const TYPE_FIELD = /(^|msg|message|rpc|body)(type|kind)$/

/** The field names that are typical of each kind. The first pattern that matches any field decides. */
const TYPICAL_FIELDS: readonly (readonly [RegExp, RpcKind])[] = [
  [/grant/, 'RequestVoteReply'],
  [/succe/, 'AppendEntriesReply'],
  // `lastIncludedIndex`
  [/includ/, 'InstallSnapshot'],
  // `prevLogIndex`, but not `preVote`
  [/prev(?!ote)|entries/, 'AppendEntries'],
  [/candidate|lastlog/, 'RequestVote'],
]

/**
 * Decides a message's kind from its type name, or else from a type field inside it, or else from its field names.
 * Returns the type name that was used, and the kind, which is `null` if the message is not understood.
 * @param kindByType What each type name means by itself, or according to the user's `mapping`. New names are added.
 * The name of an envelope, whose real type is in a field, is removed.
 */
export function classifyMessage(
  raw: RawTraceMessage,
  kindByType: Map<string, RpcKind | null>,
  mapping: TraceMapping,
): { readonly type: string; readonly kind: RpcKind | null } {
  const classifyType = (type: string) => {
    if (!kindByType.has(type)) kindByType.set(type, lookUpName(mapping.types, type) ?? classifyTypeName(type))
    return kindByType.get(type) ?? null
  }
  let { type } = raw
  let kind = classifyType(type)
  const fieldNames = Object.keys(raw.fields)
  const typeField =
    kind === null ? fieldNames.find((name) => TYPE_FIELD.test(normalizeName(name))) : undefined
  if (typeField !== undefined) {
    // The name in the field replaces the outer name, in the table too.
    kindByType.delete(type)
    type = String(raw.fields[typeField])
    kind = classifyType(type)
  }
  // The user's choice is final: the fields below cannot change it.
  if (lookUpName(mapping.types, type)) return { type, kind }

  // Some programs use one type name for a request and its reply, so the fields can turn a request into its reply.
  if (!kind?.endsWith('Reply')) {
    const kindByFields = classifyFieldNames(fieldNames)
    if (kind === null || kindByFields === `${kind}Reply`) kind = kindByFields
  }

  // Some programs send a PreVote as a RequestVote with a flag.
  const isPreVote = fieldNames.some(
    (name) => raw.fields[name] === true && normalizeName(name).includes('prevote'),
  )
  if (isPreVote && kind !== null) return { type, kind: kind.replace('RequestVote', 'PreVote') as RpcKind }
  return { type, kind }
}

/** Returns the kind of the reply to a request, or `ignore` if `kind` is not one of Raft's requests. */
export const replyTo = (kind: RpcKind | null): RpcKind =>
  kind === null || kind === 'ignore' || kind.endsWith('Reply') ? 'ignore' : (`${kind}Reply` as RpcKind)

function classifyTypeName(type: string): RpcKind | null {
  // Drop a package or module, as in `*raft.RequestVoteArgs` or `rpc::Vote`.
  const qualifierEnd = Math.max(type.lastIndexOf('.'), type.lastIndexOf(':'), type.lastIndexOf('/'))
  const name = normalizeName(type.slice(qualifierEnd + 1))
  const kind = findFirstMatch(TYPE_PATTERNS, name)
  return kind !== null && REPLY_NAME.test(name) ? replyTo(kind) : kind
}

function classifyFieldNames(names: readonly string[]): RpcKind | null {
  const allNames = names.map(normalizeName).join()
  const looksLikeRaft = /term|index|idx/.test(allNames)
  return looksLikeRaft ? findFirstMatch(TYPICAL_FIELDS, allNames) : null
}

const findFirstMatch = (patterns: typeof TYPE_PATTERNS, text: string): RpcKind | null =>
  patterns.find(([pattern]) => pattern.test(text))?.[1] ?? null
