import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { checkTraceFiles, traceCheckStore, unloadTraceFile } from './state/trace-check.ts'
import { TraceCheckResults } from './TraceCheckResults.tsx'
import { TraceFormatGuide } from './TraceFormatGuide.tsx'
import { TracePicker, usePasteTrace } from './TracePicker.tsx'
import { TracePlaybackView } from './TracePlaybackView.tsx'
import type { PlayableTrace } from './trace-context.ts'
import './styles/trace.css'

const PAGE_TITLE = t('Check your Raft')

/**
 * The "Check your Raft" page, which plays back a trace from the user's own Raft implementation and shows which rules it
 * violates. Until a trace is open, or if it cannot be played, the page shows a file picker with the format guide, the
 * progress or a plain report.
 */
export function TracePage() {
  const check = useStore(traceCheckStore, (state) => state.check)
  usePasteTrace()
  if (check.kind === 'open' && check.playback !== null)
    return (
      <>
        <TracePlaybackView trace={check as PlayableTrace} />
        <FileDropZone text={t('Drop one trace, or one file per server')} onFile={checkTraceFiles} />
      </>
    )
  return (
    <PageLayout title={PAGE_TITLE}>
      <div className="trace">
        {check.kind === 'running' ? (
          <Progress name={check.name} fractionRead={check.fractionRead} />
        ) : (
          <TracePicker isFirstTrace={check.kind === 'none'} />
        )}
        {check.kind === 'open' && check.result !== null && (
          <TraceCheckResults trace={check} result={check.result} />
        )}
        {check.kind === 'failed' && (
          <p className="trace-failed" role="alert">
            {t('{name} could not be read. It may have changed on disk, or be too large for this browser.', {
              name: check.name,
            })}
          </p>
        )}
        {check.kind === 'none' && <TraceFormatGuide />}
      </div>
      <FileDropZone text={t('Drop one trace, or one file per server')} onFile={checkTraceFiles} />
    </PageLayout>
  )
}

/** Shows how much of the trace has been read. After that, the bar is indeterminate until the check ends. */
function Progress({ name, fractionRead }: { name: string; fractionRead: number }) {
  const isReading = fractionRead < 1
  return (
    <section className="trace-open" aria-label={t('Progress')}>
      <p>
        {isReading ? t('Reading {name}', { name }) : t('Checking {name} against the rules of Raft', { name })}
      </p>
      <progress aria-label={t('Reading progress')} {...(isReading ? { value: fractionRead } : {})} />
      <Button onClick={unloadTraceFile}>{t('Stop')}</Button>
    </section>
  )
}
