// Sections of the report on a trace. Both the panel beside the playback and the plain report page use them.

import { CircleCheck } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { formatRuleNames } from '../model/text/not-checked.ts'
import { formatTraceLines, getTraceOutcome, TRACE_OUTCOME_TEXT } from '../model/text/summary.ts'
import type { TraceCheckResult } from '../worker/protocol.ts'
import '../styles/trace.css'

interface Props {
  readonly result: TraceCheckResult
  /** The element for the heading, whose level depends on where the section is shown. */
  readonly Heading: 'h2' | 'h3' | 'h4'
}

/** States the overall result of a trace check. */
export function TraceOutcome({ result, Heading }: Props) {
  const outcome = getTraceOutcome(result)
  if (outcome !== 'clean') return <Heading>{TRACE_OUTCOME_TEXT[outcome]}</Heading>
  return (
    <>
      <Heading className="trace-clean">
        <CircleCheck aria-hidden="true" /> {TRACE_OUTCOME_TEXT.clean}
      </Heading>
      <p>
        {t(
          'There may still be bugs that this run did not trigger. Also try a run with crashes and lost messages.',
        )}
      </p>
    </>
  )
}

/** Formats a trace's size as "3 servers · 120 events", with the number of runs if there are several. */
export const formatTraceSize = (servers: number, eventCount: number, runs: number): string =>
  [
    t('{count, plural, one {# server} other {# servers}}', { count: servers }),
    t('{count, plural, one {# event} other {# events}}', { count: eventCount }),
    ...(runs > 1 ? [t('{count, plural, one {# run} other {# runs}}', { count: runs })] : []),
  ].join(' · ')

/**
 * Names the essential fields that a trace lacks, which are those that many rules need. Place it above the findings, so
 * that the reader knows that they are incomplete.
 */
export function MissingTraceFields({ result }: Pick<Props, 'result'>) {
  const items = result.notChecked.filter(({ isEssential }) => isEssential)
  if (items.length === 0) return null
  return (
    <section className="notice trace-missing" aria-label={t('Missing fields')}>
      {items.map(({ reason, hint, rules }) => (
        <div key={reason}>
          <p>
            <b>{reason}</b> {hint}
          </p>
          <details>
            <summary>
              {t('{count, plural, one {# rule was} other {# rules were}} not checked', {
                count: rules.length,
              })}
            </summary>
            {formatRuleNames(rules)}
          </details>
        </div>
      ))}
    </section>
  )
}

/** This many unreadable lines are always shown. The others start out collapsed. */
const ALWAYS_SHOWN_LINES = 3

/**
 * Lists the rules that could not be checked and the lines that could not be read, each with the reason. It leaves out
 * what `MissingTraceFields` reports.
 */
export function UncheckedTraceParts({ result, Heading }: Props) {
  const { unreadable, unreadableLines: unreadableCount } = result
  const notChecked = result.notChecked.filter(({ isEssential }) => !isEssential)
  if (notChecked.length + unreadable.length === 0) return null
  // `unreadable` is cut short if there are very many.
  const omittedCount = unreadableCount - unreadable.length
  const items = unreadable.map(({ line, why }) => (
    <li key={`${line} ${why}`}>
      {tRich('<b>{line}:</b> {text}', { line: formatTraceLines(result, [line]), text: why })}
    </li>
  ))
  return (
    <section className="trace-unchecked" aria-label={t('Not checked')}>
      <Heading>{t('Not checked')}</Heading>
      {notChecked.map(({ sentence, hint, lines, count }) => (
        <p key={sentence}>
          {sentence} <b>{hint}</b> <small>{formatTraceLines(result, lines, count)}</small>
        </p>
      ))}
      {unreadable.length > 0 && (
        <>
          <p>
            {t(/* id: unreadableLines */ '{count, plural, one {# line} other {# lines}} could not be read.', {
              count: unreadableCount,
            })}
          </p>
          <ul className="bullets">{items.slice(0, ALWAYS_SHOWN_LINES)}</ul>
        </>
      )}
      {unreadable.length > ALWAYS_SHOWN_LINES && (
        <details>
          <summary>{t('Show more')}</summary>
          <ul className="bullets">
            {items.slice(ALWAYS_SHOWN_LINES)}
            {omittedCount > 0 && <li>{t('… and {count, number} more', { count: omittedCount })}</li>}
          </ul>
        </details>
      )}
    </section>
  )
}
