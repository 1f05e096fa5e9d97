import { StrictMode } from 'react'
import type { Run } from '../engine/client/run/run.ts'
import { getErrorMessage } from '../services/ui-state/faults.ts'
import { closeDialog, stopPresenting } from '../services/ui-state/page.ts'
import { Failure } from '../ui/errors/Failure.tsx'
import { Guard } from '../ui/errors/Guard.tsx'
import { RunContext } from '../ui/hooks/run-context.ts'
import { Root } from './Root.tsx'

/** The application inside its context provider and top-level error boundary. */
export const Whole = ({ run }: { readonly run: Run }) => (
  <StrictMode>
    <RunContext value={run}>
      <Guard broken={(error) => <Failure message={getErrorMessage(error)} />} onBroken={closeAll}>
        <Root />
      </Guard>
    </RunContext>
  </StrictMode>
)

/** The open dialog or present mode may have caused the error, so neither should survive a restart. */
function closeAll(): void {
  closeDialog()
  stopPresenting()
}
