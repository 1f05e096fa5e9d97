// Brings a new version of the app to a page that has a service worker. What happens depends on whether the
// app is "saved", which means that all of its files are cached for offline use:
// - A saved app loads from the cache, so the new version is downloaded first and then offered in a toast.
// - Otherwise pages load from the network anyway, so the new service worker takes over without asking.

import { activateUpdate } from '../ui-state/reload.ts'
import { isPresenting, uiStore } from '../ui-state/ui-store.ts'
import { hasSavedApp } from './protocol.ts'
import { retryWithBackoff } from './retry.ts'
import { downloadUpdate, offerUpdate } from './updates.ts'

/**
 * Looks for a new version, and handles it once it has been downloaded. It never forces a reload, unlike
 * `registerSW` of Vite's PWA plugin, which reloads every tab when one of them accepts an update.
 */
export function watchForUpdates(registration: ServiceWorkerRegistration): void {
  const handleWaitingWorker = () => {
    // A first installation also passes through `waiting`, but it has no active worker to replace.
    if (registration.waiting !== null && registration.active !== null) void handleUpdate(registration.scope)
  }
  const watchInstallation = () =>
    registration.installing?.addEventListener('statechange', handleWaitingWorker)
  registration.addEventListener('updatefound', watchInstallation)
  // The browser's own update check may have started, or finished, before this code runs.
  watchInstallation()
  handleWaitingWorker()
  if (registration.active !== null) void retryWithBackoff(() => downloadUpdate(registration))
}

/**
 * Has the newest service worker take over, unless the app is saved. Call it before saving the app: the page
 * came from the network, so the active worker may be older and would save the files of another version.
 */
export async function updateUnsavedApp(registration: ServiceWorkerRegistration): Promise<void> {
  if (await hasSavedApp(registration.scope)) return
  await downloadUpdate(registration)
  await activateUpdate()
}

async function handleUpdate(scopeUrl: string): Promise<void> {
  if (await hasSavedApp(scopeUrl)) whenNotPresenting(offerUpdate)
  // Without a saved app the page comes from the network, so only the service worker is out of date.
  else await activateUpdate()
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
