import { Fragment, type ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { formatTraceLines } from '../model/text/summary.ts'
import type { SeekableLineNote, TraceCheckResult } from '../worker/protocol.ts'
import '../styles/trace.css'

interface Props {
  readonly result: TraceCheckResult
  /** The element for the heading, whose level depends on where the section is shown. */
  readonly Heading: 'h2' | 'h4'
  /** Draws sentences about lines of the trace. The default is a plain list. */
  readonly renderLines?: (lines: readonly SeekableLineNote[]) => ReactNode
}

/**
 * The report's "How the run ended" section. It says whether the cluster was making progress at the end, and if not,
 * since when and what each server did last. It covers the last run, and the first few earlier ones that hung.
 */
export function TraceProgress({ result, Heading, renderLines }: Props) {
  if (result.progress.length === 0) return null
  const renderPlainLines = (lines: readonly SeekableLineNote[]) => (
    <ul className="bullets">
      {lines.map(({ line, sentence }) => (
        <li key={`${line} ${sentence}`}>
          {tRich('<b>{line}:</b> {text}', { line: formatTraceLines(result, [line]), text: sentence })}
        </li>
      ))}
    </ul>
  )
  const render = renderLines ?? renderPlainLines
  return (
    <section className="trace-run-end" aria-label={t('How the run ended')}>
      <Heading>{t('How the run ended')}</Heading>
      {result.progress.map(({ run, status, sentence, since: stalledSince, lastActions }) => (
        <Fragment key={run}>
          <p>{sentence}</p>
          {stalledSince.length > 0 && render(stalledSince)}
          <details open={status === 'stalled'}>
            <summary>{t('What each server did last')}</summary>
            {render(lastActions)}
          </details>
        </Fragment>
      ))}
    </section>
  )
}
