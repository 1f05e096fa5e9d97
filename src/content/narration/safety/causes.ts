import {
  findViolationCause,
  type HarmlessFaults,
  type ViolationCause,
} from '#analysis/causes/violation-causes.ts'
import { formatNodeName } from '#core/base/ids.ts'
import type { NonFatalCheckerFinding, SafetyViolation } from '#core/check/properties.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { describeFact } from '../facts/describe-fact.ts'
import { formatEventSentenceAsText } from '../sentence.ts'
import { describeSafetyViolation, SAFETY_PROPERTY_TEXT } from './safety.ts'

/**
 * Describes a violation in one paragraph: the property, what happened, and its cause or else why it matters.
 * @param facts The run's facts, which may go on past the violation.
 * @param harmless The faults that the violation does not need.
 */
export function describeViolationWithCause(
  violation: SafetyViolation,
  facts: readonly FactRecord[],
  notes: readonly NonFatalCheckerFinding[],
  harmless: HarmlessFaults,
): string {
  const [summary, explanation] = describeSafetyViolation(violation)
  const cause = findViolationCause(
    facts.filter(({ event }) => event <= violation.event),
    violation,
    notes,
    harmless,
  )
  return joinSentences(
    t('{property} is violated.', { property: SAFETY_PROPERTY_TEXT[violation.kind].name }),
    summary,
    cause === null ? explanation : describeViolationCause(cause),
  )
}

/** Describes what a safety violation is blamed on, as plain text. */
export function describeViolationCause(cause: ViolationCause): string {
  if (cause.kind === 'RepeatedWrite') {
    const { client, command, first, index } = cause.write
    const values = { client: formatNodeName(client), command: formatCommandAsInLog(command), first, index }
    return joinSentences(
      cause.wasRetried
        ? t(
            '{client} retried {command}, which was applied twice: at index {first} and at index {index}.',
            values,
          )
        : t(
            '{client}’s {command} arrived twice and was applied twice: at index {first} and at index {index}.',
            values,
          ),
      t('Client sessions prevent this (§8).'),
    )
  }
  const { at, fact } = cause.record
  const remark = REMARKS[cause.kind]
  // The remark takes the place of the citation.
  const sentence = { ...describeFact(fact), ...(remark !== undefined && { rule: null }) }
  const event = t(/* id: violationCause */ 'At {time} ms: {event}', {
    time: (Math.round(at / 100) / 10).toFixed(1),
    event: formatEventSentenceAsText(sentence),
  })
  return joinSentences(event, remark ?? '')
}

/** What was wrong with an event, for the causes whose own caption does not say. */
const REMARKS: Partial<Record<ViolationCause['kind'], string>> = {
  OutlivedLease: t(
    'A lease is safe only if the servers’ clocks run at nearly the same rate (Thesis §6.4.1).',
  ),
  ConfigurationJump: t('Changing several members at once is unsafe without joint consensus (§6).'),
  EarlyConfigurationChange: t(
    'Changing members is unsafe until the leader has committed an entry from its own term.',
  ),
}
