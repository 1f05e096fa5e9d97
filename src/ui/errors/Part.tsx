import { type ReactNode, Suspense } from 'react'
import { notifyUnexpectedError } from '../../services/ui-state/faults.ts'
import { useRun } from '../hooks/run-context.ts'
import { Guard } from './Guard.tsx'

interface Props {
  readonly children: ReactNode
  /** Called when the children throw or fail to load. */
  readonly onMissing?: () => void
}

/** Error boundary for optional UI: if it throws or fails to load, it is hidden and a toast reports the error. */
export function Part({ children, onMissing }: Props) {
  const run = useRun()
  const tell = (error: unknown) => {
    notifyUnexpectedError(run, error)
    onMissing?.()
  }
  return (
    <Guard broken={() => null} onBroken={tell}>
      <Suspense>{children}</Suspense>
    </Guard>
  )
}
