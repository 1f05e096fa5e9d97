import type { FactRecord } from '../../core/simulation/columns.ts'
import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { getTourStore, type Tour } from './tour.ts'

/** Whether Raft, as it is set up, promises what is broken at a moment. */
export const isGuaranteeViolatedAt = ({ end, safety, events }: Frame): boolean =>
  end !== null || safety.stops.includes(events - 1)

/**
 * Whether something is broken at a moment that is to be told of. What nobody has promised would only get in the way of a
 * tour to something else.
 */
export function shouldShowViolation(frame: Frame, { entries }: Pick<Tour, 'legs'>): boolean {
  if (frame.violation === null && frame.end === null) return false
  return isGuaranteeViolatedAt(frame) || frame.time >= (entries.at(-1)?.step.at ?? 0)
}

/** How it came about where rules are broken on purpose: when one was last, before a moment; `null` if none was. */
export const findLastBrokenRuleFact = (run: Run, { events }: Frame): FactRecord | null =>
  run.records.facts.findLast(({ event, fact }) => event < events && fact.kind === 'RuleBroken') ?? null

/** Of the moments that were on the screen, the last at which a promise was broken or the run ended. */
const getLastViolation = memoizePerRun((run) => {
  const last: { frame: Frame | null } = { frame: null }
  const update = ({ frame, playing }: RunState) => {
    if (frame === null) return
    const isBehind = isBefore(frame, last.frame)
    // Who plays again wants to see it come.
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
 * The moments to be told of as broken: that on the screen, and the one that the viewer has gone back from to see how it
 * came about.
 */
export function listViolationFrames(run: Run, frame: Frame): readonly Frame[] {
  const { frame: last } = getLastViolation(run)
  const tour = getTourStore(run).getState()
  return [
    ...(shouldShowViolation(frame, tour) ? [frame] : []),
    ...(isBefore(frame, last) && shouldShowViolation(last, tour) ? [last] : []),
  ]
}
