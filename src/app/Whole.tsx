import { StrictMode } from 'react'
import type { Run } from '../engine/client/run/run.ts'
import { getErrorMessage } from '../services/ui-state/faults.ts'
import { closeDialog, stopPresenting } from '../services/ui-state/page.ts'
import { FatalErrorScreen } from '../ui/errors/Failure.tsx'
import { RunErrorBoundary } from '../ui/errors/Guard.tsx'
import { RunContext } from '../ui/hooks/run-context.ts'
import { AppRouter } from './Root.tsx'

/** The application inside its context provider and top-level error boundary. */
export const App = ({ run }: { readonly run: Run }) => (
  <StrictMode>
    <RunContext value={run}>
      <RunErrorBoundary
        fallback={(error) => <FatalErrorScreen message={getErrorMessage(error)} />}
        onError={resetUiMode}
      >
        <AppRouter />
      </RunErrorBoundary>
    </RunContext>
  </StrictMode>
)

/** The open dialog or present mode may have caused the error, so neither should survive a restart. */
function resetUiMode(): void {
  closeDialog()
  stopPresenting()
}
