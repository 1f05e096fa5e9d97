import { toList } from '../storage/merges.ts'
import { declareStored } from '../storage/stored-value.ts'

/** The script of the user's latest attempt at each goal, until they reset it or reach the goal. */
export const savedAttempts = declareStored({ key: 'whitewater.attempt.', isPerTab: true, parse: toList })
