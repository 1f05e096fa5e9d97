import { nameOf } from '../../../core/base/ids.ts'
import type { FactRecord, MessageRecord } from '../../../core/simulation/columns.ts'
import { formatMessageTitle } from '../messages.ts'
import { describeDuration, toPlainText } from '../sentence.ts'
import { describeFact } from './tell.ts'

/** What happened, a line for each fact: `182.3 ms  S3 was elected leader of term 1 … §5.2`. */
export const formatHistoryAsText = (facts: readonly FactRecord[]): string =>
  facts
    .map(({ at, fact }) => `${describeDuration(at).padStart(10)}  ${toPlainText(describeFact(fact))}\n`)
    .join('')

/** The same for other programs. */
export const formatHistoryAsJson = (facts: readonly FactRecord[]): string =>
  `${JSON.stringify(
    facts.map(({ at, fact }) => ({ ms: at / 1000, sentence: toPlainText(describeFact(fact)), fact })),
    null,
    2,
  )}\n`

/** Mermaid draws no more than so many arrows and notes in a way that anybody can read. */
const MAX_DIAGRAM_LINES = 300

/** What happened as a sequence diagram of Mermaid: messages but for heartbeats, and the facts worth a stop. */
export function formatHistoryAsMermaid(
  messages: readonly MessageRecord[],
  facts: readonly FactRecord[],
): string {
  const arrows = messages
    .filter(({ routine }) => !routine)
    .map((message) => ({ event: message.event, text: formatArrow(message) }))
  const notes = facts.flatMap(({ event, fact }) => {
    const { subject, parts, weight } = describeFact(fact)
    // A note has room for what happened, not for why.
    const strong = parts.filter((part) => part.strong === true)
    const text = (strong.length > 0 ? strong : parts).map((part) => part.text).join(' ')
    return weight === 'beat' && subject !== ''
      ? [{ event, text: `Note over ${subject}: ${escapeMermaid(text)}` }]
      : []
  })
  // What a server does comes before what it sends for it.
  const lines = [...notes, ...arrows].sort((a, b) => a.event - b.event)
  const omitted = lines.length - MAX_DIAGRAM_LINES
  const omissionNote = omitted > 0 ? [`%% ${omitted} earlier lines are left out`] : []
  return ['sequenceDiagram', ...omissionNote, ...lines.slice(-MAX_DIAGRAM_LINES).map(({ text }) => text)]
    .join('\n  ')
    .concat('\n')
}

function formatArrow({ from, to, kind, tone, lost }: MessageRecord): string {
  const line = kind.endsWith('Reply') ? '--' : '-'
  const answer = tone === 'accepted' || tone === 'refused' ? `, ${tone}` : ''
  return `${nameOf(from)}${line}${lost ? 'x' : '>>'}${nameOf(to)}: ${formatMessageTitle(kind)}${answer}${lost ? ', lost' : ''}`
}

/** These would end a line of Mermaid's. */
const escapeMermaid = (text: string): string => text.replaceAll('#', '#35;').replace(/(?<!#35);/g, '#59;')
