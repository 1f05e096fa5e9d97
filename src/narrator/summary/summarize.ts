import type { RunPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { RunSummary } from './summary.ts'

export function* summarizeRun(_setup: SimulationConfig, _end: RunPosition): Generator<number, RunSummary> {
  yield 0
  throw new Error('to come')
}
