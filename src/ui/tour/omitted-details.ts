import { getOmittedDetails } from '#services/tour/step-details.ts'
import { useTour } from '../hooks/use-tour.ts'
import './omitted-details.css'

/** Returns the `data-omits` attribute with which a container of the picture hides what the current step leaves out. */
export const useOmittedDetailsAttribute = (): string | undefined =>
  useTour(getOmittedDetails).join(' ') || undefined
