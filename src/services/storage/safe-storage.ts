/**
 * A string key-value store over Web Storage whose methods never throw. Browsers throw when storage is full or blocked,
 * as in a sandboxed frame, and the app has to keep working there.
 */
export interface SafeStorage {
  get(key: string): string | null
  /** Parses the JSON under `key`. Returns `null` if there is none, or if it is damaged. */
  getJson(key: string): unknown
  /** Stores `value` under `key`. Returns false if it could only be kept in memory. */
  set(key: string, value: string): boolean
  remove(key: string): void
  keys(): string[]
}

/**
 * Wraps localStorage or sessionStorage. If it is full or blocked, written values stay readable in memory
 * until the page is closed.
 * @param storage Returns the storage. It is a function because merely reading `localStorage` can throw.
 */
export function createSafeStorage(
  storage: () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
): SafeStorage {
  const unsaved = new Map<string, string>()
  const get = (key: string) => unsaved.get(key) ?? tryOrDefault(() => storage().getItem(key), null)
  return {
    get,
    getJson: (key) => tryOrDefault(() => JSON.parse(get(key) ?? 'null'), null),
    keys: () => [...new Set([...unsaved.keys(), ...tryOrDefault(() => Object.keys(storage()), [])])],
    set(key, value) {
      const isSaved = tryOrDefault(() => {
        storage().setItem(key, value)
        return true
      }, false)
      if (isSaved) unsaved.delete(key)
      else unsaved.set(key, value)
      return isSaved
    },
    remove(key) {
      unsaved.delete(key)
      tryOrDefault(() => storage().removeItem(key), undefined)
    },
  }
}

/** Returns `action()`, or `fallback` if it throws, as any access to blocked storage does. */
function tryOrDefault<T>(action: () => T, fallback: T): T {
  try {
    return action()
  } catch {
    return fallback
  }
}

/** A localStorage wrapper that never throws, and falls back to memory if storage is blocked or full. */
export const safeLocalStorage = createSafeStorage(() => localStorage)
