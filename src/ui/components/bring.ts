import { reducedMotionQuery } from '../hooks/media-query.ts'

/** Scrolls an element into view smoothly, or instantly if the user prefers reduced motion. Ignores `null`. */
export function bring(element: Element | null, block: ScrollLogicalPosition): void {
  const isCalm = reducedMotionQuery().matches
  element?.scrollIntoView({ block, behavior: isCalm ? 'instant' : 'smooth' })
}
