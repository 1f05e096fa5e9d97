// A run here is a `TextRun`.

import { normalizeColor } from '#ui/sharing/svg-export/svg-attributes.ts'
import type { Box, Paragraph, Shape, TableShape, TextRun, TextShape } from '../worker/shapes.ts'
import { describePicture } from './alt-text.ts'
import type { SlideRasterizer } from './rasterize-slide.ts'

/** Selects the diagrams, which become pictures. */
const DRAWINGS =
  '.slide-picture, .majority-legend, .lesson-image-missing, .title-slide-picture:not(:has(img))'
/** Selects the elements that each become a text box with a single paragraph. */
const LINES =
  '.slide-heading, .title-slide-title, .slide-question, .slide-option, .lesson-sources li, .slide-position, .still-slide-link'
/** Selects everything that becomes a shape. */
const PARTS = `${DRAWINGS}, ${LINES}, .slide-text, .title-slide-words > p, img`

/**
 * Converts a drawn slide to shapes that have the same words and pictures, in the same places and sizes. Text and tables
 * stay editable, with the styles that the browser computed, and diagrams become pictures.
 */
export async function readSlide(
  slide: HTMLElement,
  rasterizer: SlideRasterizer,
): Promise<Shape<ImageBitmap>[]> {
  const shapes: Shape<ImageBitmap>[] = []
  // A spacer is an invisible copy of a caption, which only reserves space.
  for (const part of slide.querySelectorAll(PARTS))
    if (part.closest('.slide-spacer') === null) shapes.push(...(await readPart(part, rasterizer)))
  // A PowerPoint slide has only one body placeholder, so any further body text becomes an ordinary text box.
  const firstBody = shapes.find((shape): shape is TextShape => shape.kind === 'body')
  return shapes.map((shape) =>
    shape.kind === 'body' && shape !== firstBody ? { ...shape, kind: 'text' } : shape,
  )
}

async function readPart(part: Element, rasterizer: SlideRasterizer): Promise<Shape<ImageBitmap>[]> {
  const box = measure(part)
  const text = findFormattedText(part)
  if (text !== null) return readMarkup(text, box)
  if (part instanceof HTMLImageElement) return [{ kind: 'picture', box, image: part.src, altText: part.alt }]
  if (part.matches(LINES)) return [readLine(part, getLineKind(part))]
  if (!part.matches(DRAWINGS)) return [readPlainText(part, 'body')]
  const image = await rasterizer.rasterize(getSlide(part), box)
  return [{ kind: 'picture', box, image, altText: describePicture(part) }]
}

/**
 * Returns the element that holds a part's formatted text, or `null` if there is none. That is either the part itself
 * or, on a text-only slide, a paragraph inside the part that usually holds the diagram.
 */
function findFormattedText(part: Element): Element | null {
  return part.matches('.slide-text') ? part : part.querySelector('.text-slide p')
}

function getLineKind(part: Element): TextShape['kind'] {
  if (part.matches('.slide-heading, .title-slide-title')) return 'title'
  // The note in the slide's corner that gives its place in the lesson, such as "Elections · 8".
  if (part.matches('.slide-position')) return 'position'
  if (!part.matches('.slide-option')) return 'text'
  return part.matches('[data-correct]') ? 'correct option' : 'option'
}

/** Reads an element as one paragraph. The correct option of a question gets a check mark. */
function readLine(part: Element, kind: TextShape['kind']): TextShape {
  const mark = kind === 'correct option' ? [{ ...readTextStyle(part), text: '✓ ' }] : []
  return { kind, box: measure(part), paragraphs: [{ runs: [...mark, ...readRuns(part)] }] }
}

/**
 * Reads a lesson's formatted text, as the `MarkupText` component has rendered it. Each table and code block becomes a
 * shape, and so does each stretch of text between them. A stretch of text extends down to the next shape, or to the
 * bottom of `bounds`.
 *
 * The markup is one `<p>`. The first paragraph lies directly in it, and each later block has an element of its own:
 * `<p>First paragraph<span class="markup-paragraph">Second</span><span class="markup-list">…</span></p>`
 */
function readMarkup(container: Element, bounds: Box): (TextShape | TableShape)[] {
  const groups = splitAround([...container.childNodes], isTableOrCode)
  const { x, width } = measure(container)
  const isCentered = getComputedStyle(container).textAlign === 'center'
  const tops = groups.map(([first]) => {
    // Only the first paragraph has no element to measure, and it starts at the container's top.
    const hasOwnElement = isParagraphOrList(first) || isTableOrCode(first)
    return measure(hasOwnElement ? first : container).y
  })
  return groups.map((nodes, i) => {
    const [first] = nodes
    if (isTableOrCode(first))
      return first.matches('.markup-table') ? readTable(first) : readPlainText(first, 'code')
    const y = tops[i] ?? bounds.y
    const height = (tops[i + 1] ?? bounds.y + bounds.height) - y
    const paragraphs = readParagraphs(nodes).map((paragraph) => ({ ...paragraph, isCentered }))
    return { kind: 'body', box: { x, y, width, height }, paragraphs }
  })
}

/** Splits nodes into groups: each that stands alone by itself, and the nodes between those together. */
function splitAround(nodes: readonly Node[], standsAlone: (node: Node | undefined) => boolean): Node[][] {
  const groups: Node[][] = []
  for (const node of nodes) {
    const lastGroup = groups.at(-1)
    if (lastGroup === undefined || standsAlone(node) || standsAlone(lastGroup[0])) groups.push([node])
    else lastGroup.push(node)
  }
  return groups
}

