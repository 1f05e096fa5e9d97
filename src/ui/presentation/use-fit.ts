import { type RefObject, useLayoutEffect } from 'react'

/** The smallest text scale that is still legible on a projector. */
const LEAST = 0.8
const STEP = 0.05

/**
 * Lowers an element's `--fit` CSS variable from 1 to at least 0.8 until its text fits. Runs again when the
 * content or size changes.
 */
export function useFit(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = box.current
    if (element === null) return
    const shrink = () => {
      for (let size = 1; size >= LEAST - STEP / 2; size -= STEP) {
        element.style.setProperty('--fit', size.toFixed(2))
        if (element.scrollHeight <= element.clientHeight) return
      }
    }
    shrink()
    const watch = new MutationObserver(shrink)
    watch.observe(element, { childList: true, subtree: true, characterData: true })
    const observer = new ResizeObserver(shrink)
    observer.observe(element)
    return () => {
      watch.disconnect()
      observer.disconnect()
    }
  }, [box])
}
