// What a frame from the worker does to a player.
//
// Most targets can only be placed with the records around them, and those come with a frame. So a request asks for a
// guess. If the records then put the target elsewhere, it asks again, and otherwise the frame is shown.

import type { Cursor } from '#analysis/story/cursor.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { beforeEventsAt, type RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { isFrameAt, isFramePast, toSeekPosition } from '../schedule/frame-position.ts'
import type { PlaybackSchedule, ViewingTime } from '../schedule/schedule.ts'
import { findReachedEnd } from './advance.ts'
import { arriveAt, createRequest, playTo } from './commands.ts'
import { receiveJump } from './jump.ts'
import type { PlaybackMoment } from './moment.ts'
import { findPlaybackStop } from './playback-stop.ts'
import {
  type Destination,
  type FrameRequest,
  type Heading,
  hasStage,
  isDestination,
  isJump,
  isViewingTime,
  type PlaybackContext,
  type PlayerState,
  type Target,
} from './player-state.ts'
import { resolve } from './resolve.ts'
import { getStartTime, showDestination, showTime } from './show.ts'

/** Takes in the frame that the worker has sent for a request. The frame's records must be in the cache already. */
export function receive(
  state: PlayerState,
  frame: Frame,
  answered: FrameRequest,
  context: PlaybackContext,
): PlayerState {
  const { request } = state
  if (request === null || frame.epoch !== context.epoch) return state
  if (request.target !== answered.target) return receiveSuperseded(state, frame, answered, context)
  if (!isComplete(frame)) return receiveProgress(state, frame, request, context)
  if (request.purpose === 'lookup') return receiveLookup({ ...state, request: null }, frame, context)
  const place = findPlace(request.target, frame, context)
  const cursor = getCursor(place)
  // A frame that has stopped at a breakpoint may lie before the target.
  const isWrongFrame = frame.breakpoint ? isFramePast(frame, cursor) : !isFrameAt(frame, cursor)
  if (isWrongFrame) return { ...state, request: { ...request, position: toSeekPosition(cursor) } }
  if (request.purpose === 'playback' && isViewingTime(place))
    return receivePlayback({ ...state, request: null, lagMs: 0 }, frame, place, context)
  return receiveJump(state, request, place, frame, context)
}

/** Whether a frame has reached the requested position, and all the records around it have come. */
const isComplete = ({ isSeekDone, recordDelta }: Frame): boolean => isSeekDone && !recordDelta.unfinished

/** Returns where a target is, by the latest records. */
function findPlace(target: Target, frame: Frame, context: PlaybackContext): Destination | ViewingTime {
  if (isDestination(target)) return target
  if (!isViewingTime(target)) return resolve(target, frame, context)
  // A long run keeps only some of its records, so the schedule may have been rebuilt since the request.
  const schedule = context.getSchedule(target.schedule.telling)
  return { schedule, viewingMs: schedule.convert(target) }
}

const getCursor = (place: Destination | ViewingTime): Cursor =>
  isDestination(place) ? place.cursor : place.schedule.positionAt(place.viewingMs)

/**
 * Ignores the answer to an older request, except while the user drags the seek bar. Every frame then answers an older
 * seek, so the picture would not move until the drag ends.
 */
function receiveSuperseded(
  state: PlayerState,
  frame: Frame,
  answered: FrameRequest,
  context: PlaybackContext,
): PlayerState {
  const isScrubbing = [answered, state.request].every(
    (request) => isJump(request) && allowsPreview(request.target),
  )
  return isScrubbing ? showPreview(state, frame, context) : state
}

/** A long seek takes several responses. The request stays, and the user sees how far it has got. */
function receiveProgress(
  state: PlayerState,
  frame: Frame,
  request: FrameRequest,
  context: PlaybackContext,
): PlayerState {
  if (!isJump(request) || state.intent.kind === 'following') return state
  const { time, eventCount } = frame
  const next = frame.isSeekDone
    ? state
    : { ...state, request: { ...request, progress: { time, eventCount } } }
  // The position of a viewing time is only a guess, so the frame could lie beyond it.
  const isBeforeTarget = allowsPreview(request.target) && !isViewingTime(request.target)
  return isBeforeTarget && request.purpose !== 'arrival' ? showPreview(next, frame, context) : next
}

/** Whether frames on the way to a target may be shown. Near a stage or a rest, a whole event could give away what follows. */
const allowsPreview = (target: Target): boolean => !isDestination(target) && !hasStage(target)

/** Shows a frame at its own time until the right one arrives. */
function showPreview(state: PlayerState, frame: Frame, context: PlaybackContext): PlayerState {
  if (wouldFlicker(state, frame, context)) return state
  const position = { at: frame.time, skip: frame.time === frame.lastEventAt ? frame.eventCountAtTime : 0 }
  return { ...state, shown: showDestination(resolve(position, frame, context), frame, context) }
}

