import { type RefObject, useLayoutEffect } from 'react'

/** The smallest text scale that is still legible on a projector. */
const MIN_TEXT_SCALE = 0.8
const SCALE_DECREMENT = 0.05

/**
 * Lowers an element's `--fit` CSS variable (from 1, but not below `minScale`) until its text fits, and sets
 * `data-overflowing` if it still does not. Runs again when the content or size changes. The element's style sheet must
 * multiply its font size by `--fit`.
 */
export function useShrinkTextToFit(box: RefObject<HTMLElement | null>, minScale = MIN_TEXT_SCALE): void {
  useLayoutEffect(() => {
    const element = box.current
    if (element === null) return
    const shrink = () => {
      element.removeAttribute('data-overflowing')
      // The tolerance ensures that rounding errors do not make the loop skip `minScale` itself.
      const tolerance = SCALE_DECREMENT / 2
      for (let scale = 1; scale >= minScale - tolerance; scale -= SCALE_DECREMENT) {
        element.style.setProperty('--fit', scale.toFixed(2))
        if (element.scrollHeight <= element.clientHeight) return
      }
      element.setAttribute('data-overflowing', '')
    }
    shrink()
    const contentObserver = new MutationObserver(shrink)
    contentObserver.observe(element, { childList: true, subtree: true, characterData: true })
    // Wait for the next animation frame. `data-overflowing` may make the element grow, and a ResizeObserver's callback
    // must not resize the element that it observes.
    const sizeObserver = new ResizeObserver(() => requestAnimationFrame(shrink))
    sizeObserver.observe(element)
    return () => {
      contentObserver.disconnect()
      sizeObserver.disconnect()
    }
  }, [box, minScale])
}
