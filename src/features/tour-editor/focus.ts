/** What the viewer wants to do next, once the sheet with the stops is there: write a new one, or go on after pointing. */
let wish: 'write' | 'point' | null = null

export function wishFor(next: 'write' | 'point'): void {
  wish = next
}

/** Puts the focus where it was wished for; of a new stop, typing replaces the words. */
export function focusWished(): void {
  if (wish === null) return
  const text = document.querySelector<HTMLTextAreaElement>('.stop-editor textarea')
  const button = document.querySelector<HTMLElement>('.stop-points div .button')
  const found = wish === 'write' ? text : button
  if (found === null) return
  found.focus()
  if (wish === 'write') text?.select()
  wish = null
}