/** Whether showing a frame as a preview would make the picture jump back, or the caption blink. */
function wouldFlicker({ shown }: PlayerState, frame: Frame, { records, epoch }: PlaybackContext): boolean {
  // The worker resumes a seek from a saved state, which can lie well before what is shown.
  if (!frame.isSeekDone) return shown?.frame.epoch !== epoch || frame.eventCount < shown.frame.eventCount
  // A caption also depends on the events just after its frame. If only their records are missing, the frame will come
  // again in a moment, with its caption. If its own are missing too, that can take long, so the picture goes first.
  const hasOwnRecords = records.endEvent >= frame.eventCount
  return hasOwnRecords && records.lacksFactsUpTo(frame.eventCount)
}

/** Goes on once the run has been simulated up to the end of a route, or else toward the limit. */
function receiveLookup(state: PlayerState, frame: Frame, context: PlaybackContext): PlayerState {
  const { intent, limit, shown } = state
  if (intent.kind === 'heading' && shown !== null) return planRoute(state, intent, shown, frame, context)
  return { ...state, limit: limit && { ...limit, lookedUpTo: frame.end === null ? frame.time : Infinity } }
}

/** Chooses the speed at which a route takes at most its `maxMs`. If that would be too fast, playback skips the beginning. */
function planRoute(
  state: PlayerState,
  intent: Heading,
  shown: PlaybackMoment,
  frame: Frame,
  context: PlaybackContext,
): PlayerState {
  const { to, maxMs = Infinity, maxSpeedup = Infinity } = intent.route
  const destination = resolve(to, frame, context)
  const atSpeed = (speed: number): Heading => ({
    ...intent,
    plan: { destination, speed: Math.max(1, speed) },
  })
  const { schedule, viewingMs } = getStartTime({ ...state, intent: atSpeed(1) }, shown, context)
  const endMs = schedule.viewingTimeOf(destination.cursor)
  const earliestMs = endMs - maxMs * maxSpeedup
  if (viewingMs >= earliestMs) return { ...state, intent: atSpeed((endMs - viewingMs) / maxMs) }
  // Skip ahead, but leave at least half of `maxMs` to play.
  const start = findLateStart(schedule, earliestMs, endMs - maxMs / 2, context)
  const speed = (endMs - start.viewingMs) / maxMs
  return { ...state, intent: atSpeed(speed), request: createRequest('skip', start.target) }
}

/** Returns where to start playing between two viewing times: just before the first intervention there, if any. */
function findLateStart(
  schedule: PlaybackSchedule,
  earliestMs: number,
  latestMs: number,
  { script }: PlaybackContext,
): { target: Bookmark | RunPosition; viewingMs: number } {
  const earliest = schedule.positionAt(earliestMs)
  const latest = schedule.positionAt(latestMs)
  const at = script.find((item) => item.at > earliest.at && item.at <= latest.at)?.at
  if (at === undefined) return { target: toSeekPosition(earliest), viewingMs: earliestMs }
  return { target: beforeEventsAt(at), viewingMs: schedule.viewingTimeOf({ at, eventCount: 0 }) }
}

/** Moves on to a frame, unless playback has to stop on the way there. */
function receivePlayback(
  state: PlayerState,
  frame: Frame,
  time: ViewingTime,
  context: PlaybackContext,
): PlayerState {
  // The picture must not change while the user drags something in it, unless a compared run has already moved on.
  if (context.isFrozen && context.compared === null) return state
  const stop = findPlaybackStop(frame, {
    fromEventCount: state.shown?.frame.eventCount ?? 0,
    isInTransition: time.schedule.positionAt(time.viewingMs).transition < 1,
    stopsAtViolations: stopsAtFindings(state),
  })
  const end = findReachedEnd(state, time, frame, context)
  if (stop?.kind === 'atEvent') {
    const request = createRequest('arrival', { kind: 'events', eventCount: stop.eventCount })
    // Only this frame knows of its breakpoint, so try it before fetching another.
    return receive({ ...state, intent: { kind: 'paused' }, request }, frame, request, context)
  }
  if (end !== null) return arriveAt(state, end)
  const next = { ...state, shown: showTime(time, frame, context, state) }
  // After a violation, play only until its animation has finished.
  return stop === null ? next : playTo(next, { to: { kind: 'events', eventCount: frame.eventCount } })
}

/** Whether playback pauses at breakpoints and safety violations. */
export const stopsAtFindings = ({ intent, limit }: PlayerState): boolean =>
  intent.kind === 'playing' && !limit?.hurries
