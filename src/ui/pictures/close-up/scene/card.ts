// Draws a Raft message or snapshot for a lesson as a *card*: a frame with one box for each field, which has the field's
// name as a heading above its value. A field that the lesson highlights gets a *tie*, a curve to what it refers to,
// such as from prevLogIndex to that entry in a log. Sizes are in pixels unless their name says ems.

import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { CloseUpField } from '#core/scenario/close-up-fields.ts'
import {
  type Box,
  centerOf,
  estimateLabelWidth,
  inflate,
  rightOf,
  truncateLabel,
} from '../../common/geometry.ts'
import {
  entryShape,
  formatEntryLabel,
  pathShape,
  rectShape,
  type Shape,
  textShape,
} from '../../logs/scene/shapes.ts'
import type { CloseUpScene } from './scene.ts'
import { BLANK_TEXT, type CloseUpOptions, combineScenes, isBlank, isHighlighted, MARGIN_EM } from './scene.ts'
import { formatFieldName } from './variables.ts'

/** One field of a card. */
export interface CardField {
  readonly name: CloseUpField
  readonly value: string | readonly LogEntry[]
  /** The field's name, if it has been split into lines to save width. */
  readonly heading?: readonly string[]
}

/** A card with its fields in place. */
export interface CardLayout {
  readonly box: Box
  readonly fields: readonly (CardField & { readonly box: Box })[]
  readonly fontSize: number
}

const PADDING_EM = 0.4
/** The font size of a value, relative to that of its heading. */
const VALUE_SCALE = 1.3
const VALUE_HEIGHT_EM = 2.3
const ENTRY_WIDTH_EM = 3.3
/** A list of log entries shows this many, followed by a count of the others, such as “+2”. */
const MAX_ENTRIES = 3
const MORE_COUNT_WIDTH_EM = 2
/** The space left and right of a field's contents, taken together. */
const FIELD_PADDING_EM = 0.7
/** Keeps a rounding error from wrapping a card whose font size was chosen to make it fit exactly. */
const ROUNDING_TOLERANCE_EM = 0.01
const MAX_FIELD_WIDTH_EM = 16
/** The height of one line of fields. */
export const FIELD_HEIGHT_EM = 4

/** If a card would need a smaller font than this to fit on one line, its headings are split into lines. */
const COMFORTABLE_FONT_SIZE_PX = 13
const HEADING_LINE_EM = 1.1
/** The distance from a field's top to the middle of its heading's first line. */
const HEADING_TOP_EM = 0.85
/** The space below a field's value. */
const VALUE_BOTTOM_EM = 0.25
/** The space on each side of a log entry. */
const ENTRY_MARGIN_PX = 2
/** The distance between what a tie points at and the outline around it. */
const OUTLINE_GAP_PX = 3.5
/** A tie ends at least this fraction of the outline's width away from its corners. */
const TIE_INSET_SHARE = 0.3
/** Matches a space, or the position before the last word of a camelCase name. */
const HEADING_BREAK = / |(?=[A-Z][a-z]+$)/
/** The shared drawing styles that the parts of a card use. */
const STYLES = { card: 'envelope', field: 'state', highlight: 'focus', refusal: 'loss' } as const

/** On a narrow screen, splits the headings, such as `prevLog` / `Index`, so that more fields fit on one line. */
export function fitHeadings({ width, minFontSize }: CloseUpOptions, fields: CardField[]): CardField[] {
  const fontSize = Math.max(minFontSize, COMFORTABLE_FONT_SIZE_PX)
  if ((measureCard(fields) + 2 * MARGIN_EM) * fontSize <= width) return fields
  return fields.map((field) => ({
    ...field,
    heading: formatFieldName(field.name).split(HEADING_BREAK),
  }))
}

const listHeadingLines = ({ name, heading }: CardField) => heading ?? [formatFieldName(name)]

/** Returns the width of a field's box, in ems. */
function measureField(field: CardField): number {
  const { value } = field
  const headings = listHeadingLines(field).map((line) => estimateLabelWidth(line, 1))
  const contents =
    typeof value === 'string'
      ? estimateLabelWidth(value, VALUE_SCALE)
      : Math.min(value.length, MAX_ENTRIES) * ENTRY_WIDTH_EM +
        (value.length > MAX_ENTRIES ? MORE_COUNT_WIDTH_EM : 0)
  const widest = Math.max(...headings, contents)
  return Math.min(MAX_FIELD_WIDTH_EM, widest) + FIELD_PADDING_EM
}

/** Returns the width of a card with all its fields on one line, in ems. */
export const measureCard = (fields: readonly CardField[]): number =>
  fields.reduce((total, field) => total + measureField(field) + PADDING_EM, PADDING_EM)

