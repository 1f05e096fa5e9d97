import { ToastErrorBoundary } from '../components/errors/boundaries.tsx'
import { useThrottledRunState } from '../components/hooks/run-context.ts'
import { lazyComponent } from '../components/lazy/lazy-component.tsx'

/**
 * Loads `ScreenReaderAnnouncer` once there is something to announce: an event, a selection, or a tool other
 * than the default. Its sentences would otherwise delay startup.
 */
export function LazyScreenReaderAnnouncer() {
  const isNeeded = useThrottledRunState(
    ({ frame, selection, tool }) =>
      frame !== null && (frame.eventCount > 0 || selection !== null || tool !== 'select'),
  )
  return <ToastErrorBoundary>{isNeeded && <ScreenReaderAnnouncer />}</ToastErrorBoundary>
}

const ScreenReaderAnnouncer = lazyComponent(() =>
  import('./ScreenReaderAnnouncer.tsx').then((module) => module.ScreenReaderAnnouncer),
)
