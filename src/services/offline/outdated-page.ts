// Checks for a newer version of the app when a link or a file cannot be opened. The link may have been made
// with a version that is newer than the one cached or running in this tab. The error does not always reveal
// that: a new field in a lesson looks like a mistake, and a new built-in ID like a typo.

import { t } from '#core/i18n/translate.ts'
import { currentBrowserNavigation } from '../routing/navigation.ts'
import { declareStored } from '../storage/stored-value.ts'
import { hasVolatileWork } from '../ui-state/language-switch.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { isPresenting, setToast, showToast, uiStore } from '../ui-state/ui-store.ts'
import { downloadUpdate, offerUpdate } from './updates.ts'

/** How long the version check, and so the error message, waits for a host that does not answer. */
const CHECK_TIMEOUT_MS = 3000
/**
 * How long to wait for a reload to happen. The browser asks before discarding unsaved work, so a page that is
 * still running after this time means that the user chose to stay.
 */
const RELOAD_TIMEOUT_MS = 5000
/**
 * The version that this tab last reloaded away from. A tab does that only once per
 * version, so that a stale cache cannot make it reload forever.
 */
const leftVersion = declareStored({ key: 'whitewater.leftVersion', isPerTab: true })

const UPDATING_MESSAGE = t(/* id: updatingForLink */ 'Updating Whitewater to open this link…')

/**
 * Reloads the page in a newer version, if there is one, unless that would discard work or interrupt a
 * presentation. Await this before reporting that the link in the URL cannot be opened: it resolves if the
 * page is staying. Never rejects.
 */
export async function retryLinkInNewerVersion(): Promise<void> {
  const { signal } = currentBrowserNavigation()
  const version = getRunningVersion()
  const canReload = () => !signal.aborted && !hasVolatileWork() && !isPresenting()
  if (version === undefined || leftVersion.get() === version) return
  if (!(await isOutdated(version)) || !canReload()) return
  showToast(UPDATING_MESSAGE)
  const isUpdateReady = await prepareUpdate()
  // Reload only if the attempt can be recorded, since nothing else would prevent a reload loop.
  if (isUpdateReady && canReload() && leftVersion.set(version)) {
    reloadPage()
    await new Promise((resolve) => setTimeout(resolve, RELOAD_TIMEOUT_MS))
  }
  if (uiStore.getState().toast?.text === UPDATING_MESSAGE) setToast(null)
}

/**
 * Offers a newer version in a toast, if there is one, after a file could not be opened. It does not reload by
 * itself, because a reload would not open the file again. If an error toast was showing, the offer repeats
 * its text. Never rejects.
 */
export async function offerNewerVersionForFile(): Promise<void> {
  const version = getRunningVersion()
  const { toast } = uiStore.getState()
  if (version === undefined || !(await isOutdated(version)) || !(await prepareUpdate())) return
  if (!isPresenting()) offerUpdate(toast?.tone === 'bad' ? toast.text : '')
}

/**
 * Identifies the running version by the path of the page's entry script, which contains a hash of all the
 * code and lessons. Returns `undefined` on the development server and in the single-file build, which have no
 * such script.
 */
const getRunningVersion = (): string | undefined =>
  globalThis.document
    ?.querySelector('script[type=module][src^="./assets/"]')
    ?.getAttribute('src')
    ?.slice('./'.length)

/** Whether a newer version has been downloaded, or is on the host. */
async function isOutdated(version: string): Promise<boolean> {
  if ((await findRegistration())?.waiting) return true
  if (!navigator.onLine) return false
  try {
    // The service worker's script lists the files of the host's current version, so look for this page's
    // entry script in it. The service worker never serves its own script from its cache.
    const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS)
    const response = await fetch('./service-worker.js', { cache: 'no-cache', signal })
    const isScript = response.ok && /javascript/.test(response.headers.get('content-type') ?? '')
    return isScript && !(await response.text()).includes(version)
  } catch {
    return false
  }
}

/** Downloads any update. Resolves to whether `reloadPage` will now load the newest version. */
async function prepareUpdate(): Promise<boolean> {
  const registration = await findRegistration()
  return registration === undefined || downloadUpdate(registration)
}

async function findRegistration(): Promise<ServiceWorkerRegistration | undefined> {
  try {
    return await navigator.serviceWorker.getRegistration()
  } catch {
    // Plain HTTP and sandboxed frames have no service workers.
    return undefined
  }
}
