import { useEffect } from 'react'
import { isAnimating, onAnimationFrame, requestRedraw } from '../../engine/client/run/frame-loop.ts'

interface Visit {
  readonly element: Element
  /** The accessible name, used to find the control again after it is remounted. */
  readonly name: string
}

/** Long enough to reach back to before a dialog was opened. */
const MOST = 50

const LAST_RESORT = '.stage'

/** Previously focused elements, most recent last. */
const visits: Visit[] = []
/** The focused element, or `null` after a click on the background. */
let holder: Element | null = null
let clicked = false

/** Whether the focused element got the focus from a click or tap rather than the keyboard. */
export const isFocusClicked = (): boolean => clicked

/**
 * Returns the focus to the previously focused element when the current one is removed, hidden or disabled.
 * Call once per page.
 */
export function useFocus(): void {
  useEffect(() => {
    document.addEventListener('focusin', onFocus)
    document.addEventListener('focusout', requestRedraw)
    // No event reliably reports that the focused element was removed, hidden or disabled, so every frame checks.
    // While paused, a DOM change that has this effect requests a frame.
    const observer = new MutationObserver(() => {
      if (isAnimating() || holder === null || isThere(holder)) return
      if (holder instanceof HTMLElement) holder.blur()
      if (document.activeElement === document.body) requestRedraw()
    })
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['class', 'disabled', 'hidden', 'open'],
    })
    const stop = onAnimationFrame(keepFocus)
    return () => {
      document.removeEventListener('focusin', onFocus)
      document.removeEventListener('focusout', requestRedraw)
      observer.disconnect()
      stop()
    }
  }, [])
}

function onFocus({ target }: FocusEvent): void {
  if (!(target instanceof Element)) return
  holder = target
  clicked = !target.matches(':focus-visible')
  if (!target.matches(LAST_RESORT)) visits.push({ element: target, name: nameOf(target) })
  if (visits.length > MOST) visits.shift()
}

function keepFocus(): void {
  if (holder === null || document.activeElement !== document.body) return
  const wasClicked = clicked
  const next = isThere(holder) ? null : placeBefore()
  holder = null
  next?.focus({ preventScroll: true })
  // Restoring the focus must not change whether it counts as pointer focus.
  clicked = wasClicked
}

/**
 * Returns the most recently focused element that is still available, else one with the same name, else the
 * stage.
 */
function placeBefore(): HTMLElement | null {
  const before = visits.toReversed()
  const kept = before.find(({ element }) => isThere(element))?.element
  return (kept ?? drawnAnew(before) ?? document.querySelector(LAST_RESORT)) as HTMLElement | null
}

function drawnAnew(before: readonly Visit[]): Element | undefined {
  for (const { element, name } of before) {
    const alike = [...document.querySelectorAll(element.tagName)]
    const found = alike.find((one) => nameOf(one) === name && isThere(one))
    if (found !== undefined) return found
  }
  return undefined
}

const isThere = (element: Element): boolean =>
  element.isConnected && element.getClientRects().length > 0 && !element.matches(':disabled')

const nameOf = (element: Element): string => element.getAttribute('aria-label') ?? element.textContent ?? ''
