// Builds the moment to put on screen, either after a jump or as playback moves on.

import { type Cursor, compareCursors } from '#analysis/story/cursor.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackSchedule, ViewingTime } from '../schedule/schedule.ts'
import {
  AUTO_TELLING,
  getConstantTelling,
  getSteppingTelling,
  type Telling,
  WHOLE_EVENTS,
} from '../schedule/telling.ts'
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
  // If this telling does not stop at the cursor's stage, the user sees the whole event.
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
  // The clock must not run backward, although converting a time to viewing time and back can round it down.
  const at = Math.max(schedule.positionAt(viewingMs).at, from?.shown?.now ?? 0)
  const now = clampToEnd(at, frame, context)
  const source = { frame, now, viewingMs, records: context.records, schedule }
  if (from === undefined) return createPlaybackMoment(source)
  const stepping = getStepping(from, context)
  // When the user switches to or from a constant speed, the caption changes at once to the one that the new speed has
  // here. The old one is not kept, because a constant speed tells fewer beats and gives them no time to be read.
  const isSameRate = from.shown?.schedule.telling.rate === schedule.telling.rate
  const previous = isSameRate && from.shown !== null ? from.shown : undefined
  return createPlaybackMoment({ ...source, stepping, previous })
}

/**
 * Shows the moment of another run that has the same history, or nothing if that run shows nothing.
 * @param frame A copy of that moment's frame.
 */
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
 * Finishes the running animation when the user pauses, so that no entry is left half deleted, for example. Later stages of
 * the event stay hidden. After a constant speed, the user sees what Auto speed shows at the same place.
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

/** Swaps in a copy of the shown frame with other log entries, as after scrolling the logs. Any other frame is ignored. */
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

/** Returns the telling in which playback moves on. The schedule's README has a table of them. */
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
  const isPlayingFreely = intent.kind === 'playing' && limit === null && compared === null
  if (constantRate !== null && isPlayingFreely) return getConstantTelling(constantRate)
  const isReplay = intent.kind === 'heading' && intent.route.level === 'detail'
  return isReplay ? getSteppingTelling(context.selectedServer) : chooseAutoTelling(shown, context)
}

/**
 * Returns the telling of Auto speed. If the user sends a command during an election, the click waits for a leader, and
 * only the outline is told meanwhile, unless the user has chosen a slower or faster speed. The telling marks where the wait
 * begins and ends, so that the captions on screen at those places keep their reading time.
 */
function chooseAutoTelling({ schedule, position, beat }: PlaybackMoment, context: PlaybackContext): Telling {
  const { outlined } = schedule.telling
  if (context.isClickWaiting && context.autoRate === 1)
    return { ...AUTO_TELLING, outlined: { after: outlined?.after ?? position } }
  if (outlined === undefined || beat === null) return AUTO_TELLING
  // The wait is over, and ends here if its end is not marked yet. Its telling stays until its last caption is replaced.
  const { after, until = position } = outlined
  const hasLaterCaption = compareCursors(beat.position, until) > 0
  const hasGoneBack = compareCursors(position, until) < 0
  return hasLaterCaption || hasGoneBack ? AUTO_TELLING : { ...AUTO_TELLING, outlined: { after, until } }
}
