// SVG does not wrap text, so this file does.

import { sum } from 'd3-array'
import type { SentencePart } from '#content/narration/sentence.ts'

/** Returns the width of a text in ems. */
export type MeasureText = (text: string, isBold: boolean) => number

/** A stretch of one line in one font. `x` and `y` are the start of its baseline. */
export interface TextPiece {
  readonly text: string
  readonly isBold: boolean
  readonly x: number
  readonly y: number
}

const LINE_HEIGHT_EM = 1.3
/** From the top of a line to its baseline. */
const BASELINE_EM = 1

/**
 * What stays together on a line: one Chinese character or a run of other letters, with the punctuation that opens and
 * closes it, and the spaces that follow.
 */
const WORD = /[（“]*(?:\p{Script=Han}|[^ \p{Script=Han}（“，。、；：！？）]*)[，。、；：！？）”]* */gu
/** Chinese is drawn apart from other letters, which would otherwise lose our font. See `renderTextAsSvg`. */
const SAME_FONT = /[\u2e80-\uffef]+|[^\u2e80-\uffef]+/gu

/**
 * Breaks a text into lines, with its strong parts in bold. A word that is longer than a line is broken between any two
 * letters. Positions and sizes are in ems.
 */
export function wrapText(parts: readonly SentencePart[], maxWidthEm: number, measure: MeasureText) {
  const text = parts.map((part) => part.text).join('')
  const measureRange = (start: number, end: number) =>
    sum(sliceParts(parts, start, end), (part) => measure(part.text, part.isBold))
  const lineStarts = [0]
  let x = 0
  let widthEm = 0
  const place = (word: string, start: number) => {
    const wordWidth = measureRange(start, start + word.trimEnd().length)
    if (x > 0 && wordWidth > 0 && x + wordWidth > maxWidthEm) {
      lineStarts.push(start)
      x = 0
    }
    widthEm = Math.max(widthEm, x + wordWidth)
    x += measureRange(start, start + word.length)
  }
  for (const { 0: word, index } of text.matchAll(WORD)) {
    if (measureRange(index, index + word.trimEnd().length) <= maxWidthEm) place(word, index)
    else for (const letter of word.matchAll(/.\p{Mark}*/gsu)) place(letter[0], index + letter.index)
  }
  const pieces = lineStarts.flatMap((start, line) =>
    layOutLine(sliceParts(parts, start, lineStarts[line + 1] ?? text.length), line, measure),
  )
  return { pieces, widthEm, heightEm: text === '' ? 0 : lineStarts.length * LINE_HEIGHT_EM }
}

type StyledText = Pick<TextPiece, 'text' | 'isBold'>

/** Returns what the parts have from one offset in their joined text up to another. */
function sliceParts(parts: readonly SentencePart[], start: number, end: number): StyledText[] {
  let offset = 0
  return parts.flatMap(({ text, strong = false }) => {
    const slice = text.slice(Math.max(0, start - offset), Math.max(0, end - offset))
    offset += text.length
    return slice === '' ? [] : { text: slice, isBold: strong }
  })
}

function layOutLine(parts: readonly StyledText[], line: number, measure: MeasureText): TextPiece[] {
  const pieces: TextPiece[] = []
  let x = 0
  for (const { text: partText, isBold } of parts) {
    for (const [text] of partText.matchAll(SAME_FONT)) {
      pieces.push({ text, isBold, x, y: line * LINE_HEIGHT_EM + BASELINE_EM })
      x += measure(text, isBold)
    }
  }
  return pieces
}
