// Infers which field of a traced program's messages holds each of the values that Figure 2 lists. For example, an
// AppendEntries request may have its prevLogIndex in `_prev_log_index`, `prevIdx` or `pLI`.

import type { RawFieldValue } from '../events/parsed-line.ts'
import { normalizeName } from '../formats/fields.ts'
import { lookUpName, type TraceConventions, type TraceMapping } from './conventions.ts'
import type { RpcKind } from './message-types.ts'
import { hasTypeOf, type MessageExample, type MissingField, suggestFields } from './missing-fields.ts'

/** The paper's name for a message field, such as `prevLogIndex`. */
export type FieldMeaning = NonNullable<TraceConventions['fields'][string]>

/** What is known about all the messages that have the same type name and are the same RPC. */
export interface MessageSchema {
  /** Which RPC they are, or `null` if they are not understood. */
  readonly kind: RpcKind | null
  /** The program's name for them. */
  readonly type: string
  /** For each field name, its first value that is not `null`, or `null` if it never has another. */
  readonly samples: Map<string, RawFieldValue | undefined>
  /** The field that was found for each meaning. */
  readonly names: Partial<Record<FieldMeaning, string>>
  /** The first few messages. */
  readonly examples: MessageExample[]
}

type FieldPatterns = Partial<Record<FieldMeaning, readonly RegExp[]>>

// Each list has the best pattern first. The patterns match names in lowercase and without punctuation.
const TERM = [
  /^term$/,
  // `termNumber`, `currentTermId`
  /^(cur(rent)?)?term(num(ber)?|no|id)$/,
  // `leaderTerm`, but not the term of something else, such as `prevLogTerm` or `XTerm`
  /^(?!.*(log|prev|last|conflict|snap|includ|entr|commit|req|^x)).*term$/,
  /^(epoch|view)$/,
]
/** `lastLogIndex`, `logLength`, or the initials `lLI` and `pLI` */
const LAST_INDEX = [/last.*(index|idx)/, /log(index|idx|len|length|size)$/, /^[lp]li$/]
/** `lastLogTerm`, `logTerm`, or the initials `lLT` and `pLT` */
const LAST_TERM = [/last.*term/, /logterm$/, /^[lp]lt$/]
const REJECTED = [/^(is)?(reject|denied|refuse)/]
const VOTE_REQUEST = { term: TERM, lastLogIndex: LAST_INDEX, lastLogTerm: LAST_TERM }
const VOTE_REPLY = {
  term: TERM,
  voteGranted: [/grant/, /^(voted?|success|ok|accept(ed)?)$/],
  rejected: REJECTED,
}
const FIELD_PATTERNS: Readonly<Record<Exclude<RpcKind, 'ignore'>, FieldPatterns>> = {
  RequestVote: VOTE_REQUEST,
  PreVote: VOTE_REQUEST,
  RequestVoteReply: VOTE_REPLY,
  PreVoteReply: VOTE_REPLY,
  AppendEntries: {
    term: TERM,
    prevLogIndex: [/pre.*(index|idx|len|length)$/, ...LAST_INDEX],
    prevLogTerm: [/pre.*term/, ...LAST_TERM],
    entries: [/entries$/, /^(logs?|suffix)$/],
    // `commitIdx` but not `commitTerm`, or the initials `lC`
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

/** Meanings that play the same part in different messages. The user's choice of one stands for all of them. */
const EQUIVALENT_MEANINGS: readonly (readonly FieldMeaning[])[] = [
  ['lastLogIndex', 'prevLogIndex', 'lastIncludedIndex'],
  ['lastLogTerm', 'prevLogTerm', 'lastIncludedTerm'],
  ['voteGranted', 'success'],
]

/**
 * Fills in `schema.names`, and returns the required fields that the schema lacks.
 * @param meaningByName The table of field names that the report shows. The schema's recognized names are added to it.
 * If a field is missing, its unrecognized names are added too, as `null`, so that the user can map them.
 */
export function identifyFields(
  schema: MessageSchema,
  meaningByName: Map<string, FieldMeaning | null>,
  mapping: TraceMapping,
): MissingField[] {
  const { kind, samples, names, examples } = schema
  if (kind === null || kind === 'ignore') return []
  const wanted = Object.entries(FIELD_PATTERNS[kind]) as [FieldMeaning, readonly RegExp[]][]
  // The fields that are still open to guessing: the user has not mapped them, and no meaning has taken them yet.
  const unused = new Set([...samples.keys()].filter((name) => !lookUpName(mapping.fields, name)))
  for (const [meaning, patterns] of wanted) {
    const name = findMappedField(meaning, samples, mapping) ?? guessField(meaning, patterns, samples, unused)
    if (name === undefined) continue
    names[meaning] = name
    unused.delete(name)
    if (!meaningByName.get(name)) meaningByName.set(name, meaning)
  }
  const missing = wanted.map(([meaning]) => meaning).filter((meaning) => isMissing(meaning, names))
  if (missing.length === 0) return []
  for (const name of unused) {
    if (!meaningByName.has(name)) meaningByName.set(name, null)
  }
  return missing.map((meaning) => ({ meaning, candidates: suggestFields(meaning, [...unused], examples) }))
}

function isMissing(meaning: FieldMeaning, names: MessageSchema['names']): boolean {
  const isOptional = meaning === 'rejected' || meaning === 'matchIndex'
  if (isOptional || names[meaning]) return false
  if (meaning === 'term') return true
  // Besides its term, a reply requires only `success` or `voteGranted`, and a `rejected` field can replace either.
  return !names.rejected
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
  return [...samples.keys()].find((name) => {
    const mappedMeaning = lookUpName(mapping.fields, name)
    return equivalents.some((equivalent) => equivalent === mappedMeaning)
  })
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
  const hasRightType = (name: string) => hasTypeOf(meaning, samples.get(name))
  // A flag can have any type, because programs also write it as 1 or "ok".
  const candidates = [...unused].filter((name) => isFlag || samples.get(name) === null || hasRightType(name))
  const [byName] = patterns.flatMap((pattern) =>
    candidates.filter((name) => pattern.test(normalizeName(name))),
  )
  if (byName !== undefined) return byName
  // A reply's only Boolean is its outcome, and a request's only list holds its entries.
  if (!isOutcome && meaning !== 'entries') return undefined
  const byType = candidates.filter(
    (name) => hasRightType(name) && !/reject|denied|refuse|conflict|fail|done/i.test(name),
  )
  return byType.length === 1 ? byType[0] : undefined
}
