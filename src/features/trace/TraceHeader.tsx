import { FolderOpen, X } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { formatTraceSize } from './report/report-sections.tsx'
import { unloadTraceFile } from './state/trace-check.ts'
import { useTraceFilePicker } from './TracePicker.tsx'
import { useTrace } from './trace-context.ts'

/** The site header with the trace's name and size, and buttons that open another trace or close it. */
export function TraceHeader() {
  const { name, playback, result } = useTrace()
  const { input, choose } = useTraceFilePicker()
  const { names, eventCount } = playback.metadata
  const runs = result?.runStarts.length ?? 1
  const subject = (
    <>
      <div className="trace-title">
        <h1 title={name}>{name}</h1>
        <p>{formatTraceSize(names.length, eventCount, runs)}</p>
      </div>
      <Button variant="quiet" label={t('Close the trace')} onClick={unloadTraceFile}>
        <X aria-hidden="true" />
      </Button>
    </>
  )
  return (
    <SiteHeader subject={subject}>
      {input}
      <Button variant="primary" aria-label={t('Open another trace')} onClick={choose}>
        <FolderOpen className="narrow-only" aria-hidden="true" />
        <span className="wide-only">{t('Open another trace')}</span>
      </Button>
    </SiteHeader>
  )
}
