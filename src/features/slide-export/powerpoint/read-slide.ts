import { normalizeColor } from '#ui/images/svg-attributes.ts'
import { describePicture } from './alt-text.ts'
import type { SlideRasterizer } from './rasterize-slide.ts'
import type { Box, Paragraph, Shape, TableShape, TextRun, TextShape } from './shapes.ts'

/** What is drawn, and so becomes a picture. */
const DRAWINGS =
  '.slide-picture, .majority-legend, .lesson-image-missing, .title-slide-picture:not(:has(img))'
const LINES =
  '.slide-heading, .title-slide-title, .slide-option, .lesson-sources li, .slide-position, .still-slide-link'
const PARTS = `${DRAWINGS}, ${LINES}, .slide-text, .title-slide-words > p, img`

/** Converts a still slide to shapes that have the same words and pictures, in the same places and sizes. */
export async function readSlide(slide: HTMLElement, rasterizer: SlideRasterizer): Promise<Shape[]> {
  const shapes: Shape[] = []
  for (const part of slide.querySelectorAll(PARTS))
    if (part.closest('.slide-spacer') === null) shapes.push(...(await readPart(part, rasterizer)))
  const body = shapes.find((shape): shape is TextShape => shape.kind === 'body')
  return shapes.map((shape) => (shape.kind === 'body' && shape !== body ? { ...shape, kind: 'text' } : shape))
}

async function readPart(part: Element, rasterizer: SlideRasterizer): Promise<Shape[]> {
  const box = measure(part)
  // The picture of a text step is its text. Its image is a part of its own.
  const text = part.matches('.slide-text') ? part : part.querySelector('.text-slide p')
  if (text !== null) return readMarkup(text, box)
  if (part instanceof HTMLImageElement)
    return [{ kind: 'picture', box, dataUrl: part.src, altText: part.alt }]
  if (part.matches(LINES)) return [readLine(part, getLineKind(part))]
  if (!part.matches(DRAWINGS)) return [readPlainText(part, 'body')]
  const dataUrl = await rasterizer.rasterize(getSlide(part), box)
  return [{ kind: 'picture', box, dataUrl, altText: describePicture(part) }]
}

function getLineKind(part: Element): TextShape['kind'] {
  if (part.matches('.slide-heading, .title-slide-title')) return 'title'
  if (part.matches('.slide-position')) return 'position'
  if (!part.matches('.slide-option')) return 'text'
  return part.matches('[data-correct]') ? 'correct option' : 'option'
}

function readLine(part: Element, kind: TextShape['kind']): TextShape {
  const mark = kind === 'correct option' ? [{ ...readTextStyle(part), text: '✓ ' }] : []
  return { kind, box: measure(part), paragraphs: [{ runs: [...mark, ...readRuns(part)] }] }
}

/** Reads what `MarkupText` has rendered. A table or code is a shape of its own, and the text between them is another. */
function readMarkup(container: Element, room: Box): Shape[] {
  const groups: Node[][] = []
  for (const node of container.childNodes) {
    const last = groups.at(-1)
    if (last === undefined || standsAlone(node) || standsAlone(last[0])) groups.push([node])
    else last.push(node)
  }
  const { x, width } = measure(container)
  const isCentered = getComputedStyle(container).textAlign === 'center'
  const tops = groups.map(([first]) => measure(isBlock(first) || standsAlone(first) ? first : container).y)
  return groups.map((nodes, i) => {
    const [first] = nodes
    if (standsAlone(first))
      return first.matches('.markup-table') ? readTable(first) : readPlainText(first, 'code')
    const y = tops[i] ?? room.y
    const height = (tops[i + 1] ?? room.y + room.height) - y
    const paragraphs = readParagraphs(nodes).map((paragraph) => ({ ...paragraph, isCentered }))
    return { kind: 'body', box: { x, y, width, height }, paragraphs }
  })
}

const standsAlone = (node: Node | undefined): node is Element =>
  node instanceof Element && node.matches('.markup-table, .markup-code-block')

const isBlock = (node: Node | undefined): node is Element =>
  node instanceof Element && node.matches('.markup-paragraph, .markup-list')

function readParagraphs(nodes: readonly Node[]): Paragraph[] {
  // The first paragraph has no element of its own.
  const lead = nodes.filter((node) => !isBlock(node)).flatMap(readRuns)
  const blocks = nodes
    .filter(isBlock)
    .flatMap((block) =>
      block.matches('.markup-list') ? [...block.querySelectorAll('.markup-listitem')] : block,
    )
    .map((block): Paragraph => {
      const own = [...block.childNodes].filter((node) => !isBlock(node)).flatMap(readRuns)
      return {
        runs: own.map((run, i) => (i === 0 ? { ...run, text: run.text.trimStart() } : run)),
        spaceBefore: Number.parseFloat(getComputedStyle(block).marginTop),
        ...(block.matches('.markup-listitem') && { list: readListStyle(block) }),
      }
    })
  return lead.length === 0 ? blocks : [{ runs: lead }, ...blocks]
}

function readListStyle(item: Element): NonNullable<Paragraph['list']> {
  const { display, paddingLeft } = getComputedStyle(item)
  const hasMarker = display === 'list-item' || getComputedStyle(item, '::before').content !== 'none'
  return {
    marker: !hasMarker ? 'none' : item.matches('[data-ordered] > *') ? 'number' : 'bullet',
    level: item.matches('.markup-listitem *') ? 1 : 0,
    indent: measure(item).x + Number.parseFloat(paddingLeft) - measure(item.closest('p') ?? item).x,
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
  const longest = rows.reduce((a, b) => (b.children.length > a.children.length ? b : a))
  return {
    kind: 'table',
    box: measure(table),
    columnWidths: [...longest.children].map((cell) => measure(cell).width),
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
  return {
    fontSize: Number.parseFloat(fontSize),
    color: color === getComputedStyle(getSlide(element)).color ? undefined : normalizeColor(color)[0],
    isBold: Number(fontWeight) >= MIN_BOLD_WEIGHT,
    isItalic: fontStyle === 'italic',
    isCode: element.closest('code') !== null,
    url: element.closest('a')?.href,
  }
}

const getSlide = (element: Element): HTMLElement => element.closest('.still-slide') ?? document.body

/** Returns where an element is on its slide. */
function measure(element: Element): Box {
  const slide = getSlide(element).getBoundingClientRect()
  const { x, y, width, height } = element.getBoundingClientRect()
  return { x: x - slide.x, y: y - slide.y, width, height }
}
