import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'
import { presentationMinFontSize } from '../cluster/stage/layout/stage-layout.ts'

/** The size of the smallest text in the dialogs and panels that present mode zooms. */
const SMALLEST_PANEL_FONT_PX = 12

/**
 * Keeps the `--presentation-zoom` CSS variable at the factor that enlarges ordinary panels to the minimum font
 * size of present mode. CSS cannot compute it, because Safari 16.4 cannot divide one length by another.
 */
export function usePresentationZoom(): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement
    const update = () =>
      style.setProperty('--presentation-zoom', `${presentationMinFontSize() / SMALLEST_PANEL_FONT_PX}`)
    update()
    addEventListener('resize', update)
    return () => removeEventListener('resize', update)
  }, [])
}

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

const IDLE_TIMEOUT_MS = 3000

/** Whether the pointer has been inactive for three seconds. Present mode then hides its controls. */
export function useIsPointerIdle(): boolean {
  const [isIdle, setIdle] = useState(false)
  useEffect(() => {
    let timer = setTimeout(() => setIdle(true), IDLE_TIMEOUT_MS)
    const wake = () => {
      clearTimeout(timer)
      setIdle(false)
      timer = setTimeout(() => setIdle(true), IDLE_TIMEOUT_MS)
    }
    for (const kind of ['pointermove', 'pointerdown']) addEventListener(kind, wake)
    return () => {
      clearTimeout(timer)
      for (const kind of ['pointermove', 'pointerdown']) removeEventListener(kind, wake)
    }
  }, [])
  return isIdle
}
