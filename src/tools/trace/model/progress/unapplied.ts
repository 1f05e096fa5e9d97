import type { Log } from '#core/raft/model/log.ts'
import type { TraceHistory } from '../history/history.ts'
import { findTerm } from '../history/logs.ts'
import type { TraceTransition } from '../history/transition.ts'

/** An entry is overdue after this many times the heartbeat interval or the run's slowest apply, whichever is longer. */
const OVERDUE_FACTOR = 4
/** The server must also have written this many lines while the entry was due, to show that it kept running. */
const MIN_LINES_WHILE_DUE = 5

/** A committed entry that a server should apply next. */
interface UnappliedEntry {
  readonly index: number
  /** The server's transitions since it could have applied the entry. */
  readonly transitionsWhileDue: readonly TraceTransition[]
  /**
   * Whether the server has gone on for several heartbeats, and far longer than applying takes elsewhere in the run. It
   * is `false` if the heartbeat interval is unknown.
   */
  readonly isOverdue: boolean
  /** Whether lines are missing from the trace, so that the entry's `apply` line may have been lost. */
  readonly mayLackLines: boolean
}

/**
 * Returns the first committed entry, other than a no-op, that a server has not applied by the transition `end`. Returns
 * `null` if there is none, or the trace does not show it.
 */
export function findUnappliedEntry(end: TraceTransition, history: TraceHistory): UnappliedEntry | null {
  const { log, commit } = end
  if (log === null || commit === null || !history.recordedKinds.has('apply')) return null
  const { lastApplied, transitionsSince } = findLastApplied(end)
  const index = findNextToApply({ log, commit }, lastApplied, history)
  if (index > Math.min(commit, log.length)) return null
  const transitionsWhileDue = transitionsSince.filter((transition) => (transition.commit ?? 0) >= index)
  const { heartbeatMicros, longestApplyMicros } = history.habits
  const waitMicros = end.event.at - (transitionsWhileDue[0] ?? end).event.at
  const limitMicros =
    OVERDUE_FACTOR * Math.max(heartbeatMicros ?? Number.POSITIVE_INFINITY, longestApplyMicros)
  return {
    index,
    transitionsWhileDue,
    isOverdue: transitionsWhileDue.length >= MIN_LINES_WHILE_DUE && waitMicros > limitMicros,
    mayLackLines: transitionsSince.some(({ followsGap }) => followsGap),
  }
}

/** Returns lastApplied as of a transition, and the server's transitions since it last applied an entry or started. */
function findLastApplied(end: TraceTransition): { lastApplied: number; transitionsSince: TraceTransition[] } {
  const latestFirst: TraceTransition[] = []
  let transition = end
  while (transition.previous !== null && transition.appliedIndex === 0 && !transition.event.isStart) {
    latestFirst.push(transition)
    transition = transition.previous
  }
  return { lastApplied: transition.appliedIndex, transitionsSince: latestFirst.reverse() }
}

/** Returns the first index beyond lastApplied, the snapshot, and any committed no-ops that follow them. */
function findNextToApply(
  { log, commit }: { readonly log: Log; readonly commit: number },
  lastApplied: number,
  history: TraceHistory,
): number {
  let index = Math.max(lastApplied, log.lastCompactedIndex) + 1
  while (index <= Math.min(commit, log.length) && mayBeNoOp(log, index, history)) index++
  return index
}

/**
 * Whether an entry may be a new leader's no-op, which need not be applied: it begins a term, and no server applies it.
 */
function mayBeNoOp(log: Log, index: number, history: TraceHistory): boolean {
  const isFirstOfTerm = findTerm(log, index) !== findTerm(log, index - 1)
  return isFirstOfTerm && !history.appliedIndexes.has(index)
}
