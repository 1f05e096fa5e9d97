// A presenter with a clicker cannot scroll or press Escape, so Next and Back page through the summary and then close it.

import { useEffect } from 'react'
import { closeDialog, isPresenting, isScreenBlank } from '#services/ui-state/ui-store.ts'
import { isButtonActivationKey } from '../components/keyboard/use-keyboard-commands.ts'

/** Positions that differ by less than this count as equal, since zooming rounds them. */
const TOLERANCE_PX = 4

/** Scrolls the open summary to what is cut off below (1) or above (−1). If nothing is, closes it. */
export function turnSummaryPage(direction: 1 | -1): void {
  const body = document.querySelector('.dialog.full > .dialog-body')
  if (body === null) return closeDialog()
  const view = body.getBoundingClientRect()
  /** How far a block reaches beyond the edge of the view that lies in a direction. */
  const measureOverhang = (block: Element, side: number) => {
    const { top, bottom } = block.getBoundingClientRect()
    return side === 1 ? bottom - view.bottom : view.top - top
  }
  const blocks = [...body.querySelectorAll('.summary-panel, .summary-outcome')]
  if (direction === -1) blocks.reverse()
  const next = blocks.find((block) => measureOverhang(block, direction) > TOLERANCE_PX)
  if (next === undefined) return closeDialog()
  // A block that is taller than the view takes several presses.
  const hasBegun = measureOverhang(next, -direction) > -0.1 * view.height
  if (hasBegun) body.scrollBy(0, 0.8 * direction * body.clientHeight)
  else next.scrollIntoView({ block: direction === 1 ? 'start' : 'end' })
}

const KEY_DIRECTIONS: Readonly<Record<string, 1 | -1>> = {
  PageDown: 1,
  ArrowDown: 1,
  ArrowRight: 1,
  ' ': 1,
  PageUp: -1,
  ArrowUp: -1,
  ArrowLeft: -1,
}

/** In present mode, makes the keys that otherwise change slides turn the summary's pages. */
export function usePagingKeys(): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const direction = KEY_DIRECTIONS[event.key]
      const isForOthers = event.altKey || event.metaKey || isButtonActivationKey(event) || isScreenBlank()
      if (direction === undefined || !isPresenting() || isForOthers || event.defaultPrevented) return
      event.preventDefault()
      // The press that closes the summary must not reach the slide as well.
      event.stopImmediatePropagation()
      turnSummaryPage(direction)
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [])
}
