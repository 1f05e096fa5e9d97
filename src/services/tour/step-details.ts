import type { LessonStepDetails, OmittableDetail } from '#content/lessons/lesson.ts'
import type { Tour } from './tour.ts'

/** Returns what a lesson adds to the tour step at `index`, such as its title. Other tours have no such details. */
export function getStepDetails(
  { entries }: Pick<Tour, 'entries'>,
  index: number,
): LessonStepDetails | undefined {
  const entry = entries[index]
  if (entry === undefined) return undefined
  const scene = entry.part.lesson?.scenes.find(({ scenario }) => scenario.stops.includes(entry.step))
  return scene?.steps[scene.scenario.stops.indexOf(entry.step)]
}

/** Whether the current step asks for a prediction, which is neither graded nor marked as wrong. */
export const isPredictionStep = (tour: Tour): boolean =>
  getStepDetails(tour, tour.index)?.isPrediction === true

/** Lists what the current step leaves out of the picture. The list keeps its identity while the step does. */
export const getOmittedDetails = (tour: Tour): readonly OmittableDetail[] =>
  getStepDetails(tour, tour.index)?.omits ?? NO_DETAILS

const NO_DETAILS: readonly OmittableDetail[] = []
