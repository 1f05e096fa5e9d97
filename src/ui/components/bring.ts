import { reducedMotionQuery } from '../hooks/media-query.ts'

/** Scrolls an element into view smoothly, or instantly if the user prefers reduced motion. Ignores `null`. */
export function smoothScrollIntoView(element: Element | null, block: ScrollLogicalPosition): void {
  const prefersReducedMotion = reducedMotionQuery().matches
  element?.scrollIntoView({ block, behavior: prefersReducedMotion ? 'instant' : 'smooth' })
}
