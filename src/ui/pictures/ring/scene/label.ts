// The contents of a label on the ring, and how it is measured and laid out. A label is rows of words and small
// pictures, with an optional frame around them.

import { displayTerm } from '#core/base/numbering.ts'
import type { EntryLook } from '../../common/EntryGlyph.tsx'
import type { Size } from '../../common/geometry.ts'
import { estimateLabelWidth } from '../../common/geometry.ts'
import { type LabelTone, measureLabel } from '../../common/LabelGlyph.tsx'
import { memoizeByObject } from '../../common/memoize.ts'
import { measureTally, type Tally } from '../../common/TallyGlyph.tsx'

/** One item in a row of a label. */
export type LabelPart =
  /** Words. If `isStrong`, they are bold and take their own color or the label's. */
  | {
      readonly kind: 'text'
      readonly text: string
      readonly isStrong: boolean
      readonly color?: Label['color']
    }
  /** Words in a rounded outline. The tone can add a check mark or a cross. */
  | { readonly kind: 'pill'; readonly text: string; readonly tone: LabelTone }
  /**
   * A log entry with its term number and its command, such as "x←3", which is in `label`. If that is empty, it is a
   * small *chip* with only the number. `look` is its style: `stored` for an entry, `command` for one with no term yet.
   */
  | { readonly kind: 'entry'; readonly term: number; readonly label: string; readonly look: EntryLook }
  /**
   * A log entry as a blank square in its term's color. Unlike a chip, it has no number, which could be read as
   * its index.
   */
  | { readonly kind: 'tile'; readonly term: number }
  /** A row of dots, `pitchEm` apart, that counts toward a majority. An upright one fills from the bottom. */
  | { readonly kind: 'tally'; readonly tally: Tally; readonly pitchEm: number; readonly isUpright?: true }
  /** The last entries of a log, as small cells. The first `committed` of them are solid. An ellipsis stands for earlier ones. */
  | {
      readonly kind: 'log'
      readonly terms: readonly number[]
      readonly committed: number
      readonly hasEarlier: boolean
    }
  /** Pushes the parts on either side of it to the ends of the row. */
  | { readonly kind: 'stretch' }
  /** An icon. The crown stands for a leader. */
  | { readonly kind: 'crown' | 'snapshot' | 'dot' }

/** What a label shows. */
export interface Label {
  readonly rows: readonly (readonly LabelPart[])[]
  /** Whether it is drawn on a card. */
  readonly isFramed?: boolean
  /** Colors the frame and the strong words: by outcome, or by the term with this number. */
  readonly color?: 'granted' | 'refused' | 'warning' | number
  /** Whether it belongs to a PreVote, which changes nothing (Thesis §9.6). Its outlines are dashed. */
  readonly isHypothetical?: boolean
}

/** Plain words. */
export const words = (text: string): LabelPart => ({ kind: 'text', text, isStrong: false })
/** Bold words in the label's color. */
export const strong = (text: string): LabelPart => ({ kind: 'text', text, isStrong: true })
/** Words in a pill. */
export const pill = (text: string, tone: LabelTone = 'plain'): LabelPart => ({ kind: 'pill', text, tone })
/** An entry that shows only its term. */
export const termChip = (term: number): LabelPart => ({ kind: 'entry', term, label: '', look: 'stored' })

/** The width of a cell in a `log` part, in ems. */
export const LOG_CELL_EM = 1.15
const LINE_HEIGHT_EM = 1.35
const DOT_SIZE_EM = 0.9
const ICON_SIZE_EM = 1.3
/** How much wider bold words are than plain ones. */
const STRONG_WIDTH_FACTOR = 1.05

