import { useStore } from 'zustand'
import { Button } from '../../ui/components/Button.tsx'
import { FileDropZone } from '../../ui/components/FileDropZone.tsx'
import { CourseLayout } from '../../ui/course/CourseLayout.tsx'
import { usePageTitle } from '../../ui/hooks/browser.ts'
import { useFocusRecovery } from '../../ui/keyboard/focus.ts'
import { checkTraceFiles, traceCheckStore, unloadTraceFile } from './state/trace-check.ts'
import { TraceCheckResults } from './TraceCheckResults.tsx'
import { TraceFormatGuide } from './TraceFormatGuide.tsx'
import { TracePicker, usePasteTrace } from './TracePicker.tsx'
import { TracePlaybackView } from './TracePlaybackView.tsx'
import type { PlayableTrace } from './trace-context.ts'
import './trace.css'

const PAGE_TITLE = 'Check your Raft'

/** The page on which users open a trace from their own Raft implementation and see which rules it violates. */
export function TracePage() {
  const check = useStore(traceCheckStore, (state) => state.check)
  useFocusRecovery()
  usePasteTrace()
  usePageTitle(PAGE_TITLE)
  if (check.kind === 'open' && check.playback !== null)
    return (
      <>
        <TracePlaybackView trace={check as PlayableTrace} />
        <FileDropZone text="Drop one trace, or one file per server" onFile={checkTraceFiles} />
      </>
    )
  return (
    <CourseLayout title={PAGE_TITLE}>
      <div className="trace">
        {check.kind === 'running' ? (
          <Progress name={check.name} fractionRead={check.fractionRead} />
        ) : (
          <TracePicker isFirst={check.kind === 'none'} />
        )}
        {check.kind === 'open' && check.result !== null && (
          <TraceCheckResults trace={check} result={check.result} />
        )}
        {check.kind === 'failed' && (
          <p className="trace-failed" role="alert">
            {check.name} could not be read. It may have changed on disk, or be too large for this browser.
          </p>
        )}
        {check.kind === 'none' && <TraceFormatGuide />}
      </div>
      <FileDropZone text="Drop one trace, or one file per server" onFile={checkTraceFiles} />
    </CourseLayout>
  )
}

function Progress({ name, fractionRead }: { name: string; fractionRead: number }) {
  return (
    <section className="trace-open" aria-label="Progress">
      <p>{fractionRead < 1 ? `Reading ${name}` : `Comparing ${name} with the rules of Raft`}</p>
      <progress aria-label="Read" {...(fractionRead < 1 ? { value: fractionRead } : {})} />
      <Button onClick={unloadTraceFile}>Stop</Button>
    </section>
  )
}
