import { ClipboardPaste, FolderOpen } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { checkTraceFiles, startTraceCheck } from './state/trace-check.ts'
import './styles/trace.css'

const EXAMPLE_TRACE_NAME = t('Example')

/**
 * Buttons that open a trace from a file, the clipboard or the built-in example. `isFirstTrace` means that no trace has
 * been opened, and makes the picker larger, with an introduction and the example.
 */
export function TracePicker({ isFirstTrace }: { isFirstTrace: boolean }) {
  const { input, openFileDialog } = useTraceFilePicker()
  return (
    <section className="trace-open" data-first={isFirstTrace || undefined} aria-label={t('Open a trace')}>
      {isFirstTrace && (
        <p>
          {tRich(
            '<b>Open a trace from your Raft implementation.</b> See which rule is violated first, and on which line. You can also open one file per server, or gzipped files.',
          )}
        </p>
      )}
      <div className="button-row">
        {input}
        <Button variant={isFirstTrace ? 'primary' : 'plain'} onClick={openFileDialog}>
          <FolderOpen aria-hidden="true" /> {isFirstTrace ? t('Open a trace') : t('Open another trace')}
        </Button>
        <Button onClick={() => void checkClipboard()}>
          <ClipboardPaste aria-hidden="true" /> {t('Paste')}
        </Button>
        {isFirstTrace && (
          <Button onClick={() => startTraceCheck(EXAMPLE_TRACE_NAME, { files: 'example', mapping: {} })}>
            {t('Try an example')}
          </Button>
        )}
      </div>
      <p className="trace-private">
        {t(/* id: traceStaysLocal */ 'Your trace stays in this browser. Nothing is uploaded.')}
      </p>
    </section>
  )
}

/**
 * Returns a hidden file `input` for the caller to render, and a function that opens its dialog.
 * The chosen files are loaded and checked as one trace.
 */
export const useTraceFilePicker = () =>
  useFileInput(checkTraceFiles, { multiple: true, 'aria-label': t('Trace') })

const PASTED_TRACE_NAME = t('Pasted trace')

function checkText(text: string): void {
  if (text.trim() === '') showToast(t('There is no text to paste. Copy the lines of a trace first.'))
  else checkTraceFiles(new File([text], PASTED_TRACE_NAME))
}

/** Loads and checks the trace on the clipboard, or shows a toast if the browser denies access. */
async function checkClipboard(): Promise<void> {
  // `undefined` means that the browser lacks the API, and `null` that it refused.
  const text = await navigator.clipboard?.readText?.().catch(() => null)
  if (text === undefined || text === null)
    showToast(t('The browser blocked access to the clipboard. Paste into this page, or open a file instead.'))
  else checkText(text)
}

/** Listens for text or a file pasted outside any text field, and loads and checks it as a trace. */
export function usePasteTrace(): void {
  useEffect(() => {
    const onPaste = ({ target, clipboardData }: ClipboardEvent) => {
      if (target instanceof Element && target.matches('input:not([type=file]), textarea')) return
      if (clipboardData?.files.length) checkTraceFiles(...clipboardData.files)
      else checkText(clipboardData?.getData('text') ?? '')
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [])
}
