/**
 * A string key-value store over Web Storage whose methods never throw. Browsers throw when storage is full or blocked,
 * as in a sandboxed frame, and the app has to keep working there.
 */
interface SafeStorage {
  get(key: string): string | null
  /** Stores `value` under `key`. Returns false if it could only be kept in memory. */
  set(key: string, value: string): boolean
  remove(key: string): void
  keys(): string[]
  /** Whether any value is only in memory. */
  hasUnsaved(): boolean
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
  return {
    get: (key) => unsaved.get(key) ?? tryOrDefault(() => storage().getItem(key), null),
    hasUnsaved: () => unsaved.size > 0,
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
export function tryOrDefault<T>(action: () => T, fallback: T): T {
  try {
    return action()
  } catch {
    return fallback
  }
}
