// What a player shows and does when the frame of a jump arrives: after a seek, an edit, or the end of a step.

import { compareCursors } from '#analysis/story/cursor.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { getSteppingTelling, type PlaybackSchedule, type ViewingTime } from '../schedule/schedule.ts'
import { isActionDuringPlayback, showAction } from './action.ts'
import { arriveAt } from './commands.ts'
import type { PlaybackMoment } from './moment.ts'
import { findArrivingMessage } from './partial-frame.ts'
import {
  type Destination,
  type FrameRequest,
  hasStage,
  isViewingTime,
  type Limit,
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
  const { limit, intent } = state
  const landed = { ...state, shown, request: null, standstill: null }
  const paused = { ...landed, intent: { kind: 'paused' } } as const
  if (limit === null || compareWithLimit(shown, request, limit, context) < 0) {
    // The user may have pressed Play since playback arrived.
    return request.purpose === 'arrival' && intent.kind !== 'playing' ? paused : landed
  }
  if (request.target === limit.bookmark) return { ...paused, limit: null }
  // Playback's own jump has gone too far, so its frame is not shown. The limit is, with its own caption.
  if (request.purpose !== 'seek') return arriveAt(state, limit.bookmark)
  const isPastLimit = compareWithLimit(shown, request, limit, context) > 0
  return { ...(isPastLimit ? landed : paused), limit: null }
}

/** Returns a negative number if a jump has landed before the limit, 0 if it is there, and else a positive one. */
function compareWithLimit(
  { position, wholeFrame }: PlaybackMoment,
  { target }: FrameRequest,
  { bookmark }: Limit,
  context: PlaybackContext,
): number {
  return target === bookmark ? 0 : compareCursors(position, resolve(bookmark, wholeFrame, context).cursor)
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
  const left = schedule.beats.slice(schedule.countBeatsUpTo(position), schedule.countBeatsUpTo(endOfEvent))
  // A receiver that has taken the request's term must also be seen to store its entries, which are still drawn on their way.
  const isHalfDelivered = position.stage === 'request' && findArrivingMessage(wholeFrame, 'request') === null
  return left.some(({ stage }) => isHalfDelivered || !LASTING_STAGES.includes(stage))
}

/** Puts off an edit's frame. It is fetched again when the event has finished, as a `load`, which is not put off. */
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
  // A changed scenario can open earlier in its last event than it asked for, unless it names a stage.
  const mayOpenEarlier = (purpose === 'load' || purpose === 'edit') && !hasStage(target)
  const earlier = mayOpenEarlier ? showUsersAppend(state, destination, frame, context) : null
  const told = state.intent.kind === 'following' ? asLeaderTells(destination, context) : destination
  return earlier ?? showDestination(told, frame, context)
}

/** A user who sends a command while paused sees it appended but not sent, and can act in between. Else it is `null`. */
function showUsersAppend(
  { intent }: PlayerState,
  { cursor }: Destination,
  frame: Frame,
  context: PlaybackContext,
): PlaybackMoment | null {
  const isPausedByUser = intent.kind === 'paused' && !context.isPacedByLesson(cursor.at)
  if (!isPausedByUser || !isAtUsersAppend(frame, cursor.at)) return null
  const telling = getSteppingTelling(context.selectedServer)
  return showDestination({ cursor: { ...cursor, stage: 'append' }, telling, rest: 'beat' }, frame, context)
}

/** A follower shows a place as its leader shows the same time. */
function asLeaderTells(destination: Destination, { compared }: PlaybackContext): Destination {
  const leader = compared?.state.shown
  return leader ? { ...destination, telling: leader.schedule.telling, rest: leader.rest } : destination
}
