// What a player shows and does when the frame of a jump arrives: after a seek, an edit, or the end of a step.

import { compareCursors } from '#analysis/story/cursor.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackSchedule, ViewingTime } from '../schedule/schedule.ts'
import { getSteppingTelling } from '../schedule/telling.ts'
import { isActionDuringPlayback, showAction } from './action.ts'
import { arriveAt } from './commands.ts'
import type { PlaybackMoment } from './moment.ts'
import { findArrivingMessage } from './partial-frame.ts'
import {
  type Destination,
  type FrameRequest,
  hasStage,
  isViewingTime,
  type PlaybackContext,
  type PlayerState,
} from './player-state.ts'
import { isAtUsersAppend, resolve } from './resolve.ts'
import { showDestination, showTime } from './show.ts'

/** Takes in the frame of a jump. `place` is where the request's target has turned out to be. */
export function receiveJump(
  state: PlayerState,
  request: FrameRequest,
  place: Destination | ViewingTime,
  frame: Frame,
  context: PlaybackContext,
): PlayerState {
  if (request.purpose === 'edit' && hasStagesLeft(state, frame, context))
    return startFinishing(state, request)
  if (isActionDuringPlayback(state, request, frame, context)) return showAction(state, frame, context)
  const shown = isViewingTime(place)
    ? showTime(place, frame, context)
    : showLanding(state, request, place, frame, context)
  return finishJump(state, request, shown, context)
}

/** Shows the moment that a jump has reached, pauses if playback has arrived, and enforces the limit. */
function finishJump(
  state: PlayerState,
  { purpose, target }: FrameRequest,
  shown: PlaybackMoment,
  context: PlaybackContext,
): PlayerState {
  const { limit, intent } = state
  const landed = { ...state, shown, request: null, standstill: null, lagMs: 0 }
  const paused = { ...landed, intent: { kind: 'paused' } } as const
  // The user may have pressed Play since playback arrived.
  const beforeLimit = purpose === 'arrival' && intent.kind !== 'playing' ? paused : landed
  if (limit === null) return beforeLimit
  if (target === limit.bookmark) return { ...paused, limit: null }

  const order = compareCursors(shown.position, resolve(limit.bookmark, shown.wholeFrame, context).cursor)
  if (order < 0) return beforeLimit
  // Only the user's own seek may pass the limit. After any other jump, the user sees the limit, with its own caption.
  if (purpose !== 'seek') return arriveAt(state, limit.bookmark)
  return { ...(order > 0 ? landed : paused), limit: null }
}

/** Whether an edit has added an action just after the event that is shown in part, and more is to be told of that. */
function hasStagesLeft({ shown }: PlayerState, frame: Frame, context: PlaybackContext): boolean {
  if (shown?.position.stage === undefined || !context.canDelayEdit()) return false
  const isJustAfter = frame.lastEventAt === shown.now && frame.eventCount > shown.frame.eventCount
  return (
    isJustAfter &&
    !isBeforeShownEvent(shown, context) &&
    hasDecisionsLeft(shown, context.getSchedule(shown.schedule.telling))
  )
}

/** Whether an action has taken the place of the shown event in the script, because its message had yet to arrive. */
const isBeforeShownEvent = ({ now, frame }: PlaybackMoment, { script }: PlaybackContext): boolean =>
  script.some(
    ({ at, skip, act }) => at === now && skip === frame.eventCountAtTime - 1 && act.kind !== 'Deliver',
  )

/** The stages whose results can be seen afterward, in flight or in the log, so that no action need wait for them. */
const LASTING_STAGES: readonly (Stage | undefined)[] = ['send', 'copy', 'apply']

/** Whether the rest of the shown event has a stage that must be told before an action is shown, such as a deletion. */
export function hasDecisionsLeft(
  { position, wholeFrame }: PlaybackMoment,
  schedule: PlaybackSchedule,
): boolean {
  const endOfEvent = { ...position, stage: undefined }
  const beatsLeft = schedule.beats.slice(
    schedule.countBeatsUpTo(position),
    schedule.countBeatsUpTo(endOfEvent),
  )
  // A receiver that has taken the request's term must also be seen to store its entries, which are still drawn on their way.
  const isHalfDelivered = position.stage === 'request' && findArrivingMessage(wholeFrame, 'request') === null
  return beatsLeft.some(({ stage }) => isHalfDelivered || !LASTING_STAGES.includes(stage))
}

/** Lets the shown event finish first. The edit's frame is then fetched again, as a `load`, so that it is put off only once. */
const startFinishing = (state: PlayerState, request: FrameRequest): PlayerState => ({
  ...state,
  intent: { kind: 'finishing', next: { kind: state.intent.kind === 'playing' ? 'playing' : 'paused' } },
  request: { ...request, purpose: 'load' },
})

/** Returns the moment that a jump to a destination lands on. */
function showLanding(
  state: PlayerState,
  { purpose, target }: FrameRequest,
  destination: Destination,
  frame: Frame,
  context: PlaybackContext,
): PlaybackMoment {
  const { kind } = state.intent
  if (kind === 'following') return showDestination(withLeadersTelling(destination, context), frame, context)
  const { cursor } = destination
  const isPlainEdit = (purpose === 'load' || purpose === 'edit') && !hasStage(target)
  const isPausedByUser = kind === 'paused' && !context.isPacedByLesson(cursor.at)
  if (isPlainEdit && isPausedByUser && isAtUsersAppend(frame, cursor.at)) {
    // A user who sends a command while paused sees it appended but not yet sent, and so can act in between.
    const telling = getSteppingTelling(context.selectedServer)
    return showDestination({ cursor: { ...cursor, stage: 'append' }, telling, rest: 'beat' }, frame, context)
  }
  return showDestination(destination, frame, context)
}

/** Gives a follower's destination the telling and the rest of its leader, so that their captions are of the same kind. */
function withLeadersTelling(destination: Destination, { compared }: PlaybackContext): Destination {
  const leader = compared?.state.shown
  return leader ? { ...destination, telling: leader.schedule.telling, rest: leader.rest } : destination
}
