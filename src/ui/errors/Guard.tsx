import type { ReactNode } from 'react'
import { ErrorBoundary } from 'react-error-boundary'
import { useRunState } from '../hooks/run-context.ts'

interface Props {
  readonly children: ReactNode
  /** Renders the replacement for the children after one of them throws. */
  readonly broken: (error: unknown) => ReactNode
  readonly onBroken?: (error: unknown) => void
}

/** An error boundary that resets whenever the run in context is restarted. */
export function Guard({ children, broken, onBroken }: Props) {
  const restarts = useRunState((state) => state.restarts)
  return (
    <ErrorBoundary
      key={restarts}
      fallbackRender={({ error }) => broken(error)}
      onError={(error) => onBroken?.(error)}
    >
      {children}
    </ErrorBoundary>
  )
}
