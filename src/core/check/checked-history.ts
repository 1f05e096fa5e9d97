// Apart from the queries on a checked history, so that the page can use those without loading the simulator.

import { SimulationHistory, type SimulationHistoryMemoryLimits } from '../simulation/history/history.ts'
import type { SimulationConfig } from '../simulation/model/script.ts'
import type { NonFatalCheckerFinding, SafetyViolation } from './properties.ts'
import { RunChecker } from './run-checker.ts'

/** A simulation history whose events are checked for safety violations as they are computed. */
export type SafetyCheckedSimulationHistory = SimulationHistory<SafetyViolation, NonFatalCheckerFinding>

/** Starts a run that is checked after every event, and ends at the first fatal violation. */
export const createSafetyCheckedHistory = (
  setup: SimulationConfig,
  budget?: SimulationHistoryMemoryLimits,
): SafetyCheckedSimulationHistory => new SimulationHistory(setup, (world) => new RunChecker(world), budget)
