import { listResends } from '#analysis/story/resends.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import { isStageCurrent, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { Point } from '../../common/geometry.ts'
import { distanceBetween } from '../../common/geometry.ts'
import {
  fractionOnTrack,
  getTrack,
  type MessagePath,
  pointOnPath,
  slicePath,
} from '../layout/message-paths.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { fadeOut, MARK_DURATION_MS } from './recent-facts.ts'

/** A cross where a message was lost, with a trail from the sender. It fades after a few seconds of playback. */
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
  const lossReason = listLostMessages(moment).filter(
    (record) => deservesMark(record, moment.frame) && !isUnsent(record, moment),
  )
  const named = listNamedLosses(moment)
  const shown = named.length > 0 ? named : chooseLatestPerLink(lossReason, moment)
  return shown.map((loss) => placeLoss(loss, layout))
}

/** Lists the losses that the caption of a `resend` stage names. They are marked however old they are. */
function listNamedLosses({ stages: [stage], messages }: PlaybackMoment): ShownLoss[] {
  if (stage?.kind !== 'resend' || !isStageCurrent(stage)) return []
  return listResends(stage.event, messages).map(({ loss }) => ({ record: loss, opacity: 1 }))
}

/** Lists the recent messages that have been lost by now, the last one sent first. */
function listLostMessages({ frame, messages, now }: PlaybackMoment): MessageRecord[] {
  // `now` is the playback clock, and `frame.lastEventAt` is the time of the cluster state that is drawn. Several events
  // can share a time, so a loss that is due by the clock may not have happened in that state yet.
  const isStillInFlight = ({ endsAt, serial }: MessageRecord) =>
    endsAt >= frame.lastEventAt && frame.inFlightMessages.some((flight) => flight.serial === serial)
  return messages
    .slice(-MAX_SEARCHED_MESSAGES)
    .filter((record) => record.lossReason !== null && record.endsAt <= now && !isStillInFlight(record))
    .reverse()
}

/**
 * Whether a lost message should look as if it had never been sent, and so gets no cross. That can apply only to
 * a message that was lost at the instant of its sending, and then in two cases:
 * - Playback is partway through showing the event that sends it.
 * - It has entries, and was dropped. That is how a script crashes a leader between appending and sending.
 */
function isUnsent(
  { event, sentAt, endsAt, entries, lossReason }: MessageRecord,
  { position }: PlaybackMoment,
): boolean {
  const isInsideSendingEvent = position.stage !== undefined && event + 1 === position.eventCount
  return endsAt === sentAt && (isInsideSendingEvent || (entries !== undefined && lossReason === 'Dropped'))
}

/**
 * Whether a loss is marked. At a cut link or a crashed server, a heartbeat or its reply (`routine`) leaves no
 * mark, because all of them are lost there. Any other message is marked only until the link heals or the
 * server restarts, since a mark that stayed would suggest that messages are still being lost.
 */
function deservesMark({ lossReason, routine, from, to }: MessageRecord, { cuts, servers }: Frame): boolean {
  switch (lossReason) {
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

/** Keeps one loss for each direction of a link: the first whose mark has not faded. */
function chooseLatestPerLink(lossReason: readonly MessageRecord[], moment: PlaybackMoment): ShownLoss[] {
  const shown: ShownLoss[] = []
  // Once one mark has faded, so have those of all earlier losses, whose ages then need not be computed.
  let latestFadedAt: number | null = null
  for (const record of lossReason) {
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
 * Returns how long ago playback reached a loss, in milliseconds on screen.
 *
 * Playback pauses at some events while simulated time stands still, so `ageOf` needs an event as well as a time. The
 * record does not say in which event the message was lost. That event is estimated from the times of the facts.
 */
function getLossAgeMs(
  { event: sendingEvent, endsAt: lostAt }: MessageRecord,
  moment: PlaybackMoment,
): number {
  const factsUpToLoss = countLeadingMatches(moment.facts, ({ at }) => at <= lostAt)
  const lastFact = moment.facts[factsUpToLoss - 1]
  // If something happened at the very time of the loss, use its event.
  if (lastFact?.at === lostAt) return moment.ageOf({ event: lastFact.event, at: lostAt })
  // Otherwise, use the earliest event that it can have been: the one after both the sending and that fact.
  const earliestLossEvent = Math.max(sendingEvent, lastFact?.event ?? 0) + 1
  return moment.ageOf({ event: earliestLossEvent, at: lostAt })
}

/** Positions a cross and its trail. Points on a path are given as fractions, from 0 at the sender to 1. */
function placeLoss({ record, opacity }: ShownLoss, layout: RingLayout): SceneLoss {
  const em = layout.fontSize
  // The crowns that are drawn above leaders are ignored here, so none are listed in `crowned`.
  const track = getTrack(layout, { from: record.from, to: record.to, crowned: [] }, { width: em, height: em })
  const { path, startFraction } = track
  const distanceTraveled = record.place
  const progressWhenLost = distanceTraveled / MESSAGE_PROGRESS_AT_ARRIVAL
  const reached = fractionOnTrack(track, progressWhenLost)
  // At a cut, the cross stays one em short of the wall or bar that marks the cut, on the sender's side.
  const setback = em / distanceBetween(path.start, path.end)
  // A stroke drops the messages that are short of it, but its wall then stands elsewhere on their way.
  const isAtWall =
    record.lossReason === 'Dropped' && track.wallFractions.length > 0 && reached > track.cutAt - setback
  const fraction = record.lossReason === 'Cut' || isAtWall ? track.cutAt - setback : reached
  return { record, at: pointOnPath(path, fraction), trail: slicePath(path, startFraction, fraction), opacity }
}
