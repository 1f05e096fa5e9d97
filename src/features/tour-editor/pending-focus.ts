let pendingFocus: 'text' | 'targets' | null = null

/** Asks the tour step editor to focus its text field or its highlight picker after its next render. */
export function requestTourStepEditorFocus(next: 'text' | 'targets'): void {
  pendingFocus = next
}

/**
 * Focuses the control named by `requestTourStepEditorFocus`, if any. In the text field, also selects the text.
 */
export function applyPendingFocus(): void {
  if (pendingFocus === null) return
  const text = document.querySelector<HTMLTextAreaElement>('.step-editor textarea')
  const button = document.querySelector<HTMLElement>('.step-highlights div .button')
  const found = pendingFocus === 'text' ? text : button
  if (found === null) return
  found.focus()
  if (pendingFocus === 'text') text?.select()
  pendingFocus = null
}
