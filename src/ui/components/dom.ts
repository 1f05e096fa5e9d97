import { reducedMotionQuery } from './hooks/browser.ts'

/** Scrolls an element into view smoothly, or instantly if the user prefers reduced motion. Ignores `null`. */
export function smoothScrollIntoView(element: Element | null, block: ScrollLogicalPosition): void {
  const prefersReducedMotion = reducedMotionQuery().matches
  element?.scrollIntoView({ block, behavior: prefersReducedMotion ? 'instant' : 'smooth' })
}

/** Sets an element's text outside React. For speed, reuses the text node if it is the only child. */
export function setElementText(element: Element, text: string): void {
  const node = element.firstChild
  if (node instanceof Text && node === element.lastChild) node.data = text
  else element.textContent = text
}

/** Creates a canvas context for measuring text. @throws if the browser has none. */
export function createMeasureContext(): CanvasRenderingContext2D {
  const context = document.createElement('canvas').getContext('2d')
  if (context === null) throw new Error('the browser measures no text')
  return context
}
