import type { LogIndex, ServerId, Term } from '../../core/base/ids.ts'
import { type Log, termAt } from '../../core/raft/log.ts'
import type { CheckedHistory } from './safety-frame.ts'

/**
 * The event in which a server got the entry that it has at an index behind `events` events, or the snapshot that ends
 * there; −1 if its disk had it at the start.
 */
export function findEntryOriginEvent(
  history: CheckedHistory,
  events: number,
  server: ServerId,
  index: LogIndex,
): number {
  history.seek(events)
  const { log, snapshot } = history.world.hostOf(server)?.server ?? {}
  if (log === undefined || index > log.length || index < log.base) return -1
  if (snapshot?.lastIncludedIndex === index)
    return history.since(events, (hosts) => hosts[server - 1]?.server.snapshot?.lastIncludedIndex === index)
  const term = termAt(log, index)
  return history.since(events, (hosts) => hasEntry(hosts[server - 1]?.server.log, index, term))
}

/** What a snapshot stands for it has, too. */
const hasEntry = (log: Log | undefined, index: LogIndex, term: Term): boolean =>
  log !== undefined && index <= log.length && (index < log.base || termAt(log, index) === term)