const isTableOrCode = (node: Node | undefined): node is Element =>
  node instanceof Element && node.matches('.markup-table, .markup-code-block')

const isParagraphOrList = (node: Node | undefined): node is Element =>
  node instanceof Element && node.matches('.markup-paragraph, .markup-list')

/** Whether a node starts on a line of its own. Below a picture, paragraphs run on instead. */
const isBlock = (node: Node | undefined): node is Element =>
  isParagraphOrList(node) && getComputedStyle(node).display !== 'inline'

/** Reads the paragraphs as they are drawn: each block or list item, and each stretch of text between blocks. */
const readParagraphs = (nodes: readonly Node[]): Paragraph[] =>
  splitAround(nodes, isBlock).flatMap((group) => {
    const [first] = group
    if (!isBlock(first)) return { runs: readInlineRuns(group) }
    const blocks = first.matches('.markup-list') ? [...first.querySelectorAll('.markup-listitem')] : [first]
    return blocks.map(readParagraph)
  })

/** Reads a paragraph or a list item, without any list that is nested in it. */
function readParagraph(block: Element): Paragraph {
  const list = block.matches('.markup-listitem') ? readListStyle(block) : undefined
  return {
    runs: [...readUncountableNumber(block), ...readInlineRuns([...block.childNodes])],
    spaceBefore: Number.parseFloat(getComputedStyle(block).marginTop),
    ...(list && { list }),
  }
}

const readInlineRuns = (nodes: readonly Node[]): TextRun[] =>
  nodes
    .filter((node) => !isBlock(node))
    .flatMap(readRuns)
    .map((run, i) => (i === 0 ? { ...run, text: run.text.trimStart() } : run))

/** PowerPoint counts from 1 at least, and up to this. It rejects a file with a list that starts elsewhere. */
const MAX_LIST_NUMBER = 32_767

/** Returns a list item's number as text if PowerPoint cannot count its list, and otherwise nothing. */
function readUncountableNumber(block: Element): TextRun[] {
  const start = readFirstNumber(block)
  if (start === null || isCountable(start)) return []
  const position = [...(block.parentElement?.children ?? [])].indexOf(block)
  return [{ ...readTextStyle(block), text: `${start + position}. ` }]
}

const isCountable = (start: number): boolean => start >= 1 && start <= MAX_LIST_NUMBER

function readFirstNumber({ parentElement: list }: Element): number | null {
  const start = list?.dataset['start']
  return start === undefined ? null : Number(start)
}

function readListStyle(item: Element): NonNullable<Paragraph['list']> {
  const { display, paddingLeft } = getComputedStyle(item)
  const hasMarker = display === 'list-item' || getComputedStyle(item, '::before').content !== 'none'
  const start = readFirstNumber(item)
  const isNested = item.matches('.markup-listitem *')
  const textLeft = measure(item).x + Number.parseFloat(paddingLeft)
  return {
    marker: hasMarker && isCountable(start ?? 1) ? (start ?? 'bullet') : 'none',
    level: isNested ? 1 : 0,
    indent: textLeft - measure(item.closest('p') ?? item).x,
  }
}

/** Reads text that has one style, and keeps its line breaks. */
function readPlainText(element: Element, kind: TextShape['kind']): TextShape {
  const style = readTextStyle(element)
  const paragraphs = element.textContent.split('\n').map((text) => ({ runs: [{ ...style, text }] }))
  return { kind, box: measure(element), paragraphs }
}

function readTable(table: Element): TableShape {
  const rows = [...table.children]
  const longestRow = rows.reduce((longest, row) =>
    row.children.length > longest.children.length ? row : longest,
  )
  return {
    kind: 'table',
    box: measure(table),
    columnWidths: [...longestRow.children].map((cell) => measure(cell).width),
    rows: rows.map((row) => ({ height: measure(row).height, cells: [...row.children].map(readRuns) })),
  }
}

function readRuns(node: Node): TextRun[] {
  if (!(node instanceof Text)) return [...node.childNodes].flatMap(readRuns)
  const { parentElement, data } = node
  // As on screen, a line break in a paragraph is a space.
  return parentElement === null
    ? []
    : [{ ...readTextStyle(parentElement), text: data.replace(/[\n\t ]+/g, ' ') }]
}

const MIN_BOLD_WEIGHT = 600

function readTextStyle(element: Element): Omit<TextRun, 'text'> {
  const { fontSize, fontWeight, fontStyle, color } = getComputedStyle(element)
  // Text in the slide's default color gets no color of its own, so that it follows the presentation's theme.
  const hasDefaultColor = color === getComputedStyle(getSlide(element)).color
  return {
    fontSize: Number.parseFloat(fontSize),
    color: hasDefaultColor ? undefined : toHexColor(color),
    isBold: Number(fontWeight) >= MIN_BOLD_WEIGHT,
    isItalic: fontStyle === 'italic',
    isCode: element.closest('code') !== null,
    url: element.closest('a')?.href,
  }
}

/** Converts a CSS color to `#rrggbb`, without its opacity. */
function toHexColor(color: string): string {
  const [hex] = normalizeColor(color)
  return hex
}

const getSlide = (element: Element): HTMLElement => element.closest('.still-slide') ?? document.body

/** Returns where an element is on its slide. */
function measure(element: Element): Box {
  const slide = getSlide(element).getBoundingClientRect()
  const { x, y, width, height } = element.getBoundingClientRect()
  return { x: x - slide.x, y: y - slide.y, width, height }
}
