import { ChevronDown, Download } from 'lucide-react'
import { downloadRunHistory } from '../../services/sharing/save-history.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'

/** A collapsible section that downloads the events so far as text, a Mermaid diagram or JSON. */
export function HistoryExportSection() {
  const run = useRun()
  return (
    <details className="share-more">
      <summary>
        Save what happened as a file <ChevronDown size={15} aria-hidden="true" />
      </summary>
      <div className="share-actions">
        <Button onClick={() => downloadRunHistory(run, 'text')}>
          <Download aria-hidden="true" /> Text
        </Button>
        <Button onClick={() => downloadRunHistory(run, 'mermaid')}>
          <Download aria-hidden="true" /> Mermaid diagram
        </Button>
        <Button onClick={() => downloadRunHistory(run, 'json')}>
          <Download aria-hidden="true" /> JSON
        </Button>
      </div>
    </details>
  )
}
