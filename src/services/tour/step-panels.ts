import type { TourStep } from '#core/scenario/tour-step.ts'
import type { Tour } from './tour.ts'

/** Returns the panels that the current tour step shows, or `null` if the tour leaves this to the default. */
export function getTourStepPanels({ entries, scenes, index }: Tour): TourStep['shows'] | null {
  const current = entries[index]
  // Only lessons have unnamed scenes, and they always specify their panels.
  const isLesson = current !== undefined && scenes[current.scene]?.name === ''
  const isSpecified =
    isLesson || entries.some(({ part, step }) => part === current?.part && step.shows.length > 0)
  return isSpecified && current !== undefined ? current.step.shows : null
}
