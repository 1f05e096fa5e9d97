// Offers to save the user's work as a file, if it is in none and the browser may delete its storage.

import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { isInFile } from '../persistence/filed-work.ts'
import { changedWork, isStorageKept } from '../storage/eviction.ts'
import {
  isPresenting,
  notifyChunkLoadError,
  setToast,
  showToast,
  type ToastMessage,
  uiStore,
} from '../ui-state/ui-store.ts'

/** For how long an offer that the user has let pass is not repeated. */
const QUIET_MS = 30 * 60_000

/** When the last offer was made for each piece of work since the last backup, by its name. */
const offerTimes = new Map<string, number>()

/** Downloads a backup of this browser's work. The code for that is loaded on demand. */
export function backUp(): void {
  offerTimes.clear()
  void trackWork(
    import('./backup.ts').then(({ downloadBackup }) => downloadBackup()).catch(notifyChunkLoadError),
  )
}

/** Offers a backup of what has changed since the last call. */
export function offerBackup(): Promise<void> {
  const names = [...changedWork].flatMap(([name, read]) => {
    const text = read()
    return text && !isInFile(text) ? name : []
  })
  changedWork.clear()
  return offerFile(names, { label: t('Back up'), run: backUp })
}

/** Shows a toast with an action that saves some pieces of work, which are in no file. */
export async function offerFile(names: readonly string[], action: ToastMessage['action']): Promise<void> {
  const isDue = (name: string) => Date.now() - (offerTimes.get(name) ?? -Infinity) >= QUIET_MS
  if (!names.some(isDue) || (await isStorageKept()) || uiStore.getState().toast?.tone === 'bad') return
  for (const name of names) offerTimes.set(name, Date.now())
  showToast(
    t(/* id: backupOffer */ 'Your changes are saved only in this browser, which may delete them.'),
    'plain',
    action,
  )
  // An audience is not to see the offer.
  const offer = uiStore.getState().toast
  const unsubscribe = uiStore.subscribe((state) => {
    if (state.toast !== offer) unsubscribe()
    else if (isPresenting(state)) setToast(null)
  })
}
