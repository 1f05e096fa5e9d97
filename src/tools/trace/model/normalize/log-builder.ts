import { logIndex, term as toTerm } from '#core/base/ids.ts'
import {
  appendToLog,
  compactLogTo,
  copyLog,
  emptyLogAfterSnapshot,
  type Log,
  type LogEntry,
} from '#core/raft/model/log.ts'
import type { RecordedEntryId, RecordedLogEntry } from '../events/parsed-line.ts'

/**
 * Builds the `Log` objects of one trace. They share their entry objects, so a long trace uses little memory. The
 * entries up to a log's `lastCompactedIndex` are compacted, or were never shown.
 */
export class TraceLogBuilder {
  private readonly entries = new Map<string, LogEntry>()

  /**
   * Returns a copy of `log` whose known entries begin after `base`, or `log` itself if they already do. The copy has no
   * entries unless `base` is among those that `log` holds.
   */
  rebase(log: Log | null, base: RecordedEntryId): Log {
    if (log?.lastCompactedIndex === base.index && log.lastCompactedTerm === base.term) return log
    if (log === null || base.index <= log.lastCompactedIndex || base.index > log.length)
      return emptyLogAfterSnapshot(logIndex(base.index), toTerm(base.term))
    const compacted = copyLog(log)
    compactLogTo(compacted, logIndex(base.index))
    compacted.lastCompactedTerm = toTerm(base.term)
    return compacted
  }

  /**
   * Returns a copy of `log` that ends with the entries `first` through `last`, or `log` itself if it already
   * does. `first` is at most `log.length + 1`. Entries up to `log.lastCompactedIndex` are skipped.
   */
  replaceSuffix(log: Log, first: number, last: number, entryAt: (index: number) => RecordedLogEntry): Log {
    // Skip the entries that the log already has.
    let index = Math.max(first, log.lastCompactedIndex + 1)
    for (; index <= Math.min(last, log.length); index++)
      if (!isSameEntry(log.buffer[index - 1 - log.lastCompactedIndex] as LogEntry, entryAt(index))) break
    const keptLength = index - 1
    if (index > last && keptLength === log.length) return log
    const changed = { ...log, length: keptLength }
    for (; index <= last; index++) appendToLog(changed, this.entry(index, entryAt(index)))
    return changed
  }

  /** Returns the shared object for an entry. Its command is opaque text, which is empty if the trace omits it. */
  entry(index: number, { term, command }: RecordedLogEntry): LogEntry {
    const key = `${index} ${term} ${command ?? ''}`
    const entry = this.entries.get(key) ?? {
      index: logIndex(index),
      term: toTerm(term),
      command: { kind: 'Recorded', text: command ?? '' },
      request: null,
    }
    this.entries.set(key, entry)
    return entry
  }
}

/** Whether a stored entry agrees with a recorded one. A recorded entry without a command matches any command. */
const isSameEntry = (stored: LogEntry, { term, command }: RecordedLogEntry): boolean =>
  stored.term === term &&
  (command === null || (stored.command.kind === 'Recorded' && stored.command.text === command))
