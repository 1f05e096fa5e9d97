import type { TraceEvent } from '../event.ts'
import { isReplyMessage } from '../parsed-line.ts'

/**
 * Estimates how many lines a trace is missing, from replies without requests and gaps in the applied entries.
 */
export const countMissingTraceLines = (events: readonly TraceEvent[]): number =>
  countRepliesWithoutRequest(events) + skippedEntries(events)

/** Counts the replies that a server sent without a logged receipt of the request. */
export function countRepliesWithoutRequest(events: readonly TraceEvent[]): number {
  /** The number of pending requests, keyed by receiver, sender and reply kind. */
  const asked = new Map<string, number>()
  let lost = 0
  for (const { kind, node, peer, message, reply } of events) {
    if (message === null || reply !== null) continue
    if (kind === 'recv' && !isReplyMessage(message)) {
      const key = `${node} ${peer} ${message.kind}Reply`
      asked.set(key, (asked.get(key) ?? 0) + 1)
    }
    if (kind !== 'send' || !isReplyMessage(message)) continue
    const key = `${node} ${peer} ${message.kind}`
    const open = asked.get(key)
    // An absent key does not count, because some traces never log requests.
    if (open === 0) lost++
    else if (open !== undefined) asked.set(key, open - 1)
  }
  return lost
}

/** Counts gaps in the applied indexes. A gap that is filled later is a reordering, not a missing line. */
function skippedEntries(events: readonly TraceEvent[]): number {
  const applied: number[] = []
  const skipped = new Set<string>()
  for (const { kind, node, index, starts, after } of events) {
    if (starts) delete applied[node]
    if (kind !== 'apply' || index === null) continue
    const last = applied[node] ?? index
    if (index > Math.max(last, after.log.base) + 1) skipped.add(`${node} ${index - 1}`)
    skipped.delete(`${node} ${index}`)
    applied[node] = Math.max(last, index)
  }
  return skipped.size
}
