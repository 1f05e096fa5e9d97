import { t } from '#core/i18n/translate.ts'
import { setToast, showToast, uiStore } from './ui-store.ts'

/** How long work goes on before the page may respond to input. */
const SLICE_MS = 80
/** A screen reader announces each toast, so progress is not reported more often. */
const PROGRESS_INTERVAL_MS = 1000

/**
 * Does work on the main thread while the page stays responsive. Once it has taken a second, a toast shows its progress
 * and offers to cancel it. Resolves to its result, or to `null` if it was canceled.
 * @param describe Returns the toast's text for the completed fraction, from 0 to 1.
 * @param work Must await `onProgress` between its steps, which rejects after a cancellation.
 */
export async function withProgressToast<Result>(
  describe: (done: number) => string,
  work: (onProgress: (done: number) => Promise<void>) => Promise<Result>,
): Promise<Result | null> {
  const controller = new AbortController()
  const { signal } = controller
  const cancel = { label: t('Cancel'), run: () => controller.abort() }
  let pausedAt = performance.now()
  let reportedAt = pausedAt
  const onProgress = async (done: number) => {
    if (performance.now() - reportedAt >= PROGRESS_INTERVAL_MS) {
      showToast(describe(done), 'plain', cancel)
      reportedAt = performance.now()
    }
    if (performance.now() - pausedAt >= SLICE_MS) {
      await new Promise((resolve) => setTimeout(resolve))
      pausedAt = performance.now()
    }
    signal.throwIfAborted()
  }
  try {
    const result = await work(onProgress)
    return signal.aborted ? null : result
  } catch (error) {
    if (signal.aborted) return null
    throw error
  } finally {
    if (uiStore.getState().toast?.action === cancel) setToast(null)
  }
}
