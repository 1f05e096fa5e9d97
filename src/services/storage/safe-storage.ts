/** A string key-value store over Web Storage whose methods never throw. */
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
 */
export function createSafeStorage(
  storage: () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
): SafeStorage {
  const unsaved = new Map<string, string>()
  const get = (key: string) => unsaved.get(key) ?? attempt(() => storage().getItem(key), null)
  return {
    get,
    getJson: (key) => attempt(() => JSON.parse(get(key) ?? 'null'), null),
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

/** Returns `use()`, or `otherwise` if it throws, as any access to blocked storage does. */
function attempt<T>(use: () => T, otherwise: T): T {
  try {
    return use()
  } catch {
    return otherwise
  }
}

/** A localStorage wrapper that never throws, and falls back to memory if storage is blocked or full. */
export const safeLocalStorage = createSafeStorage(() => localStorage)
