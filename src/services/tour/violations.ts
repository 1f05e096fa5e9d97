import { type Fact, isLogTailLoss } from '#core/simulation/facts.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getTourStore, type Tour } from './tour.ts'

/**
 * Whether the simulation halted at this frame, or violated a safety property that Raft guarantees under the
 * current settings.
 */
export const isHaltOrGuaranteeViolation = ({ end, safety, events }: Frame): boolean =>
  end !== null || safety.pauseEvents.includes(events - 1)

/**
 * Whether the UI should report a safety violation or halt in `frame`. During a tour, a violation that the
 * settings permit, such as a stale read, is shown only at the last step.
 */
export function shouldShowViolation(frame: Frame, { entries }: Pick<Tour, 'entries'>): boolean {
  if (frame.violation === null && frame.end === null) return false
  return isHaltOrGuaranteeViolation(frame) || frame.time >= (entries.at(-1)?.step.at ?? 0)
}

/**
 * Finds what to blame for this frame's violation: the stale follower read that gave the wrong answer, or else the
 * last forced configuration or rule that an unsafe setting made a server break. Failing that, if the frame
 * violates a guarantee, finds the last loss of a log tail. Returns `null` if there is none.
 */
export function findLastRaftRuleBreach(run: Run, frame: Frame): FactRecord | null {
  const findLast = (matches: (fact: Fact) => boolean) =>
    run.records.facts.findLast(({ event, fact }) => event < frame.events && matches(fact)) ?? null
  const isForced = ({ kind }: Fact) => kind === 'ConfigurationForced' && isHaltOrGuaranteeViolation(frame)
  return (
    findLast((fact) => isStaleReadIn(frame, fact)) ??
    findLast((fact) => fact.kind === 'RuleBroken' || isForced(fact)) ??
    (isHaltOrGuaranteeViolation(frame) ? findLast(isLogTailLoss) : null)
  )
}

/** Whether `fact` is a stale follower read that gave the answer that this frame's violation is about. */
function isStaleReadIn({ violation }: Frame, fact: Fact): boolean {
  if (violation?.kind !== 'Linearizability' || fact.kind !== 'ReadAnswered' || fact.way.kind !== 'stale')
    return false
  const { key, found, operation } = violation.evidence
  return (
    fact.server === violation.servers[0] &&
    fact.client === operation.client &&
    fact.key === key &&
    fact.value === found
  )
}

/** Returns a run's record of the last displayed frame that had a safety violation or ended the run. */
const getLastViolation = memoizePerRun((run) => {
  const last: { frame: Frame | null } = { frame: null }
  const update = ({ frame, playing }: RunState) => {
    if (frame === null) return
    const isBehind = isBefore(frame, last.frame)
    // Clear it on replay, so that the user can watch it happen again.
    if (isBehind && playing) last.frame = null
    else if (!isBehind && shouldShowViolation(frame, getTourStore(run).getState())) last.frame = frame
  }
  run.state.subscribe(update)
  update(run.state.getState())
  return last
})

const isBefore = (frame: Frame, last: Frame | null): last is Frame =>
  last !== null && last.epoch === frame.epoch && frame.events < last.events

/**
 * Returns up to two frames whose safety violations the UI should show: the given frame, and a later one if
 * the user has rewound from its violation.
 */
export function listFramesWithVisibleViolations(run: Run, frame: Frame): readonly Frame[] {
  const { frame: last } = getLastViolation(run)
  const tour = getTourStore(run).getState()
  return [
    ...(shouldShowViolation(frame, tour) ? [frame] : []),
    ...(isBefore(frame, last) && shouldShowViolation(last, tour) ? [last] : []),
  ]
}
