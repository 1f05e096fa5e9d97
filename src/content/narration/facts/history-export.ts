import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/records.ts'
import { formatMessageTitle } from '../messages.ts'
import {
  describeDuration,
  formatEventSentenceAsText,
  formatSentenceParts,
  splitLeadingName,
} from '../sentence.ts'
import { describeFact } from './describe-fact.ts'

/** Formats a run's history with one line per fact: `182.3 ms S3 was elected leader of term 1 … §5.2`. */
export const formatHistoryAsText = (facts: readonly FactRecord[]): string =>
  facts
    .map(
      ({ at, fact }) =>
        `${describeDuration(at).padStart(10)}  ${formatEventSentenceAsText(describeFact(fact))}\n`,
    )
    .join('')

/** Formats a run's history as a JSON array of `{ ms, sentence, fact }` objects. */
export const formatHistoryAsJson = (facts: readonly FactRecord[]): string =>
  `${JSON.stringify(
    facts.map(({ at, fact }) => ({
      ms: at / 1000,
      sentence: formatEventSentenceAsText(describeFact(fact)),
      fact,
    })),
    null,
    2,
  )}\n`

/** The maximum number of arrows and notes in an exported sequence diagram, to keep it readable. */
const MAX_DIAGRAM_LINES = 300

/**
 * Formats a run's history as a Mermaid sequence diagram, with messages (except heartbeats) as arrows and
 * notable facts as notes. Keeps only the last `MAX_DIAGRAM_LINES` of them.
 */
export function formatHistoryAsMermaid(
  messages: readonly MessageRecord[],
  facts: readonly FactRecord[],
): string {
  const arrows = messages
    .filter(({ routine }) => !routine)
    .map((message) => ({ event: message.event, text: formatArrow(message) }))
  const notes = facts.flatMap(({ event, fact }) => {
    const sentence = describeFact(fact)
    const { subject, parts, importance } = sentence
    // Keep notes short by using only the emphasized text, without the explanation.
    const strong = parts.filter((part) => part.strong === true)
    const text = formatSentenceParts(strong.length > 0 ? strong : splitLeadingName(sentence).rest)
    return importance === 'notable' && subject !== ''
      ? [{ event, text: `Note over ${subject}: ${escapeMermaid(text)}` }]
      : []
  })
  // The sort is stable, so an event's notes precede the messages that it sends.
  const lines = [...notes, ...arrows].sort((a, b) => a.event - b.event)
  const omitted = lines.length - MAX_DIAGRAM_LINES
  const omissionNote =
    omitted > 0
      ? [
          `%% ${t('{count, plural, one {# earlier line} other {# earlier lines}} omitted', { count: omitted })}`,
        ]
      : []
  return ['sequenceDiagram', ...omissionNote, ...lines.slice(-MAX_DIAGRAM_LINES).map(({ text }) => text)]
    .join('\n  ')
    .concat('\n')
}

function formatArrow({ from, to, kind, tone, lost }: MessageRecord): string {
  const line = kind.endsWith('Reply') ? '--' : '-'
  const title = formatMessageTitle(kind)
  const answered =
    tone === 'accepted'
      ? t('{message}, accepted', { message: title })
      : tone === 'refused'
        ? t('{message}, rejected', { message: title })
        : title
  const label = lost ? t('{message}, lost', { message: answered }) : answered
  return `${formatNodeName(from)}${line}${lost ? 'x' : '>>'}${formatNodeName(to)}: ${label}`
}

/** Escapes `#` and `;`, which are special characters in Mermaid. */
const escapeMermaid = (text: string): string => text.replaceAll('#', '#35;').replace(/(?<!#35);/g, '#59;')
