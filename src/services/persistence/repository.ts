import { type Fields, toFields } from '../storage/merges.ts'
import { declareStored, type StoredValue } from '../storage/stored-value.ts'
import {
  IndexedDbStore,
  SAVE_TIME_INDEX_NAME,
  STORAGE_TIMEOUT_MS,
  type StorageProblem,
  toStorageProblem,
  withTimeout,
} from './database.ts'
import { createRandomId } from './random.ts'

/** What every saved document has. */
export interface StoredRecord {
  readonly id: string
  /** When the record was saved, in ms since the Unix epoch. */
  readonly savedAt: number
}

/** The functions that a repository uses to validate its records and compare their versions. */
interface Schema<T> {
  readonly isValid: (value: unknown) => value is T
  /**
   * Returns a record with the edits of both, or `null` if they conflict. That is `record` itself if it has them all,
   * and otherwise `other` itself if that does.
   */
  readonly merge: (record: T, other: T) => T | null
}

/** A record that is damaged or from a newer version of the program. It is never overwritten. */
export interface UnreadableStoredRecord {
  readonly id: string
  /** The unparsed value, if the record comes from localStorage in a format that is no longer read. */
  readonly entry?: unknown
}

/** The result of listing a document repository: its valid records and its unreadable ones. */
export interface StoredDocumentListing<T> {
  /** The valid records, most recently saved first. */
  readonly records: readonly T[]
  readonly unreadable: readonly UnreadableStoredRecord[]
  /**
   * Whether the list is incomplete because IndexedDB timed out. It then holds only the records that are
   * waiting to be written.
   */
  readonly isPartial: boolean
}

/** The outcome of saving a document: the ID it was stored under, and any storage error. */
export interface DocumentSaveResult {
  /** The ID that the record was saved under. After a conflict with another tab, the ID of a new copy. */
  readonly id: string
  /** Why the database rejected the save, or `null` on success. */
  readonly problem: StorageProblem | null
  /** Set if there was nothing to update, because the record has been deleted. */
  readonly isDeleted?: true
}

/** An entry of the write-ahead log: a record that IndexedDB may not have committed yet. */
interface PendingWrite<T> {
  /** The entry's ID in the log. */
  readonly key: string
  readonly record: T
  /** The ID to save the record under if it conflicts with the stored one. */
  readonly copyId: string
}

/** What `restore` needs to undo a deletion, which may still be in progress. */
interface Removal<T> {
  /** The record's entries that were removed from the write-ahead log. */
  readonly pending: readonly PendingWrite<T>[]
  /** The value that was deleted from the database, or `undefined` if none has been. */
  stored: unknown
  /** Set by `restore`. A deletion that has not reached the database yet is then skipped. */
  isUndone: boolean
}

/** How long a lookup waits for IndexedDB before using the record found in the write-ahead log. */
const LOOKUP_TIMEOUT_MS = 500

/**
 * Saved documents of one kind, shared by all tabs. No method rejects, and no save discards another tab's edits: if two
 * tabs edit one document differently, both versions are kept. An edit survives even if the page closes right after it.
 *
 * IndexedDB is durable within milliseconds, but cannot finish a write once the page is gone. localStorage is
 * synchronous, but small and slow to reach the disk. So it serves as a write-ahead log: a record stays there
 * until IndexedDB has committed it, and every read replays what is left. Without localStorage, the log is
 * held in memory.
 */
export class DocumentRepository<T extends StoredRecord> {
  private readonly database: IndexedDbStore
  private readonly schema: Schema<T>
  private readonly log: StoredValue<Fields>
  /** The start of the IDs of this tab's log entries. The record's ID follows it. */
  private readonly tabKeyPrefix = `${createRandomId()}.`
  /** The records deleted by `remove`, by ID, kept so that `restore` can bring them back. */
  private readonly removed = new Map<string, Removal<T>>()

  constructor(name: string, schema: Schema<T>) {
    this.database = new IndexedDbStore(name)
    this.schema = schema
    this.log = declareStored({ key: `${name}.pending.`, parse: toFields })
  }

  /** Whether this page has edits that the database has not committed. */
  get hasUnsaved(): boolean {
    return this.log.listIds().some((key) => key.startsWith(this.tabKeyPrefix))
  }

