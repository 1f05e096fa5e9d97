// Where to see a reason at work.

import type { BugName } from '#core/scenario/bugs/bug.ts'
import type { ReasonId } from './reasons.ts'

export interface Examples {
  /** The bug whose demonstration shows the harm that the reason names. */
  readonly bug?: BugName
  /** The step of the course that teaches it, by the IDs of the lesson and the step. */
  readonly lesson?: readonly [lesson: string, step: string]
}

/** Chosen by hand. A reason without a good match has none. */
export const EXAMPLES: Readonly<Partial<Record<ReasonId, Examples>>> = {
  'requestVote.votedFor': { bug: 'vote-twice' },
}
