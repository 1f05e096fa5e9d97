import { type RefObject, useLayoutEffect } from 'react'

/** The smallest text scale that is still legible on a projector. */
const MIN_TEXT_SCALE = 0.8
const TEXT_SCALE_STEP = 0.05

/**
 * Lowers an element's `--fit` CSS variable (from 1, but not below `minScale`) until its text fits, and sets
 * `data-overflowing` if it still does not. Runs again when the content or size changes.
 */
export function useShrinkTextToFit(box: RefObject<HTMLElement | null>, minScale = MIN_TEXT_SCALE): void {
  useLayoutEffect(() => {
    const element = box.current
    if (element === null) return
    const shrink = () => {
      element.removeAttribute('data-overflowing')
      for (let size = 1; size >= minScale - TEXT_SCALE_STEP / 2; size -= TEXT_SCALE_STEP) {
        element.style.setProperty('--fit', size.toFixed(2))
        if (element.scrollHeight <= element.clientHeight) return
      }
      element.setAttribute('data-overflowing', '')
    }
    shrink()
    const contentObserver = new MutationObserver(shrink)
    contentObserver.observe(element, { childList: true, subtree: true, characterData: true })
    // Deferred, because an element may grow when it overflows, which an observer's callback must not cause.
    const observer = new ResizeObserver(() => requestAnimationFrame(shrink))
    observer.observe(element)
    return () => {
      contentObserver.disconnect()
      observer.disconnect()
    }
  }, [box, minScale])
}
