import type { Log } from '#core/raft/model/log.ts'
import type { TraceHistory } from '../history/history.ts'
import { findTerm } from '../history/logs.ts'
import type { TraceStep } from '../history/step.ts'

const OVERDUE_FACTOR = 4

/** A committed entry that a server should apply next. */
interface UnappliedEntry {
  readonly index: number
  /** The server's steps since it could have applied the entry. */
  readonly stepsWhileDue: readonly TraceStep[]
  /** Whether the server has gone on for several heartbeats, and far longer than applying takes elsewhere in the run. */
  readonly isOverdue: boolean
  /** Whether its `apply` line may have been lost. */
  readonly mayLackLines: boolean
}

/**
 * Returns the first committed entry, other than a no-op, that a server has not applied by the step `end`. Returns
 * `null` if there is none, or the trace does not show it.
 */
export function findUnappliedEntry(end: TraceStep, history: TraceHistory): UnappliedEntry | null {
  const { log, commit } = end
  if (log === null || commit === null || !history.recordedKinds.has('apply')) return null
  const { lastApplied, stepsSince } = findLastApplied(end)
  const index = findNextToApply({ log, commit }, lastApplied, history)
  if (index > Math.min(commit, log.length)) return null
  const stepsWhileDue = stepsSince.filter((step) => (step.commit ?? 0) >= index)
  const { heartbeatMicros, longestApplyMicros } = history.habits
  const micros = end.event.at - (stepsWhileDue[0] ?? end).event.at
  const limit = OVERDUE_FACTOR * Math.max(heartbeatMicros ?? Number.POSITIVE_INFINITY, longestApplyMicros)
  return {
    index,
    stepsWhileDue,
    isOverdue: stepsWhileDue.length > OVERDUE_FACTOR && micros > limit,
    mayLackLines: stepsSince.some(({ followsGap }) => followsGap),
  }
}

/** Returns lastApplied as of a step, and the server's steps since it last applied an entry or started. */
function findLastApplied(end: TraceStep): { lastApplied: number; stepsSince: TraceStep[] } {
  const latestFirst: TraceStep[] = []
  let step = end
  while (step.previous !== null && step.appliedIndex === 0 && !step.event.starts) {
    latestFirst.push(step)
    step = step.previous
  }
  return { lastApplied: step.appliedIndex, stepsSince: latestFirst.reverse() }
}

/** Returns the first index beyond lastApplied, the snapshot, and any committed no-ops that follow them. */
function findNextToApply(
  { log, commit }: { readonly log: Log; readonly commit: number },
  lastApplied: number,
  history: TraceHistory,
): number {
  let index = Math.max(lastApplied, log.base) + 1
  while (index <= Math.min(commit, log.length) && mayBeNoOp(log, index, history)) index++
  return index
}

/** The first entry of a term may be a no-op if no server applies it. */
function mayBeNoOp(log: Log, index: number, history: TraceHistory): boolean {
  const isFirstOfTerm = findTerm(log, index) !== findTerm(log, index - 1)
  return isFirstOfTerm && !history.appliedIndexes.has(index)
}
