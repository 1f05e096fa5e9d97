// The building blocks of narration: the type for a sentence about an event, with its bold parts and citation, and
// formatters for what such sentences mention, such as partitions, log entries and durations.

import { formatNodeName, type LogIndex, type NodeId } from '#core/base/ids.ts'
import { displayIndex } from '#core/base/numbering.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { type MessageValues, t, tParts } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { FactImportance } from '#core/simulation/history/notable-events.ts'
import { formatCitation } from './citation.ts'

/** A span of text within a sentence. `strong` spans state what happened and are rendered in bold. */
export interface SentencePart {
  readonly text: string
  readonly strong?: boolean
}

/**
 * Translates a sentence in which `<b>…</b>` marks what happened:
 * `tSentence('{server} <b>crashed</b>.', { server: 'S1' })`.
 */
export const tSentence = (message: string, values: MessageValues = {}): SentencePart[] =>
  tParts<SentencePart>(message, {
    ...values,
    b: (content) => ({ text: content.join(''), strong: true }),
  }).map((part) => (typeof part === 'string' ? { text: part } : part))

/** The narration of something that happens in a run: a beginner-friendly summary and a technical sentence. */
export interface EventSentence {
  /**
   * A beginner-friendly description of the event in one or two sentences, such as `S3 is the leader of term 1.`
   * Empty if the technical sentence is simple enough.
   */
  readonly summary: readonly string[]
  /** Who the event is about, such as `S3` or `C1`. Empty for network and cluster-wide events. */
  readonly subject: string
  /** The whole technical description, including the subject, split into bold and plain parts. */
  readonly parts: readonly SentencePart[]
  /** The paper section to cite, such as `§5.2`; `null` if none applies. */
  readonly rule: string | null
  /** `notable`, `minor` or `quiet` (routine). Event lists and summaries use it to leave out the lesser events. */
  readonly importance: FactImportance
}

/** Returns the text of a sentence without its emphasis. */
export const formatSentenceParts = (parts: readonly SentencePart[]): string =>
  parts.map(({ text }) => text).join('')

/** Formats an event's description and paper citation as one line without markup: `S1 stepped down. … §5.1` */
export const formatEventSentenceAsText = ({ parts, rule }: Pick<EventSentence, 'parts' | 'rule'>): string =>
  joinSentences(formatSentenceParts(parts), rule === null ? '' : formatCitation(rule))

/**
 * Separates the name with which a description begins from the rest, for views that set names apart. If the
 * description begins differently, as a translation may, `name` is empty and `rest` is all of it.
 */
export function splitLeadingName({ subject, parts }: Pick<EventSentence, 'subject' | 'parts'>): {
  readonly name: string
  readonly rest: readonly SentencePart[]
} {
  const [first, ...laterParts] = parts
  if (subject === '' || !first?.text.startsWith(`${subject} `)) return { name: '', rest: parts }
  return { name: subject, rest: [{ ...first, text: first.text.slice(subject.length + 1) }, ...laterParts] }
}

/** Returns a description's parts with its leading name, such as `S3`, in bold as well. */
export function emphasizeLeadingName(sentence: EventSentence): readonly SentencePart[] {
  const { name, rest } = splitLeadingName(sentence)
  return name === '' ? rest : [{ text: `${name} `, strong: true }, ...rest]
}

/** Formats the sides of a network partition as `S1, S2 | S3, S4`, skipping empty groups. */
export const formatPartitionGroups = (groups: readonly (readonly NodeId[])[]): string =>
  groups
    .filter((group) => group.length > 0)
    .map((group) => group.map(formatNodeName).join(', '))
    .join(' | ')

/** Formats an inclusive range of log indexes as `entry 5` or `entries 5–7`. */
export const formatEntryRange = (first: LogIndex, last: LogIndex): string =>
  first === last
    ? t('entry {index}', { index: displayIndex(first) })
    : t('entries {first}–{last}', { first: displayIndex(first), last: displayIndex(last) })

/** Formats microseconds as milliseconds rounded to one decimal, such as `212.4 ms`. */
export const describeDuration = (micros: number): string => `${(Math.round(micros / 100) / 10).toFixed(1)} ms`

/**
 * Formats a command for use in a sentence. A command on a key, such as `x←3`, is left bare. Any other is a phrase, such
 * as “add S4”, and is quoted so that it does not run into the words around it.
 */
export function formatCommandInSentence(command: ClientCommand): string {
  const text = formatCommandAsInLog(command)
  return 'key' in command ? text : t('“{command}”', { command: text })
}

/** Formats the candidates' vote counts as a score, such as "2 to 2 to 1". */
export const formatVoteTallies = (tallies: readonly { votes: number }[]): string =>
  tallies
    .map(({ votes }) => String(votes))
    .reduce((votes, otherVotes) => t('{votes} to {otherVotes}', { votes, otherVotes }))
