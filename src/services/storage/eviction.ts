// A browser may delete a site's storage when the disk is full, and Safari does after seven days without a visit.
// Storage that the browser has made persistent is exempt.

import { type Declaration, declareStored, type StoredValue } from './stored-value.ts'

let hasAsked = false

/** What the user has written on this page and a backup would hold, by a name for each. It reads as `null` once deleted. */
export const changedWork = new Map<string, () => string | null | undefined>()

/** Declares a stored value that the user writes, and would miss. Saving it asks the browser to keep its storage. */
export function declareWork<T = string | null>(declaration: Declaration<T>): StoredValue<T> {
  const stored = declareStored(declaration)
  return {
    ...stored,
    isWork: true,
    set(value, id = '') {
      askToKeepStorage()
      if (isBackedUp(stored, id)) changedWork.set(stored.key + id, () => stored.getText(id))
      return stored.set(value, id)
    },
  }
}

/** Whether backups hold the value with this ID. */
export const isBackedUp = <T>({ backup }: Declaration<T>, id: string): boolean =>
  backup !== undefined && (backup.includes?.(id) ?? true)

/**
 * Asks the browser to make this site's storage persistent, at most once per page load. Firefox passes the question on
 * to the user, so call this when they write something of their own, and not when they only look or play.
 */
export function askToKeepStorage(): void {
  if (hasAsked) return
  hasAsked = true
  // A page that is served over plain HTTP has no `navigator.storage`.
  globalThis.navigator?.storage?.persist?.().catch(() => false)
}

/** Resolves to whether the browser has made this site's storage persistent. */
export const isStorageKept = async (): Promise<boolean> =>
  (await navigator.storage?.persisted?.().catch(() => false)) ?? false
