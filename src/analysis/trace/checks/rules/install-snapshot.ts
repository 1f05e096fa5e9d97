// Figure 13 of the Raft paper. `RejectsStaleTerm` and `DeletesOnlyConflicts` cover its steps 1 and 6.

import { rollup } from 'd3'
import type { RunHistory } from '../../history/history.ts'
import { findTerm, termsDiffer } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { changes, defineRule, oncePerRun, receives } from './rule.ts'

/** The rule about taking and installing snapshots. */
export const SNAPSHOT_RULES = {
  /** A snapshot covers only committed entries and names the last one's term. 7. Discard a log that conflicts. */
  SnapshotIsCommitted: defineRule({
    section: '§7',
    severity: 'problem',
    when: (step) => changes(step, 'snapshot') && (step.after.snapshot ?? 0) > (step.before.snapshot ?? 0),
    needs: ['log', 'oldLog', 'commit', 'isAfterHandling'],
    check(step, run) {
      const { log, commit } = step
      const [index, term]: [number, number] = [log.base, log.baseTerm]
      const ownTerm = findTerm(step.oldLog, index)
      const request = findSnapshotRequest(step, run)
      const trueTerm = request ? (request.entryId?.term ?? 0) : ownTerm
      if (termsDiffer(term, trueTerm)) return { fault: 'wrongTerm', index, term, other: trueTerm } as const
      if (request === step && termsDiffer(term, ownTerm) && log.length > index)
        return { fault: 'keptAfterConflict', index, term, other: ownTerm } as const
      if (request !== undefined || index <= commit) return
      return {
        fault: 'uncommitted',
        index,
        term,
        other: commit,
        isHarmless: run.isCommitted(index, term, step),
      } as const
    },
  }),
}

const firstRequests = oncePerRun(({ steps }) =>
  rollup(
    steps.filter((step) => receives(step, 'InstallSnapshot')),
    ([first]) => first,
    ({ node, entryId }) => `${node} ${entryId?.index}`,
  ),
)

/** Returns the InstallSnapshot request whose snapshot a step installs. The handler may have returned long ago. */
export function findSnapshotRequest(step: TraceStep, run: RunHistory): TraceStep | undefined {
  const base = step.log?.base
  if (base === step.oldLog?.base && !receives(step, 'InstallSnapshot')) return undefined
  const nearby = step.causes.find(
    (cause) => receives(cause, 'InstallSnapshot') && (cause.entryId?.index ?? base) === base,
  )
  const first = firstRequests(run).get(`${step.node} ${base}`)
  return nearby ?? (first !== undefined && first.place < step.place ? first : undefined)
}
