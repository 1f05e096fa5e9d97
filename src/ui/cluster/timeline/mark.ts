import type { TimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'

/** An intervention's mark: a line through the lanes and a label at its foot, or none where there is no room. */
export interface InterventionMark {
  readonly at: number
  readonly text: string
  readonly width: number
  /** Only clients' commands, nothing done to the cluster. */
  readonly isCommand: boolean
  /** Which row its label stands in; −1 for no label. */
  readonly row: number
}

export const INTERVENTION_LABEL_INSET_PX = 5

export const interventionLabelFont = ({ fontSize }: TimelineLayout, palette: TimelinePalette): string =>
  `600 ${fontSize}px ${palette['font-ui']}`
