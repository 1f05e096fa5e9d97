// Two compared runs share only the simulated time, since their event counts are unrelated. This file converts places
// between them. While they play, `keepUp` moves the follower along, and either may wait between the events of one
// instant. Wherever they stop, both show all of that instant's events.

import { cursorAt } from '#analysis/story/cursor.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import {
  afterEventsAt,
  type RunPosition,
  type StoredPosition,
  toStoredPosition,
} from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { getFramePosition } from '../schedule/frame-position.ts'
import { createRequest } from './commands.ts'
import { isJump, type PlaybackContext, type PlayerState, type Target } from './player-state.ts'

/** Whether a player is paused, and waits for no frame. */
export const isPausedAndSettled = ({ intent, request }: PlayerState): boolean =>
  intent.kind === 'paused' && request === null

/** Asks for the events of the shown instant that have yet to be shown, except at the very start of the run. */
export function completeInstant(state: PlayerState): PlayerState {
  const { shown } = state
  if (shown === null) return state
  const { wholeFrame, schedule, rest } = shown
  const at = Math.floor(shown.now)
  const isAtStart = at === 0 && wholeFrame.eventCount === 0
  if (isAtStart || wholeFrame.nextEventAt > at) return state
  return {
    ...state,
    request: createRequest('seek', { cursor: cursorAt(at), telling: schedule.telling, rest }),
  }
}

/**
 * Returns the position in a follower that matches its leader's, or `null` if the leader has none yet. During a long
 * seek, that is the seek's target, because an edit made meanwhile applies at the follower's position.
 * @param script The follower's script, if that has just been opened or edited.
 */
export function findFollowerPosition(
  { compared }: PlaybackContext,
  script: readonly ScriptItem[] = [],
): Bookmark | null {
  if (compared === null) return null
  const position = findSharedPosition(compared.state)
  if (position?.skip == null) return position
  // A comparison can open inside an instant. Each extra intervention at this exact time adds one event to the follower.
  const countAtTime = (items: readonly ScriptItem[]) => items.filter(({ at }) => at === position.at).length
  const extraEventCount = Math.max(0, countAtTime(script) - countAtTime(compared.context.script))
  return { at: position.at, skip: position.skip + extraEventCount }
}

/** Returns where a leader is or is jumping to. After an instant's last event, that is after all of the follower's too. */
function findSharedPosition({ request, shown }: PlayerState): StoredPosition | null {
  if (isJump(request) && request.position.kind === 'time') return toStoredPosition(request.position)
  if (shown === null) return null
  const { wholeFrame, now } = shown
  const position = getFramePosition(wholeFrame, now)
  return wholeFrame.nextEventAt > position.at ? afterEventsAt(position.at) : position
}

/** Returns the position in the leader that matches a target in its follower. `context` is the follower's. */
export function findLeaderPosition(target: Target, { records }: PlaybackContext): Bookmark | RunPosition {
  const { position } = createRequest('seek', target)
  if (position.kind === 'time') return position
  // The time of an event count is not known exactly. The latest record before it comes closest.
  const message = records.messages.findLast(({ event }) => event < position.eventCount)
  const fact = records.facts.findLast(({ event }) => event < position.eventCount)
  return afterEventsAt(Math.max(message?.sentAt ?? 0, fact?.at ?? 0) as Micros)
}
