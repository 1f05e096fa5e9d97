// When no name in a message is recognized as a field that Raft needs, the values can still point to the right one.
// That is too weak a guess to check rules by, so it is only offered to the user.

import type { RawFieldValue, RawTraceMessage } from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'

/** A field that some type of message lacks, and the unrecognized fields that could stand for it. */
export interface MissingField {
  readonly meaning: NonNullable<TraceConventions['fields'][string]>
  readonly candidates: readonly string[]
}

/** A message, with the term and the two servers that its line gives. */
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
  const shareEqualTo = (key: 'term' | 'node' | 'peer', name: string) => {
    const known = examples.filter((example) => example[key] !== undefined)
    return (
      known.filter((example) => String(example.fields[name]) === String(example[key])).length / known.length
    )
  }
  const fitting = names.filter((name) => examples.some(({ fields }) => hasTypeOf(meaning, fields[name])))
  const isServerId = (name: string) => shareEqualTo('node', name) === 1 || shareEqualTo('peer', name) === 1
  const showsTerms = examples.some(({ term }) => typeof term === 'number')
  if (meaning !== 'term' || !showsTerms) return fitting.filter((name) => !isServerId(name))
  const best = Math.max(MIN_SHARE_IN_OWN_TERM, ...fitting.map((name) => shareEqualTo('term', name)))
  return fitting.filter((name) => shareEqualTo('term', name) === best)
}

/** After handling a message, a server is usually in that message's term. */
const MIN_SHARE_IN_OWN_TERM = 0.5

/** Whether a value has the type that a field with this meaning has. */
export function hasTypeOf(meaning: MissingField['meaning'], value: RawFieldValue | undefined): boolean {
  if (meaning === 'entries') return Array.isArray(value)
  const isFlag = meaning === 'success' || meaning === 'voteGranted' || meaning === 'rejected'
  return typeof value === (isFlag ? 'boolean' : 'number')
}
