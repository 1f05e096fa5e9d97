// A text that is too long for its slide, even in the smallest font, scrolls. This module divides it into pages.

import { type Extent, measurePageTurn } from '../../components/scroll-by-page.ts'

/** Selects the parts of a slide that scroll: the text in the picture's place, and the caption. */
const TEXT_BOXES = '.text-slide, .slide-caption'

/** Lists the boxes in `slide` whose text does not fit, including the invisible copies of its other captions. */
export const listOverflowingTexts = (slide: ParentNode): HTMLElement[] =>
  [...slide.querySelectorAll<HTMLElement>(TEXT_BOXES)].filter(isTooLong)

/** Measures the children, because `scrollHeight` also counts tall glyphs and a link's touch area. */
function isTooLong(box: Element): boolean {
  const children = [...box.children].map((child) => child.getBoundingClientRect())
  const height =
    Math.max(...children.map(({ bottom }) => bottom)) - Math.min(...children.map(({ top }) => top))
  return measureScrollRange(box) > 0 && height > box.getBoundingClientRect().height + 1
}

const measureScrollRange = (box: Element): number => box.scrollHeight - box.clientHeight

/** Where a slide's text and its caption are scrolled to, each from 0 to 1. It suits a copy of any size. */
export interface SlidePage {
  readonly text: number
  readonly caption: number
}

/** The first page of any slide. */
export const FIRST_PAGE: SlidePage = { text: 0, caption: 0 }
/** The last page of any slide. */
export const LAST_PAGE: SlidePage = { text: 1, caption: 1 }

const PARTS = { text: '.text-slide', caption: '.slide-words .slide-caption' } as const

function findLongPart(slide: ParentNode, part: keyof SlidePage): HTMLElement | undefined {
  return listOverflowingTexts(slide).find((box) => box.matches(PARTS[part]))
}

/** Returns the page that a slide shows. */
export function getSlidePage(slide: ParentNode): SlidePage {
  const getFraction = (box: Element | undefined) => (box ? box.scrollTop / measureScrollRange(box) : 0)
  return {
    text: getFraction(findLongPart(slide, 'text')),
    caption: getFraction(findLongPart(slide, 'caption')),
  }
}

/** Scrolls a slide to a page. */
export function showSlidePage(slide: ParentNode, page: SlidePage): void {
  for (const part of ['text', 'caption'] as const) {
    const box = findLongPart(slide, part)
    if (box) box.scrollTop = page[part] * measureScrollRange(box)
  }
}

/**
 * Returns the page after (1) or before (−1) the one that a slide shows, or `null` if there is none.
 * @param parts The parts to page through, in reading order.
 */
export function findAdjacentPage(
  slide: ParentNode,
  direction: 1 | -1,
  parts: readonly (keyof SlidePage)[],
): SlidePage | null {
  for (const part of direction === 1 ? parts : parts.toReversed()) {
    const box = findLongPart(slide, part)
    if (box === undefined) continue
    const range = measureScrollRange(box)
    const wanted = box.scrollTop + measurePageTurn(measureView(box), listLines(box), direction)
    const scrollTop = Math.max(0, Math.min(wanted, range))
    if (Math.abs(scrollTop - box.scrollTop) >= 1) return { ...getSlidePage(slide), [part]: scrollTop / range }
  }
  return null
}

/** Returns the part of a box that a table's header cannot cover, which sticks to its top. */
function measureView(box: Element): Extent {
  const { top, bottom } = box.getBoundingClientRect()
  const headers = [...box.querySelectorAll('.markup-row:first-child')]
  const covered = Math.max(0, ...headers.map((header) => header.getBoundingClientRect().height))
  return { top: top + Math.min(covered, box.clientHeight / 2), bottom }
}

/** Lists what a page should not cut: the lines of text, the rows of tables and the options of a question. */
function listLines(node: Node): Extent[] {
  if (node instanceof Element && node.matches('.markup-row, .slide-option'))
    return [node.getBoundingClientRect()]
  if (!(node instanceof Text)) return [...node.childNodes].flatMap(listLines)
  const range = document.createRange()
  range.selectNode(node)
  return [...range.getClientRects()]
}
