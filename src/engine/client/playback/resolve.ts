// Converts between bookmarks, which are stored, and the cursors that playback works with.

import { dequal } from 'dequal'
import { ALL_EVENTS, type Cursor, compareCursors, cursorAt } from '#analysis/story/cursor.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { Stage } from '#core/scenario/stages.ts'
import { type RunPosition, type StoredPosition, toStoredPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { getFramePosition } from '../schedule/frame-position.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import { findStageRest, getRestStage, isNamedBy } from '../schedule/stage-rests.ts'
import {
  AUTO_TELLING,
  getSteppingTelling,
  type Telling,
  type TimedBeat,
  WHOLE_EVENTS,
} from '../schedule/telling.ts'
import type { PlaybackMoment } from './moment.ts'
import { clampToEnd, type Destination, isBookmark, type PlaybackContext } from './player-state.ts'

/**
 * Returns what a bookmark, or a plain position, shows. A stage that does not occur there is ignored.
 * @param frame A frame at the bookmark's time. With any other, the cursor is only good for comparing with that frame's.
 */
export function resolve(place: Bookmark | RunPosition, frame: Frame, context: PlaybackContext): Destination {
  const atStage = isBookmark(place) ? resolveStage(place, frame, context) : null
  if (atStage !== null) return atStage
  const cursor = locate(place, frame, context)
  // Between events, the caption is the one that Auto speed would have there. At an event, it is that event's own.
  const showsEvents = cursor.at === frame.lastEventAt || context.isPacedByLesson(cursor.at)
  return { cursor, telling: showsEvents ? WHOLE_EVENTS : AUTO_TELLING, rest: null }
}

/** Like `resolve`, but returns `null` unless the bookmark has a stage that occurs there. */
export function resolveStage(bookmark: Bookmark, frame: Frame, context: PlaybackContext): Destination | null {
  const { stage, telling: stored } = bookmark
  if (stage === undefined || stage === 'whole') return null
  const position = locate(bookmark, frame, context)
  if (stored?.level === 'main' && stored.untoldCount !== undefined)
    return resolveKeptCaption(position, stage, stored.untoldCount, context)
  for (const telling of listTellings(bookmark, frame, context)) {
    const schedule = context.getSchedule(telling)
    const cursor = findStageRest(schedule, position, stage)
    if (cursor !== null && telling.level === 'main') return resolveAutoStage(cursor, position, schedule)
    if (cursor !== null) return { cursor, telling, rest: toRestKind(stage) }
    // The bookmark may have been made after the stage's rest. See `nameCaptionBetweenRests`.
    if (stored?.selected !== telling.selected) continue
    const toldBeats = schedule.beats.slice(0, schedule.countBeatsUpTo(position))
    const lastBeat = toldBeats.findLast((beat) => isNamedBy(beat, stage))
    const hasLeftOutBeats = (stored.untoldCount ?? 0) > 0
    if (lastBeat !== undefined && (hasLeftOutBeats || !isReplacedByPlaying(lastBeat, position, context)))
      return { cursor: position, telling, rest: null, lastBeat }
  }
  return null
}

/** Shows a position with the caption that Auto speed had `untoldCount` beats earlier, if that is of the given stage. */
function resolveKeptCaption(
  position: Cursor,
  stage: Stage,
  untoldCount: number,
  context: PlaybackContext,
): Destination | null {
  const schedule = context.getSchedule(AUTO_TELLING)
  const lastBeat = schedule.beats[schedule.countBeatsUpTo(position) - 1 - untoldCount]
  const occurs = lastBeat !== undefined && isNamedBy(lastBeat, stage)
  return occurs ? { cursor: position, telling: AUTO_TELLING, rest: null, lastBeat } : null
}

/** Whether a user who plays on from a beat's rest sees another caption of Auto speed before reaching a position. */
function isReplacedByPlaying({ rest }: TimedBeat, position: Cursor, context: PlaybackContext): boolean {
  const latest = context.getSchedule(AUTO_TELLING).findBeat(position)
  return latest !== null && compareCursors(latest.position, rest) > 0
}

/**
 * Returns the destination of a stage of Auto speed, whose rest is at `cursor`. If the user has sent three commands at once,
 * only the first has a beat, so the bookmark's own `position` is kept to show all three under that caption.
 */
function resolveAutoStage(cursor: Cursor, position: Cursor, schedule: PlaybackSchedule): Destination {
  const { telling } = schedule
  const lastBeat = schedule.findBeat(cursor)
  return lastBeat?.topic === 'request'
    ? { cursor: position, telling, rest: null, lastBeat }
    : { cursor, telling, rest: null }
}

const toRestKind = (stage: Stage) => (stage === 'stuck' || stage === 'heartbeats' ? stage : 'beat')

/**
 * Lists the tellings to look for a stage in, best first. Stepping tells some stages only of the server that it follows, so
 * each server is tried. A stage of Auto speed is also looked for in stepping, since an old link can name one that Auto
 * speed now leaves out.
 */
function listTellings({ telling }: Bookmark, { servers }: Frame, context: PlaybackContext): Telling[] {
  if (telling?.level === 'main') return [AUTO_TELLING, getSteppingTelling(null)]
  const preferred = telling === undefined ? context.selectedServer : telling.selected
  return [...new Set([preferred, null, ...servers.map(({ id }) => id)])].map(getSteppingTelling)
}

/** Returns the cursor of a position, with its last event complete. `frame` is as in `resolve`. */
function locate(place: Bookmark | RunPosition, frame: Frame, context: PlaybackContext): Cursor {
  if (isBookmark(place)) return locateTime(place, frame, context)
  if (place.kind === 'time') return locateTime(toStoredPosition(place), frame, context)
  return { at: frame.lastEventAt, eventCount: place.eventCount }
}

/**
 * A stored position counts only the events at its own time, and a cursor counts all. If 40 events come before 5 ms and
 * three happen then, `{ at: 5 ms, skip: 2 }` has the event count 42. Only a frame around that time knows the 40.
 */
function locateTime({ at, skip }: StoredPosition, frame: Frame, context: PlaybackContext): Cursor {
  const { lastEventAt, eventCount, eventCountAtTime, end } = frame
  if (end !== null && at > end.at) return { at: clampToEnd(at, frame, context), eventCount }
  const nextEventAt = end === null ? frame.nextEventAt : Infinity
  if (at < lastEventAt || at > nextEventAt) return cursorAt(at)
  const countBefore = lastEventAt === at ? eventCount - eventCountAtTime : eventCount
  // If more events are due at that time, the frame does not know how many.
  const maxCount = nextEventAt === at ? ALL_EVENTS : eventCount
  return { at, eventCount: Math.min(countBefore + (skip ?? ALL_EVENTS), maxCount) }
}

/** Returns the bookmark that shows a moment's position and caption again, with the same server selected. */
export function toBookmark(moment: PlaybackMoment, context: PlaybackContext): Bookmark {
  const { wholeFrame, now, schedule } = moment
  const position = getFramePosition(wholeFrame, now)
  const stage = findStageAt(moment, context)
  if (stage === undefined) return { ...position, ...nameCaptionBetweenRests(moment, context) }
  const isDefault =
    schedule.telling.level === 'detail' && schedule.telling.selected === context.selectedServer
  return isDefault ? { ...position, stage } : { ...position, stage, telling: toStored(schedule.telling) }
}

/** Returns what a bookmark must add to its position if the caption there is not the one that it would open on. */
function nameCaptionBetweenRests(
  moment: PlaybackMoment,
  context: PlaybackContext,
): Pick<Bookmark, 'stage' | 'telling'> {
  const { beat, phase, rest, schedule } = moment
  const untoldCount = countUntoldBeats(moment, context)
  if (beat !== null && untoldCount !== null)
    return { stage: getRestStage(beat), telling: { ...toStored(beat.telling), untoldCount } }
  // A caption outlasts its rest if the user has played on from a step, or has paused during one.
  const hasStepped = [beat, schedule].some((told) => told?.telling.level === 'detail')
  const isOnScreen = phase === 'new' || phase === 'stuck'
  if (hasStepped && isOnScreen && rest === null && beat?.telling.unit === 'stage')
    return { stage: phase === 'stuck' ? phase : getRestStage(beat), telling: toStored(beat.telling) }
  // Without a stage, a command that has been sent would open as only appended.
  return isAtUsersAppend(moment.wholeFrame, moment.now)
    ? { stage: 'whole', telling: toStored(AUTO_TELLING) }
    : {}
}

/**
 * Returns how many beats of Auto speed have passed since the caption on screen. It is `null` unless that caption is
 * still shown for one of these reasons, which a plain position would not reproduce:
 * - Later beats were left out, because a click was waiting.
 * - None were, but time passed faster during that wait.
 * - The last event has no beat, such as a command that joins others.
 */
function countUntoldBeats(
  { beat, phase, position, schedule, frame }: PlaybackMoment,
  context: PlaybackContext,
): number | null {
  if (beat?.telling.unit !== 'stage' || phase !== 'new' || !isAuto(schedule.telling)) return null
  const auto = context.getSchedule(AUTO_TELLING)
  const count = auto.countBeatsUpTo(position) - auto.countBeatsUpTo(beat.position)
  const hasWaited = schedule.telling.outlined !== undefined
  const isAtEvent = position.at === frame.lastEventAt && position.stage === undefined
  const isKept = isAuto(beat.telling) ? count > 0 || hasWaited || isAtEvent : count > 0 && hasWaited
  return isKept ? count : null
}

const isAuto = ({ level, unit }: Telling): boolean => level === 'main' && unit === 'stage'

const toStored = ({ level, selected }: Telling): NonNullable<Bookmark['telling']> => ({
  level: level === 'detail' ? level : 'main',
  selected: selected as ServerId | null,
})

/** Returns the stage whose rest a moment is at in its own schedule, if any. */
function findStageAt(
  { position, frame, schedule, rest, beatsInView: [beat] }: PlaybackMoment,
  { compared }: PlaybackContext,
): Stage | undefined {
  const { unit, level } = schedule.telling
  // Compared runs show whole events, but a rest still has its beat's caption, and not that of its last event.
  if (unit === 'event' && (compared === null || rest === null)) return undefined
  if (rest === 'stuck' || rest === 'heartbeats') return rest
  // Between two events, a bookmark without a stage shows the beats of Auto speed anyway.
  if (level === 'main' && position.at !== frame.lastEventAt) return undefined
  const isOfThisTelling =
    beat?.telling.unit === unit && dequal(toStored(beat.telling), toStored(schedule.telling))
  if (!isOfThisTelling) return undefined
  const stage = getRestStage(beat)
  const cursor = findStageRest(schedule, position, stage)
  if (cursor === null) return undefined
  const mayHaveJoinedCommands = level === 'main' && beat.topic === 'request'
  return mayHaveJoinedCommands || compareCursors(cursor, position) === 0 ? stage : undefined
}

/** Whether the user has just given a leader a command. A paused run then loads with the entry appended, but not sent. */
export const isAtUsersAppend = ({ lastEvent, lastEventAt }: Frame, now: number): boolean =>
  now === lastEventAt &&
  lastEvent?.trigger?.kind === 'Act' &&
  lastEvent.facts.some(({ kind }) => kind === 'CommandAppended')
