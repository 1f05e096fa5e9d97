// A presenter with a clicker cannot scroll or press Escape, so Next and Back page through the summary and then close it.

import { useEffect } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import { shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { closeDialog, isPresenting, isScreenBlank } from '#services/ui-state/ui-store.ts'
import { executeShortcut } from '../components/extensions/command-table.ts'
import { isButtonActivationKey } from '../components/keyboard/use-keyboard-commands.ts'
import { measurePageTurn } from '../components/scroll-by-page.ts'

/** Scrolls the open summary to what is cut off below (1) or above (−1). If nothing is, closes it. */
export function turnSummaryPage(direction: 1 | -1): void {
  const body = document.querySelector('.dialog.full > .dialog-body')
  if (body === null) return closeDialog()
  const blocks = [...body.querySelectorAll('.summary-panel, .summary-outcome')]
  const extents = blocks.map((block) => block.getBoundingClientRect())
  const distance = measurePageTurn(body.getBoundingClientRect(), extents, direction)
  if (distance === 0) closeDialog()
  else body.scrollBy(0, distance)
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

/** In present mode, makes the keys that otherwise change slides turn the summary's pages. Q still shows a QR code. */
export function usePagingKeys(run: Run): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const direction = KEY_DIRECTIONS[event.key]
      const isForOthers = event.altKey || event.metaKey || isButtonActivationKey(event) || isScreenBlank()
      if (!isPresenting() || isForOthers || event.defaultPrevented) return
      if (shortcutFromKeyEvent(event) === 'q' && executeShortcut(run, 'q')) event.preventDefault()
      if (direction === undefined) return
      event.preventDefault()
      // The press that closes the summary must not reach the slide as well.
      event.stopImmediatePropagation()
      turnSummaryPage(direction)
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [run])
}
