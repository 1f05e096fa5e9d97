/** The `keyCode` of a key that an input method has handled. */
const IME_KEY_CODE = 229

/**
 * Hides the keys that an input method (IME) is using from all of the page's key handlers. While a user composes
 * Chinese text, Enter, Escape and the arrow keys choose characters, and must not also submit a field or run a
 * command. Call it once, before any other key listener is added.
 */
export function ignoreKeysDuringComposition(): void {
  const onKeyDown = (event: KeyboardEvent) => {
    // Safari ends the composition before it sends the final Enter, so only `keyCode` identifies that key press.
    if (event.isComposing || event.keyCode === IME_KEY_CODE) event.stopImmediatePropagation()
  }
  addEventListener('keydown', onKeyDown, true)
}
