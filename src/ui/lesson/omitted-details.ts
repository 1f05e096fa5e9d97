import { getOmittedDetails } from '#services/lesson-player/current-step.ts'
import { useLessonState } from '../hooks/use-lesson-state.ts'
import './omitted-details.css'

/** Returns the `data-omits` attribute with which a container of the picture hides what the current step leaves out. */
export const useOmittedDetailsAttribute = (): string | undefined =>
  useLessonState(getOmittedDetails).join(' ') || undefined
