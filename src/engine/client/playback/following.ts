// Two compared runs share only the simulated time, since their event counts are unrelated. This file converts places
// between them. While they play, `keepUp` moves the follower along.

import type { Micros } from '#core/base/ids.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { afterEventsAt, type RunPosition, toStoredPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { getFramePosition } from '../schedule/frame-position.ts'
import { createRequest } from './commands.ts'
import { isJump, type PlaybackContext, type Target } from './player-state.ts'

/**
 * Returns the position in a follower that matches its leader's, or `null` if the leader has none yet. During a long
 * seek, that is the seek's target, because an edit made meanwhile applies at the follower's position.
 * @param script The follower's script.
 */
export function findFollowerPosition(
  { compared }: PlaybackContext,
  script: readonly ScriptItem[],
): Bookmark | null {
  if (compared === null) return null
  const { request, shown } = compared.state
  const sought =
    isJump(request) && request.position.kind === 'time' ? toStoredPosition(request.position) : null
  const position = sought ?? (shown && getFramePosition(shown.wholeFrame, shown.now))
  if (position?.skip == null) return position
  // Each extra intervention at this exact time adds one event to the follower.
  const count = (items: readonly ScriptItem[]) => items.filter(({ at }) => at === position.at).length
  return {
    at: position.at,
    skip: position.skip + Math.max(0, count(script) - count(compared.context.script)),
  }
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
