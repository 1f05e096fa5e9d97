// Works out a server's log and snapshot after each line of a trace. A line's `log` field may give the whole log, a
// suffix or nothing. Its `snap` field names the snapshot that the log follows, but programs differ in whether they
// repeat `snap` on every line or write it only when it changes. Where that leaves the indexes of the entries in doubt,
// the log becomes unknown (`null`).

import { logIndex } from '#core/base/ids.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { TraceServerState } from '../events/event.ts'
import type {
  NumberedTraceLine,
  RecordedEntryId,
  RecordedLog,
  RecordedLogEntry,
} from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'
import { TraceLogBuilder } from './log-builder.ts'
import { findFirstItemIndex, normalizeSnapshot } from './numbering.ts'
import { renumberCommit, renumberEntry } from './renumber.ts'

type LogState = Pick<TraceServerState, 'log' | 'snapshot'>

const UNKNOWN_LOG: LogState = { log: null, snapshot: null }

/** Converts the `log` and `snap` fields of a trace's lines, which it must be given in order. */
export class LogConverter {
  readonly logs = new TraceLogBuilder()
  private readonly conventions: TraceConventions
  /** Whether `snap` accompanies every whole log, so that a log without it starts at the first entry. */
  private repeatsSnapshots = false
  /** Whether any line has a `snap` field. */
  private hasSnapshots = false
  /** The servers of the current run that seem to have restarted since they last stated their snapshot. */
  private readonly mayHaveLostSnapshot = new Set<string>()

  constructor(lines: readonly NumberedTraceLine[], conventions: TraceConventions) {
    this.conventions = conventions
    const snapshotIndexByServer = new Map<string, number>()
    for (const { node, event, state } of lines) {
      if (state.snapshot === undefined) continue
      this.hasSnapshots = true
      if (event !== 'start' && snapshotIndexByServer.get(node) === state.snapshot.index)
        this.repeatsSnapshots = true
      snapshotIndexByServer.set(node, state.snapshot.index)
    }
  }

  /** Call this before the first line of each run, that is, of each separate cluster in the trace. */
  beginRun(): void {
    this.mayHaveLostSnapshot.clear()
  }

  /** Returns the log and snapshot after `line`. `before` is the server's state after its `previousLine`. */
  convert(
    line: NumberedTraceLine,
    before: TraceServerState,
    previousLine: NumberedTraceLine | undefined,
  ): LogState {
    const { log: recorded } = line.state
    this.trackLostSnapshot(line, before)
    if (recorded === null || this.mayHaveLostSnapshot.has(line.node)) return UNKNOWN_LOG
    if (leavesLogUnchanged(line, previousLine)) return before
    const isWhole = recorded?.from === null
    if (isWhole && this.mayFollowUnseenSnapshot(line, before)) return UNKNOWN_LOG

    const base = this.findBase(line, before)
    const snapshot = base === null ? before.snapshot : logIndex(base.index)
    const staysUnknown = before.log === null && !isWhole
    const log = base === null || staysUnknown ? before.log : this.logs.rebase(before.log, base)
    if (recorded === undefined) return { log, snapshot }
    const isFirstIndexUnknown = isWhole && Boolean(snapshot) && this.conventions.snapshotLayout === 'unlogged'
    if (isFirstIndexUnknown) return { log: null, snapshot }
    return { log: this.writeEntries(log, recorded, snapshot ?? 0), snapshot }
  }

  /**
   * Updates `mayHaveLostSnapshot`. An omitted `snap` normally means that the snapshot is unchanged. But a commitIndex
   * that falls below the snapshot suggests a restart without a `start` line, which may have lost a snapshot that was
   * not saved yet. The log's first index is then unknown until the server states its snapshot or starts again.
   */
  private trackLostSnapshot({ node, event, state }: NumberedTraceLine, before: TraceServerState): void {
    const seemsRestarted =
      typeof state.commit === 'number' &&
      renumberCommit(state.commit, this.conventions) < Math.min(before.commit ?? 0, before.snapshot ?? 0)
    if (event === 'start' || state.snapshot !== undefined) this.mayHaveLostSnapshot.delete(node)
    else if (seemsRestarted && !this.repeatsSnapshots) this.mayHaveLostSnapshot.add(node)
  }

  /**
   * Whether a line's log may follow a snapshot that was taken before the trace began. That is possible if the program
   * writes `snap` only when it changes, unless the server is just starting or has committed nothing.
   */
  private mayFollowUnseenSnapshot({ event, state }: NumberedTraceLine, before: TraceServerState): boolean {
    const omitsSnapshots = this.hasSnapshots && !this.repeatsSnapshots
    const isSnapshotUnknown = before.snapshot === null && state.snapshot === undefined
    return omitsSnapshots && isSnapshotUnknown && event !== 'start' && state.commit !== 0
  }

  /** Returns the last entry of the snapshot that a line states or implies, or `null` if it keeps the earlier one. */
  private findBase({ event, state }: NumberedTraceLine, before: TraceServerState): RecordedEntryId | null {
    if (state.snapshot !== undefined) return normalizeSnapshot(state.snapshot, this.conventions)
    const isWhole = state.log?.from === null
    const startsOver = isWhole && (event === 'start' || this.repeatsSnapshots || before.snapshot === null)
    return startsOver ? { index: 0, term: 0 } : null
  }

  /** Returns a log that ends with the recorded entries. It keeps the earlier entries of `log` if no gap results. */
  private writeEntries(log: Log | null, recorded: RecordedLog, snapshotIndex: number): Log {
    const first = findFirstItemIndex(recorded, snapshotIndex, this.conventions)
    const continuesLog = log !== null && first <= log.length + 1 && recorded.previousTerm === undefined
    const earlier = continuesLog
      ? log
      : this.logs.rebase(null, { index: Math.max(0, first - 1), term: recorded.previousTerm ?? 0 })
    const entryAt = (index: number) =>
      renumberEntry(recorded.entries[index - first] as RecordedLogEntry, this.conventions)
    return this.logs.replaceSuffix(earlier, first, first + recorded.length - 1, entryAt)
  }
}

/** Whether a line gives neither log nor snapshot, or repeats those of the server's last line without a restart. */
function leavesLogUnchanged(
  { event, state }: NumberedTraceLine,
  previousLine: NumberedTraceLine | undefined,
): boolean {
  if (state.log === undefined && state.snapshot === undefined) return true
  const isRepeated =
    state.log === previousLine?.state.log &&
    state.snapshot?.index === previousLine?.state.snapshot?.index &&
    state.snapshot?.term === previousLine?.state.snapshot?.term
  return isRepeated && event !== 'start'
}
