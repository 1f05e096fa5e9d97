// The page's side of offline use. A visitor keeps what they have opened, and a teacher saves the whole app.

import { createStore } from 'zustand'
import { activeCatalog } from '#core/i18n/translate.ts'
import { isPresenting, uiStore } from '../ui-state/ui-store.ts'
import { hasSavedApp, type OfflineRequest, type SaveReport } from './protocol.ts'
import { retryWithBackoff } from './retry.ts'
import { updateUnsavedApp, watchForUpdates } from './updates.ts'

/** How saving the app is going. `insecure` means plain HTTP, and `unsupported` any other refusal by the browser. */
export type OfflineStatus = SaveReport | { readonly kind: 'unknown' | 'insecure' | 'unsupported' }

/** The status of `saveAppOffline`. It stays `unknown` in the single file and on the development server. */
export const offlineStatusStore = createStore<OfflineStatus>(() => ({ kind: 'unknown' }))

/** The delay before a visitor's service worker is registered, so that it does not slow the initial page load. */
const REGISTRATION_DELAY_MS = 4000
/** A browser may stop a service worker without a word. This is longer than one download may take. */
const MAX_SILENCE_MS = 90_000

let registering: Promise<ServiceWorkerRegistration | null> | undefined
let isSaving = false

/** Keeps the files that this page loads, and saves the whole app once the user presents or installs it. */
export function enableOfflineSupport(): void {
  if (!hasServiceWorkerScript()) return
  setTimeout(() => void getRegistration(), REGISTRATION_DELAY_MS)
  if (isPresenting() || matchMedia('(display-mode: standalone)').matches) void saveAppOffline()
  addEventListener('appinstalled', saveAppOffline)
  uiStore.subscribe((state, previous) => {
    if (isPresenting(state) && !isPresenting(previous)) void saveAppOffline()
  })
}

/** Downloads whatever is missing of the app in the page's language, and retries until it has it all. Never rejects. */
export async function saveAppOffline(): Promise<void> {
  if (isSaving || !hasServiceWorkerScript()) return
  isSaving = true
  const registration = await getRegistration()
  if (registration === null) setStatus({ kind: isSecureContext ? 'unsupported' : 'insecure' })
  else await retryWithBackoff(() => trySaving(registration))
  isSaving = false
}

const setStatus = (status: OfflineStatus): void => offlineStatusStore.setState(status, true)

/** The single-file build and the development server have none. */
const hasServiceWorkerScript = (): boolean =>
  import.meta.env.PROD && document.querySelector('link[rel=manifest]') !== null

/** Registers the service worker once. Resolves when it is active, or to `null` if the browser does not allow one. */
function getRegistration(): Promise<ServiceWorkerRegistration | null> {
  registering ??= new Promise((resolve) => {
    void retryWithBackoff(async () => {
      try {
        resolve(await register())
      } catch (error) {
        if (!(error instanceof TypeError)) resolve(null)
        else {
          // This is how a failed download of the script is reported.
          setStatus({ kind: 'interrupted' })
          return false
        }
      }
      return true
    })
  })
  return registering
}

async function register(): Promise<ServiceWorkerRegistration | null> {
  // Tools that block service workers resolve to nothing.
  const registration = await navigator.serviceWorker?.register('./service-worker.js')
  if (registration === undefined) return null
  watchForUpdates(registration)
  await whenActive(registration)
  keepLoadedFiles(registration)
  // The user may have switched to a language that is not saved yet.
  if (await hasSavedApp(registration.scope)) void saveAppOffline()
  return registration
}

/** Unlike `navigator.serviceWorker.ready`, it does not settle for the worker of a deployment in a parent folder. */
async function whenActive(registration: ServiceWorkerRegistration): Promise<void> {
  while (registration.active === null) {
    const worker = registration.installing ?? registration.waiting
    if (worker === null) throw new Error('the service worker could not be installed')
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }))
  }
}

/** Tells the service worker about the files that it has missed, including any that are still on their way. */
function keepLoadedFiles(registration: ServiceWorkerRegistration): void {
  const keep = (urls: string[]) =>
    registration.active?.postMessage({ kind: 'keep', urls } satisfies OfflineRequest)
  keep([location.href])
  const observer = new PerformanceObserver((list) => keep(list.getEntries().map(({ name }) => name)))
  observer.observe({ type: 'resource', buffered: true })
}

/** Resolves to `false` if another try may get further. */
async function trySaving(registration: ServiceWorkerRegistration): Promise<boolean> {
  await updateUnsavedApp(registration)
  const result = await requestSave(registration.active)
  setStatus(result)
  if (result.kind !== 'interrupted') return true
  // A new deployment may have replaced the missing files.
  registration.update().catch(() => undefined)
  return false
}

/** Has the worker download each missing file once, shows its progress, and resolves to its result. */
function requestSave(worker: ServiceWorker | null): Promise<SaveReport> {
  const { port1: reports, port2 } = new MessageChannel()
  worker?.postMessage({ kind: 'save', locale: activeCatalog().locale } satisfies OfflineRequest, [port2])
  return new Promise<SaveReport>((resolve) => {
    const startTimer = () => setTimeout(() => resolve({ kind: 'interrupted' }), MAX_SILENCE_MS)
    let timer = startTimer()
    reports.onmessage = ({ data }: MessageEvent<SaveReport>) => {
      clearTimeout(timer)
      if (data.kind !== 'saving') return resolve(data)
      setStatus(data)
      timer = startTimer()
    }
  }).finally(() => reports.close())
}
