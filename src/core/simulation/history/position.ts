// The two ways to name a position. Code seeks to a `RunPosition`, while links, files and saved work contain a
// `StoredPosition`. Playback can also stop inside an event, which takes a `Cursor` or a `Bookmark`.

import type { Micros } from '../../base/ids.ts'
import type { WorldState } from '../cluster/world-state.ts'
import type { World } from '../world.ts'

/** A position between two events of a run, given as the number of events that have run or as a time. */
export type RunPosition =
  | { readonly kind: 'events'; readonly eventCount: number }
  | {
      readonly kind: 'time'
      readonly at: Micros
      /** Several events can share a time. This limits how many of those at `at` have run. */
      readonly eventCountAtTime?: number | undefined
    }

/**
 * A position as links, files and saved work store it. Unlike an event count, a time survives an edit of the script.
 * Create one with `beforeEventsAt`, `afterEventsAt` or `getWorldPosition`.
 */
export interface StoredPosition {
  readonly at: Micros
  /** How many of the events at exactly `at` have run, or `null` for all of them. The file format fixes this name. */
  readonly skip: number | null
}

/**
 * A stored position whose `skip` is a number. An intervention needs such a position, which fixes its order among the
 * events of the same microsecond.
 */
export interface ExactPosition extends StoredPosition {
  readonly skip: number
}

/** Returns the position at a time, before any of the events at that time has run. */
export const beforeEventsAt = (at: Micros): ExactPosition => ({ at, skip: 0 })

/** Returns the position at a time, after all of the events at that time have run. */
export const afterEventsAt = (at: Micros): StoredPosition => ({ at, skip: null })

/**
 * Returns the position that a simulation has reached.
 * @param at The current time, if time has passed since the simulation's last event. Defaults to the time of that event.
 */
export function getWorldPosition(
  world: Pick<WorldState, 'now' | 'eventCountAtTime'>,
  at: Micros = world.now,
): ExactPosition {
  return at === world.now ? { at, skip: world.eventCountAtTime } : beforeEventsAt(at)
}

/** Converts a stored position, such as a scenario's view or a lesson's step, into one to seek to. */
export const toRunPosition = ({ at, skip }: StoredPosition): RunPosition =>
  skip === null ? { kind: 'time', at } : { kind: 'time', at, eventCountAtTime: skip }

/** The inverse of `toRunPosition`. */
export const toStoredPosition = ({
  at,
  eventCountAtTime,
}: RunPosition & { kind: 'time' }): StoredPosition => ({
  at,
  skip: eventCountAtTime ?? null,
})

/** Whether the world has already executed an event that comes after `position`. */
export function hasRunAnyEventAfter(
  world: Pick<WorldState, 'now' | 'eventCount' | 'eventCountAtTime'>,
  position: RunPosition,
): boolean {
  if (position.kind === 'events') return world.eventCount > position.eventCount
  const { at, eventCountAtTime } = position
  return (
    world.now > at ||
    (world.now === at && eventCountAtTime !== undefined && world.eventCountAtTime > eventCountAtTime)
  )
}

/** Whether the world has executed every event before `position`. */
export function hasRunAllEventsBefore(world: World, position: RunPosition): boolean {
  if (position.kind === 'events') return world.eventCount >= position.eventCount
  const nextEventAt = world.nextAt()
  const { at, eventCountAtTime } = position
  if (nextEventAt !== at) return nextEventAt > at
  // The next event is at exactly `at`. Without a limit, all such events come before the position.
  if (eventCountAtTime === undefined) return false
  const alreadyRunAtTime = world.now === at ? world.eventCountAtTime : 0
  return alreadyRunAtTime >= eventCountAtTime
}

/** Runs the simulation up to a time. `eventCountAtTime` limits how many of the events at exactly that time run. */
export function advanceWorldTo(world: World, at: Micros, eventCountAtTime?: number): void {
  const target: RunPosition = { kind: 'time', at, eventCountAtTime }
  while (!hasRunAllEventsBefore(world, target)) if (!world.advance()) return
}
