import { type ReactNode, Suspense } from 'react'
import { useRun } from '../hooks/run-context.ts'
import { Guard } from './Guard.tsx'
import './failure.css'

interface Props {
  /** What it is called at the beginning of a sentence. */
  readonly name: string
  readonly children: ReactNode
}

/**
 * A part of the page that can break alone: then it says so in its place, and all others go on. React also takes it over
 * alone from the first picture (src/tooling/vite), once the cluster moves.
 */
export const Area = ({ name, children }: Props) => (
  <Guard broken={() => <Broken name={name} />}>
    <Suspense fallback={null}>{children}</Suspense>
  </Guard>
)

function Broken({ name }: { name: string }) {
  const run = useRun()
  return (
    <div className="broken-area" role="alert">
      <p>{name} stopped working. Your scenario is safe.</p>
      <button type="button" className="button small" onClick={() => run.restart()}>
        Start it again here
      </button>
    </div>
  )
}
