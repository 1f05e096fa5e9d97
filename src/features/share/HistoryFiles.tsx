import { ChevronDown, Download } from 'lucide-react'
import { saveHistory } from '../../services/sharing/save-history.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'

/** A collapsible section that downloads the events so far as text, a Mermaid diagram or JSON. */
export function HistoryFiles() {
  const run = useRun()
  return (
    <details className="share-more">
      <summary>
        Save what happened as a file <ChevronDown size={15} aria-hidden="true" />
      </summary>
      <div className="share-ways">
        <Button onClick={() => saveHistory(run, 'text')}>
          <Download aria-hidden="true" /> Text
        </Button>
        <Button onClick={() => saveHistory(run, 'mermaid')}>
          <Download aria-hidden="true" /> Mermaid diagram
        </Button>
        <Button onClick={() => saveHistory(run, 'json')}>
          <Download aria-hidden="true" /> JSON
        </Button>
      </div>
    </details>
  )
}
