import { type CausalEvent, findEventsBehindViolation } from '#analysis/causes/causal-events.ts'
import { findViolationAtEvent } from '#analysis/queries/safety.ts'
import { logHasEntry } from '#analysis/queries/world.ts'
import type { LogIndex, ServerId } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import { termAt } from '#core/raft/model/log.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'

/**
 * Lists the events that led to a violation at the given event index, or none if there is no violation. Either the
 * safety checker found it, or a server reported it with an `Impossible` fact. The latter halts the run, so the fact is
 * found at the history's end.
 */
export function findViolationCauses(history: SafetyCheckedSimulationHistory, event: number): CausalEvent[] {
  const violation = findViolationAtEvent(history, event)
  if (violation !== null) return findEventsBehindViolation(history, { ...violation, violation })

  const { end } = history
  if (end?.event !== event || end.fact?.kind !== 'Impossible') return []
  const { at } = end
  const { server, invariant } = end.fact
  return findEventsBehindViolation(history, {
    kind: invariant.kind,
    at,
    event,
    servers: [server],
    violation: null,
  })
}

/**
 * Returns the index of the event that gave a server a log entry, or the snapshot that ends with that entry.
 * Returns `NO_EVENT` (−1) if the entry is missing or was there from the start. Changes the history's position.
 * @param eventCount The position to search backward from, as a number of processed events.
 */
export function findEventThatAddedLogEntry(
  history: SafetyCheckedSimulationHistory,
  eventCount: number,
  server: ServerId,
  index: LogIndex,
): number {
  history.seek(eventCount)
  const log = history.world.hostOf(server)?.server.log
  if (log === undefined || index > log.length || index < log.lastCompactedIndex) return NO_EVENT
  const isLastInSnapshot = index === log.lastCompactedIndex
  if (isLastInSnapshot)
    return history.findEventThatMadeTrue(
      eventCount,
      (hosts) => hosts[server - 1]?.server.log.lastCompactedIndex === index,
    )
  const entry = { index, term: termAt(log, index) }
  return history.findEventThatMadeTrue(eventCount, (hosts) =>
    hosts.some((host) => host.id === server && logHasEntry(host.server.log, entry)),
  )
}
