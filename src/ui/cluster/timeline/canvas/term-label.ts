import { displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { findLastIndexAtOrBeforeTime, type TimelineTermStart } from '../model/lane-indexes.ts'
import { timeToViewportX } from '../model/layout.ts'
import type { TimelineSurface } from './context.ts'
import { TIMELINE_FUTURE_DIMMING_OPACITY } from './draw-annotations.ts'
import type { TimelinePalette } from './palette.ts'
import { timelineTermColor } from './palette.ts'

/** The gap between the start of a term's segment on the timeline and its label. */
export const TERM_LABEL_INSET_PX = 7

/** Returns the canvas font for labels in a term band that is `bandHeight` CSS pixels high. */
export const termLabelFont = (bandHeight: number, palette: TimelinePalette): string =>
  `650 ${bandHeight - 3.5}px ${palette['font-ui']}`

/** An upper bound on a term label's width, as a multiple of the height of the band that contains it. */
const MAX_LABEL_ASPECT_RATIO = 16

const fullLabel = ({ term }: TimelineTermStart): string =>
  term === 0 ? t('no term yet') : t('term {term}', { term: displayTerm(term) })

/**
 * Returns the longest label that fits in `maxWidth` pixels in the current font: `term 3`, `3` or an empty
 * string.
 */
export function fitTermLabel(
  context: CanvasRenderingContext2D,
  start: TimelineTermStart,
  maxWidth: number,
): string {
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

  /** @param surface Its context only measures the label. */
  update(
    surface: TimelineSurface,
    termStarts: readonly TimelineTermStart[],
    { now, simulatedUntil }: Record<'now' | 'simulatedUntil', number>,
  ): void {
    const { element } = this
    const { layout, palette, view } = surface
    const { bandTop, bandHeight } = layout
    const name = findStickyLabel(surface, termStarts, simulatedUntil)
    const dimming = now < view.start ? TIMELINE_FUTURE_DIMMING_OPACITY : 0
    const inputs = [name?.text, name?.term, dimming, palette, bandTop, bandHeight]
    if (inputs.every((value, i) => value === this.lastInputs[i])) return
    this.lastInputs = inputs
    element.hidden = name === null
    if (name === null) return
    element.textContent = name.text
    element.style.top = `${bandTop}px`
    element.style.font = `650 ${bandHeight - 3.5}px/${bandHeight + 1}px ${palette['font-ui']}`
    element.style.height = `${bandHeight}px`
    element.style.color = name.term === 0 ? palette['ink-2'] : palette.surface
    const background = name.term === 0 ? palette.line : timelineTermColor(palette, name.term)
    element.style.background = `color-mix(in srgb, ${background}, ${palette.surface} ${100 * dimming}%)`
  }
}

function findStickyLabel(
  { context, layout: { bandHeight }, palette, view }: TimelineSurface,
  termStarts: readonly TimelineTermStart[],
  simulatedUntil: number,
) {
  const i = findLastIndexAtOrBeforeTime(termStarts, view.start)
  const termStart = termStarts[i]
  if (termStart === undefined || termStart.at >= view.start) return null
  const end = timeToViewportX(view, Math.min(termStarts[i + 1]?.at ?? Infinity, simulatedUntil)) - 1.5
  // Avoids measuring text in most frames.
  if (end > MAX_LABEL_ASPECT_RATIO * bandHeight) return { text: fullLabel(termStart), term: termStart.term }
  context.font = termLabelFont(bandHeight, palette)
  const text = fitTermLabel(context, termStart, end - TERM_LABEL_INSET_PX - 5)
  return text === '' ? null : { text, term: termStart.term }
}
