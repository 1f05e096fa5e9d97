import { useEffect, useLayoutEffect, useState } from 'react'
import { presentationMinFontSize } from '../../pictures/ring/layout/ring-layout.ts'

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

type PresenterActivity = 'pointer' | 'clicker' | 'keyboard' | 'idle'

/**
 * Whether the presenter's last input came from the clicker. It is kept outside React, so that the controls stay
 * hidden when the clicker leads to another view, such as a comparison of two runs, and back.
 */
let isUsingClicker = false

/** The keys that a clicker sends. Pressing them on a keyboard counts too. */
const CLICKER_KEYS = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', 'ArrowDown', 'ArrowUp']

/**
 * Returns what the presenter last did, as the `data-activity` attribute of `.presentation`. That decides whether the
 * `.presenter-only` elements are visible. The presenter is idle three seconds after last using the pointer.
 */
export function usePresenterActivity(): PresenterActivity {
  const [activity, setActivity] = useState<PresenterActivity>(isUsingClicker ? 'clicker' : 'pointer')
  useEffect(() => {
    let timer = isUsingClicker ? undefined : setTimeout(() => setActivity('idle'), IDLE_TIMEOUT_MS)
    const onPointer = () => {
      clearTimeout(timer)
      isUsingClicker = false
      setActivity('pointer')
      timer = setTimeout(() => setActivity('idle'), IDLE_TIMEOUT_MS)
    }
    const onKeyDown = ({ key, target }: KeyboardEvent) => {
      // In a slider or a field, the arrow keys edit the value. Counting them as the clicker would hide that control.
      const isEditing = target instanceof Element && target.matches('input, [role=slider]')
      if (isEditing && key.startsWith('Arrow')) return onPointer()
      clearTimeout(timer)
      isUsingClicker = CLICKER_KEYS.includes(key)
      setActivity(isUsingClicker ? 'clicker' : 'keyboard')
    }
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    addEventListener('pointermove', onPointer, options)
    addEventListener('pointerdown', onPointer, options)
    addEventListener('keydown', onKeyDown, options)
    return () => {
      clearTimeout(timer)
      listeners.abort()
    }
  }, [])
  return activity
}
