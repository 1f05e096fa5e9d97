/**
 * Buffers what the user types for a text field that is still loading, and inserts it into the next field that
 * gets the focus. Meanwhile those keys run no shortcuts. Enter is dropped, since the user cannot see yet what
 * it would confirm.
 * @returns A function that stops buffering and discards the text. Escape and a click do the same.
 */
export function startTypeAhead(): () => void {
  const typedKeys: string[] = []
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') return stop()
    if (!isTyping(event)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    if (event.key === 'Backspace') typedKeys.pop()
    else if (event.key !== 'Enter') typedKeys.push(event.key)
  }
  const onFocus = ({ target }: FocusEvent) => {
    // Wait for a text field. Inputs such as checkboxes have no `selectionStart`.
    if (!(target instanceof HTMLInputElement) || target.selectionStart === null) return
    stop()
    // Insert the text in a microtask, because a field may select its content right after it takes the focus.
    if (typedKeys.length > 0) queueMicrotask(() => replaceSelection(target, typedKeys.join('')))
  }
  const listeners = new AbortController()
  const stop = () => listeners.abort()
  const options = { capture: true, signal: listeners.signal }
  addEventListener('keydown', onKeyDown, options)
  addEventListener('focusin', onFocus, options)
  addEventListener('pointerdown', stop, options)
  return stop
}

/** Whether a key press is a character, Backspace or Enter, and not part of a keyboard shortcut. */
function isTyping({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  // Ctrl or Alt alone makes a shortcut. Both together are how Windows reports AltGr, which types characters.
  const isShortcut = metaKey || ctrlKey !== altKey
  return /^(.|Backspace|Enter)$/u.test(key) && !isShortcut
}

/** Replaces the field's selected text, and fires the `input` event that typing would. */
function replaceSelection(field: HTMLInputElement, text: string): void {
  field.setRangeText(text, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end')
  field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertText', data: text }))
}
