import { StrictMode, useLayoutEffect } from 'react'
import type { Run } from '../engine/client/run/run.ts'
import { messageOf } from '../services/ui-state/faults.ts'
import { page } from '../services/ui-state/page.ts'
import { Failure } from '../ui/errors/Failure.tsx'
import { Guard } from '../ui/errors/Guard.tsx'
import { RunContext } from '../ui/hooks/run-context.ts'
import { Root } from './Root.tsx'

interface Props {
  readonly run: Run
  /** Told once all of it is on the page and answers. */
  readonly onReady: () => void
}

/** All that React draws, in a browser and at build time. */
export const Whole = ({ run, onReady }: Props) => (
  <StrictMode>
    <RunContext value={run}>
      <Guard broken={(error) => <Failure message={messageOf(error)} />} onBroken={closeAll}>
        <Root />
      </Guard>
      <Ready tell={onReady} />
    </RunContext>
  </StrictMode>
)

function Ready({ tell }: { tell: () => void }) {
  useLayoutEffect(tell, [tell])
  return null
}

/** Whatever was open may be what the page could not bear: it must not be there when it starts again. */
function closeAll(): void {
  page.setState({ dialog: null, presenting: false })
}
