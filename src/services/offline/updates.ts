// Downloads and offers a new version of the app. `watch-updates.ts` and `outdated-page.ts` decide when.

import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { currentRoute } from '../routing/navigation.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { showToast, uiStore } from '../ui-state/ui-store.ts'

/** Installs the newest service worker. Resolves to `false` if there is a new version that could not be downloaded. */
export async function downloadUpdate(registration: ServiceWorkerRegistration): Promise<boolean> {
  // Ignore a failed check, as when offline. The next visit checks again.
  await registration.update().catch(() => undefined)
  const worker = registration.installing
  if (worker === null) return true
  await new Promise((resolve) => worker.addEventListener('statechange', resolve))
  return worker.state !== 'redundant'
}

/**
 * Shows a toast with a button that reloads the page in the new version.
 * @param problem An error message to show first, if the update may solve that error.
 */
export function offerUpdate(problem = ''): void {
  // Do not interrupt the window with the presenter's notes, which is part of a running lecture.
  if (currentRoute().kind === 'speaker') return
  const hasProblem = problem !== ''
  // A plain offer must not replace a toast that already has a reload button, and may also explain an error.
  const isReloadOffered = uiStore.getState().toast?.action?.run === reloadPage
  if (isReloadOffered && !hasProblem) return
  const text = joinSentences(problem, t('A new version of this page is available.'))
  showToast(text, hasProblem ? 'bad' : 'plain', { label: t('Update now'), run: reloadPage })
}