  /** Whether a `storage` event means that another tab has committed a change and removed its log entry. */
  isCommitEvent({ key, newValue }: StorageEvent): boolean {
    return key?.startsWith(this.log.key) === true && newValue === null
  }

  /**
   * Saves a record, and resolves when the database has committed or rejected it. There is no timeout.
   * @param copyId The ID under which to save a copy if another tab has made conflicting edits.
   * @param options.hasEdits Whether to put the record in the write-ahead log too. Pass `false` if losing the
   * update would be harmless.
   * @param options.isUpdate Whether all of the record's edits have been saved before. It then does not come back if
   * another tab has deleted it.
   */
  save(
    record: T,
    copyId: string,
    { hasEdits: shouldLog = true, isUpdate = false } = {},
  ): Promise<DocumentSaveResult> {
    if (isUpdate && !this.readLog().some((pending) => pending.record.id === record.id))
      return this.commit(record, copyId, true)
    const key = this.tabKeyPrefix + record.id
    if (shouldLog) {
      const isLogged = this.log.set({ record, copyId }, key)
      if (isLogged) this.trimLog(record, key)
    }
    return this.commit(record, copyId)
  }

  /** Lists all records. If the database is slow, resolves to a partial list and passes the full one to `onLate`. */
  all(onLate?: (contents: StoredDocumentListing<T>) => void): Promise<StoredDocumentListing<T>> {
    this.replayLog()
    const complete = this.database
      .transact('readonly', (store) => store.getAll())
      .catch(() => [])
      .then((stored) => ({ ...this.withPending(stored), isPartial: false }))
    return withTimeout(complete, STORAGE_TIMEOUT_MS, () => {
      void complete.then(onLate)
      return { ...this.withPending([]), isPartial: true }
    })
  }

  /**
   * Resolves to the record with this ID, or `null`. If IndexedDB is slow and the record is still in the
   * write-ahead log, that copy is used.
   */
  find(id: string): Promise<T | null> {
    return this.lookUp(
      () => this.database.transact('readonly', (store) => store.get(id)),
      (record) => record.id === id,
    )
  }

  /** Resolves to the most recently saved record, or `null` if there is none. */
  latest(): Promise<T | null> {
    const read = () =>
      this.database.transact('readonly', async (store) => {
        const cursor = await store.index(SAVE_TIME_INDEX_NAME).openCursor(null, 'prev')
        return cursor?.value
      })
    return this.lookUp(read, () => true)
  }

  /**
   * Deletes a record. `restore` undoes this for as long as the page is open. Resolves to false, and keeps the
   * record with its uncommitted edits, if the database rejects the deletion.
   */
  async remove(id: string): Promise<boolean> {
    const pending = this.readLog().filter(({ record }) => record.id === id)
    for (const { key } of pending) this.log.remove(key)
    const removal: Removal<T> = { pending, stored: undefined, isUndone: false }
    this.removed.set(id, removal)
    try {
      await this.database.transact('readwrite', async (store) => {
        const stored: unknown = await store.get(id)
        if (removal.isUndone) return
        removal.stored = stored
        await store.delete(id)
      })
      return true
    } catch {
      // The transaction has failed, so nothing was deleted from the database.
      removal.stored = undefined
      // A blocked or full database may never have received the record. In that case its only copy was in the
      // log. That copy was removed above, so the record is deleted even though the transaction failed.
      if (pending.length > 0 && (await this.find(id)) === null) return true
      // Put the log entries back, unless `restore` or a later `remove` has taken over in the meantime.
      if (this.removed.get(id) === removal) await this.restore(id)
      return false
    }
  }

  /**
   * Undoes `remove`, restoring the record as it was when deleted, including other tabs' edits. It does not
   * wait for the deletion, so a reload right after the call loses nothing.
   */
  async restore(id: string): Promise<DocumentSaveResult> {
    const removal = this.removed.get(id)
    if (removal === undefined) return { id, problem: null }
    this.removed.delete(id)
    removal.isUndone = true
    const saves = removal.pending.map(({ record, copyId }) => this.save(record, copyId))
    if (this.schema.isValid(removal.stored)) {
      // Save the value that was deleted from the database. This tab has only one log entry per record, and
      // the saves above may have just filled it with uncommitted edits. If so, do not log this save over them.
      const isLogEntryFree = removal.pending.length === 0
      saves.push(this.save(removal.stored, createRandomId(), { hasEdits: isLogEntryFree }))
    }
    // All of the saves are awaited, but only the result of the first is reported.
    const [firstResult] = await Promise.all(saves)
    return firstResult ?? { id, problem: null }
  }

