import type { Micros } from '../../base/ids.ts'
import type { WorldState } from '../cluster/world-state.ts'
import type { World } from '../world.ts'

/**
 * A position in a run, given as an event count or a time.
 * Several events can share one time, so `skip` says how many of them have run (`null` for all).
 */
export type RunPosition =
  | { readonly kind: 'events'; readonly eventCount: number }
  | { readonly kind: 'time'; readonly at: Micros; readonly skip: number | null }

/** Whether the world has already executed an event that comes after `position`. */
export function hasRunAnyEventAfter(
  { now, eventCount, eventCountNow }: Pick<WorldState, 'now' | 'eventCount' | 'eventCountNow'>,
  position: RunPosition,
): boolean {
  if (position.kind === 'events') return eventCount > position.eventCount
  const { at, skip } = position
  return now > at || (now === at && skip !== null && eventCountNow > skip)
}

/** Whether the world has executed every event before `position`. */
export function hasRunAllEventsBefore(world: World, position: RunPosition): boolean {
  if (position.kind === 'events') return world.eventCount >= position.eventCount
  const next = world.nextAt()
  const { at, skip } = position
  if (next !== at) return next > at
  return skip !== null && (world.now === at ? world.eventCountNow : 0) >= skip
}

/**
 * Runs the simulation up to a time. `skip` limits how many events at that exact time run (`null` for all).
 */
export function advanceWorldTo(world: World, at: Micros, skip: number | null): void {
  while (!hasRunAllEventsBefore(world, { kind: 'time', at, skip }) && world.advance());
}
