// Keeps keyboard users from losing their place. When the focused element disappears, as when a dialog closes, browsers
// drop the focus on the body. This file remembers which elements had the focus, and returns it to the latest one that
// is still on the page. It also tracks whether the focus came from a pointer, which changes what Space and Enter do.

import { useEffect } from 'react'
import { isAnimating, onAnimationFrame, requestRedraw } from '#engine/client/run/frame-loop.ts'

interface FocusRecord {
  readonly element: Element
  /** The accessible name, used to find the control again after it is remounted. */
  readonly name: string
  /** The dialog that contains the element. It tells apart controls of the same name, such as two Close buttons. */
  readonly dialog: Element | null
  /** The lesson's panel, if the element is part of a step. The focus stays there when the step's parts are replaced. */
  readonly panel: Element | null
}

/** The number of previously focused elements to remember. */
const MAX_HISTORY_LENGTH = 50

/** Selects the ring, which gets the focus if no previously focused element is available. */
const FALLBACK_SELECTOR = '.ring-pane'

/** Previously focused elements, most recent last. */
const focusHistory: FocusRecord[] = []
/** The element that last received the focus, or `null` if there is no focus to recover, as after a background click. */
let lastFocused: Element | null = null
/**
 * The elements that a pointer has focused since the last Tab. If Escape closes a menu or dialog and the focus returns
 * to one of them, the browser takes it for the keyboard's focus, although the user has not steered it there.
 */
let clicked = new WeakSet<Element>()

/** Marks the root element, so that styles can tell too. `:focus-visible` matches a clicked button after any key. */
const POINTER_FOCUS_ATTRIBUTE = 'data-pointer-focus'

/** Whether the focused element got the focus from a click or tap rather than the keyboard. */
export const wasFocusedByPointer = (): boolean =>
  document.documentElement.hasAttribute(POINTER_FOCUS_ATTRIBUTE)

function setFocusedByPointer(element: Element, isByPointer: boolean): void {
  document.documentElement.toggleAttribute(POINTER_FOCUS_ATTRIBUTE, isByPointer)
  // A menu's items get the focus from mere hovering, and then again from the arrow keys.
  if (isByPointer && !element.closest('[role=menu]')) clicked.add(element)
}

function forgetClicksOnTab({ key }: KeyboardEvent): void {
  if (key === 'Tab') clicked = new WeakSet()
}

/** Forgets which elements have had the focus, as loading the page does. For tests that open the app repeatedly. */
export function resetFocusHistory(): void {
  focusHistory.length = 0
  lastFocused = null
  setFocusedByPointer(document.body, false)
}

/**
 * Returns the focus to the previously focused element when the current one is removed, hidden or disabled.
 * Call once per page.
 */
export function useFocusRecovery(): void {
  useEffect(() => {
    addEventListener('keydown', forgetClicksOnTab, true)
    document.addEventListener('focusin', onFocus)
    document.addEventListener('focusout', requestRedraw)
    // No event reliably reports that the focused element was removed, hidden or disabled, so `recoverFocus` checks in
    // every animation frame. A paused page draws none, so `onDomChange` requests one when it is needed.
    const observer = new MutationObserver(onDomChange)
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['class', 'disabled', 'hidden', 'open'],
    })
    const unsubscribe = onAnimationFrame(recoverFocus)
    return () => {
      removeEventListener('keydown', forgetClicksOnTab, true)
      document.removeEventListener('focusin', onFocus)
      document.removeEventListener('focusout', requestRedraw)
      observer.disconnect()
      unsubscribe()
    }
  }, [])
}

/** Requests an animation frame if playback is paused and the focused element has become unavailable. */
function onDomChange(): void {
  if (isAnimating() || lastFocused === null || isAvailable(lastFocused)) return
  // A hidden or disabled element may keep the focus. Blur it, because `recoverFocus` acts only once the body has it.
  if (lastFocused instanceof HTMLElement) lastFocused.blur()
  if (document.activeElement === document.body) requestRedraw()
}

function onFocus({ target }: FocusEvent): void {
  if (!(target instanceof Element)) return
  lastFocused = target
  setFocusedByPointer(target, clicked.has(target) || !target.matches(':focus-visible'))
  if (!target.matches(FALLBACK_SELECTOR))
    focusHistory.push({
      element: target,
      name: accessibleName(target),
      dialog: findDialog(target),
      panel: findStepPanel(target),
    })
  if (focusHistory.length > MAX_HISTORY_LENGTH) focusHistory.shift()
}

/** Moves the focus off the body, if it fell there because the focused element became unavailable. */
function recoverFocus(): void {
  if (lastFocused === null || document.activeElement !== document.body) return
  const wasPointerFocus = wasFocusedByPointer()
  // If the element is still available, the user left it on purpose, and the focus stays on the body.
  const isLost = !isAvailable(lastFocused)
  const target = isLost ? findFocusTarget() : null
  // Without a target, try again in a later animation frame. The view that replaces the element may still be loading.
  if (isLost && target === null) return
  lastFocused = null
  if (target === null) return
  // Restoring the focus must not change whether it counts as pointer focus.
  const isByPointer = wasPointerFocus || clicked.has(target)
  target.focus({ preventScroll: true })
  setFocusedByPointer(target, isByPointer)
}

/**
 * Returns the most recently focused element that is still available, or its panel, else a remounted copy of such an
 * element, else the ring. Returns `null` if the page has none of these.
 */
function findFocusTarget(): HTMLElement | null {
  const newestFirst = focusHistory.toReversed()
  const survivor = newestFirst
    .flatMap(({ element, panel }) => (panel ? [element, panel] : element))
    .find(isAvailable)
  const target = survivor ?? findRemounted(newestFirst) ?? document.querySelector(FALLBACK_SELECTOR)
  return target as HTMLElement | null
}

/** Returns an available element with the same tag, name and dialog as a record. Earlier records take precedence. */
function findRemounted(records: readonly FocusRecord[]): Element | undefined {
  for (const { element, name, dialog } of records) {
    // Skip unselected tabs, because focusing one would open it.
    const candidates = [
      ...document.querySelectorAll(`${element.tagName}:not([role=tab][aria-selected=false])`),
    ]
    const match = candidates.find(
      (candidate) =>
        accessibleName(candidate) === name && findDialog(candidate) === dialog && isAvailable(candidate),
    )
    if (match !== undefined) return match
  }
  return undefined
}

const findDialog = (element: Element): Element | null => element.closest('[role=dialog]')

function findStepPanel(element: Element): Element | null {
  // Why? and a selection's toolbar are not part of the step. They return the focus to whatever opened them.
  if (element.closest('.why-panel, .selection-toolbar')) return null
  // A decision is made in the picture, but its feedback is in the panel.
  return element.closest('.decision') ? document.querySelector('.step-panel') : element.closest('.step-panel')
}

/** Whether an element is on the page, displayed and enabled. */
const isAvailable = (element: Element): boolean =>
  element.isConnected && element.getClientRects().length > 0 && !element.matches(':disabled')

const accessibleName = (element: Element): string =>
  element.getAttribute('aria-label') ?? element.textContent ?? ''
