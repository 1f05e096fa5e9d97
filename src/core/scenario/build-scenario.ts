import { millis } from '../base/ids.ts'
import { afterEventsAt } from '../simulation/history/position.ts'
import type { InitialServerState, ScriptItem } from '../simulation/model/script.ts'
import type { Settings } from '../simulation/model/settings.ts'
import {
  ENGINE_VERSION,
  SCENARIO_FORMAT_DEFAULTS,
  type Scenario,
  type ScenarioViewState,
} from './scenario.ts'

/**
 * The input to `buildScenario`. Omitted fields default to five servers, basic Raft, empty logs, no script and a
 * view of the start.
 */
export interface ScenarioOptions {
  readonly name: string
  readonly seed: number
  /** The position and selection with which the scenario opens. */
  readonly view?: ScenarioViewState
  /** The number of servers at the start. */
  readonly servers?: number
  readonly settings?: Partial<Settings>
  /** The term, vote and log that each server starts with. */
  readonly initial?: readonly InitialServerState[]
  readonly script?: readonly ScriptItem[]
}

/**
 * Builds a complete scenario, taking omitted fields and settings from `SCENARIO_FORMAT_DEFAULTS`. It is shorthand for
 * built-in scenarios and tests.
 */
export const buildScenario = (options: ScenarioOptions): Scenario => ({
  engine: ENGINE_VERSION,
  ...SCENARIO_FORMAT_DEFAULTS,
  view: { ...afterEventsAt(millis(0)), selection: null },
  ...options,
  settings: { ...SCENARIO_FORMAT_DEFAULTS.settings, ...options.settings },
})

/** A 10-second client timeout, for scenarios in which client retries would be a distraction. */
export const LONG_CLIENT_TIMEOUTS: Partial<Settings> = { clientTimeout: millis(10_000) }
