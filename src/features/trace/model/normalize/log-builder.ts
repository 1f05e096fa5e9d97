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

/** Builds simulator logs from trace lines. Logs share their entries, so a long trace uses little memory. */
export class TraceLogBuilder {
  private readonly entries = new Map<string, LogEntry>()

  /** Returns a copy of `log` whose known entries begin after `base`, or `log` itself if they already do. */
  rebase(log: Log | null, base: RecordedEntryId): Log {
    if (log?.base === base.index && log.baseTerm === base.term) return log
    if (log === null || base.index <= log.base || base.index > log.length)
      return emptyLogAfterSnapshot(logIndex(base.index), toTerm(base.term))
    const compacted = copyLog(log)
    compactLogTo(compacted, logIndex(base.index))
    compacted.baseTerm = toTerm(base.term)
    return compacted
  }

  /**
   * Returns a copy of `log` that ends with the entries `first` through `last`, or `log` itself if it already
   * does. `first` is at most `log.length + 1`. Entries up to `log.base` are skipped.
   */
  replaceSuffix(log: Log, first: number, last: number, entryAt: (index: number) => RecordedLogEntry): Log {
    let index = Math.max(first, log.base + 1)
    for (; index <= Math.min(last, log.length); index++)
      if (!isSameEntry(log.buffer[index - 1 - log.base] as LogEntry, entryAt(index))) break
    if (index > last && index - 1 === log.length) return log
    const changed = { ...log, length: index - 1 }
    for (; index <= last; index++) appendToLog(changed, this.entry(index, entryAt(index)))
    return changed
  }

  /** Returns the interned entry. Its command is opaque text, which is empty if the trace does not show it. */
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

const isSameEntry = (own: LogEntry, { term, command }: RecordedLogEntry): boolean =>
  own.term === term && (command === null || (own.command.kind === 'Recorded' && own.command.text === command))
