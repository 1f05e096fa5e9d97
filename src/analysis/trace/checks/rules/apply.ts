// Figure 2 of the Raft paper: "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied]".

import type { TraceStep } from '../../history/step.ts'
import { defineRule, oncePerRun } from './rule.ts'

const MAX_OVERTAKING_LINES = 100

/** The indexes that any server of a run applies. */
export const appliedIndexes = oncePerRun(
  ({ steps }) => new Set(steps.map(({ appliedIndex }) => appliedIndex)),
)

/** For each `apply` step, the server's nearest steps before and after it that are of another kind. */
const neighborsOfApplies = oncePerRun(({ steps }) => {
  const neighbors = new Map<
    TraceStep | null,
    { readonly previous: TraceStep | null; next: TraceStep | null }
  >()
  for (const step of steps.filter(({ event }) => event.kind === 'apply')) {
    const batch = neighbors.get(step.previous) ?? { previous: step.previous, next: null }
    neighbors.set(step, Object.assign(batch, { next: step.next }))
  }
  return neighbors
})

/** Applying takes no lock, so a stopped server's last `apply` line can be written after its restart. */
function isLeftOver({ event, previous }: TraceStep): boolean {
  let other = previous
  for (
    let i = 0;
    other !== null && other.event.at > event.at && i < MAX_OVERTAKING_LINES;
    i++, other = other.previous
  )
    if (other.event.starts) return true
  return false
}

const isAheadOfCommit = ({ appliedIndex, commit, after }: TraceStep): boolean =>
  commit !== null && appliedIndex > Math.max(commit, after.snapshot ?? 0)

/** A handler that applies entries itself writes their lines just before its own, which shows the commitIndex. */
export const appliesInHandlers = oncePerRun((run) =>
  run.steps.filter(isAheadOfCommit).some((step) => {
    const { previous, next } = neighborsOfApplies(run).get(step) ?? {}
    return next && previous && next.event.at - step.event.at <= 100 * (step.event.at - previous.event.at)
  }),
)

const latestApplies = oncePerRun((): (TraceStep | undefined)[] => [])

/** The rules about applying entries to the state machine. */
export const APPLY_RULES = {
  /** Apply an entry only once it is committed. */
  AppliesCommitted: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => step.appliedIndex > 0 && !isLeftOver(step),
    needs: ['commit'],
    check(step, run) {
      if (!isAheadOfCommit(step)) return
      const { appliedIndex: index, commit } = step
      const { previous, next } = neighborsOfApplies(run).get(step) ?? {}
      const continues = next && !next.event.starts && next.event.kind !== 'crash' && !next.followsGap
      if (continues && index > Math.max(next.commit ?? index, next.settled.commit ?? 0))
        return { index, commit }
      if (!run.kinds.has('recv')) return !next && step.role === 'follower' && { index, commit }
      const request = previous?.answers ?? previous
      const isOnAppend = request && request.coveredIndex >= index && (request.leaderCommit ?? index) < index
      return (
        isOnAppend &&
        !appliesInHandlers(run) && { index, commit, isHarmless: run.isCommitted(index, 0, step) }
      )
    },
  }),

  /** Apply each entry once, in log order. Entries that nobody applies, such as no-ops, may be skipped. */
  AppliesInOrder: defineRule({
    section: 'Fig. 2',
    severity: 'problem',
    when: (step) => step.event.starts || (step.appliedIndex > 0 && !isLeftOver(step)),
    needs: [],
    check(step, run) {
      const { node, appliedIndex: index } = step
      const last = latestApplies(run)[node]
      latestApplies(run)[node] = index > 0 ? step : undefined
      if (last === undefined || index === 0 || index === last.appliedIndex + 1) return
      const lastIndex = last.appliedIndex
      // Restoring a snapshot moves lastApplied. Its line can come before or after the next entry's.
      const snapshots = [
        0,
        ...[last, step, neighborsOfApplies(run).get(step)?.next].map((other) => other?.after.snapshot ?? 0),
      ]
      for (let other: TraceStep | null = step; other !== null && other !== last; other = other.previous) {
        const mayHaveRestarted = index <= lastIndex && (other.commit ?? 0) < (other.oldCommit ?? 0)
        if (other.followsGap || mayHaveRestarted) return 'previousLine'
        if (other.received?.kind === 'InstallSnapshot') snapshots.push(other.entryId?.index ?? index - 1)
      }
      if (index <= lastIndex) return { index, lastIndex, isHarmless: snapshots.includes(index - 1) }
      const isCovered =
        run.kinds.has('recv InstallSnapshot') || snapshots.some((snapshot) => snapshot >= index - 1)
      return !isCovered && appliedIndexes(run).has(index - 1) && { index, lastIndex, isHarmless: false }
    },
  }),
}
