/** What the viewer wants to do next, once the sheet with the stops is there: write a new one, or go on after pointing. */
let pendingFocus: 'write' | 'point' | null = null

export function requestStepEditorFocus(next: 'write' | 'point'): void {
  pendingFocus = next
}

/** Puts the focus where it was wished for; of a new stop, typing replaces the words. */
export function applyPendingFocus(): void {
  if (pendingFocus === null) return
  const text = document.querySelector<HTMLTextAreaElement>('.stop-editor textarea')
  const button = document.querySelector<HTMLElement>('.stop-points div .button')
  const found = pendingFocus === 'write' ? text : button
  if (found === null) return
  found.focus()
  if (pendingFocus === 'write') text?.select()
  pendingFocus = null
}
