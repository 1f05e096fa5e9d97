/**
 * Collects what the user types for a text field that is still loading, and inserts it into the next field that gets the
 * focus. Meanwhile those keys run no shortcuts. Enter is dropped, since the user cannot see yet what it would confirm.
 * @returns A function that stops and discards the text, as Escape and a click do.
 */
export function startTypeAhead(): () => void {
  const typed: string[] = []
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') return stop()
    if (!isTyping(event)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    if (event.key === 'Backspace') typed.pop()
    else if (event.key !== 'Enter') typed.push(event.key)
  }
  const onFocus = ({ target }: FocusEvent) => {
    if (!(target instanceof HTMLInputElement) || target.selectionStart === null) return
    stop()
    // A field may select its text right after it takes the focus.
    if (typed.length > 0) queueMicrotask(() => replaceSelection(target, typed.join('')))
  }
  const listeners = new AbortController()
  const stop = () => listeners.abort()
  const options = { capture: true, signal: listeners.signal }
  addEventListener('keydown', onKeyDown, options)
  addEventListener('focusin', onFocus, options)
  addEventListener('pointerdown', stop, options)
  return stop
}

/** Windows reports AltGr, which types characters, as Ctrl+Alt. */
const isTyping = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
  /^(.|Backspace|Enter)$/u.test(key) && !metaKey && ctrlKey === altKey

function replaceSelection(field: HTMLInputElement, text: string): void {
  field.setRangeText(text, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end')
  field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertText', data: text }))
}
