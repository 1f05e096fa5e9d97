import { type ReactNode, Suspense } from 'react'
import { notifyUnexpectedError } from '../../services/ui-state/faults.ts'
import { useRun } from '../hooks/run-context.ts'
import { RunErrorBoundary } from './Guard.tsx'

interface ToastErrorBoundaryProps {
  readonly children: ReactNode
  /** Called when the children throw or fail to load. */
  readonly onError?: () => void
}

/** Error boundary for optional UI: if it throws or fails to load, it is hidden and a toast reports the error. */
export function ToastErrorBoundary({ children, onError }: ToastErrorBoundaryProps) {
  const run = useRun()
  const handleError = (error: unknown) => {
    notifyUnexpectedError(run, error)
    onError?.()
  }
  return (
    <RunErrorBoundary fallback={() => null} onError={handleError}>
      <Suspense>{children}</Suspense>
    </RunErrorBoundary>
  )
}
