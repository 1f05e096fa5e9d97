import { t } from '#core/i18n/translate.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { reloadPage } from '#services/ui-state/reload.ts'
import { isPresenting, showToast, uiStore } from '#services/ui-state/ui-store.ts'

/**
 * The delay before the service worker is registered, so that its downloads do not slow the initial page load.
 */
const REGISTRATION_DELAY_MS = 4000

/**
 * Registers the service worker so that the app works offline. Updates are offered in a toast and never force
 * a reload.
 */
export function enableOfflineSupport(): void {
  // The single-file build and the development server have no service worker.
  if (document.querySelector('link[rel=manifest]') === null || !import.meta.env.PROD) return
  if (!('serviceWorker' in navigator)) return
  setTimeout(() => void register().catch(() => undefined), REGISTRATION_DELAY_MS)
}

// The plugin's `registerSW` is not used: it reloads every tab when one of them accepts an update.
async function register(): Promise<void> {
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  const check = () => {
    // A first installation also passes through `waiting`, but it has no active worker to replace.
    if (registration.waiting !== null && registration.active !== null) whenNotPresenting(offerUpdate)
  }
  const watchInstallation = () => registration.installing?.addEventListener('statechange', check)
  registration.addEventListener('updatefound', watchInstallation)
  // The browser's own update check may have started, or finished, before this code runs.
  watchInstallation()
  check()
  if (registration.active !== null) await registration.update()
}

function offerUpdate(): void {
  // The speaker window is part of a running lecture.
  if (currentRoute().kind === 'speaker') return
  showToast(t('A new version of this page is available.'), 'plain', {
    label: t('Update now'),
    run: reloadPage,
  })
}

/** Runs `callback` immediately or, in presentation mode, once the presentation ends. */
function whenNotPresenting(callback: () => void): void {
  if (!isPresenting()) return callback()
  const unsubscribe = uiStore.subscribe(() => {
    if (isPresenting()) return
    unsubscribe()
    callback()
  })
}
