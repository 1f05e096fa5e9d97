/** What must be in view at a step. Indexes and server IDs start at 1. */
export interface Evidence {
  /** An entry whose `server` is `null` is meant in every log that has it. */
  readonly entries: readonly { readonly server: number | null; readonly index: number }[]
  /** Commands, such as `x←2`, that at least one entry must show. */
  readonly commands: readonly string[]
  readonly servers: readonly number[]
  /** Whether the step's question is still open. Its text, its first option and a goal's buttons must then be in view. */
  readonly isAsking: boolean
}

/**
 * Runs in the page: describes what a reader of the open step cannot see without scrolling. It knows only the DOM,
 * and nothing of how it was laid out. Any other control may be hidden, if its box shows a cue.
 */
export function findOutOfView({ entries, commands, servers, isAsking }: Evidence): string[] {
  const TOLERANCE_PX = 2
  const MIN_CUT_SHARE = 0.2
  const all = (selector: string, root: ParentNode = document) => [...root.querySelectorAll(selector)]
  const isDrawn = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    element.closest('.visually-hidden') === null
  const nameOf = (element: Element) => `“${element.getAttribute('aria-label') ?? element.textContent}”`

  function listClippers(element: Element): Element[] {
    const parent = element.parentElement
    if (parent === null) return []
    const { overflow, contain } = getComputedStyle(parent)
    return [...(overflow !== 'visible' || contain === 'strict' ? [parent] : []), ...listClippers(parent)]
  }

  function sticksOut(element: Element, frame: DOMRect): boolean {
    const { left, right, top, bottom } = element.getBoundingClientRect()
    return (
      Math.max(frame.left - left, right - frame.right, frame.top - top, bottom - frame.bottom) > TOLERANCE_PX
    )
  }

  /** Whether something from outside the element's own drawing, cell or paragraph lies on it, such as the names of scrolled logs. */
  function isCovered(element: Element): boolean {
    const { x, y, width, height } = element.getClientRects()[0] ?? element.getBoundingClientRect()
    const own = element.closest('svg, td, p') ?? element
    return [0.25, 0.75].some((share) => {
      const [top, ...below] = document.elementsFromPoint(x + share * width, y + height / 2)
      const isUnderNames = own.matches('td') && below.some((other) => other.matches('.static-logs-names'))
      return isUnderNames || (top !== undefined && !own.contains(top) && !top.contains(own))
    })
  }

  const isInView = (element: Element) =>
    !sticksOut(element, new DOMRect(0, 0, innerWidth, innerHeight)) &&
    !listClippers(element).some((clipper) => sticksOut(element, clipper.getBoundingClientRect())) &&
    !isCovered(element)

  /** Whether the box that hides a control scrolls, and has a shadow or clearly cuts a control in two. */
  function hasCue(control: Element): boolean {
    const hides = (box: Element) =>
      box.matches('.static-logs') || sticksOut(control, box.getBoundingClientRect())
    const box = listClippers(control).find(
      (box) => hides(box) && /auto|scroll/.test(getComputedStyle(box).overflow),
    )
    if (box === undefined) return false
    if (getComputedStyle(box).backgroundImage.includes('gradient')) return true
    const frame = box.getBoundingClientRect()
    const left = box.querySelector('.static-logs-names')?.getBoundingClientRect().right ?? frame.left
    const cuts = (edge: number, start: number, size: number) =>
      Math.min(edge - start, start + size - edge) >= MIN_CUT_SHARE * size
    return all('button, td', box).some((other) => {
      const { x, y, width, height } = other.getBoundingClientRect()
      return (
        [left, frame.right].some((edge) => cuts(edge, x, width)) ||
        [frame.top, frame.bottom].some((edge) => cuts(edge, y, height))
      )
    })
  }

  /** Returns what shows an entry in the logs, on a decision's board or in a close-up, or `null` if the picture has no logs. */
  function findCells({ server, index }: Evidence['entries'][number]): Element[] | null {
    const board = document.querySelector('.decision table')
    if (board !== null) {
      const column = all('thead th', board).findIndex(({ textContent }) => textContent === `${index}`)
      // A board ends with the entries that the deciding server knows of.
      return column === -1 ? null : all(`td[aria-colindex="${column + 1}"]`, board)
    }
    if (document.querySelector('.logs [role=grid]') === null) {
      // A close-up draws only some servers, so there the index stands for its entries.
      const texts = all('[data-close-up] .logs-text')
      const hasLogs = document.querySelector('[data-close-up] .scene-entry') !== null
      return hasLogs ? texts.filter(({ textContent }) => textContent === `${index}`) : null
    }
    return all(server === null ? '.logs-cell' : `.logs-cell[data-server="${server}"]`).filter((cell) => {
      const last = Number(cell.getAttribute('data-index'))
      return cell.querySelector('.logs-snapshot') === null ? last === index : last >= index
    })
  }

  const hiddenEntries = entries.filter((entry) => {
    const cells = findCells(entry)
    return cells !== null && (cells.length === 0 || !cells.every(isInView))
  })
  const labels = all('.step-picture .scene-entry text').map(({ textContent }) => textContent)
  // At every size, a board and a close-up show only the commands that bear on them.
  const hiddenCommands =
    all('.logs [role=grid]').length === 0
      ? []
      : commands.filter((command) => !labels.join('').includes(command))
  const needed = [
    ...servers.map((id) => `[data-server-id="${id}"] circle, .logs-name[data-server="${id}"] text`),
    '.message-highlight, .link-highlight, .logs-missing',
    '.close-up :is(text, .entry-face), .decision :is(dd, tbody th, .decision-answer)',
    ...(isAsking
      ? ['.question :is(h2, input, .question-option:first-child, .goal-bar button, .goal-hint)']
      : []),
  ].flatMap((selector) => all(selector))
  const controls = all('.lesson :is(button, a, input, select)').filter((control) => !needed.includes(control))
  const isHidden = (element: Element) => isDrawn(element) && !isInView(element)
  return [
    ...new Set([
      ...hiddenEntries.map(({ index }) => `entry ${index} is out of view`),
      ...hiddenCommands.map((command) => `no entry shows ${command}`),
      ...needed.filter(isHidden).map((element) => `${element.tagName} ${nameOf(element)} is out of view`),
      ...controls
        .filter((control) => isHidden(control) && !hasCue(control))
        .map((control) => `${nameOf(control)} is hidden without a cue`),
    ]),
  ]
}

