import { dequal } from 'dequal'
import type { UpcomingEventInfo } from '#content/narration/upcoming.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { UpcomingSimulationEvent } from '#engine/protocol/protocol.ts'

/**
 * Returns the details needed to describe an upcoming event, or `null` if it is an intervention that has just
 * been removed from the script.
 */
export function getUpcomingEventInfo(
  next: UpcomingSimulationEvent,
  script: readonly ScriptItem[],
): UpcomingEventInfo | null {
  if (next.kind !== 'Act') return next
  const act = script[next.index]?.act
  return act === undefined ? null : { kind: 'Act', act }
}

/**
 * Returns a React key for a scheduled event that stays the same across frames, even if the event is
 * rescheduled.
 */
export function upcomingEventKey(next: UpcomingSimulationEvent): string {
  switch (next.kind) {
    case 'Arrival':
    case 'Loss':
      return `message ${next.flight.serial}`

    case 'Heartbeat':
      return `heartbeat ${next.server} ${next.to.join()}`
    case 'Retry':
      return `retry ${next.server} ${next.peer}`

    case 'ClientWait':
      return `wait ${next.client} ${next.operation.serial}`
    case 'ClientCommand':
      return `command ${next.client}`
    case 'Act':
      return `act ${next.index}`
    default:
      return `${next.kind} ${next.server}`
  }
}

/** Whether two scheduled events have the same identity, due time and displayed details. */
export function isSameUpcomingEvent(a: UpcomingSimulationEvent, b: UpcomingSimulationEvent): boolean {
  if (a.kind !== b.kind || a.at !== b.at || upcomingEventKey(a) !== upcomingEventKey(b)) return false
  if (a.mayWaitForDisk !== b.mayWaitForDisk) return false
  if ('flight' in a && 'flight' in b) return isSameDelivery(a.flight, b.flight)
  if (a.kind === 'CatchUpEnd' && b.kind === a.kind) return dequal(a.learners, b.learners)
  if (a.kind === 'TransferEnd' && b.kind === a.kind) return a.to === b.to
  return a.kind !== 'ClientWait' || b.kind !== 'ClientWait' || a.operation.cause === b.operation.cause
}

/**
 * Whether two in-flight messages have the same serial number, timing, cause and outcome. The serial number
 * alone is not enough, because editing the scenario can reassign it.
 */
const isSameDelivery = (a: InFlightMessage, b: InFlightMessage): boolean =>
  a.serial === b.serial && a.at === b.at && a.legAt === b.legAt && a.cause === b.cause && a.lost === b.lost
