// Works out how much viewing time playback covers in one animation frame.

import { ALL_EVENTS, cursorAt } from '#analysis/story/cursor.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { TRANSITION_MS } from '../schedule/holds.ts'
import { measureHurriedAdvance } from '../schedule/quiet-stretches.ts'
import type { ViewingTime } from '../schedule/schedule.ts'
import { getStepping, type PlaybackContext, type PlayerState, type Stepping } from './player-state.ts'
import { getStartTime } from './show.ts'

/**
 * A step that is still playing after `hurriesAfterMs`, as amid endless retries, fast-forwards to its last transition.
 * It covers most of what is left in each `skipMs`, so even an hour adds only about two seconds.
 */
const LONG_STEP = { hurriesAfterMs: 2500, skipMs: 200 } as const
/** The stages that finish an event play at this share of a step's speed. Each caption then gets about a second. */
const FINISHING_SPEED = 0.5
/** The real time that a message would take to cross its link while the user points at it. */
const POINTED_CROSSING_MS = 10_000
/** The smallest share of a link from which a message's speed is estimated, to avoid dividing by zero. */
const MIN_LINK_SHARE = 0.01

/** Returns the viewing time that playback covers in `elapsedMs` of real time, starting at `from`. */
export function measureAdvance(
  state: PlayerState,
  from: ViewingTime,
  elapsedMs: number,
  context: PlaybackContext,
): number {
  const { intent, limit } = state
  const usualMs = elapsedMs * context.autoRate
  const measureStep = (speed: number) => measureStepOfBothRuns(state, from, usualMs * speed, context)
  if (intent.kind === 'finishing') return measureStep(FINISHING_SPEED)
  if (intent.kind === 'stepping')
    return Math.max(measureStep(intent.speed), measureLongStep(intent, from, usualMs))
  if (intent.kind === 'heading') {
    const speed = intent.plan?.speed ?? 1
    return getStepping(state, context) === null ? usualMs * speed : measureStep(speed)
  }
  if (!limit?.hurries) return Math.max(usualMs, measureSkip(state, from, usualMs))
  const endMs = from.schedule.viewingTimeOf(cursorAt(Math.min(limit.bookmark.at, limit.lookedUpTo)))
  return measureHurriedAdvance(from.schedule, { fromMs: from.viewingMs, endMs }, usualMs)
}

/** Returns how far to jump if playback reaches the part of a `Standstill` that it skips, and otherwise 0. */
function measureSkip(
  { standstill }: PlayerState,
  { schedule, viewingMs }: ViewingTime,
  usualMs: number,
): number {
  const isInStandstill =
    schedule.telling.rate === undefined && standstill?.at === schedule.positionAt(viewingMs).at
  if (!isInStandstill) return 0
  const { fromMs, toMs } = standstill.skipped
  return viewingMs + usualMs >= fromMs ? toMs - viewingMs : 0
}

/** Returns how far a step advances. It hurries through idle time and finished holds, but only if a compared run can too. */
function measureStepOfBothRuns(
  state: PlayerState,
  from: ViewingTime,
  usualMs: number,
  context: PlaybackContext,
): number {
  const showsHeartbeats = getStepping(state, context) === 'heartbeats'
  const times = [from, getFollowerTime(context) ?? from]
  return Math.min(
    ...times.map(({ schedule, viewingMs }) => {
      // A step that is only there to show heartbeats must not rush them.
      const isTraveling = schedule.positionAt(viewingMs).eventCount === ALL_EVENTS
      return showsHeartbeats && isTraveling ? usualMs : schedule.measureSteppingAdvance(viewingMs, usualMs)
    }),
  )
}

/** Returns how far to fast-forward a step that has taken too long, and otherwise 0. See `LONG_STEP`. */
function measureLongStep({ playedMs, destination }: Stepping, from: ViewingTime, usualMs: number): number {
  if (playedMs <= LONG_STEP.hurriesAfterMs) return 0
  const excessMs = from.schedule.viewingTimeOf(destination.cursor) - TRANSITION_MS - from.viewingMs
  return (excessMs * usualMs) / LONG_STEP.skipMs
}

/** Returns where the run that follows this one moves on from, or `null` if there is none. */
export function getFollowerTime({ compared }: PlaybackContext): ViewingTime | null {
  if (compared?.state.intent.kind !== 'following' || compared.state.shown === null) return null
  return getStartTime(compared.state, compared.state.shown, compared.context)
}

/** Returns the most simulated time (µs) that an advance may cover. It is unlimited unless the user points at a message. */
export function measureMaxMicros(
  advanceMs: number,
  { pointedMessage, compared, autoRate }: PlaybackContext,
): number {
  const pointed = pointedMessage ?? compared?.context.pointedMessage
  if (!pointed) return Infinity
  const shareOfCrossing = advanceMs / autoRate / POINTED_CROSSING_MS
  return shareOfCrossing * measureCrossingMicros(pointed)
}

/**
 * Returns how long a message would take to cross its whole link at its current speed. The speed changes when the
 * user delays the message, so it is measured only over the last leg of the trip: the part since the latest change.
 */
function measureCrossingMicros({ legStartsAt, legStartProgress, arrivesAt }: InFlightMessage): number {
  const legMicros = Math.max(1, arrivesAt - legStartsAt)
  const shareBeforeLeg = legStartProgress / MESSAGE_PROGRESS_AT_ARRIVAL
  return legMicros / Math.max(MIN_LINK_SHARE, 1 - shareBeforeLeg)
}
