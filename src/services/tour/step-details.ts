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

/**
 * Lists what the current step leaves out of the picture, as does a detour that follows up on its answer. The list
 * keeps its identity while the step does.
 */
export function getOmittedDetails(tour: Tour): readonly OmittableDetail[] {
  const source = tour.detourFrom?.answer?.isAnswerRevealed ? tour.detourFrom : tour
  return getStepDetails(source, source.index)?.omits ?? source.entries[source.index]?.omits ?? NO_DETAILS
}

const NO_DETAILS: readonly OmittableDetail[] = []
