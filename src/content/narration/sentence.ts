import { type Address, type LogIndex, type Micros, nameOf } from '../../core/base/ids.ts'
import type { Weight } from '../../core/simulation/notable.ts'

/** A piece of a sentence; what happened is strong, the rest says why. */
export interface SentencePart {
  readonly text: string
  readonly strong?: boolean
}

/** One thing that happened: first in plain words, then in the paper's terms. */
export interface EventSentence {
  /**
   * One or two short statements, each with its own subject: `S3 leads now.`, `Three of five servers voted for it.`
   * Empty where the parts are plain enough by themselves.
   */
  readonly summary: readonly string[]
  /** `S3` or `C1`; empty for what happens to the network or the whole cluster. The subject of the parts. */
  readonly subject: string
  /** In the paper's terms: `was elected leader of term 1`, ` with votes from S1 and S5`. */
  readonly parts: readonly SentencePart[]
  /** Where the paper says so. */
  readonly rule: string | null
  /** A `beat` is what a lecture stops at, `minor` what a list of events shows too, `quiet` the rest. */
  readonly weight: Weight
}

/** The paper's terms as one line of text: `S1 stepped down: … . §5.1` */
export function toPlainText({ subject, parts, rule }: Pick<EventSentence, 'who' | 'parts' | 'rule'>): string {
  const text = parts.map((part) => part.text).join('')
  const ended = /[.!?]$/.test(text) ? text : `${text}.`
  return [subject, ended, rule].filter(Boolean).join(' ')
}

export type SentencePartInput = string | SentencePart

/** Marks a piece as strong. */
export const emphasize = (text: string): SentencePart => ({ text, strong: true })

/** Pieces as parts, without the empty ones. */
export const toSentenceParts = (pieces: readonly SentencePartInput[]): readonly SentencePart[] =>
  pieces
    .map((piece) => (typeof piece === 'string' ? { text: piece } : piece))
    .filter(({ text }) => text !== '')

// en-GB, because en-US puts a comma before "and".
const LIST_FORMAT = new Intl.ListFormat('en-GB')
const PLURAL_RULES = new Intl.PluralRules('en')

/** Joins items as `a, b and c`. Returns an empty string for no items. */
export const formatList = (items: readonly string[]): string => LIST_FORMAT.format(items)

/** Returns the form that agrees with `count`, without the number. `other` defaults to `one` followed by "s". */
export const pluralForm = (count: number, one: string, other = `${one}s`): string =>
  PLURAL_RULES.select(count) === 'one' ? one : other

/** `S1, S2 and S3` */
export const formatNodeList = (addresses: readonly Address[]): string => formatList(addresses.map(nameOf))

/** Servers in groups that are apart: `S1, S2 | S3, S4` */
export const formatPartitionGroups = (groups: readonly (readonly Address[])[]): string =>
  groups
    .filter((group) => group.length > 0)
    .map((group) => group.map(nameOf).join(', '))
    .join(' | ')

/** `S1’s` */
export const possessive = (address: Address): string => `${nameOf(address)}’s`

/** `entry 5`, or `entries 5–7` */
export const formatEntryRange = (first: LogIndex, last: LogIndex): string =>
  first === last ? `entry ${first}` : `entries ${first}–${last}`

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine']

/** `three`, and `12` */
export const spellOutNumber = (count: number): string => NUMBER_WORDS[count] ?? `${count}`

/** `one server`, `three servers` */
export const pluralize = (count: number, noun: string): string =>
  `${spellOutNumber(count)} ${pluralForm(count, noun)}`

/** `Three servers`: a sentence begins with it. */
export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** `212.4 ms` */
export const describeDuration = (time: Micros): string => `${(Math.round(time / 100) / 10).toFixed(1)} ms`

/** ` after 212.4 ms`; empty if nobody knows. */
export const formatElapsedSuffix = (time: Micros | null): string =>
  time === null ? '' : ` after ${describeDuration(time)}`
