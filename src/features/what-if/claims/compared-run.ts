import { type LeaderPeriod, listLeaderPeriods } from '#analysis/compare/leader-periods.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { FactRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** One run of a comparison, as far as it is on screen. */
export interface ComparedRun {
  readonly scenario: SimulationConfig
  readonly frame: Frame
  /** The status changes and the periods end at the frame. The facts may go on. */
  readonly statusChanges: readonly ServerStatusChange[]
  readonly periods: readonly LeaderPeriod[]
  readonly facts: readonly FactRecord[]
}

export function toComparedRun(
  scenario: SimulationConfig,
  frame: Frame,
  records: Pick<ComparedRun, 'statusChanges' | 'facts'>,
): ComparedRun {
  const shownCount = countLeadingMatches(records.statusChanges, ({ event }) => event < frame.eventCount)
  const statusChanges = records.statusChanges.slice(0, shownCount)
  return { scenario, frame, statusChanges, periods: listLeaderPeriods(statusChanges), facts: records.facts }
}
