import { toList } from '../storage/merges.ts'
import { declareStored } from '../storage/stored-value.ts'

/** The script of each attempt at a goal, by the lesson's `attemptName`. It is kept for a reload. */
export const savedAttempts = declareStored({ key: 'whitewater.attempt.', isPerTab: true, parse: toList })
