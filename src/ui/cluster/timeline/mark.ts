import type { TimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'

/** A labeled vertical line on the timeline for the interventions at time `at` (µs). */
export interface InterventionMark {
  readonly at: number
  readonly text: string
  readonly width: number
  /** Whether all of its interventions are client commands. */
  readonly isCommand: boolean
  /** The label's row, or −1 if the label does not fit. */
  readonly row: number
}

/** The gap between an intervention's line and its label. */
export const INTERVENTION_LABEL_INSET_PX = 5

/** Returns the canvas font for intervention labels. */
export const interventionLabelFont = ({ fontSize }: TimelineLayout, palette: TimelinePalette): string =>
  `600 ${fontSize}px ${palette['font-ui']}`
