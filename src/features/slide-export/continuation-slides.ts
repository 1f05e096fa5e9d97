// Paper and PowerPoint cannot scroll, so a text that is too long for its slide continues on copies of that slide.

/** Marks a line of code, so that a long block of code can be divided. */
const CODE_LINE = 'code-line'
/** Selects the pieces of a text that stay whole. The first paragraph has no element, and is on the first slide. */
const PIECES = `p > .markup-paragraph, p > .markup-list > *, .markup-row:not(:first-child), .${CODE_LINE}`

/**
 * Yields a drawn slide itself if its text fits, and otherwise a copy of it for each part of the text. A copy is in the
 * document only until the next one is requested. It can still overflow, if one piece is too long for a slide.
 */
export function* divideLongSlide(slide: HTMLElement): Generator<HTMLElement> {
  if (slide.querySelector('.text-slide[data-overflowing]') === null) return yield slide
  let start = 0
  let hasMore = true
  while (hasMore) {
    const copy = slide.cloneNode(true) as HTMLElement
    // The slide's parent belongs to React, which tolerates a further child at the end.
    slide.parentElement?.append(copy)
    const box = copy.querySelector('.text-slide') as HTMLElement
    box.removeAttribute('data-overflowing')
    for (const code of box.querySelectorAll('.markup-code-block')) wrapLines(code)
    const pieces = [...box.querySelectorAll(PIECES)]
    if (start > 0) removeFirstParagraph(box)
    for (const piece of pieces.splice(0, start)) removeEarlierPiece(piece)
    const count = Math.max(1, countPiecesThatFit(box, pieces))
    for (const piece of pieces.slice(count)) removePiece(piece)
    start += count
    hasMore = count < pieces.length
    yield copy
    copy.remove()
  }
}

function wrapLines(code: Element): void {
  const toElement = (textContent: string) =>
    Object.assign(document.createElement('span'), { className: CODE_LINE, textContent })
  code.replaceChildren(...code.textContent.split(/(?<=\n)/).map(toElement))
}

function countPiecesThatFit(box: Element, pieces: readonly Element[]): number {
  // One line is left for the padding or margin that follows the last piece.
  const bottom = box.getBoundingClientRect().bottom - Number.parseFloat(getComputedStyle(box).fontSize)
  const firstCutOff = pieces.findIndex((piece) => piece.getBoundingClientRect().bottom > bottom)
  return firstCutOff === -1 ? pieces.length : firstCutOff
}

function removeFirstParagraph(box: Element): void {
  const blocks = '.markup-paragraph, .markup-list, .markup-table, .markup-code-block'
  for (const node of [...(box.querySelector('p')?.childNodes ?? [])]) {
    const isBlock = node instanceof Element && node.matches(blocks)
    if (!isBlock) node.remove()
  }
}

/** Removes a piece that an earlier slide has shown. A numbered list goes on counting. */
function removeEarlierPiece(piece: Element): void {
  const { dataset } = piece.parentElement as HTMLElement
  if (dataset['start'] !== undefined) dataset['start'] = `${Number(dataset['start']) + 1}`
  removePiece(piece)
}

/** Removes a piece and, if it was the last one there, its list, table or block of code. */
function removePiece(piece: Element): void {
  const parent = piece.parentElement as HTMLElement
  piece.remove()
  const headerCount = parent.matches('.markup-table') ? 1 : 0
  if (!parent.matches('p') && parent.children.length === headerCount) parent.remove()
}
