/** What the page remembers between visits. */
export interface SafeStorage {
  get(key: string): string | null
  /** False if it will be forgotten when the page is closed. */
  set(key: string, value: string): boolean
  remove(key: string): void
  keys(): string[]
}

/**
 * A store over the browser's. Where that is full or forbidden, what is written stays readable until the page is closed:
 * nobody loses work to a private window.
 */
export function createSafeStorage(
  storage: () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
): SafeStorage {
  const unsaved = new Map<string, string>()
  return {
    get: (key) => unsaved.get(key) ?? attempt(() => storage().getItem(key), null),
    keys: () => [...new Set([...unsaved.keys(), ...attempt(() => Object.keys(storage()), [])])],
    set(key, value) {
      const saved = attempt(() => {
        storage().setItem(key, value)
        return true
      }, false)
      if (saved) unsaved.delete(key)
      else unsaved.set(key, value)
      return saved
    },
    remove(key) {
      unsaved.delete(key)
      attempt(() => storage().removeItem(key), undefined)
    },
  }
}

/** Even naming `localStorage` throws where it is forbidden. */
function attempt<T>(use: () => T, otherwise: T): T {
  try {
    return use()
  } catch {
    return otherwise
  }
}

/** The page's own. */
export const safeLocalStorage = createSafeStorage(() => localStorage)
