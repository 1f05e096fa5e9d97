import { ClipboardPaste, FolderOpen } from 'lucide-react'
import { Button } from '../../ui/components/Button.tsx'
import { checkClipboard } from './paste.ts'
import { startTraceCheck } from './state/trace-check.ts'
import { useTraceFilePicker } from './use-trace-file.tsx'

const EXAMPLE_TRACE_NAME = 'Example'

/** Buttons that open a trace from a file, the clipboard or the built-in example. */
export function TracePicker({ isFirst }: { isFirst: boolean }) {
  const { input, choose } = useTraceFilePicker()
  return (
    <section className="trace-open" data-first={isFirst || undefined} aria-label="Open a trace">
      {isFirst && (
        <p>
          <b>Drop a trace of your Raft here.</b> You will read which rule it breaks first, and in which line.
        </p>
      )}
      <div className="trace-actions">
        {input}
        <Button variant={isFirst ? 'primary' : 'plain'} onClick={choose}>
          <FolderOpen aria-hidden="true" /> {isFirst ? 'Open a trace' : 'Open another trace'}
        </Button>
        <Button onClick={() => void checkClipboard()}>
          <ClipboardPaste aria-hidden="true" /> Paste
        </Button>
        {isFirst && (
          <Button onClick={() => startTraceCheck(EXAMPLE_TRACE_NAME, { kind: 'example' })}>
            Try an example
          </Button>
        )}
      </div>
      <p className="trace-private">Your trace stays in this browser. Nothing is uploaded.</p>
    </section>
  )
}
