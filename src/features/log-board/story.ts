import type { Micros } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'

const START = { at: 0 as Micros, skip: 0 }
const STEP_DEFAULTS = { targets: [], shows: ['logs'], question: null, notes: '' } as const

/** Rewinds a scenario that produces the board's logs, and adds tour steps at its start and at those logs. */
export function withBoardHistoryTour(run: Scenario): Scenario {
  const first: TourStep = {
    ...START,
    ...STEP_DEFAULTS,
    text: 'Every cluster starts with empty logs. **Watch how this one gets to yours.**',
  }
  const last: TourStep = {
    at: run.view.at,
    skip: run.view.skip,
    ...STEP_DEFAULTS,
    text: '**These are your logs.**',
  }
  // If a step already exists at the final time, append the closing text to it.
  const leaderSteps = run.stops.map((stop) =>
    stop.at === last.at ? { ...stop, text: `${stop.text} ${last.text}` } : stop,
  )
  const hasFinalStep = run.stops.at(-1)?.at === last.at
  const stops =
    last.at === 0 ? [{ ...first, text: last.text }] : [first, ...leaderSteps, ...(hasFinalStep ? [] : [last])]
  return { ...run, stops, view: { ...run.view, ...START } }
}
