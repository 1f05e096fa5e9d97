import type { ReactNode } from 'react'
import { useRun } from '../hooks/run-context.ts'
import { RunErrorBoundary } from './Guard.tsx'
import './failure.css'

interface PanelErrorBoundaryProps {
  /** The panel's name as it starts the error message, for example "The timeline". */
  readonly name: string
  readonly children: ReactNode
}

/** Error boundary for one panel. Shows the failure in its place while the rest of the page keeps working. */
export const PanelErrorBoundary = ({ name, children }: PanelErrorBoundaryProps) => (
  <RunErrorBoundary fallback={() => <PanelError name={name} />}>{children} </RunErrorBoundary>
)

function PanelError({ name }: { name: string }) {
  const run = useRun()
  return (
    <div className="panel-failure" role="alert">
      <p>{name} stopped working. Your scenario is safe.</p>
      <button type="button" className="button small" onClick={() => run.restart()}>
        Start it again here
      </button>
    </div>
  )
}
