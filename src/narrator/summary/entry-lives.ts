// Follows each log entry through a run: who had it, when it was committed, and where it was removed. It compares the
// logs after each event, so a crash, a snapshot, an edit and a bug need no cases of their own.

import { logIndex, type ServerId, type Term } from '#core/base/ids.ts'
import { areEntriesEqual, countUnchangedLogEntries } from '#core/check/observed-state.ts'
import { type Configuration, NO_CONFIGURATION } from '#core/raft/model/configuration.ts'
import { copyLog, emptyLog, entriesBetween, entryAt, type Log, type LogEntry } from '#core/raft/model/log.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'

/** One entry, in all the logs that have had it. */
export interface EntryLife {
  readonly entry: LogEntry
  /** The leader that appended it, or `null` if it came from the initial state or an edit. */
  readonly author: ServerId | null
  /** The configuration of the first server that had it, at that time. */
  configuration: Configuration
  /** For each server that has had it, the event in which it first did. */
  readonly gotIn: Map<ServerId, number>
  /** The servers from whose logs it was removed, and which have not got it back. */
  readonly removedFrom: Set<ServerId>
  /** When a server's commitIndex first covered it, and that server's term then. */
  commit: { readonly event: number; readonly term: Term } | null
}

/** An entry is `erased` at a leader's request, and `lost` in any other way. */
export interface LogChange {
  readonly kind: 'added' | 'committed' | 'erased' | 'lost'
  readonly event: number
  readonly server: ServerId
  readonly life: EntryLife
}

/** Whether an entry is committed once `eventCount` events have run. */
export const isCommittedBy = ({ commit }: EntryLife, eventCount: number): boolean =>
  commit !== null && commit.event < eventCount

/**
 * Whether a log has an entry. Its snapshot has the committed ones, and all those of its last term, which a bug may
 * compact before they are committed.
 */
export function holds(log: Log, { entry, commit }: EntryLife): boolean {
  if (entry.index <= log.lastCompactedIndex) return commit !== null || entry.term === log.lastCompactedTerm
  return entry.index <= log.length && areEntriesEqual(entryAt(log, entry.index), entry)
}

/**
 * Whether a server has already replaced an entry with another at its index. After data loss, both can be committed, but
 * the server's snapshot has only the one that it kept.
 */
const wasReplaced = (id: ServerId, life: EntryLife, atIndex: readonly EntryLife[] = []): boolean =>
  life.removedFrom.has(id) && atIndex.some((other) => other.gotIn.has(id) && !other.removedFrom.has(id))

export class EntryLives {
  /** In the order of their events. */
  readonly changes: LogChange[] = []
  /** The entries that have been at each index. */
  readonly byIndex: EntryLife[][] = []
  private readonly seen: { log: Log; commitIndex: number }[] = []

  /** Notes what has changed in a server's log since the last call. With `isErasing`, a leader has had it delete. */
  observe(server: Server, event: number, isErasing: boolean): void {
    const { id, log, commitIndex } = server
    this.seen[id] ??= { log: emptyLog(), commitIndex: 0 }
    const seen = this.seen[id]
    if (log.buffer !== seen.log.buffer || log.length !== seen.log.length) {
      this.compareLogs(server, seen.log, event, isErasing)
      seen.log = copyLog(log)
    }
    if (commitIndex > seen.commitIndex)
      for (const entry of entriesBetween(log, logIndex(seen.commitIndex + 1), commitIndex)) {
        const life = this.lifeOf(entry)
        if (life.commit !== null) continue
        life.commit = { event, term: server.currentTerm }
        this.changes.push({ kind: 'committed', event, server: id, life })
      }
    seen.commitIndex = commitIndex
  }

  /** Returns an entry's life, which begins now if it is new. */
  lifeOf(entry: LogEntry, author: ServerId | null = null): EntryLife {
    this.byIndex[entry.index] ??= []
    const lives = this.byIndex[entry.index] as EntryLife[]
    let life = lives.find((known) => areEntriesEqual(known.entry, entry))
    if (life === undefined) {
      life = {
        entry,
        author,
        configuration: NO_CONFIGURATION,
        gotIn: new Map(),
        removedFrom: new Set(),
        commit: null,
      }
      lives.push(life)
    }
    return life
  }

  private compareLogs(server: Server, old: Log, event: number, isErasing: boolean): void {
    const { id, log } = server
    const unchanged = Math.min(old.length, countUnchangedLogEntries(log, old))
    // A leader's snapshot can also replace entries that were never committed.
    const firstAtRisk =
      isErasing && log.lastCompactedIndex > old.lastCompactedIndex ? old.lastCompactedIndex : unchanged
    for (let index = firstAtRisk + 1; index <= old.length; index++)
      for (const life of this.byIndex[index] ?? []) {
        if (!holds(old, life) || holds(log, life) || wasReplaced(id, life, this.byIndex[index])) continue
        life.removedFrom.add(id)
        this.changes.push({ kind: isErasing ? 'erased' : 'lost', event, server: id, life })
      }
    this.noteAdded(server, entriesBetween(log, logIndex(unchanged + 1), logIndex(log.length)), old, event)
  }

  private noteAdded(server: Server, entries: readonly LogEntry[], old: Log, event: number): void {
    const { id, role } = server
    for (const entry of entries) {
      const life = this.lifeOf(entry, role === 'leader' ? id : null)
      // An edit can replace earlier entries, and leave this one as it was.
      if (holds(old, life)) continue
      if (life.gotIn.size === 0) life.configuration = currentConfiguration(server)
      life.removedFrom.delete(id)
      if (!life.gotIn.has(id)) life.gotIn.set(id, event)
      this.changes.push({ kind: 'added', event, server: id, life })
    }
  }
}
