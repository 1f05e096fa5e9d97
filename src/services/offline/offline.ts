// The page's side of offline use. It registers the service worker and asks it for one of two things:
// - For every visitor, to cache the files that the page has loaded anyway.
// - For someone who teaches with the app or installs it, to "save the app": to download all of its files, so
//   that every page works without a connection.

import { createStore } from 'zustand'
import { activeCatalog } from '#core/i18n/translate.ts'
import { isPresenting, uiStore } from '../ui-state/ui-store.ts'
import { hasSavedApp, type OfflineRequest, type SaveReport } from './protocol.ts'
import { retryWithBackoff } from './retry.ts'
import { updateUnsavedApp, watchForUpdates } from './watch-updates.ts'

/**
 * How saving the app is going. `insecure` means that the page is served over plain HTTP, which allows no
 * service worker. `unsupported` means that the browser refuses one for any other reason.
 */
export type OfflineStatus = SaveReport | { readonly kind: 'unknown' | 'insecure' | 'unsupported' }

/** The status of `saveAppOffline`. It stays `unknown` in builds that have no service worker. */
export const offlineStatusStore = createStore<OfflineStatus>(() => ({ kind: 'unknown' }))

/** The delay before a visitor's service worker is registered, so that it does not slow the initial page load. */
const REGISTRATION_DELAY_MS = 4000
/**
 * How long to wait for a progress report before treating the save as interrupted, because a browser may stop
 * a service worker without notice. This is longer than the download of one file may take.
 */
const REPORT_TIMEOUT_MS = 90_000

let registrationPromise: Promise<ServiceWorkerRegistration | null> | undefined
let isSaving = false

/** Caches the files that this page loads, and saves the whole app once the user presents or installs it. */
export function enableOfflineSupport(): void {
  if (!hasServiceWorkerScript()) return
  setTimeout(() => void getRegistration(), REGISTRATION_DELAY_MS)
  if (isPresenting() || matchMedia('(display-mode: standalone)').matches) void saveAppOffline()
  addEventListener('appinstalled', saveAppOffline)
  uiStore.subscribe((state, previous) => {
    if (isPresenting(state) && !isPresenting(previous)) void saveAppOffline()
  })
}

/**
 * Downloads the app's files that are not cached yet, in the page's language, and retries after an
 * interruption. Progress and the result appear in `offlineStatusStore`. Never rejects.
 */
export async function saveAppOffline(): Promise<void> {
  if (isSaving || !hasServiceWorkerScript()) return
  isSaving = true
  const registration = await getRegistration()
  if (registration === null) setStatus({ kind: isSecureContext ? 'unsupported' : 'insecure' })
  else await retryWithBackoff(() => trySaving(registration))
  isSaving = false
}

const setStatus = (status: OfflineStatus): void => offlineStatusStore.setState(status, true)

/** Whether this build has a service worker. The development server and the single-file build do not. */
const hasServiceWorkerScript = (): boolean =>
  import.meta.env.PROD && document.querySelector('link[rel=manifest]') !== null

/** Registers the service worker once. Resolves when it is active, or to `null` if the browser does not allow one. */
function getRegistration(): Promise<ServiceWorkerRegistration | null> {
  registrationPromise ??= new Promise((resolve) => {
    void retryWithBackoff(async () => {
      try {
        resolve(await register())
      } catch (error) {
        // The browser throws a TypeError if the script could not be downloaded, which is worth a retry.
        if (error instanceof TypeError) {
          setStatus({ kind: 'interrupted' })
          return false
        }
        resolve(null)
      }
      return true
    })
  })
  return registrationPromise
}

async function register(): Promise<ServiceWorkerRegistration | null> {
  // With a tool that blocks service workers, `register` resolves to `undefined`.
  const registration = await navigator.serviceWorker?.register('./service-worker.js')
  if (registration === undefined) return null
  watchForUpdates(registration)
  await whenActive(registration)
  keepLoadedFiles(registration)
  // Save an already saved app again, because the user may have switched to a language that it lacks.
  if (await hasSavedApp(registration.scope)) void saveAppOffline()
  return registration
}

/**
 * Resolves once this registration has an active worker. `navigator.serviceWorker.ready` would also resolve
 * for the worker of another copy of the app that is deployed in a parent folder.
 */
async function whenActive(registration: ServiceWorkerRegistration): Promise<void> {
  while (registration.active === null) {
    const worker = registration.installing ?? registration.waiting
    if (worker === null) throw new Error('the service worker could not be installed')
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }))
  }
}

/**
 * Asks the service worker to cache this page and every file that it has loaded or will load. The worker does
 * not see requests that began before it took control of the page.
 */
function keepLoadedFiles(registration: ServiceWorkerRegistration): void {
  const keep = (urls: string[]) =>
    registration.active?.postMessage({ kind: 'keep', urls } satisfies OfflineRequest)
  keep([location.href])
  const observer = new PerformanceObserver((list) => keep(list.getEntries().map(({ name }) => name)))
  observer.observe({ type: 'resource', buffered: true })
}

/** Tries once to save the app. Resolves to `false` if that was interrupted and should be retried. */
async function trySaving(registration: ServiceWorkerRegistration): Promise<boolean> {
  await updateUnsavedApp(registration)
  const result = await requestSave(registration.active)
  setStatus(result)
  if (result.kind !== 'interrupted') return true
  // Check for a new version before the retry: a deployment may have removed the files that failed.
  registration.update().catch(() => undefined)
  return false
}

/** Has the worker download each missing file once, shows its progress, and resolves to its result. */
function requestSave(worker: ServiceWorker | null): Promise<SaveReport> {
  const { port1: reports, port2: workerPort } = new MessageChannel()
  worker?.postMessage({ kind: 'save', locale: activeCatalog().locale } satisfies OfflineRequest, [workerPort])
  return new Promise<SaveReport>((resolve) => {
    const startTimer = () => setTimeout(() => resolve({ kind: 'interrupted' }), REPORT_TIMEOUT_MS)
    let timer = startTimer()
    reports.onmessage = ({ data }: MessageEvent<SaveReport>) => {
      clearTimeout(timer)
      if (data.kind !== 'saving') return resolve(data)
      setStatus(data)
      timer = startTimer()
    }
  }).finally(() => reports.close())
}
