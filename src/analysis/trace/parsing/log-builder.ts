import { logIndex, type Term, term } from '../../../core/base/ids.ts'
import type { EntryPayload } from '../../../core/raft/model/commands.ts'
import {
  appendToLog,
  compactLogTo,
  copyLog,
  emptyLogAfterSnapshot,
  type Log,
  type LogEntry,
  termAt,
  truncateLogFrom,
} from '../../../core/raft/model/log.ts'
import type { RecordedLogEntry, RecordedServerState } from '../parsed-line.ts'

/**
 * Builds simulator logs from trace lines. Entries are interned, so traces that repeat whole logs use little
 * memory.
 */
export class TraceLogBuilder {
  /** The interned entries by index. Most indexes have only one. */
  private readonly byIndex: LogEntry[][] = []

  /** Applies a line's changes to a log. Returns the same object if nothing changed. */
  after(was: Log, { log: told, snapshot }: RecordedServerState): Log {
    if (told === undefined && snapshot === undefined) return was
    const base = snapshot?.index ?? was.base
    const baseTerm = snapshot?.term ?? was.baseTerm
    const from = told?.from ?? base + 1
    const entries = told?.entries ?? []
    const log = this.startOf(was, base, baseTerm, told === undefined ? was.length : from - 1)
    return this.extend(was, log, from, entries)
  }

  /**
   * Returns the log that the new entries extend, compacted up to `base`. Missing entries up to `last` are
   * represented as a snapshot of unknown term.
   */
  private startOf(was: Log, base: number, baseTerm: number, last: number): Log {
    const isSameBase = base === was.base && baseTerm === was.baseTerm
    if (isSameBase) return last <= was.length ? was : emptyLogAfterSnapshot(logIndex(last), term(0))
    const at = logIndex(base)
    if (base > was.base && base <= was.length && termAt(was, at) === baseTerm) {
      const log = copyLog(was)
      compactLogTo(log, at)
      return log
    }
    return emptyLogAfterSnapshot(at, term(baseTerm))
  }

  private extend(was: Log, start: Log, from: number, entries: readonly RecordedLogEntry[]): Log {
    const last = from - 1 + entries.length
    let same = from
    while (same <= last && same <= start.length && this.isAt(start, same, entries[same - from])) same++
    if (same > last && last === start.length) return start
    const log = start === was ? copyLog(start) : start
    const first = Math.max(same, log.base + 1)
    if (first <= log.length) truncateLogFrom(log, logIndex(first))
    for (let index = same; index <= last; index++) {
      if (index !== log.length + 1) continue // Covered by the snapshot.
      appendToLog(log, this.entry(index, entries[index - from] as RecordedLogEntry))
    }
    return log
  }

  private isAt(log: Log, index: number, entry: RecordedLogEntry | undefined): boolean {
    if (index <= log.base) return true
    const own = log.buffer[index - 1 - log.base] as LogEntry
    if (own.term !== entry?.term) return false
    return entry.command === null || own === this.entry(index, entry)
  }

  /** Whether all of these entries, with their commands, were seen before at the indexes starting at `from`. */
  knows(from: number, entries: readonly RecordedLogEntry[]): boolean {
    return entries.every(({ term, command }, i) =>
      this.byIndex[from + i]?.some(
        (entry) => entry.term === term && entry.command.kind === 'Recorded' && entry.command.text === command,
      ),
    )
  }

  /** Returns the interned entry. An entry without a command matches any with the same index and term. */
  entry(index: number, { term: of, command }: RecordedLogEntry): LogEntry {
    let known = this.byIndex[index]
    if (known === undefined) {
      known = []
      this.byIndex[index] = known
    }
    for (const entry of known) if (entry.term === of && mayBe(entry, command)) return entry
    const entry = { index: logIndex(index), term: of as Term, command: payloadOf(command), request: null }
    known.push(entry)
    return entry
  }
}

/** Trace commands are opaque and are only compared for equality. */
const payloadOf = (command: string | null): EntryPayload => ({ kind: 'Recorded', text: command ?? '' })

const mayBe = ({ command: own }: LogEntry, command: string | null): boolean =>
  command === null || own.kind !== 'Recorded' || own.text === '' || own.text === command
