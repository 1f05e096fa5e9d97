/** The keys that type (any single character), activate or navigate. Others, such as F5, belong to the browser. */
const BLOCKED_KEYS = /^(.|Enter|Escape|Backspace|Home|End|Arrow.+|Page.+)$/u

/**
 * Discards key presses until the returned function is called, except those with Ctrl, Alt or ⌘. Use it while a dialog
 * or a menu loads, so that what the user types for it does not reach the page behind it.
 * @param cancel Called on Escape, so that a stalled download cannot trap the keyboard.
 */
export function blockKeyPresses(cancel: () => void): () => void {
  const onKeyDown = (event: KeyboardEvent) => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey
    if (hasModifier || !BLOCKED_KEYS.test(event.key)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    if (event.key === 'Escape') cancel()
  }
  addEventListener('keydown', onKeyDown, true)
  return () => removeEventListener('keydown', onKeyDown, true)
}
