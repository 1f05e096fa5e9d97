import { FolderOpen, X } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { formatTraceSize } from './report/report-sections.tsx'
import { unloadTraceFile } from './state/trace-check.ts'
import { useTraceFilePicker } from './TracePicker.tsx'
import { useTrace } from './trace-context.ts'
import './styles/trace-workspace.css'
import '#ui/workspace/header.css'

/**
 * The site header during the playback of a trace. It shows the trace's name and size, with buttons that close it or
 * open another.
 */
export function TraceHeader() {
  const { name, playback, result } = useTrace()
  const { input: hiddenFileInput, openFileDialog } = useTraceFilePicker()
  const { names, eventCount } = playback.metadata
  // The runs are counted once the check has finished.
  const runCount = result?.runStarts.length ?? 1
  const title = (
    <>
      <div className="trace-title">
        <h1 title={name}>{name}</h1>
        <p>{formatTraceSize(names.length, eventCount, runCount)}</p>
      </div>
      <Button variant="quiet" label={t('Close the trace')} onClick={unloadTraceFile}>
        <X aria-hidden="true" />
      </Button>
    </>
  )
  return (
    <SiteHeader subject={title}>
      {hiddenFileInput}
      <Button aria-label={t('Open another trace')} onClick={openFileDialog}>
        <FolderOpen className="narrow-only" aria-hidden="true" />
        <span className="wide-only">{t('Open another trace')}</span>
      </Button>
    </SiteHeader>
  )
}
