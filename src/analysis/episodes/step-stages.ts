import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { Stage } from './stages.ts'

/**
 * Says at which rest a lesson's step stops, since one event can have several. Besides the stages, there are:
 * - `reply`: a client receives its reply.
 * - `roleChange`: a change of role that more of the event follows. If a leader steps down, it is always `stepDown`.
 * - `stuck`: the cluster has fallen quiet in a state that will not change by itself.
 * - `event`: any other rest, such as a crash.
 *
 * A repair's `copy` is called `append` here, as in Figure 2. No event has both kinds of append.
 */
export type StepStage = Exclude<Stage, 'copy'> | 'reply' | 'roleChange' | 'stuck' | 'event'

/** Where a lesson's step stops. */
export interface StepPosition extends StoredPosition {
  /** If this stage occurs at the position, the step shows it as ‹ and › do. Otherwise, it shows whole events. */
  readonly stage?: StepStage | undefined
}