/** Returns the size of a part at a font size of `em` CSS pixels. */
function measurePart(part: LabelPart, em: number): Size {
  switch (part.kind) {
    case 'text':
      return {
        width: estimateLabelWidth(part.text, part.isStrong ? STRONG_WIDTH_FACTOR * em : em),
        height: LINE_HEIGHT_EM * em,
      }
    case 'pill':
      return measureLabel({ ...part, fontSize: em })
    case 'entry':
      return measureEntry(part, em)
    case 'tally': {
      const { width, height } = measureTally(part.tally, part.pitchEm * em)
      return part.isUpright ? { width: height, height: width } : { width, height }
    }
    case 'log':
      return {
        width: (part.terms.length + Number(part.hasEarlier)) * LOG_CELL_EM * em,
        height: LINE_HEIGHT_EM * em,
      }
    case 'stretch':
      return { width: 0, height: 0 }
    case 'dot':
      return { width: DOT_SIZE_EM * em, height: DOT_SIZE_EM * em }
    case 'tile':
    case 'crown':
    case 'snapshot':
      return { width: ICON_SIZE_EM * em, height: ICON_SIZE_EM * em }
  }
}

const ENTRY_EM = { minWidth: 3.4, height: 2.2, padding: 0.5 } as const
const TERM_CHIP_EM = { minWidth: 1.6, height: 1.55 } as const
/** Space for the margins of `EntryGlyph`, which do not grow with the font. */
const ENTRY_MARGINS_PX = 6

function measureEntry(
  { term, label: commandText, look }: Extract<LabelPart, { kind: 'entry' }>,
  em: number,
): Size {
  const isChip = commandText === ''
  const { minWidth, height } = isChip ? TERM_CHIP_EM : ENTRY_EM
  const textWidth = estimateLabelWidth(isChip ? String(displayTerm(term)) : commandText, em)
  // The term goes above the command. A client's command has no term until a leader appends it.
  const hasTwoLines = !isChip && look !== 'command'
  return {
    width: Math.max(minWidth * em, textWidth + ENTRY_EM.padding * em + ENTRY_MARGINS_PX),
    height: height * em + (hasTwoLines ? ENTRY_MARGINS_PX : 0),
  }
}

/** A label with its size, and the box of each part relative to its top left corner. */
export interface MeasuredLabel extends Size {
  readonly parts: readonly (Size & { readonly part: LabelPart; readonly x: number; readonly y: number })[]
}

const GAP_EM = { parts: 0.3, rows: 0.1 } as const
const FRAME_PADDING_EM = { x: 0.45, y: 0.3 } as const

/** Lays out a label at a font size of `em` CSS pixels. A row is centered, unless it has a `stretch` part. */
export const layOutLabel = memoizeByObject(({ rows, isFramed }: Label, em: number): MeasuredLabel => {
  const gap = GAP_EM.parts * em
  const [padX, padY] = isFramed ? [FRAME_PADDING_EM.x * em, FRAME_PADDING_EM.y * em] : [0, 0]
  const measuredRows = rows.map((row) => row.map((part) => ({ part, ...measurePart(part, em) })))
  // Each sum starts at `-gap` because a row has one gap fewer than it has parts.
  const rowWidths = measuredRows.map((row) => row.reduce((sum, { width }) => sum + width + gap, -gap))
  const labelWidth = Math.ceil(Math.max(...rowWidths) + 2 * padX)
  // Place the rows from top to bottom, and each row's parts from left to right.
  let nextRowTop = padY
  const parts = measuredRows.flatMap((row, i) => {
    const rowHeight = Math.max(...row.map(({ height }) => height))
    const middle = nextRowTop + rowHeight / 2
    const spareWidth = labelWidth - 2 * padX - (rowWidths[i] ?? 0)
    const hasStretch = row.some(({ part }) => part.kind === 'stretch')
    let nextPartLeft = padX + (hasStretch ? 0 : spareWidth / 2)
    nextRowTop += rowHeight + GAP_EM.rows * em
    return row.map(({ part, width, height }) => {
      const placed = { part, width, height, x: nextPartLeft, y: middle - height / 2 }
      nextPartLeft += (part.kind === 'stretch' ? spareWidth : width) + gap
      return placed
    })
  })
  return { width: labelWidth, height: Math.ceil(nextRowTop - GAP_EM.rows * em + padY), parts }
})