/** Centers a card within `width`, with its center at the y coordinate `middle`. Fields that do not fit wrap. */
export function layOutCard(
  fields: readonly CardField[],
  { width, middle, fontSize }: { width: number; middle: number; fontSize: number },
): CardLayout {
  const availableEm = width / fontSize - 2 * MARGIN_EM + ROUNDING_TOLERANCE_EM
  const lines: CardField[][] = [[]]
  for (const field of fields) {
    const line = lines.at(-1) ?? []
    if (line.length > 0 && measureCard([...line, field]) > availableEm) lines.push([field])
    else line.push(field)
  }
  const cardWidth = Math.max(...lines.map(measureCard)) * fontSize
  const fieldHeight =
    (FIELD_HEIGHT_EM + (fields.some(({ heading }) => heading) ? HEADING_LINE_EM : 0)) * fontSize
  const padding = PADDING_EM * fontSize
  const pitch = fieldHeight + padding
  const height = lines.length * pitch + padding
  const box = { x: (width - cardWidth) / 2, y: middle - height / 2, width: cardWidth, height }
  const placed: CardLayout['fields'][number][] = []
  for (const [i, line] of lines.entries()) {
    const y = box.y + padding + i * pitch
    let x = (width - measureCard(line) * fontSize) / 2 + padding
    for (const field of line) {
      const fieldBox = { x, y, width: measureField(field) * fontSize, height: fieldHeight }
      placed.push({ ...field, box: fieldBox })
      x = rightOf(fieldBox) + padding
    }
  }
  return { box, fields: placed, fontSize }
}

/**
 * Builds a card whose outline has the color of `term`.
 * @param findReferents Returns the boxes of whatever a field refers to. A highlighted field gets a tie to each.
 */
export function buildCard(
  options: CloseUpOptions,
  { box, fields, fontSize }: CardLayout,
  { term, findReferents }: { term: number; findReferents: (name: CloseUpField) => readonly Box[] },
): CloseUpScene {
  // A blank gets no tie, which would give away the answer.
  const ties = fields
    .filter(({ name }) => isHighlighted(options, name) && !isBlank(options, name))
    .flatMap((field) => findReferents(field.name).flatMap((referent) => buildTie(field.box, referent)))
  return combineScenes(
    { shapes: [rectShape(STYLES.card, box, { term }), ...ties] },
    ...fields.map((field) => buildField(options, field, fontSize)),
  )
}

/** Outlines `referent`, and draws an S-shaped curve to it from the nearer edge of `field`. */
function buildTie(field: Box, referent: Box): Shape[] {
  const outline = inflate(referent, OUTLINE_GAP_PX)
  const isAbove = outline.y < field.y
  const from = { x: centerOf(field).x, y: isAbove ? field.y : field.y + field.height }
  const inset = TIE_INSET_SHARE * outline.width
  const x = clamp(from.x, outline.x + inset, rightOf(outline) - inset)
  const y = isAbove ? outline.y + outline.height : outline.y
  const middle = (from.y + y) / 2
  return [
    pathShape('tie', `M${from.x} ${from.y}C${from.x} ${middle} ${x} ${middle} ${x} ${y}`),
    rectShape(STYLES.highlight, outline),
  ]
}

function buildField(options: CloseUpOptions, field: CardLayout['fields'][number], fontSize: number) {
  const { name, box } = field
  const value = getDisplayedValue(options, field)
  const isFieldHighlighted = isHighlighted(options, name)
  const { x } = centerOf(box)
  const heading = listHeadingLines(field).map((line, i) => {
    const anchor = { x, y: box.y + (HEADING_TOP_EM + i * HEADING_LINE_EM) * fontSize }
    return textShape(line, anchor, { fontSize, style: isFieldHighlighted ? STYLES.highlight : 'note' })
  })
  const valueHeight = VALUE_HEIGHT_EM * fontSize
  const valueTop = box.y + box.height - valueHeight - VALUE_BOTTOM_EM * fontSize
  const valueBox = { ...box, y: valueTop, height: valueHeight }
  const valueFontSize = VALUE_SCALE * fontSize
  // `false` is drawn as a refusal, except in `done`, where it only means that more chunks of a snapshot follow.
  const isRefusal = value === 'false' && name !== 'done'
  const valueShapes =
    typeof value === 'string'
      ? [
          textShape(truncateLabel(value, valueFontSize, box.width), centerOf(valueBox), {
            fontSize: valueFontSize,
            style: isRefusal ? STYLES.refusal : 'strong',
          }),
        ]
      : buildEntries(value, valueBox, fontSize)
  const spokenValue =
    typeof value === 'string' ? value : value.map(({ command }) => formatEntryLabel(command)).join(', ')
  return {
    shapes: [
      rectShape(STYLES.field, box),
      ...(isFieldHighlighted ? [rectShape(STYLES.highlight, box)] : []),
      ...heading,
      ...valueShapes,
    ],
    description: [`${formatFieldName(name)} = ${spokenValue}`],
  }
}

function getDisplayedValue(options: CloseUpOptions, { name, value }: CardField): CardField['value'] {
  if (isBlank(options, name)) return BLANK_TEXT
  return value.length === 0 ? t('none') : value
}

function buildEntries(entries: readonly LogEntry[], area: Box, fontSize: number): Shape[] {
  const visibleEntries = entries.slice(0, MAX_ENTRIES)
  const hiddenCount = entries.length - visibleEntries.length
  const pitch = ENTRY_WIDTH_EM * fontSize
  const left =
    centerOf(area).x -
    (visibleEntries.length * pitch + (hiddenCount > 0 ? MORE_COUNT_WIDTH_EM * fontSize : 0)) / 2
  const shapes: Shape[] = visibleEntries.map((entry, i) => {
    const box = { ...area, x: left + i * pitch + ENTRY_MARGIN_PX, width: pitch - 2 * ENTRY_MARGIN_PX }
    return entryShape(entry, { box, look: 'stored' })
  })
  const anchor = { x: left + visibleEntries.length * pitch + fontSize, y: centerOf(area).y }
  return hiddenCount > 0
    ? [...shapes, textShape(`+${hiddenCount}`, anchor, { fontSize, style: 'note' })]
    : shapes
}