  /**
   * Writes a record to IndexedDB, as a copy if it conflicts with the stored one. Any tab can safely repeat
   * the write.
   */
  private async commit(record: T, copyId: string, isUpdate = false): Promise<DocumentSaveResult> {
    try {
      const id = await this.database.transact('readwrite', async (store) => {
        // Try the record's own ID, then that of its copy, and then random ones.
        for (let id = record.id; ; id = id === record.id ? copyId : createRandomId()) {
          const stored: unknown = await store.get(id)
          const merged = this.mergeInto(stored, record)
          if (merged === null) continue
          // The record was deleted, and a backup may have put an older one in its place.
          if (isUpdate && !this.hasEdits(stored, record)) return null
          if (merged !== stored) await store.put({ ...merged, id })
          return id
        }
      })
      if (id === null) return { id: record.id, problem: null, isDeleted: true }
      this.trimLog(record)
      return { id, problem: null }
    } catch (error) {
      return { id: record.id, problem: toStorageProblem(error) }
    }
  }

  /** Returns what to put in place of a value in the database, or `null` if the record needs another ID. */
  private mergeInto(stored: unknown, record: T): T | null {
    if (stored === undefined) return record
    return this.schema.isValid(stored) ? this.schema.merge(record, stored) : null
  }

  /** Whether a value in the database has all of a record's edits, whichever was saved later. */
  private hasEdits(stored: unknown, record: T): boolean {
    return this.schema.isValid(stored) && this.schema.merge(stored, { ...record, savedAt: 0 }) === stored
  }

  /**
   * Resolves to the newest record that `matches`, among the log's records and the one that `readDatabase`
   * returns. If the log has a match, a slow database is not waited for.
   */
  private lookUp(readDatabase: () => Promise<unknown>, matches: (record: T) => boolean): Promise<T | null> {
    this.replayLog()
    const findMatch = (storedValues: unknown[]) =>
      this.withPending(storedValues).records.find(matches) ?? null
    const result = readDatabase().then(
      (stored) => findMatch([stored]),
      () => findMatch([]),
    )
    const matchInLog = findMatch([])
    return matchInLog === null ? result : withTimeout(result, LOOKUP_TIMEOUT_MS, () => matchInLog)
  }

  /** Validates values from the database, and merges the log's records into them. */
  private withPending(storedValues: readonly unknown[]): Omit<StoredDocumentListing<T>, 'isPartial'> {
    const records = new Map<string, T>()
    const unreadable: UnreadableStoredRecord[] = []
    for (const value of storedValues) {
      if (this.schema.isValid(value)) records.set(value.id, value)
      else unreadable.push(value as UnreadableStoredRecord)
    }
    for (const { record } of this.readLog()) {
      const stored = records.get(record.id)
      records.set(record.id, (stored && this.schema.merge(stored, record)) ?? record)
    }
    return { records: [...records.values()].sort((a, b) => b.savedAt - a.savedAt), unreadable }
  }

  /** Starts committing the write-ahead log to IndexedDB. Any read started afterward sees those writes. */
  private replayLog(): void {
    for (const { record, copyId } of this.readLog()) void this.commit(record, copyId)
  }

  /** Removes the log entries whose edits `saved` has, except the one under `exceptKey`. */
  private trimLog(saved: T, exceptKey?: string): void {
    for (const { key, record } of this.readLog(exceptKey))
      if (record.id === saved.id && this.schema.merge(saved, record) === saved) this.log.remove(key)
  }

  /** Lists the readable entries of the write-ahead log, from all tabs, oldest first. */
  private readLog(exceptKey?: string): PendingWrite<T>[] {
    return this.log
      .listIds()
      .filter((key) => key !== exceptKey)
      .flatMap((key) => {
        const { record, copyId } = this.log.get(key)
        const isValid = this.schema.isValid(record) && typeof copyId === 'string' && copyId !== record.id
        return isValid ? [{ key, record, copyId }] : []
      })
      .sort((a, b) => a.record.savedAt - b.record.savedAt)
  }
}
