let pendingFocus: 'write' | 'point' | null = null

/** Makes the step editor's next render focus its text field ('write') or its target button ('point'). */
export function requestStepEditorFocus(next: 'write' | 'point'): void {
  pendingFocus = next
}

/** Applies the requested focus. The text is also selected, so that typing replaces it. */
export function applyPendingFocus(): void {
  if (pendingFocus === null) return
  const text = document.querySelector<HTMLTextAreaElement>('.step-editor textarea')
  const button = document.querySelector<HTMLElement>('.step-highlights div .button')
  const found = pendingFocus === 'write' ? text : button
  if (found === null) return
  found.focus()
  if (pendingFocus === 'write') text?.select()
  pendingFocus = null
}
