import { useEffect } from 'react'
import { showToast } from '../../services/ui-state/page.ts'
import { startTraceCheck } from './state/trace-check.ts'

const PASTED_TRACE_NAME = 'Pasted trace'

function checkText(text: string): void {
  if (text.trim() === '') showToast('There is no text to paste. Copy the lines of a trace first.')
  else startTraceCheck(PASTED_TRACE_NAME, { kind: 'file', file: new Blob([text]) })
}

/** Checks the clipboard's text as a trace, or shows a toast if the browser denies access. */
export async function checkClipboard(): Promise<void> {
  const text = await navigator.clipboard?.readText?.().catch(() => null)
  if (text === undefined || text === null)
    showToast('The browser does not allow this button to paste. Press Ctrl+V.')
  else checkText(text)
}

/** Checks text or a file that is pasted anywhere on the page. */
export function usePasteTrace(): void {
  useEffect(() => {
    const onPaste = ({ clipboardData }: ClipboardEvent) => {
      const file = clipboardData?.files[0]
      if (file !== undefined) startTraceCheck(file.name, { kind: 'file', file })
      else checkText(clipboardData?.getData('text') ?? '')
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [])
}
