import { type RefObject, useLayoutEffect } from 'react'

/** The least part of their usual size at which all words can still be read from the back row. */
const LEAST = 0.8
const STEP = 0.05

/** Makes long texts smaller until they fit: the stage never moves for them. */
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
