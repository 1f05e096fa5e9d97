import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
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

/** Describes the intervention or message under the pointer. If there is none, returns the time there. */
export function formatTimelineTooltip(
  time: number,
  mark: TimelineInterventionMark | null,
  record: MessageRecord | undefined,
): string {
  const text = `${formatMillisWithoutUnit(Math.max(0, mark?.at ?? time))} ms`
  if (mark !== null) return `${text}  ${mark.text}`
  return record === undefined ? text : `${text}  ${describeMessage(record)}`
}

function describeMessage({ kind, tone, from, to, lost, unseen }: MessageRecord): string {
  const message = tone === 'heartbeat' ? t('Heartbeat') : formatMessageTitle(kind)
  const title =
    tone === 'accepted'
      ? t('{message} (accepted)', { message })
      : tone === 'refused'
        ? t('{message} (refused)', { message })
        : message
  return joinPhrases(
    `${title} ${formatNodeName(from)} → ${formatNodeName(to)}`,
    lost ? t('lost') : unseen !== undefined && UNSEEN_NOTES[unseen],
  )
}

/**
 * Sets the tooltip's text and positions it next to the pointer, within a plot of the given size in CSS
 * pixels.
 */
export function showTimelineTooltip(
  tooltip: HTMLElement,
  { x, y }: { readonly x: number; readonly y: number },
  text: string,
  width: number,
  height: number,
): void {
  if (tooltip.textContent !== text) tooltip.textContent = text
  const left = x + 14 + tooltip.offsetWidth > width ? x - tooltip.offsetWidth - 10 : x + 14
  const top = Math.max(2, Math.min(y - 26, height - 26))
  tooltip.style.transform = `translate3d(${left}px, ${top}px, 0)`
}

const LINE_HIT_RADIUS_PX = 5

/**
 * Returns the serial number of the message whose line is nearest to (`time`, `y`), or −1 if none is close.
 * Prefers other messages to heartbeats and their replies. With `server`, it considers only those from or to it.
 */
export function findMessageLineAt(
  messages: MessageIntervalIndex,
  layout: TimelineLayout,
  time: number,
  y: number,
  microsPerPixel: number,
  server: ServerId | null = null,
): number {
  let best = -1
  let minDistance = LINE_HIT_RADIUS_PX
  const reach = LINE_HIT_RADIUS_PX * microsPerPixel
  messages.forEachBetween(time - reach, time + reach, (record) => {
    if (!passesServerFilter(record, server)) return
    const distance =
      distanceToMessageLine(computeMessageLine(record, layout), time, y, microsPerPixel) +
      (record.routine ? 1 : 0)
    if (distance > minDistance) return
    minDistance = distance
    best = record.serial
  })
  return best
}
