// Reports unexpected errors to the user in a toast. A chunk can fail to download when the user is offline or a new
// version has been deployed.

import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { notifyChunkLoadError, showToast } from './ui-store.ts'

/** Returns the message of an `Error`, or any other thrown value as a string. */
export const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)

/** Recognizes a failed `import()` by its message in Chromium, Firefox, Safari, or Vite's style sheet loader. */
export const isChunkLoadError = (error: unknown): boolean =>
  /dynamically imported module|importing a module script|valid JavaScript MIME type|unable to preload css/i.test(
    String(error),
  )

/** Shows an error toast that offers to restart the run, or to reload the page if a code chunk failed to load. */
export function notifyUnexpectedError(run: Run, error: unknown): void {
  if (isChunkLoadError(error)) return notifyChunkLoadError()
  const restart = () => run.restart()
  showToast(
    t(/* id: partFailed */ 'Part of this page failed: “{error}”. Your scenario is safe.', {
      error: getErrorMessage(error),
    }),
    'bad',
    {
      label: t('Restart from here'),
      run: restart,
    },
  )
}

/** Shows a toast for uncaught exceptions and unhandled rejections, which React error boundaries do not see. */
export function installGlobalErrorHandlers(run: Run): void {
  addEventListener('error', ({ error }) => notifyIfOwnError(run, error))
  addEventListener('unhandledrejection', ({ reason }) => notifyIfOwnError(run, reason))
}

/** Shows an error toast if `error` came from this app's code, not from the browser or an extension. */
function notifyIfOwnError(run: Run, error: unknown): void {
  const baseUrl = new URL('.', document.baseURI).href
  if (error instanceof Error && error.stack?.includes(baseUrl)) notifyUnexpectedError(run, error)
}
