// Keeps the browser's full screen in sync with presentation mode. Browsers make that hard in two ways: a page may enter
// full screen only on a key press or click, and they take the Escape key for themselves to leave it.

import { useEffect } from 'react'
import { takePopupOpened } from '#services/ui-state/popup.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'

/** The longest expected delay between pressing Escape and the browser leaving full screen. */
const FULLSCREEN_EXIT_MS = 1000

/** Keeps the page in full screen during presentation mode. Does nothing without the Fullscreen API, as on iPhones. */
export function useFullscreenWhilePresenting(): void {
  const presenting = useUiState(isPresenting)
  useEffect(() => {
    if (presenting) return keepFullscreen()
    if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined)
    return undefined
  }, [presenting])
}

/** Enters full screen, and enters it again whenever it is lost. Returns a function that stops doing so. */
function keepFullscreen(): () => void {
  // Full screen requires a user gesture, so after a reload it has to wait for a key or click.
  let needsGesture = navigator.userActivation?.isActive === false
  let lastEscapeAtMs = -Infinity
  if (!needsGesture) enterFullscreen()

  const onGesture = (event: Event) => {
    if (event instanceof KeyboardEvent && event.key === 'Escape') {
      if (event.isTrusted) lastEscapeAtMs = performance.now()
    } else if (needsGesture && navigator.userActivation?.isActive !== false) {
      needsGesture = false
      enterFullscreen()
    }
  }

  // Without Keyboard Lock, Escape leaves full screen and may never reach the page. Forward it, so that it closes
  // only the topmost dialog or overlay. If the presentation continues, the next key or click restores full screen.
  const onFullscreenChange = () => {
    if (document.fullscreenElement) return
    needsGesture = true
    // Opening a pop-up window also ends full screen, without any key press.
    if (takePopupOpened()) return
    // While a pointer is pressed, Escape was meant for the drag, which the change of size cancels.
    if (document.querySelector(':active') !== null) return
    const hasPageReceivedEscape = performance.now() - lastEscapeAtMs < FULLSCREEN_EXIT_MS
    if (hasPageReceivedEscape) return
    document.activeElement?.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }),
    )
  }

  const listeners = new AbortController()
  const options = { capture: true, signal: listeners.signal }
  addEventListener('keydown', onGesture, options)
  // A modifier key does not count as a gesture, and a touch counts only when it ends (HTML §6.4.2).
  addEventListener('pointerdown', onGesture, options)
  addEventListener('pointerup', onGesture, options)
  document.addEventListener('fullscreenchange', onFullscreenChange, options)
  return () => listeners.abort()
}

function enterFullscreen(): void {
  // Keyboard Lock, where supported, lets Escape close one layer at a time instead of leaving full screen.
  const { keyboard } = navigator as { keyboard?: { lock?(keys: readonly string[]): Promise<void> } }
  document.documentElement
    .requestFullscreen?.()
    // The presentation may have ended while the request was pending.
    .then(() => (isPresenting() ? keyboard?.lock?.(['Escape']) : document.exitFullscreen()))
    .catch(() => undefined)
}
