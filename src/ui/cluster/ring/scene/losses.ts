// Marks where a message was lost on the ring (the diagram of the cluster): a cross at that point, and a trail
// from the sender. A mark fades after a few seconds of playback.

import { countLeadingMatches } from '#core/base/count-while.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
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
import { fadeOut, MARK_DURATION_MS } from './recent-facts.ts'

/** A cross where a message was lost. */
export interface SceneLoss {
  readonly record: MessageRecord
  readonly at: Point
  /** The path that the message had traveled. */
  readonly trail: MessagePath
  readonly opacity: number
}

/** How many of the latest messages are searched for losses. */
const MAX_SEARCHED_MESSAGES = 400
const MAX_LOSSES = 12

/** Marks the latest lost message in each direction of each link. The message that was sent last comes first. */
export function listLosses(moment: PlaybackMoment, layout: RingLayout): SceneLoss[] {
  const lost = listLostMessages(moment).filter(
    (record) => deservesMark(record, moment.frame) && !isUnsent(record, moment),
  )
  return chooseLatestPerLink(lost, moment).map((loss) => placeLoss(loss, layout))
}

/** Lists the recent messages that have been lost by now, the last one sent first. */
function listLostMessages({ frame, messages, now }: PlaybackMoment): MessageRecord[] {
  const sentCount = countLeadingMatches(messages, ({ event }) => event < frame.eventCount)
  // Several events can share a time, so a loss that is due may not have happened yet.
  const isStillInFlight = ({ endsAt, serial }: MessageRecord) =>
    endsAt >= frame.at && frame.inFlightMessages.some((flight) => flight.serial === serial)
  return messages
    .slice(Math.max(0, sentCount - MAX_SEARCHED_MESSAGES), sentCount)
    .filter((record) => record.lost !== null && record.endsAt <= now && !isStillInFlight(record))
    .reverse()
}

/**
 * Whether a lost message should look as if it had never been sent, and so gets no mark. This applies only to
 * a message that was lost at the instant of its sending, in two cases: playback has stopped partway through
 * the event that sends it, or it carries entries and its sender crashed at that same instant.
 */
function isUnsent(
  { event, from, sentAt, endsAt, entries }: MessageRecord,
  { position, statusChanges }: PlaybackMoment,
): boolean {
  if (endsAt > sentAt) return false
  const isInsideSendingEvent = position.stage !== undefined && event + 1 === position.eventCount
  if (isInsideSendingEvent) return true
  return (
    entries !== undefined &&
    statusChanges.some(({ server, state, at }) => server === from && state === 'down' && at === sentAt)
  )
}

/**
 * Whether a loss is marked. At a cut link or a crashed server, a heartbeat or its reply (`routine`) leaves no
 * mark, because all of them are lost there. Any other message is marked only until the link heals or the
 * server restarts, since a mark that stayed would suggest that messages are still being lost.
 */
function deservesMark({ lost, routine, from, to }: MessageRecord, { cuts, servers }: Frame): boolean {
  switch (lost) {
    case 'Cut':
      return !routine && cuts.some(([cutFrom, cutTo]) => cutFrom === from && cutTo === to)
    case 'ServerDown':
    case 'ServerCrashed':
      return !routine && servers[to - 1]?.state !== 'up'
    default:
      return true
  }
}

type ShownLoss = Pick<SceneLoss, 'record' | 'opacity'>

/** Keeps one loss for each direction of a link: the first in `lost` whose mark has not faded. */
function chooseLatestPerLink(lost: readonly MessageRecord[], moment: PlaybackMoment): ShownLoss[] {
  const shown: ShownLoss[] = []
  // Once one mark has faded, so have those of all earlier losses, whose ages then need not be computed.
  let latestFadedAt: number | null = null
  for (const record of lost) {
    if (latestFadedAt !== null && record.endsAt < latestFadedAt) continue
    if (shown.some((loss) => isSameLink(loss.record, record))) continue
    const opacity = fadeOut(getLossAgeMs(record, moment), MARK_DURATION_MS.loss)
    if (opacity > 0) shown.push({ record, opacity })
    else latestFadedAt = record.endsAt
    if (shown.length === MAX_LOSSES) break
  }
  return shown
}

const isSameLink = (a: MessageRecord, b: MessageRecord): boolean => a.from === b.from && a.to === b.to

/**
 * Returns how long ago playback reached a loss. An age is looked up by event, and the record does not say in
 * which event the message was lost. That event is estimated from the last *fact* (the simulator's record of
 * something that happened) up to the time of the loss.
 */
function getLossAgeMs({ event: sentIn, endsAt }: MessageRecord, moment: PlaybackMoment): number {
  const factsUpToLoss = countLeadingMatches(moment.facts, ({ at }) => at <= endsAt)
  const lastFact = moment.facts[Math.min(moment.factCount, factsUpToLoss) - 1]
  if (lastFact?.at === endsAt) return moment.ageOf({ event: lastFact.event, at: endsAt })
  const lastEventBeforeLoss = Math.max(sentIn, lastFact?.event ?? 0)
  return moment.ageOf({ event: lastEventBeforeLoss + 1, at: endsAt })
}

function placeLoss({ record, opacity }: ShownLoss, layout: RingLayout): SceneLoss {
  const em = layout.fontSize
  const track = getTrack(layout, { from: record.from, to: record.to, crowned: [] }, { width: em, height: em })
  const { path } = track
  const progressWhenLost = record.place / MESSAGE_PROGRESS_AT_ARRIVAL
  const reached = fractionOnTrack(track, progressWhenLost)
  // At a cut, the cross stays one em short of the wall or bar that marks the cut, on the sender's side.
  const setback = em / distanceBetween(path.start, path.end)
  const fraction = record.lost === 'Cut' ? track.cutAt - setback : reached
  return { record, at: pointOnPath(path, fraction), trail: slicePath(path, track.first, fraction), opacity }
}
