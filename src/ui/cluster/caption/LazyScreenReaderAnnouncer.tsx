import { ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { useThrottledRunState } from '../../hooks/run-context.ts'
import { lazyComponent } from '../../lazy/lazy-component.tsx'

/** A `ScreenReaderAnnouncer` that loads after the run's first event, so that its sentences do not delay startup. */
export function LazyScreenReaderAnnouncer() {
  const hasBegun = useThrottledRunState(({ frame }) => frame !== null && frame.eventCount > 0)
  return <ToastErrorBoundary>{hasBegun && <ScreenReaderAnnouncer />}</ToastErrorBoundary>
}

const ScreenReaderAnnouncer = lazyComponent(() =>
  import('./ScreenReaderAnnouncer.tsx').then((module) => module.ScreenReaderAnnouncer),
)
