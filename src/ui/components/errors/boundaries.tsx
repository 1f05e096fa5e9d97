// React error boundaries, which keep a crash in one part of the page from taking down the others. They all recover when
// the user restarts the run.

import type { ReactNode } from 'react'
import { ErrorBoundary } from 'react-error-boundary'
import { t } from '#core/i18n/translate.ts'
import { notifyUnexpectedError } from '#services/ui-state/errors.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import './failure.css'

interface RunErrorBoundaryProps {
  readonly children: ReactNode
  /** Renders the replacement for the children after one of them throws. */
  readonly fallback: (error: unknown) => ReactNode
  readonly onError?: (error: unknown) => void
  /** When this changes after an error, the children get another try. */
  readonly resetKey?: unknown
}

/** An error boundary that resets whenever the run in context is restarted. */
export function RunErrorBoundary({ children, fallback, onError, resetKey }: RunErrorBoundaryProps) {
  const restartCount = useRunState((state) => state.restartCount)
  return (
    <ErrorBoundary
      key={restartCount}
      resetKeys={[resetKey]}
      fallbackRender={({ error }) => fallback(error)}
      onError={(error) => onError?.(error)}
    >
      {children}
    </ErrorBoundary>
  )
}

interface PanelErrorBoundaryProps {
  /** The panel's name as it begins the error message, for example "The timeline". */
  readonly name: string
  readonly children: ReactNode
}

/** Error boundary for one panel. Shows the failure in its place while the rest of the page keeps working. */
export const PanelErrorBoundary = ({ name, children }: PanelErrorBoundaryProps) => (
  <RunErrorBoundary fallback={() => <PanelError name={name} />}>{children}</RunErrorBoundary>
)

function PanelError({ name }: { name: string }) {
  const run = useRun()
  return (
    <div className="panel-failure" role="alert">
      <p>{t(/* id: partStoppedWorking */ '{name} stopped working. Your scenario is safe.', { name })}</p>
      <button type="button" className="button small" onClick={() => run.restart()}>
        {t('Restart from here')}
      </button>
    </div>
  )
}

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
      {children}
    </RunErrorBoundary>
  )
}
