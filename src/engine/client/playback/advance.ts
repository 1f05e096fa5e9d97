// What an animation frame does to a player. Playback moves on in viewing time, and the schedule says which cursor that
// is. If it has reached the limit or its destination, playback ends there. If the shown frame covers it, it is shown at
// once. Otherwise, it is shown when its frame has arrived.

import { type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import { micros, millis } from '#core/base/ids.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { isFrameAt } from '../schedule/frame-position.ts'
import type { ViewingTime } from '../schedule/schedule.ts'
import { arriveAt, createRequest, dropDestination, skipToDestination, stopHeading } from './commands.ts'
import { hasDecisionsLeft } from './jump.ts'
import type { PlaybackMoment } from './moment.ts'
import {
  canPlayPastEnd,
  isPlaying,
  type PlaybackContext,
  type PlayerState,
  type Target,
} from './player-state.ts'
import { resolve } from './resolve.ts'
import { getStartTime, showTime } from './show.ts'
import { getFollowerTime, measureAdvance, measureMaxMicros } from './speed.ts'

/** The outcome of an animation frame. */
interface Advance {
  readonly state: PlayerState
  /** Set if time has passed: how much viewing time, and up to which simulated time (µs). A follower does the same. */
  readonly passed?: { readonly viewingMs: number; readonly at: number }
}

/** The most real time that edits may hold up a constant speed, however fast the user clicks. */
const MAX_LAG_MS = 100
/** The most that one lookup simulates on the way to a limit, which may be days away. Playback waits for it. */
const LOOKUP_MICROS = millis(60_000)

/** Moves playback on by `elapsedMs` of real time. */
export function advance(state: PlayerState, elapsedMs: number, context: PlaybackContext): Advance {
  const { request } = state
  const keepsLag = isAtConstantSpeed(state, context)
  if (keepsLag && request?.purpose === 'edit')
    return { state: { ...state, lagMs: Math.min(MAX_LAG_MS, state.lagMs + elapsedMs) } }
  if (state.lagMs === 0) return advanceBy(state, elapsedMs, context)
  const advanced = advanceBy(state, keepsLag ? elapsedMs + state.lagMs : elapsedMs, context)
  // An edit cancels the request for a frame, so the lag lasts until that has been shown.
  const isMakingUp = keepsLag && advanced.state.request?.purpose === 'playback'
  return isMakingUp ? advanced : { ...advanced, state: { ...advanced.state, lagMs: 0 } }
}

/** See `Player.isLagging`. */
export const isLagging = (state: PlayerState, context: PlaybackContext): boolean =>
  state.lagMs === MAX_LAG_MS && isAtConstantSpeed(state, context)

const isAtConstantSpeed = ({ intent, shown }: PlayerState, { isFrozen }: PlaybackContext): boolean =>
  intent.kind === 'playing' && !isFrozen && shown?.schedule.telling.rate !== undefined

function advanceBy(state: PlayerState, elapsedMs: number, context: PlaybackContext): Advance {
  const { shown, intent } = state
  if (shown === null) return { state }
  if (intent.kind === 'finishing') return { state: finishEvent(state, shown, elapsedMs, context) }
  if (!canAdvance(state, context)) return { state }
  const unsimulated = findUnsimulatedTarget(state, shown, context)
  if (unsimulated !== null) return { state: { ...state, request: createRequest('lookup', unsimulated) } }
  if (hasEnded(shown, context)) return { state: stopAtEnd(state) }

  const from = getStartTime(state, shown, context)
  const viewingMs = measureAdvance(state, from, elapsedMs, context)
  // A constant speed stays constant, even while the user points at a message.
  const latestAt = from.schedule.telling.rate ? Infinity : findLatestTime(shown, viewingMs, context)
  const to = addViewingTime(from, viewingMs, latestAt)
  const next = moveTo(addPlayedTime(state, elapsedMs * context.autoRate), shown, from, to, context)
  const hasArrived = next.request?.purpose === 'arrival'
  return hasArrived ? { state: next } : { state: next, passed: { viewingMs, at: getCursor(to).at } }
}

/** Moves a follower on as far as its leader has just moved. */
export function keepUp(state: PlayerState, { passed }: Advance, context: PlaybackContext): PlayerState {
  const { shown } = state
  if (passed === undefined || shown === null || state.request !== null) return state
  const from = getStartTime(state, shown, context)
  const to = addViewingTime(from, passed.viewingMs, endOfMicrosecond(passed.at))
  return moveTo(state, shown, from, to, context)
}

/** Whether playback is on, and waits for no frame. Two compared runs wait for each other's, unless one has failed. */
function canAdvance(state: PlayerState, context: PlaybackContext): boolean {
  const { compared, isFrozen } = context
  const waitsForFollower = compared !== null && compared.state.request !== null && !compared.context.hasFailed
  const isLeading = state.intent.kind !== 'following'
  return isLeading && isPlaying(state, context) && !isFrozen && state.request === null && !waitsForFollower
}

/** Returns the place up to which the run must be simulated before playback can choose its speed, if any. */
function findUnsimulatedTarget(
  { intent, limit }: PlayerState,
  { now }: PlaybackMoment,
  { records }: PlaybackContext,
): Target | null {
  if (intent.kind === 'heading' && intent.plan === null) return intent.route.to
  if (intent.kind !== 'playing' || !limit?.hurries) return null
  if (limit.lookedUpTo >= Math.min(limit.bookmark.at, now + LOOKUP_MICROS / 2)) return null
  const reachedAt = Math.ceil(Math.max(now, records.simulatedTo))
  return { kind: 'time', at: micros(Math.min(limit.bookmark.at, reachedAt + LOOKUP_MICROS)) }
}

/** Whether the run has ended, and its last transition has been shown. */
const hasEnded = ({ frame, transition, position }: PlaybackMoment, context: PlaybackContext): boolean =>
  frame.end !== null && transition === 1 && position.stage === undefined && !canPlayPastEnd(context)

/** Pauses at the end of the run. A destination or a limit that lies beyond it counts as reached. */
function stopAtEnd(state: PlayerState): PlayerState {
  if (state.intent.kind !== 'playing') return skipToDestination(state)
  return state.limit === null
    ? { ...state, intent: { kind: 'paused' } }
    : arriveAt(state, state.limit.bookmark)
}

/** Adds to the time that a step has taken so far, so that a long one can begin to hurry. */
const addPlayedTime = (state: PlayerState, ms: number): PlayerState =>
  state.intent.kind === 'stepping'
    ? { ...state, intent: { ...state.intent, playedMs: state.intent.playedMs + ms } }
    : state

/** Returns the simulated time (µs) that an advance must not pass. Compared runs move at the pace of the slower one. */
function findLatestTime(shown: PlaybackMoment, advanceMs: number, context: PlaybackContext): number {
  const follower = context.compared?.context.hasFailed ? null : getFollowerTime(context)
  const followerAt = follower?.schedule.positionAt(follower.viewingMs + advanceMs).at ?? Infinity
  return Math.min(shown.now + measureMaxMicros(advanceMs, context), endOfMicrosecond(followerAt))
}

/** Compared runs stay within the same microsecond, so that both have run its events, whatever the rounding. */
const endOfMicrosecond = (at: number): number => Math.floor(at) + 0.99

/** Returns the time that comes `advanceMs` after another, but stops at the simulated time `latestAt` (µs). */
function addViewingTime(
  { schedule, viewingMs }: ViewingTime,
  advanceMs: number,
  latestAt: number,
): ViewingTime {
  const later = { schedule, viewingMs: viewingMs + advanceMs }
  if (getCursor(later).at <= latestAt) return later
  return { schedule, viewingMs: Math.max(viewingMs, schedule.viewingTimeOf(cursorAt(latestAt))) }
}

const getCursor = ({ schedule, viewingMs }: ViewingTime) => schedule.positionAt(viewingMs)

/** Shows a later time if the shown frame covers it, and otherwise asks for its frame. */
function moveTo(
  state: PlayerState,
  { wholeFrame: frame }: PlaybackMoment,
  from: ViewingTime,
  to: ViewingTime,
  context: PlaybackContext,
): PlayerState {
  const end = findReachedEnd(state, to, frame, context)
  if (end !== null) return arriveAt(state, end)
  const intent = hasReachedDestination(state, to, context) ? dropDestination(state.intent) : state.intent
  if (isFrameAt(frame, getCursor(to))) return { ...state, intent, shown: showTime(to, frame, context, state) }
  // While the next frame is being fetched, move on to the last microsecond of this one.
  const viewingMs = to.schedule.viewingTimeOf({ at: frame.nextEventAt - 1, eventCount: frame.eventCount })
  const isOnTheWay = from.viewingMs < viewingMs && viewingMs < to.viewingMs
  const shown = isOnTheWay ? showTime({ ...to, viewingMs }, frame, context, state) : state.shown
  return { ...state, intent, shown, request: createRequest('playback', to) }
}

/**
 * Returns the place at which playback ends, if it would reach that by a time: the limit, or else its destination.
 * @param frame The latest frame that the player has.
 */
export function findReachedEnd(
  state: PlayerState,
  time: ViewingTime,
  frame: Frame,
  context: PlaybackContext,
): Target | null {
  const { intent, limit } = state
  const mayBeAtLimit = limit !== null && getCursor(time).at >= limit.bookmark.at
  const isAtLimit = mayBeAtLimit && hasReached(time, resolve(limit.bookmark, frame, context).cursor)
  // If both are reached, ask for the destination. Should it lie beyond the limit, `receiveJump` shows the limit instead.
  if (hasReachedDestination(state, time, context)) {
    if (intent.kind === 'stepping') return intent.destination
    // A click that waits needs time to pass, so playback goes on past a lesson's step.
    if (intent.kind === 'heading' && !intent.route.playsOn && !context.isClickWaiting) return intent.route.to
  }
  return isAtLimit ? limit.bookmark : null
}

function hasReachedDestination(
  { intent }: PlayerState,
  time: ViewingTime,
  context: PlaybackContext,
): boolean {
  if (intent.kind === 'heading')
    return intent.plan !== null && hasReached(time, intent.plan.destination.cursor)
  if (intent.kind !== 'stepping') return false
  const { cursor } = intent.destination
  return hasReached(time, cursor) && !isFollowerAnimating(cursor.at, context)
}

/** Whether a time lies at or beyond a cursor, with the transition into that finished. */
function hasReached(time: ViewingTime, cursor: Cursor): boolean {
  const position = getCursor(time)
  const order = compareCursors(position, cursor)
  return order > 0 || (order === 0 && position.transition === 1)
}

/** Whether a follower has a beat at a simulated time (µs) that it has not shown in full yet. */
function isFollowerAnimating(at: number, context: PlaybackContext): boolean {
  const follower = getFollowerTime(context)
  const beat = follower?.schedule.findBeat(cursorAt(at))
  return follower !== null && beat?.position.at === at && !hasReached(follower, beat.position)
}

/**
 * Plays the remaining stages of the shown event, such as a deletion, before the user's edit is shown. That takes no new
 * frame, since the shown one has the whole event.
 */
function finishEvent(
  state: PlayerState,
  shown: PlaybackMoment,
  elapsedMs: number,
  context: PlaybackContext,
): PlayerState {
  const from = getStartTime(state, shown, context)
  const to = addViewingTime(from, measureAdvance(state, from, elapsedMs, context), Infinity)
  const { eventCount, stage } = getCursor(to)
  const leavesEvent = eventCount !== shown.frame.eventCount
  // The shown stage gets its full time. The edit does not wait for later ones whose results stay visible, such as sending.
  const leavesStage = stage !== shown.position.stage
  const leavesLastDecision = leavesStage && !hasDecisionsLeft(shown, to.schedule)
  // `Player` holds the edit's request back while the intent is `finishing`, and fetches it once that ends.
  if (leavesEvent || leavesLastDecision || !context.canDelayEdit()) return stopHeading(state)
  return { ...state, shown: showTime(to, shown.wholeFrame, context, state) }
}
