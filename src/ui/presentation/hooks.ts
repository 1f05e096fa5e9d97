import { useEffect, useLayoutEffect, useState } from 'react'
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
