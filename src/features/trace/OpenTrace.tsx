import { ClipboardPaste, FolderOpen } from 'lucide-react'
import { Button } from '../../ui/components/Button.tsx'
import { paste } from './paste.ts'
import { checkTrace } from './state/trace-check.ts'
import { useTraceFile } from './use-trace-file.tsx'

const EXAMPLE = 'Example'

/** The ways to open a trace. Files are also dropped onto the page. */
export function OpenTrace({ isFirst }: { isFirst: boolean }) {
  const { input, choose } = useTraceFile()
  return (
    <section className="trace-open" data-first={isFirst || undefined} aria-label="Open a trace">
      {isFirst && (
        <p>
          <b>Drop a trace of your Raft here.</b> You will read which rule it breaks first, and in which line.
        </p>
      )}
      <div className="trace-ways">
        {input}
        <Button look={isFirst ? 'primary' : 'plain'} onClick={choose}>
          <FolderOpen aria-hidden="true" /> {isFirst ? 'Open a trace' : 'Open another trace'}
        </Button>
        <Button onClick={() => void paste()}>
          <ClipboardPaste aria-hidden="true" /> Paste
        </Button>
        {isFirst && <Button onClick={() => checkTrace(EXAMPLE, { kind: 'example' })}>Try an example</Button>}
      </div>
      <p className="trace-private">Your trace stays in this browser. Nothing is uploaded.</p>
    </section>
  )
}
