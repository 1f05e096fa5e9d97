import { logIndex } from '../../../core/base/ids.ts'
import type { TraceEvent } from '../event.ts'
import type { TraceRuleViolation } from './problem.ts'

/**
 * Reports a running server that removes an entry at or below its commitIndex (Raft §5.3), or returns `null`.
 */
export function checkCommittedEntriesRetained({ before, after }: TraceEvent): TraceRuleViolation | null {
  const { commit: commitIndex } = before
  if (before.log === after.log || commitIndex > before.log.length) return null
  let lost = 0
  for (let index: number = commitIndex; index > Math.max(before.log.base, after.log.base); index--) {
    const mine = before.log.buffer[index - 1 - before.log.base]
    const now = index > after.log.length ? undefined : after.log.buffer[index - 1 - after.log.base]
    // By Log Matching, all earlier entries are identical too.
    if (mine === now) break
    lost = index
  }
  return lost === 0 ? null : { kind: 'CommittedErased', index: logIndex(lost), commitIndex }
}
