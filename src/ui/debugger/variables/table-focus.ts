import type { KeyboardEvent } from 'react'

/** Each row starts with one header cell, which does not count as a column. */
const HEADER_CELLS = 1

/** Returns the 0-based row and column of the table body's cell that holds `element`. Either is 0 if there is none. */
export function findCellPosition(element: Element): { row: number; column: number } {
  const cell = element.closest('td')
  return {
    row: element.closest('tr')?.sectionRowIndex ?? 0,
    column: cell === null ? 0 : cell.cellIndex - HEADER_CELLS,
  }
}

const ARROW_DIRECTIONS: Readonly<Record<string, { readonly down: number; readonly right: number }>> = {
  ArrowUp: { down: -1, right: 0 },
  ArrowDown: { down: 1, right: 0 },
  ArrowLeft: { down: 0, right: -1 },
  ArrowRight: { down: 0, right: 1 },
}

/**
 * Moves the focus from a button in a table's body to the nearest button in the direction of an arrow key. It skips
 * cells without a button, and leaves the focus where it is if it reaches the table's edge.
 */
export function moveFocusByArrowKey(event: KeyboardEvent<HTMLTableSectionElement>): void {
  const { key, target, currentTarget: body, altKey, ctrlKey, metaKey, shiftKey } = event
  const direction = ARROW_DIRECTIONS[key]
  if (direction === undefined || !(target instanceof HTMLButtonElement)) return
  if (altKey || ctrlKey || metaKey || shiftKey) return
  // The arrow keys are also the page's shortcuts for moving through the simulation, which must not happen here.
  event.preventDefault()
  const { row, column } = findCellPosition(target)
  for (let distance = 1; ; distance++) {
    const cells = body.rows[row + distance * direction.down]?.cells
    const cell = cells?.[HEADER_CELLS + column + distance * direction.right]
    if (cell === undefined) return
    const button = cell.querySelector('button')
    if (button !== null) return button.focus()
  }
}
