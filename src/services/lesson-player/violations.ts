// Decides when the UI reports that a run has violated a safety property or has halted. A `Frame` is the state
// of the cluster at one position in the run. A report stays visible when the user rewinds to look for the
// cause.

import {
  findViolationCause,
  NO_HARMLESS_FAULTS,
  type ViolationCause,
} from '#analysis/causes/violation-causes.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getLessonStore, type LessonState } from './lesson-state.ts'

/**
 * Whether the simulation halted at this frame, or violated a safety property that Raft guarantees under the
 * current settings.
 */
export const isHaltOrGuaranteeViolation = ({ end, safety, eventCount }: Frame): boolean =>
  end !== null || safety.pauseEvents.includes(eventCount - 1)

/**
 * Whether the UI should report a safety violation or halt in `frame`. During a lesson, a violation that the
 * settings permit, such as a stale read, is shown only from the time of the last step that has a cluster.
 */
export function shouldShowViolation(frame: Frame, { lesson }: Pick<LessonState, 'lesson'>): boolean {
  if (frame.violation === null && frame.end === null) return false
  if (isHaltOrGuaranteeViolation(frame)) return true
  // Without a lesson there is no such step, and every violation is shown.
  const lastStepWithCluster = lesson.steps.findLast(({ scene }) => scene !== null)
  return frame.time >= (lastStepWithCluster?.at ?? 0)
}

/** Finds what to blame for this frame's violation or failed invariant, or returns `null` if nothing is known. */
export function findCauseOfFrameViolation(run: Run, frame: Frame): ViolationCause | null {
  const { violation, end, safety, eventCount, harmlessFaults = NO_HARMLESS_FAULTS } = frame
  const hasFailedInvariant = end?.fact?.kind === 'Impossible'
  if (violation === null && !hasFailedInvariant) return null
  return findViolationCause(
    run.records.facts.slice(0, run.records.factsUpTo(eventCount)),
    violation,
    safety.notes,
    harmlessFaults,
  )
}

/** Returns a run's record of the last displayed frame that had a safety violation or ended the run. */
const getLastViolation = memoizePerRun((run) => {
  const last: { frame: Frame | null } = { frame: null }
  const update = ({ frame, playing }: RunState) => {
    if (frame === null) return
    const isRewound = isBefore(frame, last.frame)
    // Forget the violation once the user plays toward it, so that they can watch it happen again.
    if (isRewound && playing) last.frame = null
    else if (!isRewound && shouldShowViolation(frame, getLessonStore(run).getState())) last.frame = frame
  }
  run.state.subscribe(update)
  update(run.state.getState())
  return last
})

/** Whether `frame` comes before `last` in the same revision (`epoch`) of the scenario. */
const isBefore = (frame: Frame, last: Frame | null): last is Frame =>
  last !== null && last.epoch === frame.epoch && frame.eventCount < last.eventCount

/**
 * Returns up to two frames whose safety violations the UI should show: the given frame, and a later one if
 * the user has rewound from its violation.
 */
export function listFramesWithVisibleViolations(run: Run, frame: Frame): readonly Frame[] {
  const { frame: last } = getLastViolation(run)
  const state = getLessonStore(run).getState()
  return [
    ...(shouldShowViolation(frame, state) ? [frame] : []),
    ...(isBefore(frame, last) && shouldShowViolation(last, state) ? [last] : []),
  ]
}
