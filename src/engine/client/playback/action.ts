// Shows an action that the user takes during playback, such as a crash. It appears at once, even during another beat's
// hold. Actions in quick succession share their holds, so that simulated time moves on however often the user clicks.

import type { Frame } from '../../protocol/protocol.ts'
import { HOLD_MS } from '../schedule/holds.ts'
import type { PlaybackMoment } from './moment.ts'
import {
  type FrameRequest,
  isPlaying,
  type PlaybackContext,
  type PlayerState,
  type Standstill,
} from './player-state.ts'
import { getStartTime, showTime } from './show.ts'

/** The viewing time that further actions may add to a `Standstill`. It is about the reading time of one of them. */
const ALLOWANCE_MS = 2800

/** Whether a frame is that of an edit which has added an action at the shown time, while playback goes on. */
export function isActionDuringPlayback(
  state: PlayerState,
  { purpose }: FrameRequest,
  frame: Frame,
  context: PlaybackContext,
): state is PlayerState & { readonly shown: PlaybackMoment } {
  const { shown } = state
  const hasScenarioChanged = purpose === 'edit' || purpose === 'load'
  if (shown === null || !hasScenarioChanged || !isPlaying(state, context)) return false
  const isAtShownTime =
    frame.lastEventAt === Math.floor(shown.now) && frame.lastEvent?.trigger?.kind === 'Act'
  return isAtShownTime && frame.interventionCount > shown.frame.interventionCount
}

/** Shows an action, given its frame. One that has a beat is animated like any other event. */
export function showAction(
  state: PlayerState & { readonly shown: PlaybackMoment },
  frame: Frame,
  context: PlaybackContext,
): PlayerState {
  const { shown } = state
  const { schedule } = getStartTime(state, shown, context)
  const { lastEventAt: at, eventCount } = frame
  const standstill = findOngoingStandstill(state, at)
  const remainingMs = measureRemainingMs(shown, standstill)
  const startMs = schedule.viewingTimeOfEvent({ event: eventCount - 1, at })
  const endMs = schedule.viewingTimeOfLeaving({ at, eventCount })
  const hasHold = schedule.positionAt(startMs).transition !== 1
  if (!hasHold) {
    // Without a beat, the caption stays, and time stands still for as long as it would have anyway.
    const time = { schedule, viewingMs: Math.max(startMs, endMs - remainingMs) }
    return { ...state, shown: showTime(time, frame, context, state), request: null }
  }
  const addedMs = standstill === null ? 0 : Math.max(0, endMs - startMs - remainingMs)
  const allowanceMs = standstill?.allowanceMs ?? ALLOWANCE_MS
  const excessMs = Math.max(0, addedMs - allowanceMs)
  return {
    ...state,
    shown: showTime({ schedule, viewingMs: startMs }, frame, context),
    request: null,
    standstill: {
      at,
      allowanceMs: Math.max(0, allowanceMs - addedMs),
      skipped: { fromMs: endMs - excessMs, toMs: endMs },
    },
  }
}

/** Returns the standstill that an action at a time (µs) belongs to, or `null` if it begins a new one. */
function findOngoingStandstill({ standstill, shown }: PlayerState, at: number): Standstill | null {
  if (standstill === null || shown === null) return null
  const hasJustEnded = shown.viewingMs < standstill.skipped.toMs + HOLD_MS
  return standstill.at === at || hasJustEnded ? standstill : null
}

/** Returns how much longer playback would have stayed at the shown position. */
function measureRemainingMs(
  { schedule, position, viewingMs }: PlaybackMoment,
  standstill: Standstill | null,
): number {
  const isInStandstill = standstill !== null && viewingMs < standstill.skipped.toMs
  const leavesAtMs = isInStandstill ? standstill.skipped.fromMs : schedule.viewingTimeOfLeaving(position)
  return Math.max(0, leavesAtMs - viewingMs)
}
