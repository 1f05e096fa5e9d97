import { findHarmlessFaults } from '#analysis/causes/harmless-faults.ts'
import { formatDefaultNodeName, formatNodeName, MAX_SERVERS, serverId } from '#core/base/ids.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { describeFact, findFactSubject } from '../facts/describe-fact.ts'
import { formatMessageTitle } from '../messages.ts'
import { describeViolationWithCause } from '../safety/causes.ts'
import { SAFETY_PROPERTY_TEXT } from '../safety/safety.ts'
import {
  describeDuration,
  formatEventSentenceAsText,
  formatSentenceParts,
  splitLeadingName,
} from '../sentence.ts'

/**
 * Formats a run's history with one line per fact or safety violation: `182.3 ms S3 was elected leader of term 1 …
 * §5.2`.
 */
export const formatHistoryAsText = (
  setup: SimulationConfig,
  facts: readonly FactRecord[],
  violations: readonly SafetyViolation[] = [],
): string =>
  listHistoryLines(setup, facts, violations)
    .map(({ at, sentence }) => `${describeDuration(at).padStart(10)}  ${sentence}\n`)
    .join('')

/** Formats a run's history as a JSON array of `{ ms, sentence, fact }` and `{ ms, sentence, violation }` objects. */
export const formatHistoryAsJson = (
  setup: SimulationConfig,
  facts: readonly FactRecord[],
  violations: readonly SafetyViolation[] = [],
): string =>
  `${JSON.stringify(
    listHistoryLines(setup, facts, violations).map(({ at, sentence, data }) => ({
      ms: at / 1000,
      sentence,
      ...data,
    })),
    null,
    2,
  )}\n`

/** The sort is stable, so a violation follows the facts of its event. */
const listHistoryLines = (
  setup: SimulationConfig,
  facts: readonly FactRecord[],
  violations: readonly SafetyViolation[],
) =>
  [
    ...facts.map(({ event, at, fact }) => ({
      event,
      at,
      sentence: formatEventSentenceAsText(describeFact(fact)),
      data: { fact },
    })),
    ...violations.map((violation) => ({
      event: violation.event,
      at: violation.at,
      sentence: describeViolationWithCause(
        violation,
        facts,
        violations,
        findHarmlessFaults(setup, { ...violation, violation }),
      ),
      data: { violation },
    })),
  ].sort((a, b) => a.event - b.event)

/** The maximum number of arrows and notes in an exported sequence diagram, to keep it readable. */
const MAX_DIAGRAM_LINES = 300

/**
 * Formats a run's history as a Mermaid sequence diagram, with messages (except heartbeats) as arrows and
 * notable facts and safety violations as notes. Keeps only the last `MAX_DIAGRAM_LINES` of them.
 */
export function formatHistoryAsMermaid(
  messages: readonly MessageRecord[],
  facts: readonly FactRecord[],
  violations: readonly SafetyViolation[] = [],
): string {
  const arrows = messages
    .filter(({ routine }) => !routine)
    .map((message) => ({ event: message.event, text: formatArrow(message) }))
  const notes = facts.flatMap(({ event, fact }) => {
    const sentence = describeFact(fact)
    const { parts, importance } = sentence
    const subject = findFactSubject(fact)
    // Keep notes short by using only the emphasized text, without the explanation.
    const strong = parts.filter((part) => part.strong === true)
    const text = formatSentenceParts(strong.length > 0 ? strong : splitLeadingName(sentence).rest)
    return importance === 'notable' && subject !== null
      ? [{ event, text: `Note over ${formatDefaultNodeName(subject)}: ${escapeMermaid(text)}` }]
      : []
  })
  const verdicts = violations.flatMap(({ event, kind, servers: [server] }) => {
    const text = t('{property} is violated', { property: SAFETY_PROPERTY_TEXT[kind].name })
    return server === undefined ? [] : { event, text: `Note over ${formatDefaultNodeName(server)}: ${text}` }
  })
  // The sort is stable, so an event's notes precede the messages that it sends.
  const lines = [...notes, ...verdicts, ...arrows].sort((a, b) => a.event - b.event)
  const omitted = lines.length - MAX_DIAGRAM_LINES
  const omissionNote =
    omitted > 0
      ? [
          `%% ${t('{count, plural, one {# earlier line} other {# earlier lines}} omitted', { count: omitted })}`,
        ]
      : []
  const body = lines.slice(-MAX_DIAGRAM_LINES).map(({ text }) => text)
  return ['sequenceDiagram', ...omissionNote, ...listAliases(), ...body].join('\n  ').concat('\n')
}

/** Declares custom server names as aliases, because Mermaid cannot parse `(a)` or `end` as a participant's ID. */
const listAliases = (): string[] =>
  Array.from({ length: MAX_SERVERS }, (_, i) => serverId(i + 1)).flatMap((id) => {
    const [participant, name] = [formatDefaultNodeName(id), formatNodeName(id)]
    return name === participant ? [] : `participant ${participant} as ${escapeMermaid(name)}`
  })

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
  return `${formatDefaultNodeName(from)}${line}${lost ? 'x' : '>>'}${formatDefaultNodeName(to)}: ${label}`
}

/** Escapes `#` and `;`, which are special characters in Mermaid. */
const escapeMermaid = (text: string): string => text.replaceAll('#', '#35;').replace(/(?<!#35);/g, '#59;')
