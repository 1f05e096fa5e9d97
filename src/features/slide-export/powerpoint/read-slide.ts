import { normalizeColor } from '#ui/images/svg-attributes.ts'
import { describePicture } from './alt-text.ts'
import type { SlideRasterizer } from './rasterize-slide.ts'
import type { Box, Paragraph, Shape, TableShape, TextRun, TextShape } from './shapes.ts'

const PARTS =
  '.slide-heading, .slide-text, .slide-option, .majority-legend, .lesson-sources li, .slide-picture, .slide-position, .still-slide-link'

/** Converts a drawn `Slide` to shapes that have the same words, in the same places and sizes. */
export async function readSlide(slide: HTMLElement, rasterizer: SlideRasterizer): Promise<Shape[]> {
  const shapes: Shape[] = []
  for (const part of slide.querySelectorAll(PARTS)) {
    if (part.closest('.slide-spacer') !== null) continue
    const box = measure(part)
    const text = part.matches('.slide-text') ? part : part.querySelector('.text-slide p')
    if (text !== null) shapes.push(...readMarkup(text, box))
    else if (!part.matches('.slide-picture, .majority-legend')) shapes.push(readLine(part, getLineKind(part)))
    else {
      const pngDataUrl = await rasterizer.rasterize(slide, box)
      shapes.push({ kind: 'picture', box, pngDataUrl, altText: describePicture(part) })
    }
  }
  const body = shapes.find((shape): shape is TextShape => shape.kind === 'body')
  return shapes.map((shape) => (shape.kind === 'body' && shape !== body ? { ...shape, kind: 'text' } : shape))
}

function getLineKind(part: Element): TextShape['kind'] {
  if (part.matches('.slide-heading')) return 'title'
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
  const tops = groups.map(([first]) => measure(isBlock(first) || standsAlone(first) ? first : container).y)
  return groups.map((nodes, i) => {
    const [first] = nodes
    if (standsAlone(first)) return first.matches('.markup-table') ? readTable(first) : readCode(first)
    const y = tops[i] ?? room.y
    const height = (tops[i + 1] ?? room.y + room.height) - y
    return { kind: 'body', box: { x, y, width, height }, paragraphs: readParagraphs(nodes) }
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

function readCode(code: Element): TextShape {
  const style = readTextStyle(code)
  const paragraphs = code.textContent.split('\n').map((text) => ({ runs: [{ ...style, text }] }))
  return { kind: 'code', box: measure(code), paragraphs }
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

const getSlide = (element: Element): Element => element.closest('.still-slide') ?? element

/** Returns where an element is on its slide. */
function measure(element: Element): Box {
  const slide = getSlide(element).getBoundingClientRect()
  const { x, y, width, height } = element.getBoundingClientRect()
  return { x: x - slide.x, y: y - slide.y, width, height }
}
