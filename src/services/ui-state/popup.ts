let hasOpenedPopup = false

/** Opens a URL in the pop-up window with this name. Returns false if the browser blocks it. */
export function openPopup(url: string, name: string): boolean {
  hasOpenedPopup = window.open(url, name, 'popup,width=1280,height=800') !== null
  return hasOpenedPopup
}

/**
 * Returns whether a pop-up has opened since the previous call, and resets that record. Browsers leave full screen when
 * a pop-up opens, which must not be mistaken for the user pressing Escape.
 */
export function takePopupOpened(): boolean {
  const hasOpened = hasOpenedPopup
  hasOpenedPopup = false
  return hasOpened
}
