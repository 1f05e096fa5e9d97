import type { ReactNode } from 'react'
import { ErrorBoundary } from 'react-error-boundary'
import { useRunState } from '../hooks/run-context.ts'

interface Props {
  readonly children: ReactNode
  /** What stands in place of the children once one of them has thrown. */
  readonly broken: (error: unknown) => ReactNode
  readonly onBroken?: (error: unknown) => void
}

/** Keeps what goes wrong in one part of the page from the rest of it, until the run is started again. */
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
