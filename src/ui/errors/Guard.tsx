import type { ReactNode } from 'react'
import { ErrorBoundary } from 'react-error-boundary'
import { useRunState } from '../hooks/run-context.ts'

interface RunErrorBoundaryProps {
  readonly children: ReactNode
  /** Renders the replacement for the children after one of them throws. */
  readonly fallback: (error: unknown) => ReactNode
  readonly onError?: (error: unknown) => void
}

/** An error boundary that resets whenever the run in context is restarted. */
export function RunErrorBoundary({ children, fallback, onError }: RunErrorBoundaryProps) {
  const restarts = useRunState((state) => state.restarts)
  return (
    <ErrorBoundary
      key={restarts}
      fallbackRender={({ error }) => fallback(error)}
      onError={(error) => onError?.(error)}
    >
      {children}
    </ErrorBoundary>
  )
}
