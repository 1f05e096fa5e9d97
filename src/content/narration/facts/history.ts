import { nameOf } from '../../../core/base/ids.ts'
import type { FactRecord, MessageRecord } from '../../../core/simulation/columns.ts'
import { messageTitle } from '../messages.ts'
import { ms, plain } from '../sentence.ts'
import { tell } from './tell.ts'

/** What happened, a line for each fact: `182.3 ms  S3 was elected leader of term 1 … §5.2`. */
export const historyText = (facts: readonly FactRecord[]): string =>
  facts.map(({ at, fact }) => `${ms(at).padStart(10)}  ${plain(tell(fact))}\n`).join('')

/** The same for other programs. */
export const historyJson = (facts: readonly FactRecord[]): string =>
  `${JSON.stringify(
    facts.map(({ at, fact }) => ({ ms: at / 1000, sentence: plain(tell(fact)), fact })),
    null,
    2,
  )}\n`

/** Mermaid draws no more than so many arrows and notes in a way that anybody can read. */
const MOST_LINES = 300

/** What happened as a sequence diagram of Mermaid: messages but for heartbeats, and the facts worth a stop. */
export function historyDiagram(messages: readonly MessageRecord[], facts: readonly FactRecord[]): string {
  const arrows = messages
    .filter(({ routine }) => !routine)
    .map((message) => ({ event: message.event, text: arrow(message) }))
  const notes = facts.flatMap(({ event, fact }) => {
    const { who, parts, weight } = tell(fact)
    // A note has room for what happened, not for why.
    const strong = parts.filter((part) => part.strong === true)
    const text = (strong.length > 0 ? strong : parts).map((part) => part.text).join(' ')
    return weight === 'beat' && who !== '' ? [{ event, text: `Note over ${who}: ${escaped(text)}` }] : []
  })
  // What a server does comes before what it sends for it.
  const lines = [...notes, ...arrows].sort((a, b) => a.event - b.event)
  const left = lines.length - MOST_LINES
  const told = left > 0 ? [`%% ${left} earlier lines are left out`] : []
  return ['sequenceDiagram', ...told, ...lines.slice(-MOST_LINES).map(({ text }) => text)]
    .join('\n  ')
    .concat('\n')
}

function arrow({ from, to, kind, tone, lost }: MessageRecord): string {
  const line = kind.endsWith('Reply') ? '--' : '-'
  const answer = tone === 'accepted' || tone === 'refused' ? `, ${tone}` : ''
  return `${nameOf(from)}${line}${lost ? 'x' : '>>'}${nameOf(to)}: ${messageTitle(kind)}${answer}${lost ? ', lost' : ''}`
}

/** These would end a line of Mermaid's. */
const escaped = (text: string): string => text.replaceAll('#', '#35;').replace(/(?<!#35);/g, '#59;')
