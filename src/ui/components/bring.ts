import { reducedMotionQuery } from '../hooks/media-query.ts'

/** Scrolls to where an element can be seen; at once if the viewer wants little motion. */
export function bring(element: Element | null, block: ScrollLogicalPosition): void {
  const isCalm = reducedMotionQuery().matches
  element?.scrollIntoView({ block, behavior: isCalm ? 'instant' : 'smooth' })
}
