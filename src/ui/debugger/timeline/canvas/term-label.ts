// The labels in the timeline's term band. A label is drawn on the canvas at the start of its segment. Once that start
// has scrolled out of view, a DOM element shows the label at the left edge instead. Term 0 is the time before the first
// election.

import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { findLastIndexAtOrBeforeTime, type TimelineTermStart } from '../model/lane-indexes.ts'
import { timeToViewportX } from '../model/layout.ts'
import type { TimelineSurface } from './context.ts'
import { TIMELINE_FUTURE_DIMMING_OPACITY } from './draw-annotations.ts'
import { type TimelinePalette, timelineTermColor } from './palette.ts'

/** The gap between the start of a term's segment on the timeline and its label. */
export const TERM_LABEL_INSET_PX = 7
/** The least space between a label and the end of its segment. */
const LABEL_END_PADDING_PX = 5
/** The gap between the segments of two terms. */
export const TERM_GAP_PX = 1.5
/** How much smaller a label's font size is than the band's height. */
const LABEL_VERTICAL_PADDING_PX = 3.5

/** Returns the colors of a term's segment and of its label. */
export const getTermColors = (
  palette: TimelinePalette,
  term: number,
): { background: string; text: string } =>
  term === 0
    ? { background: palette.line, text: palette['ink-2'] }
    : { background: timelineTermColor(palette, term), text: palette.surface }

/** Returns the canvas font for labels in a term band that is `bandHeight` CSS pixels high. */
export const termLabelFont = (bandHeight: number, palette: TimelinePalette): string =>
  `650 ${bandHeight - LABEL_VERTICAL_PADDING_PX}px ${palette['font-ui']}`

/** An upper bound on a term label's width, as a multiple of the height of the band that contains it. */
const MAX_LABEL_ASPECT_RATIO = 16

const fullLabel = ({ term }: TimelineTermStart): string =>
  term === 0 ? t('no term yet') : t('term {term}', { term: displayTerm(term) })

/**
 * Returns the longest label that fits in a segment that is `segmentWidth` pixels wide, in the context's current font:
 * `term 3`, `3` or an empty string.
 */
export function fitTermLabel(
  context: CanvasRenderingContext2D,
  start: TimelineTermStart,
  segmentWidth: number,
): string {
  const maxWidth = segmentWidth - TERM_LABEL_INSET_PX - LABEL_END_PADDING_PX
  const name = fullLabel(start)
  if (context.measureText(name).width <= maxWidth) return name
  const number = String(displayTerm(start.term))
  return start.term > 0 && context.measureText(number).width <= maxWidth ? number : ''
}

/** Keeps a term's label at the timeline's left edge after the start of that term has scrolled out of view. */
export class StickyTermLabel {
  private readonly element: HTMLElement

  /** The values last rendered, used to skip redundant DOM updates. */
  private lastInputs: readonly unknown[] = []

  constructor(element: HTMLElement) {
    this.element = element
  }

  /**
   * Shows, changes or hides the label. `now` is the playhead's time, and `simulatedUntil` the time at which the last
   * segment ends, both in µs. The surface's context is used only to measure text.
   */
  update(
    surface: TimelineSurface,
    termStarts: readonly TimelineTermStart[],
    { now, simulatedUntil }: Record<'now' | 'simulatedUntil', number>,
  ): void {
    const { element } = this
    const { layout, palette, view } = surface
    const { bandTop, bandHeight } = layout
    const label = findStickyLabel(surface, termStarts, simulatedUntil)
    // The canvas is dimmed to the right of the playhead, so the label is too if the playhead is off to the left.
    const dimming = now < view.start ? TIMELINE_FUTURE_DIMMING_OPACITY : 0
    const inputs = [label?.text, label?.term, dimming, palette, bandTop, bandHeight]
    if (inputs.every((value, i) => value === this.lastInputs[i])) return
    this.lastInputs = inputs
    element.hidden = label === null
    if (label === null) return
    element.textContent = label.text
    element.style.top = `${bandTop}px`
    element.style.font = `650 ${bandHeight - LABEL_VERTICAL_PADDING_PX}px/${bandHeight + 1}px ${palette['font-ui']}`
    element.style.height = `${bandHeight}px`
    const { background, text } = getTermColors(palette, label.term)
    element.style.color = text
    element.style.background = `color-mix(in srgb, ${background}, ${palette.surface} ${100 * dimming}%)`
  }
}

/** Returns the label of the term that began before the viewport's left edge, or `null` if none did or none fits. */
function findStickyLabel(
  { context, layout: { bandHeight }, palette, view }: TimelineSurface,
  termStarts: readonly TimelineTermStart[],
  simulatedUntil: number,
) {
  const i = findLastIndexAtOrBeforeTime(termStarts, view.start)
  const termStart = termStarts[i]
  if (termStart === undefined || termStart.at >= view.start) return null
  const endTime = Math.min(termStarts[i + 1]?.at ?? Infinity, simulatedUntil)
  const visibleWidth = timeToViewportX(view, endTime) - TERM_GAP_PX
  // A wide segment fits any label. Checking that first avoids measuring text in most animation frames.
  const fitsAnyLabel = visibleWidth > MAX_LABEL_ASPECT_RATIO * bandHeight
  if (fitsAnyLabel) return { text: fullLabel(termStart), term: termStart.term }
  context.font = termLabelFont(bandHeight, palette)
  const text = fitTermLabel(context, termStart, visibleWidth)
  return text === '' ? null : { text, term: termStart.term }
}
