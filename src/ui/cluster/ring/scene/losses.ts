import { countLeadingMatches } from '#core/base/count-while.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Point } from '../../scene/geometry.ts'
import { distanceBetween } from '../../scene/geometry.ts'
import {
  fractionOnTrack,
  getTrack,
  type MessagePath,
  pointOnPath,
  slicePath,
} from '../layout/message-paths.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { findWallCrossing, type Wall } from '../layout/wall.ts'
import { fadeOut, MARK_DURATION_MS } from './recent-facts.ts'

/** A cross where a message was lost. */
export interface SceneLoss {
  readonly record: MessageRecord
  readonly at: Point
  /** The way that the message had come. */
  readonly trail: MessagePath
  readonly opacity: number
}

/** How many of the latest messages are searched for losses. */
const MAX_SEARCHED_MESSAGES = 400
const MAX_LOSSES = 12

/**
 * Marks the latest lost message of each link. A routine heartbeat leaves no mark at a cut link or a crashed server,
 * where all of them end. The marks at a cut go when it is healed, and those at a server when it restarts, or they would still seem to lose messages.
 */
export function listLosses(moment: PlaybackMoment, layout: RingLayout, wall: Wall | null): SceneLoss[] {
  const { frame, messages, facts, now } = moment
  const end = countLeadingMatches(messages, ({ event }) => event < frame.eventCount)
  const losses: SceneLoss[] = []
  let fadedUpTo = -1
  for (let i = end - 1; i >= Math.max(0, end - MAX_SEARCHED_MESSAGES) && losses.length < MAX_LOSSES; i--) {
    const record = messages[i] as MessageRecord
    const { from, to, endsAt, serial } = record
    if (!record.lost || endsAt > now || endsAt < fadedUpTo || record.unseen !== undefined) continue
    const progress = record.place / 1e6
    const isAtCut = Math.abs(progress - 0.5) < 0.001
    if (record.routine && (isAtCut || progress === 1)) continue
    if (isAtCut && !frame.cuts.some(([a, b]) => a === from && b === to)) continue
    if (progress === 1 && frame.servers[to - 1]?.state === 'up') continue
    if (losses.some((loss) => loss.record.from === from && loss.record.to === to)) continue
    // A loss may have no fact of its own, so it is dated by the last fact up to its time.
    const count = countLeadingMatches(facts, ({ at }) => at <= endsAt)
    const before = facts[Math.min(moment.factCount, count) - 1]
    const event = before?.at === endsAt ? before.event : Math.max(record.event, before?.event ?? 0) + 1
    const opacity = fadeOut(moment.ageOf({ event, at: endsAt }), MARK_DURATION_MS.loss)
    if (opacity === 0) fadedUpTo = endsAt
    if (opacity === 0 || frame.inFlightMessages.some((flight) => flight.serial === serial)) continue
    const em = layout.fontSize
    const track = getTrack(layout, { from, to, crowned: [] }, { width: em, height: em })
    // The cross stays on the sender's side of the wall or bar that marks a cut.
    const setback = isAtCut ? em / distanceBetween(track.path.start, track.path.end) : 0
    const fraction =
      ((isAtCut ? findWallCrossing(wall, track.path) : null) ?? fractionOnTrack(track, progress)) - setback
    const trail = slicePath(track.path, track.first, fraction)
    losses.push({ record, at: pointOnPath(track.path, fraction), trail, opacity })
  }
  return losses
}
