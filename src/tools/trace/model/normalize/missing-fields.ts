// Suggests which field of a traced program's messages holds a value that Raft needs, when no field has a recognizable
// name. For example, a field `a` that usually equals the server's own term is probably the message's term. Such a guess
// is too weak to check rules by, so the report only offers it to the user.

import type { RawFieldValue, RawTraceMessage } from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'

/** A field that some type of message lacks, and the unrecognized fields that could stand for it. */
export interface MissingField {
  /** The field's name in Figure 2. */
  readonly meaning: NonNullable<TraceConventions['fields'][string]>
  readonly candidates: readonly string[]
}

/** A message, with the server that logged it (`node`), that server's term, and the other server (`peer`). */
export interface MessageExample {
  readonly fields: RawTraceMessage['fields']
  readonly term: number | null | undefined
  readonly node: string
  readonly peer: string | null
}

/** Returns those of the unrecognized `names` whose values in the `examples` of one message type fit `meaning`. */
export function suggestFields(
  meaning: MissingField['meaning'],
  names: readonly string[],
  examples: readonly MessageExample[],
): string[] {
  const namesOfRightType = names.filter((name) =>
    examples.some(({ fields }) => hasTypeOf(meaning, fields[name])),
  )
  const showsTerms = examples.some(({ term }) => typeof term === 'number')
  if (meaning === 'term' && showsTerms) return findBestTermFields(namesOfRightType, examples)
  return namesOfRightType.filter((name) => !holdsServerId(name, examples))
}

/** After handling a message, a server is usually in that message's term. */
const MIN_SHARE_IN_OWN_TERM = 0.5

/** Returns the fields that most often equal the server's own term, if they do so often enough. */
function findBestTermFields(names: readonly string[], examples: readonly MessageExample[]): string[] {
  const shareInOwnTerm = (name: string) => shareEqualTo('term', name, examples)
  const bestShare = Math.max(MIN_SHARE_IN_OWN_TERM, ...names.map(shareInOwnTerm))
  return names.filter((name) => shareInOwnTerm(name) === bestShare)
}

/** Whether a field always names the server that logged the message, or always names the other server. */
const holdsServerId = (name: string, examples: readonly MessageExample[]): boolean =>
  shareEqualTo('node', name, examples) === 1 || shareEqualTo('peer', name, examples) === 1

/** Of the examples whose line gives `key`, returns the share, from 0 to 1, in which field `name` has the same value. */
function shareEqualTo(
  key: 'term' | 'node' | 'peer',
  name: string,
  examples: readonly MessageExample[],
): number {
  const comparable = examples.filter((example) => example[key] !== undefined)
  const equal = comparable.filter((example) => String(example.fields[name]) === String(example[key]))
  return equal.length / comparable.length
}

/** Whether a value has the type that a field with this meaning has. */
export function hasTypeOf(meaning: MissingField['meaning'], value: RawFieldValue | undefined): boolean {
  if (meaning === 'entries') return Array.isArray(value)
  const isFlag = meaning === 'success' || meaning === 'voteGranted' || meaning === 'rejected'
  return typeof value === (isFlag ? 'boolean' : 'number')
}
