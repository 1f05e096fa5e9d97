import { formatMessageTitle } from '#content/narration/messages.ts'
import { clamp } from '#core/base/clamp.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import type { TimelineInterventionMark } from './canvas/draw-annotations.ts'
import type { TimelineLayout } from './model/layout.ts'
import type { MessageIntervalIndex } from './model/message-index.ts'
import { computeMessageLine, distanceToMessageLine, passesServerFilter } from './model/message-lines.ts'

/** Notes added to a message's tooltip when an imported trace does not record its sending or its arrival. */
const UNSEEN_NOTES = {
  sending: t('the trace does not show it being sent'),
  arrival: t('the trace does not show it arriving'),
}

/** Returns the tooltip's text: the time (given in µs), followed by the mark or message under the pointer, if any. */
export function formatTimelineTooltip(
  time: number,
  mark: TimelineInterventionMark | null,
  record: MessageRecord | undefined,
): string {
  const text = `${formatMillisWithoutUnit(Math.max(0, mark?.at ?? time))} ms`
  if (mark !== null) return `${text}  ${mark.text}`
  return record === undefined ? text : `${text}  ${describeMessage(record)}`
}

function describeMessage(record: MessageRecord): string {
  const { from, to, lossReason, unseen } = record
  const heading = `${formatTitleWithOutcome(record)} ${formatNodeName(from)} → ${formatNodeName(to)}`
  if (isHeld(record)) return joinPhrases(heading, t('held'))
  if (lossReason) return joinPhrases(heading, t('lost'))
  return joinPhrases(heading, unseen !== undefined && UNSEEN_NOTES[unseen])
}

function formatTitleWithOutcome({ kind, tone }: MessageRecord): string {
  const message = tone === 'heartbeat' ? t('Heartbeat') : formatMessageTitle(kind)
  if (tone === 'accepted') return t('{message} (accepted)', { message })
  if (tone === 'refused') return t('{message} (refused)', { message })
  return message
}

/** The tooltip's distance from the pointer. It is on the right, unless it does not fit there. */
const TOOLTIP_GAP_PX = { right: 14, left: 10 }
/** The tooltip's top edge is this far above the pointer, or above the plot's bottom edge if that is higher. */
const TOOLTIP_RISE_PX = 26
const MIN_TOOLTIP_TOP_PX = 2

/** Sets the tooltip's text and positions it next to the pointer, within a plot of the given size in CSS pixels. */
export function showTimelineTooltip(
  tooltip: HTMLElement,
  { x, y }: { readonly x: number; readonly y: number },
  text: string,
  width: number,
  height: number,
): void {
  if (tooltip.textContent !== text) tooltip.textContent = text
  const fitsOnRight = x + TOOLTIP_GAP_PX.right + tooltip.offsetWidth <= width
  const left = fitsOnRight ? x + TOOLTIP_GAP_PX.right : x - tooltip.offsetWidth - TOOLTIP_GAP_PX.left
  const top = clamp(y - TOOLTIP_RISE_PX, MIN_TOOLTIP_TOP_PX, height - TOOLTIP_RISE_PX)
  tooltip.style.transform = `translate3d(${left}px, ${top}px, 0)`
}

const LINE_HIT_RADIUS_PX = 5
/** Heartbeats and their replies count as this much farther away, so that other messages are easier to point at. */
const HEARTBEAT_PENALTY_PX = 1

/**
 * Returns the serial number of the message whose line is nearest to (`time`, `y`), or `null` if none is close.
 * `time` is in µs and `y` in CSS pixels. If `server` is given, only the messages from or to that server count.
 */
export function findMessageLineAt(
  messages: MessageIntervalIndex,
  layout: TimelineLayout,
  time: number,
  y: number,
  microsPerPixel: number,
  server: ServerId | null = null,
): number | null {
  let nearestSerial: number | null = null
  let minDistance = LINE_HIT_RADIUS_PX
  const radiusMicros = LINE_HIT_RADIUS_PX * microsPerPixel
  messages.forEachBetween(time - radiusMicros, time + radiusMicros, (record) => {
    if (!passesServerFilter(record, server)) return
    const distance =
      distanceToMessageLine(computeMessageLine(record, layout), time, y, microsPerPixel) +
      (record.routine ? HEARTBEAT_PENALTY_PX : 0)
    if (distance > minDistance) return
    minDistance = distance
    nearestSerial = record.serial
  })
  return nearestSerial
}
