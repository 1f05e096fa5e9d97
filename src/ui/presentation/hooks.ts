import { useEffect, useLayoutEffect, useState } from 'react'
import { presentationMinFontSize } from '../cluster/ring/layout/ring-layout.ts'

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

type PresenterActivity = 'pointer' | 'clicker' | 'idle'

/** Outlives a view, so that the controls do not appear when the clicker leads to a comparison and back. */
let isUsingClicker = false

/** What a clicker sends, or someone who uses the keyboard as one. */
const CLICKER_KEYS = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', 'ArrowDown', 'ArrowUp']

/**
 * Returns what the presenter last did, as the `data-activity` attribute of `.presentation`. That decides whether the
 * `.presenter-only` elements are visible. Three seconds after the pointer has moved, the presenter is idle.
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
      // The arrow keys also move a slider or a caret, which must stay in view.
      const isEditing = target instanceof Element && target.matches('input, [role=slider]')
      clearTimeout(timer)
      isUsingClicker = CLICKER_KEYS.includes(key) && !(isEditing && key.startsWith('Arrow'))
      setActivity(isUsingClicker ? 'clicker' : 'idle')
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
