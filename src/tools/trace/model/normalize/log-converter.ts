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
import { findFirstItemIndex, isWholeLog, normalizeSnapshot } from './numbering.ts'
import { renumberCommit, renumberEntry } from './renumber.ts'

/** A server's log and the last index in its snapshot (0 for no snapshot). Each is `null` if it is unknown. */
type LogState = Pick<TraceServerState, 'log' | 'snapshot'>

const UNKNOWN_LOG: LogState = { log: null, snapshot: null }

/** Converts the `log` and `snap` fields of a trace's lines, which it must be given in order. */
export class LogConverter {
  readonly logs = new TraceLogBuilder()
  private readonly conventions: TraceConventions
  /** Whether `snap` accompanies every whole log, so that a log without it starts at the first entry. */
  private readonly repeatsSnapshots: boolean
  /** Whether any line has a `snap` field. */
  private readonly hasSnapshots: boolean
  /** The servers of the current run that seem to have restarted since they last stated their snapshot. */
  private readonly mayHaveLostSnapshot = new Set<string>()

  constructor(lines: readonly NumberedTraceLine[], conventions: TraceConventions) {
    this.conventions = conventions
    this.hasSnapshots = lines.some(({ state }) => state.snapshot !== undefined)
    this.repeatsSnapshots = hasRepeatedSnapshot(lines)
  }

  /** Call this before the first line of each run. */
  beginRun(): void {
    this.mayHaveLostSnapshot.clear()
  }

  /** Returns the log and snapshot after `line`. `before` is the server's state after its `previousLine`. */
  convert(
    line: NumberedTraceLine,
    before: TraceServerState,
    previousLine: NumberedTraceLine | undefined,
  ): LogState {
    const recordedLog = line.state.log
    this.trackLostSnapshot(line, before)
    // On a line, a `null` log is unknown, whereas an omitted (`undefined`) one is unchanged.
    if (recordedLog === null || this.mayHaveLostSnapshot.has(line.node)) return UNKNOWN_LOG
    if (leavesLogUnchanged(line, previousLine)) return before
    const isWhole = isWholeLog(recordedLog)
    if (isWhole && this.mayFollowUnseenSnapshot(line, before)) return UNKNOWN_LOG

    const { log, snapshot } = this.applySnapshot(line, before)
    if (recordedLog === undefined) return { log, snapshot }

    const snapshotIndex = snapshot ?? 0
    const isFirstIndexUnknown =
      isWhole && snapshotIndex !== 0 && this.conventions.snapshotLayout === 'unlogged'
    if (isFirstIndexUnknown) return { log: null, snapshot }
    return { log: this.writeEntries(log, recordedLog, snapshotIndex), snapshot }
  }

  /**
   * Updates `mayHaveLostSnapshot`. An omitted `snap` normally means that the snapshot is unchanged. But a commitIndex
   * that falls below the snapshot suggests a restart without a `start` line, which may have lost a snapshot that was
   * not saved yet. The log's first index is then unknown until the server states its snapshot or starts again.
   */
  private trackLostSnapshot({ node, event, state }: NumberedTraceLine, before: TraceServerState): void {
    const oldCommit = before.commit ?? 0
    const oldSnapshotIndex = before.snapshot ?? 0
    const commit =
      typeof state.commit === 'number' ? renumberCommit(state.commit, this.conventions) : oldCommit
    const seemsRestarted = commit < oldCommit && commit < oldSnapshotIndex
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

  /** Returns the state after the snapshot that a line states or implies, but before the line's entries are added. */
  private applySnapshot(line: NumberedTraceLine, before: TraceServerState): LogState {
    const lastIncluded = this.findLastIncluded(line, before)
    if (lastIncluded === 'unchanged') return before
    const snapshot = logIndex(lastIncluded.index)
    const staysUnknown = before.log === null && !isWholeLog(line.state.log)
    if (staysUnknown) return { log: null, snapshot }
    return { log: this.logs.rebase(before.log, lastIncluded), snapshot }
  }

  /** Returns the last entry of the snapshot that a line states or implies. Index 0 means that there is no snapshot. */
  private findLastIncluded(
    { event, state }: NumberedTraceLine,
    before: TraceServerState,
  ): RecordedEntryId | 'unchanged' {
    if (state.snapshot !== undefined) return normalizeSnapshot(state.snapshot, this.conventions)
    if (!isWholeLog(state.log)) return 'unchanged'
    const impliesNoSnapshot = event === 'start' || this.repeatsSnapshots || before.snapshot === null
    return impliesNoSnapshot ? { index: 0, term: 0 } : 'unchanged'
  }

  /** Returns a log that ends with the recorded entries. */
  private writeEntries(log: Log | null, recorded: RecordedLog, snapshotIndex: number): Log {
    const first = findFirstItemIndex(recorded, snapshotIndex, this.conventions)
    // Later lines append to the same `entries` array, so only its first `recorded.length` items belong to this line.
    const last = first + recorded.length - 1
    const entryAt = (index: number) =>
      renumberEntry(recorded.entries[index - first] as RecordedLogEntry, this.conventions)
    return this.logs.replaceSuffix(this.findLogToExtend(log, first, recorded), first, last, entryAt)
  }

  /**
   * Returns `log` if the recorded entries, which begin at index `first`, continue it without a gap. Otherwise the
   * earlier entries are unknown, and the result is an empty log that begins at `first`.
   */
  private findLogToExtend(log: Log | null, first: number, { previousTerm }: RecordedLog): Log {
    const keepsEarlierEntries = previousTerm === undefined
    if (keepsEarlierEntries && log !== null && first <= log.length + 1) return log
    const previousEntry = { index: Math.max(0, first - 1), term: previousTerm ?? 0 }
    return this.logs.rebase(null, previousEntry)
  }
}

/**
 * Whether some server states the same snapshot twice in a row, other than on a `start` line. A program that writes
 * `snap` only when it changes would not do that.
 */
function hasRepeatedSnapshot(lines: readonly NumberedTraceLine[]): boolean {
  const snapshotIndexByServer = new Map<string, number>()
  for (const { node, event, state } of lines) {
    if (state.snapshot === undefined) continue
    if (event !== 'start' && snapshotIndexByServer.get(node) === state.snapshot.index) return true
    snapshotIndexByServer.set(node, state.snapshot.index)
  }
  return false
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
