import type { Micros } from '../base/ids.ts'
import type { World } from './world.ts'
import type { WorldState } from './world-state.ts'

/** A moment: behind so many events, or at a time with all its events over, or with just the first `skip` of them. */
export type RunPosition =
  | { readonly kind: 'events'; readonly events: number }
  | { readonly kind: 'time'; readonly at: Micros; readonly skip: number | null }

/** Whether a run has gone further than to a position. */
export function isPastPosition(
  { now, events, eventsNow }: Pick<WorldState, 'now' | 'events' | 'eventsNow'>,
  position: RunPosition,
): boolean {
  if (position.kind === 'events') return events > position.events
  const { at, skip } = position
  return now > at || (now === at && skip !== null && eventsNow > skip)
}

/** Whether a run that is not beyond a position has nothing more to do before it. */
export function hasReachedPosition(world: World, position: RunPosition): boolean {
  if (position.kind === 'events') return world.events >= position.events
  const next = world.nextAt()
  const { at, skip } = position
  if (next !== at) return next > at
  return skip !== null && (world.now === at ? world.eventsNow : 0) >= skip
}

/** Executes everything up to a position that a scenario's view can name. */
export function advanceWorldTo(world: World, at: Micros, skip: number | null): void {
  while (!hasReachedPosition(world, { kind: 'time', at, skip }) && world.advance());
}
