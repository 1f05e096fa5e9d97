// Builds the moment to put on screen, either after a jump or as playback moves on.

import { type Cursor, compareCursors } from '#analysis/story/cursor.ts'
import type { Frame } from '../../protocol/protocol.ts'
import {
  AUTO_TELLING,
  getConstantTelling,
  getSteppingTelling,
  type PlaybackSchedule,
  type Telling,
  type ViewingTime,
  WHOLE_EVENTS,
} from '../schedule/schedule.ts'
import { createPlaybackMoment, type PlaybackMoment } from './moment.ts'
import { getFrameAfterStage } from './partial-frame.ts'
import {
  clampToEnd,
  type Destination,
  getStepping,
  type PlaybackContext,
  type PlayerState,
} from './player-state.ts'

/** Returns the moment at a destination, whose frame is given. It does not depend on what was shown before. */
export function showDestination(
  { cursor, telling, rest, lastBeat }: Destination,
  frame: Frame,
  context: PlaybackContext,
): PlaybackMoment {
  const schedule = context.getSchedule(telling)
  const now = clampToEnd(cursor.at, frame, context)
  const wholeEvent: Cursor = { at: now, eventCount: frame.eventCount }
  const stageMs = schedule.viewingTimeOf({ ...wholeEvent, stage: cursor.stage })
  const stopsAtStage = schedule.positionAt(stageMs).stage === cursor.stage
  const viewingMs = stopsAtStage ? stageMs : schedule.viewingTimeOf(wholeEvent)
  const source = { frame, now, viewingMs, records: context.records, schedule, lastBeat }
  return createPlaybackMoment({ ...source, stepping: rest, isAtRest: true })
}

/**
 * Returns the moment at a viewing time, whose frame is given.
 * @param from The state that playback moves on from, whose caption then stays until a later beat begins.
 */
export function showTime(
  { schedule, viewingMs }: ViewingTime,
  frame: Frame,
  context: PlaybackContext,
  from?: PlayerState,
): PlaybackMoment {
  // Converting a time to viewing time and back can round it down.
  const at = Math.max(schedule.positionAt(viewingMs).at, from?.shown?.now ?? 0)
  const now = clampToEnd(at, frame, context)
  const source = { frame, now, viewingMs, records: context.records, schedule }
  if (from === undefined) return createPlaybackMoment(source)
  const stepping = getStepping(from, context)
  // A constant speed keeps no caption of another speed, and leaves none behind.
  const previous = from.shown?.schedule.telling.rate === schedule.telling.rate ? from.shown : null
  return createPlaybackMoment({ ...source, stepping, previous: previous ?? undefined })
}

/** Shows a moment of another run, which has the same history, or nothing. `frame` is a copy of that moment's frame. */
export function showCopy(
  state: PlayerState,
  moment: PlaybackMoment | null,
  frame: Frame,
  context: PlaybackContext,
): PlayerState {
  if (moment === null) return showNothing(state)
  const destination = { cursor: moment.position, telling: moment.schedule.telling, rest: moment.rest }
  return { ...state, shown: showDestination(destination, { ...frame, epoch: context.epoch }, context) }
}

/** Shows nothing until the next frame arrives. */
export const showNothing = (state: PlayerState): PlayerState => ({ ...state, shown: null })

/** Shows all of the last event, with its animation finished. */
export function finishTransition(state: PlayerState, context: PlaybackContext): PlayerState {
  const { shown } = state
  if (shown?.frame.epoch !== context.epoch) return state
  const { position, schedule, rest, wholeFrame } = shown
  const destination = { cursor: { ...position, stage: undefined }, telling: schedule.telling, rest }
  return { ...state, shown: showDestination(destination, wholeFrame, context) }
}

/**
 * Shows what a pause leaves on screen. That is the stage that is under way with its animation finished, but not the rest of
 * its event. After a constant speed, it is what Auto speed shows at the same place.
 */
export function showPause(state: PlayerState, context: PlaybackContext): PlayerState {
  const { shown } = state
  if (shown?.frame.epoch !== context.epoch) return state
  const { schedule, viewingMs, transition, wholeFrame } = shown
  if (schedule.telling.rate !== undefined)
    return { ...state, shown: showTime(getStartTime(state, shown, context), wholeFrame, context) }
  if (transition === 1) return state
  const time = { schedule, viewingMs: Math.max(viewingMs, schedule.viewingTimeOf(shown.position)) }
  return { ...state, shown: showTime(time, wholeFrame, context, state) }
}

/** Draws what is shown from a new copy of its frame, which has other log entries. Any other frame changes nothing. */
export function replaceFrame(state: PlayerState, wholeFrame: Frame): PlayerState {
  const { shown } = state
  const isCopy = shown?.frame.epoch === wholeFrame.epoch && shown.frame.eventCount === wholeFrame.eventCount
  if (!isCopy || !wholeFrame.isSeekDone) return state
  return {
    ...state,
    shown: { ...shown, wholeFrame, frame: getFrameAfterStage(wholeFrame, shown.position.stage) },
  }
}

/** Returns where playback moves on from: the shown time, in the schedule that suits the intent. */
export function getStartTime(
  state: PlayerState,
  shown: PlaybackMoment,
  context: PlaybackContext,
): ViewingTime {
  return getShownTime(shown, context.getSchedule(chooseTelling(state, shown, context)))
}

/** Returns the time at which a schedule shows a moment. */
export const getShownTime = (shown: PlaybackMoment, schedule: PlaybackSchedule): ViewingTime => ({
  schedule,
  viewingMs: schedule.convert(shown, shown.position),
})

function chooseTelling(
  { intent, limit }: PlayerState,
  shown: PlaybackMoment,
  context: PlaybackContext,
): Telling {
  const { compared } = context
  if (intent.kind === 'following' && compared !== null)
    return chooseTelling(compared.state, shown, compared.context)
  if (intent.kind === 'stepping') return intent.destination.telling
  if (intent.kind === 'finishing') return shown.schedule.telling
  if (intent.kind === 'heading' && intent.plan?.destination.rest) return intent.plan.destination.telling
  if (context.isPacedByLesson(shown.now)) return WHOLE_EVENTS
  const { constantRate } = context
  if (constantRate !== null && intent.kind === 'playing' && limit === null && compared === null)
    return getConstantTelling(constantRate)
  const isReplay = intent.kind === 'heading' && intent.route.level === 'detail'
  return isReplay ? getSteppingTelling(context.selectedServer) : chooseAutoTelling(shown, context)
}

/**
 * While a click waits, Auto speed tells only the outline. That is a part of one schedule, and not a switch to another,
 * so the captions at both of its ends keep their reading time.
 */
function chooseAutoTelling({ schedule, position, beat }: PlaybackMoment, context: PlaybackContext): Telling {
  const { outlined } = schedule.telling
  const { after = position, until = position } = outlined ?? {}
  if (context.isClickWaiting && context.autoRate === 1) return { ...AUTO_TELLING, outlined: { after } }
  const isLastCaptionShown =
    outlined && beat && compareCursors(beat.position, until) <= 0 && compareCursors(until, position) <= 0
  return isLastCaptionShown ? { ...AUTO_TELLING, outlined: { after, until } } : AUTO_TELLING
}
