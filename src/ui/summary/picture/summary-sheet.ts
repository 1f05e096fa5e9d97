// Lays out a summary as one picture: a title, the panels in rows, the outcome and the legend. Sizes are in pixels.

import { max, range } from 'd3-array'
import type { SentencePart } from '#content/narration/sentence.ts'
import { clamp } from '#core/base/clamp.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { formatSummaryClaim, formatSummaryText, type SummaryClaim } from '#narrator/summary/sentences.ts'
import type { RunSummary, SummaryPanel } from '#narrator/summary/summary.ts'
import { termColor } from '../../components/format.ts'
import type { Box, Point, Size } from '../../pictures/common/geometry.ts'
import { type MeasureText, type TextPiece, wrapText } from '../../sharing/svg-export/wrap-text.ts'
import { layOutPanel } from './panel-layout.ts'
import { listLegendItems, measurePanel } from './panel-scene.ts'

/** What a summary's picture shows. The note may be empty. */
export interface SheetContents {
  readonly summary: RunSummary
  readonly title: string
  readonly note: string
}

interface Sheet extends Size {
  readonly cards: readonly Card[]
  readonly texts: readonly SheetText[]
}

interface Card {
  readonly panel: SummaryPanel
  readonly box: Box
  /** Where the panel's picture goes, and how wide it may be. */
  readonly picture: Omit<Box, 'height'>
}

interface SheetText extends TextPiece {
  readonly fontSize: number
  /** A CSS color. */
  readonly color: string
}

export const SHEET_FONT_SIZE = 16
const STYLES = {
  title: { fontSize: 26, color: 'var(--ink)' },
  body: { fontSize: SHEET_FONT_SIZE, color: 'var(--ink)' },
  note: { fontSize: 18, color: 'var(--ink-2)' },
  outcome: { fontSize: 18, color: 'var(--ink)' },
  legend: { fontSize: 14, color: 'var(--ink-2)' },
} as const
/** The limits of the width within the margins. A pull request shows the widest picture at about three quarters of its size. */
const CONTENT_WIDTH = { min: 600, max: 1160 } as const
/** A narrower card would have lines of two or three words. */
const MIN_CARD_WIDTH = 270
const NO_BREAK_SPACE = '\u00a0'
const SPACE = { margin: 20, cards: 12, padding: 14, lines: 6 } as const

/** Lays out a summary in the current language. */
export function layOutSheet({ summary, title, note }: SheetContents, measure: MeasureText): Sheet {
  const { panels } = summary
  const { perRow, cardWidth } = chooseGrid(panels)
  const width = perRow * (cardWidth + SPACE.cards) - SPACE.cards
  const page = new TextColumn({ x: SPACE.margin, y: SPACE.margin }, width, measure)
  page.write([{ text: title, strong: true }], STYLES.title)
  page.write([{ text: note }], STYLES.note)
  page.write(joinClaims(summary.setup), STYLES.body)
  page.y += SPACE.lines

  const cards: Card[] = []
  for (const first of range(0, panels.length, perRow)) {
    const row = layOutRow(panels.slice(first, first + perRow), first, page, cardWidth, measure)
    cards.push(...row.cards)
    page.texts.push(...row.texts)
    page.y += row.height + SPACE.cards
  }

  for (const claim of summary.outcome) page.write(formatSummaryClaim(claim), STYLES.outcome)
  page.y += SPACE.lines
  const legend = listLegendItems(summary).map((item) => item.replaceAll(' ', NO_BREAK_SPACE))
  page.write([{ text: legend.join(`${NO_BREAK_SPACE}· `) }], STYLES.legend)
  const height = Math.ceil(page.y - SPACE.lines + SPACE.margin)
  return { width: width + 2 * SPACE.margin, height, cards, texts: page.texts }
}

/** Takes the fewest rows in which all entries keep their commands, and spreads the panels evenly over them. */
function chooseGrid(panels: readonly SummaryPanel[]) {
  const layouts = panels.map((panel) => layOutPanel(panel, SHEET_FONT_SIZE, Infinity))
  const getCardWidth = (key: 'width' | 'minLabeledWidth') =>
    Math.max(MIN_CARD_WIDTH, ...layouts.map((layout) => layout[key] + 2 * SPACE.padding))
  const fitting = Math.floor(
    (CONTENT_WIDTH.max + SPACE.cards) / (getCardWidth('minLabeledWidth') + SPACE.cards),
  )
  const perRow = Math.ceil(panels.length / Math.ceil(panels.length / Math.max(1, fitting)))
  const divide = (width: number) => Math.floor((width + SPACE.cards) / perRow - SPACE.cards)
  return {
    perRow,
    cardWidth: clamp(getCardWidth('width'), divide(CONTENT_WIDTH.min), divide(CONTENT_WIDTH.max)),
  }
}

/** Lays out cards side by side. Their pictures start at the same height, and so do their sentences. */
function layOutRow(
  panels: readonly SummaryPanel[],
  firstIndex: number,
  { x: left, y: top }: Point,
  cardWidth: number,
  measure: MeasureText,
) {
  const width = cardWidth - 2 * SPACE.padding
  const cards = panels.map((panel, i) => {
    const x = left + i * (cardWidth + SPACE.cards)
    const column = new TextColumn({ x: x + SPACE.padding, y: top + SPACE.padding }, width, measure)
    const color = panel.term === null ? STYLES.body.color : termColor(panel.term)
    const heading = `${firstIndex + i + 1}. ${formatSummaryText([panel.heading])}`
    column.write([{ text: heading, strong: true }], { ...STYLES.body, color })
    return { panel, x, column }
  })
  const getBottom = () => max(cards, ({ column }) => column.y) ?? top
  const pictureY = getBottom()
  const pictureHeight = max(panels, (panel) => measurePanel(panel, SHEET_FONT_SIZE, width).height) ?? 0
  for (const { panel, column } of cards) {
    column.y = pictureY + pictureHeight + SPACE.lines
    column.write(joinClaims(panel.sentences), STYLES.body)
  }
  const height = Math.ceil(getBottom() - SPACE.lines + SPACE.padding - top)
  return {
    height,
    texts: cards.flatMap(({ column }) => column.texts),
    cards: cards.map(({ panel, x, column }) => ({
      panel,
      box: { x, y: top, width: cardWidth, height },
      picture: { x: column.x, y: pictureY, width },
    })),
  }
}

/** Makes one paragraph of claims, with the space between sentences that the language has. */
const joinClaims = (claims: readonly SummaryClaim[]): SentencePart[] =>
  claims.flatMap((claim) => {
    const text = formatSummaryText([claim])
    return [...formatSummaryClaim(claim), { text: joinSentences(text, '.').slice(text.length, -1) }]
  })

/** Collects paragraphs from top to bottom. `y` is where the next one starts. */
class TextColumn {
  readonly texts: SheetText[] = []
  readonly x: number
  y: number
  private readonly width: number
  private readonly measure: MeasureText

  constructor({ x, y }: Point, width: number, measure: MeasureText) {
    this.x = x
    this.y = y
    this.width = width
    this.measure = measure
  }

  /** An empty paragraph takes no space. */
  write(parts: readonly SentencePart[], style: Pick<SheetText, 'fontSize' | 'color'>): void {
    const { fontSize } = style
    const { pieces, heightEm } = wrapText(parts, this.width / fontSize, this.measure)
    for (const piece of pieces)
      this.texts.push({ ...piece, ...style, x: this.x + piece.x * fontSize, y: this.y + piece.y * fontSize })
    if (heightEm > 0) this.y += heightEm * fontSize + SPACE.lines
  }
}
