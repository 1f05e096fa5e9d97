// What each command does to a player. These set the intent or ask for a frame, and leave what is shown as it is. The few
// commands that need no other frame, and so take effect at once, are in `show.ts`.

import { cursorAt } from '#analysis/story/cursor.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { type RunPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { toSeekPosition } from '../schedule/frame-position.ts'
import {
  type Destination,
  type FrameRequest,
  getRoute,
  type Intent,
  isBookmark,
  isDestination,
  isJump,
  isViewingTime,
  type PlaybackContext,
  type PlayerState,
  type Route,
  type Target,
} from './player-state.ts'
import { toBookmark } from './resolve.ts'
import { getShownTime } from './show.ts'

/** The least real time in which stepping plays a round of heartbeats. Auto speed rushes through them. */
const MIN_HEARTBEAT_ROUND_MS = 2500

/** Starts playback, or goes on to wherever it was heading when it was paused. */
export function play(state: PlayerState): PlayerState {
  const { intent } = state
  if (intent.kind === 'finishing') return { ...state, intent: { ...intent, next: { kind: 'playing' } } }
  return intent.kind === 'paused' ? { ...state, intent: intent.interrupted ?? { kind: 'playing' } } : state
}

/** Pauses at what is shown. A jump that is under way still happens. */
export function pause(state: PlayerState, { compared }: PlaybackContext): PlayerState {
  const { intent, request } = state
  if (intent.kind === 'paused') return state
  // A compared run has already moved on to the requested time, so this one must get there too.
  const keepsRequest = (compared !== null && request?.purpose === 'playback') || isJump(request)
  return {
    ...state,
    intent: intent.kind === 'heading' ? { kind: 'paused', interrupted: intent } : { kind: 'paused' },
    request: keepsRequest ? request : null,
  }
}

/** Jumps to a target. Playback goes on from there if it was playing, but forgets where it was heading. */
export const seek = (state: PlayerState, target: Target): PlayerState => ({
  ...state,
  intent: dropDestination(state.intent),
  request: createRequest('seek', target),
})

/** Like `seek`, in a scenario that has just been opened or edited. That lifts the limit. */
export const load = (
  state: PlayerState,
  target: Bookmark | RunPosition,
  purpose: 'load' | 'edit',
): PlayerState => ({
  ...seek(state, target),
  limit: null,
  request: createRequest(purpose, target),
})

/** Gives up a long seek, and stays at what is shown. If that is from before an edit, it shows how far the seek has got. */
export function cancelSeek(state: PlayerState, context: PlaybackContext): PlayerState {
  const { shown, request } = state
  if (!isJump(request)) return state
  if (shown?.frame.epoch === context.epoch) return seek(state, toBookmark(shown, context))
  return seek(state, { kind: 'events', eventCount: request.progress?.eventCount ?? 0 })
}

/** Plays to a rest, as › does. The run must have been simulated that far. */
export function stepTo(state: PlayerState, destination: Destination, context: PlaybackContext): PlayerState {
  if (state.shown === null) return state
  const { schedule, viewingMs } = getShownTime(state.shown, context.getSchedule(destination.telling))
  const durationMs = schedule.viewingTimeOf(cursorAt(destination.cursor.at)) - viewingMs
  const speed = destination.rest === 'heartbeats' ? Math.min(1, durationMs / MIN_HEARTBEAT_ROUND_MS) : 1
  return startHeading(state, { kind: 'stepping', destination, speed, playedMs: 0 })
}

/** Plays along a route. */
export const playTo = (state: PlayerState, route: Route): PlayerState =>
  startHeading(state, { kind: 'heading', route, plan: null })

/** Heads somewhere new. A jump that is under way still happens first, but no longer pauses playback. */
function startHeading(state: PlayerState, intent: Intent): PlayerState {
  const { request } = state
  if (request?.purpose === 'arrival') return { ...state, intent, request: { ...request, purpose: 'skip' } }
  return { ...state, intent, request: isJump(request) ? request : null }
}

/** Goes straight to where playback is heading, even if it has been paused. A route that plays on is dropped instead. */
export function skipToDestination(state: PlayerState): PlayerState {
  const { intent, request } = state
  const route = getRoute(state)
  if (request?.purpose === 'arrival') return state
  if (intent.kind === 'stepping') return arriveAt(state, intent.destination)
  if (route === undefined) return state
  return route.playsOn ? stopHeading(state) : arriveAt(state, route.to)
}

/** Asks for the place at which playback ends. It pauses when that is shown. */
export const arriveAt = (state: PlayerState, target: Target): PlayerState => ({
  ...state,
  request: createRequest('arrival', target),
})

/** Sets the limit, or lifts it with `null`. See `Limit`. */
export const setLimit = (state: PlayerState, bookmark: Bookmark | null, hurries = false): PlayerState => ({
  ...state,
  limit: bookmark && { bookmark, hurries, lookedUpTo: -Infinity },
})

/** Makes a player keep up with a compared run from now on. */
export const follow = (state: PlayerState): PlayerState => ({ ...state, intent: { kind: 'following' } })

/** Forgets where playback was heading, as `dropDestination` describes. */
export const stopHeading = (state: PlayerState): PlayerState => ({
  ...state,
  intent: dropDestination(state.intent),
})

/** Returns an intent without its destination. A route turns into ordinary playing, and a step into a pause. */
export function dropDestination(intent: Intent): Intent {
  if (intent.kind === 'finishing') return intent.next
  if (intent.kind === 'heading') return { kind: 'playing' }
  return intent.kind === 'stepping' || intent.kind === 'paused' ? { kind: 'paused' } : intent
}

/** Returns the first request for a target. */
export function createRequest(purpose: FrameRequest['purpose'], target: Target): FrameRequest {
  return { purpose, target, position: guessPosition(target) }
}

function guessPosition(target: Target): RunPosition {
  if (isViewingTime(target)) return toSeekPosition(target.schedule.positionAt(target.viewingMs))
  if (isDestination(target)) return toSeekPosition(target.cursor)
  return isBookmark(target) ? toRunPosition(target) : target
}
