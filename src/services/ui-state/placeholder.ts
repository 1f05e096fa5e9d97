// The placeholder is what a page shows until the app has something to show: the logo, a title and a status
// line. It is static HTML, which `placeholderPlugin` adds to each page together with its style sheet.

/** The placeholder's markup. The status starts without words, because the user's language is not known yet. */
export const PLACEHOLDER_HTML = `<div id="placeholder" class="placeholder">
<svg aria-hidden="true" width="56" height="56" viewBox="0 0 32 32" fill="none" stroke="currentColor" stroke-width="3.5" stroke-linecap="round"><path d="M4 8h24M4 16h24M4 24c3-4 5-4 8 0s5 4 8 0 5-4 8 0"/></svg>
<p class="placeholder-title">Whitewater</p>
<p role="status">…</p>
</div>`

/** Shows `status` in the placeholder, and removes the placeholder as soon as there is any text in `appContainer`. */
export function showPlaceholderUntilContent(appContainer: Element, status: string): void {
  setPlaceholderStatus(status)
  // Wait for text, because the app's first render is empty if the page's code or lesson is still loading.
  const observer = new MutationObserver(() => {
    if (appContainer.textContent === '') return
    observer.disconnect()
    removePlaceholder()
  })
  observer.observe(appContainer, { childList: true, subtree: true })
}

/** Replaces the text of the placeholder's status line, if the placeholder is still there. */
export function setPlaceholderStatus(...status: (string | Node)[]): void {
  findStatusLine()?.replaceChildren(...status)
}

/** Removes the placeholder's status line, so that no later status is shown. */
export function removePlaceholderStatus(): void {
  findStatusLine()?.remove()
}

const findStatusLine = () => document.querySelector('#placeholder [role=status]')

/** Whether the placeholder is still there. */
export const hasPlaceholder = (): boolean => document.getElementById('placeholder') !== null

/** Removes the placeholder, if it is still there. */
export function removePlaceholder(): void {
  document.getElementById('placeholder')?.remove()
}
