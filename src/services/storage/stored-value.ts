// Whatever the app keeps in localStorage or sessionStorage is declared once, by its owner, and is read and written only
// through that declaration. Two tabs, the backup and the offer of a file all follow what it says.

import { createSafeStorage, tryOrDefault } from './safe-storage.ts'

/** What an owner says about a value that it stores. */
export interface Declaration<T> {
  /** The key, which must never change. If it ends in a dot or a space, each value adds its ID to it. */
  readonly key: string
  /** Set if each tab has its own, which lasts until the tab is closed. */
  readonly isPerTab?: true
  /** Validates the stored JSON, which is `null` if it is missing or damaged. Without it, the value is plain text. */
  readonly parse?: (json: unknown) => T
  /**
   * Combines a value with another tab's or a backup's, and may store the other elsewhere. Without it, a tab's write
   * replaces another's, and a backup replaces nothing.
   */
  readonly merge?: (own: T, other: T, id: string) => T
  /** Set if backups hold the value. They find only those that a file named `stored-values.ts` exports. */
  readonly backup?: BackupRules<T>
}

/** What a backup needs to know about a value. */
interface BackupRules<T> {
  /** What to call the value in the list of a backup's contents, if it belongs there. */
  readonly name?: string
  /** Picks the IDs to back up. By default, all are. */
  readonly includes?: (id: string) => boolean
  /** Lists the lessons that the value holds, as Markdown, so that their images are backed up too. */
  readonly listLessons?: (value: T) => Promise<readonly string[]>
  /** Returns the assignment link that the value is, so that links can be counted. */
  readonly toLink?: (value: T) => string | undefined
  /** Whether `merge` has left out part of the backup's value. Without `merge`, any difference is left out. */
  readonly isOverruled?: (merged: T, backedUp: T) => boolean
  /** If `isOverruled`, for a document: how to say that the backup's differs, and how to open that. */
  readonly offer?: { readonly notice: string; readonly label: string; readonly open: (value: T) => void }
}

/** Reads and writes a declared value. No method throws. `id` is needed only if the key takes one. */
export interface StoredValue<T> extends Declaration<T> {
  /** Set by `declareWork`. */
  readonly isWork?: true
  get(id?: string): T
  /**
   * Stores a value, merged with any that another tab has stored since this one last looked. Returns false if it can be
   * kept only in memory.
   */
  set(value: T, id?: string): boolean
  remove(id?: string): void
  /** Lists the IDs that have a value. A key that takes none has the empty ID. */
  listIds(): string[]
  /** Returns the ID that a key has here, or `undefined` if the key is another value's. */
  findId(key: string): string | undefined
  getText(id?: string): string | null
  /** Stores a text as another tab would: without merging, and this tab has not seen it. */
  setText(text: string, id?: string): boolean
  fromText(text: string | null): T
  toText(value: T): string
}

const sharedStorage = createSafeStorage(() => localStorage)
const tabStorage = createSafeStorage(() => sessionStorage)

/** Whether localStorage has refused a value, which is now only in memory. */
export const hasUnstoredValue = sharedStorage.hasUnsaved

/** Declares a value in Web Storage. If it is something that the user writes, use `declareWork`. */
export function declareStored<T = string | null>(declaration: Declaration<T>): StoredValue<T> {
  const { key, isPerTab, parse, merge } = declaration
  const storage = isPerTab ? tabStorage : sharedStorage
  /** The texts that this tab has last read or written, by ID. Only `merge` needs them. */
  const seen = new Map<string, string | null>()
  const see = <Text extends string | null>(text: Text, id: string): Text => {
    if (merge) seen.set(id, text)
    return text
  }
  const getText = (id = '') => storage.get(key + id)
  const setText = (text: string, id = '') => storage.set(key + id, text)
  const fromText = (text: string | null): T =>
    parse ? parse(tryOrDefault(() => JSON.parse(text ?? 'null'), null)) : (text as T)
  const toText = (value: T) => (parse ? JSON.stringify(value) : `${value}`)
  const findId = (other: string) =>
    (/[. ]$/.test(key) ? other.startsWith(key) : other === key) ? other.slice(key.length) : undefined
  return {
    ...declaration,
    getText,
    setText,
    fromText,
    toText,
    findId,
    get: (id = '') => fromText(see(getText(id), id)),
    set(own, id = '') {
      const other = merge ? getText(id) : null
      const value = merge && other !== null && other !== seen.get(id) ? merge(own, fromText(other), id) : own
      return setText(see(toText(value), id), id)
    },
    remove: (id = '') => storage.remove(key + id),
    listIds: () => storage.keys().flatMap((other) => findId(other) ?? []),
  }
}