/**
 * Runs in the page: describes the text that is cut off, or is larger than the slide's title. `titlePx` stands in where
 * there is no title. Only the boxes that match `list` may hide text, if scrolling down reaches it.
 */
export function findClippedOrLargeText({
  titlePx,
  list,
}: {
  titlePx: number
  list: string | undefined
}): string[] {
  const TOLERANCE_PX = 2
  const measureFont = (element: Element) =>
    Number.parseFloat(getComputedStyle(element).fontSize) *
    (element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : element.currentCSSZoom)
  const title = document.querySelector('.slide-heading h2')
  const maxPx = title === null ? titlePx : measureFont(title)

  function isClipped(line: DOMRect, box: Element | null): boolean {
    const frame = box?.getBoundingClientRect() ?? new DOMRect(0, 0, innerWidth, innerHeight)
    const sticksOutAcross = Math.max(frame.left - line.left, line.right - frame.right) > TOLERANCE_PX
    const sticksOutAlong = Math.max(frame.top - line.top, line.bottom - frame.bottom) > TOLERANCE_PX
    if (box === null) return sticksOutAcross || sticksOutAlong
    const { overflowX, overflowY, position } = getComputedStyle(box)
    const parent = position === 'fixed' ? null : box.parentElement
    if (overflowX !== 'visible' && sticksOutAcross) return true
    const scrolls = list !== undefined && box.matches(list) && /auto|scroll/.test(overflowY)
    if (scrolls) return isClipped(frame, parent)
    return (overflowY !== 'visible' && sticksOutAlong) || isClipped(line, parent)
  }

  const found: string[] = []
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  while (walker.nextNode()) {
    const { textContent: text, parentElement: parent } = walker.currentNode
    if (!text?.trim() || !parent?.checkVisibility({ visibilityProperty: true })) continue
    // An episode's mark hides its whole name if that does not fit, and keeps its icon.
    if (parent.closest('.visually-hidden, .episode-mark-label') !== null) continue
    range.selectNode(walker.currentNode)
    if ([...range.getClientRects()].some((line) => isClipped(line, parent)))
      found.push(`“${text}” is cut off`)
    if (measureFont(parent) > maxPx + 0.1) found.push(`“${text}” is larger than the title`)
  }
  return found
}
