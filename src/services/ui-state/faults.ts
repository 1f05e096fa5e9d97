import type { Run } from '../../engine/client/run/run.ts'
import { notifyChunkLoadError, showToast } from './page.ts'

export const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)

/** Recognizes a failed `import()` by its message in Chromium, Firefox, Safari, or Vite's style sheet loader. */
export const isChunkLoadError = (error: unknown): boolean =>
  /dynamically imported module|importing a module script|valid JavaScript MIME type|unable to preload css/i.test(
    String(error),
  )

/** The page itself is at fault: what the viewer sees may have stopped, though the rest goes on. */
export function notifyUnexpectedError(run: Run, error: unknown): void {
  if (isChunkLoadError(error)) return notifyChunkLoadError()
  const restart = () => run.restart()
  showToast(`A part of this page failed: “${getErrorMessage(error)}”. Your scenario is safe.`, 'bad', {
    label: 'Start it again here',
    run: restart,
  })
}

/**
 * Tells the viewer of what threw where nobody else hears of it: in the hand of a click, a timer or a promise. A click
 * that does nothing would be a riddle.
 */
export function installGlobalErrorHandlers(run: Run): void {
  addEventListener('error', ({ error }) => notifyIfOwnError(run, error))
  addEventListener('unhandledrejection', ({ reason }) => notifyIfOwnError(run, reason))
}

/** Browsers have complaints of their own, and so do extensions: only what comes from this program is told. */
function notifyIfOwnError(run: Run, error: unknown): void {
  const baseUrl = new URL('.', document.baseURI).href
  if (error instanceof Error && error.stack?.includes(baseUrl)) notifyUnexpectedError(run, error)
}
