// The functions that query a checked history are kept out of this file, so that the page can import them without
// loading the simulator.

import { SimulationHistory, type SimulationHistoryMemoryLimits } from '../simulation/history/history.ts'
import type { SimulationConfig } from '../simulation/model/script.ts'
import type { NonFatalCheckerFinding, SafetyViolation } from './properties.ts'
import { RunChecker } from './run-checker.ts'

/** A simulation history whose events are checked for safety violations as they are computed. */
export type SafetyCheckedSimulationHistory = SimulationHistory<SafetyViolation, NonFatalCheckerFinding>

/**
 * Starts a run that is checked after every event, and ends at the first fatal violation.
 * @param memoryLimits Overrides the default limits on how much the history keeps in memory.
 */
export const createSafetyCheckedHistory = (
  setup: SimulationConfig,
  memoryLimits?: SimulationHistoryMemoryLimits,
): SafetyCheckedSimulationHistory =>
  new SimulationHistory(setup, (world) => new RunChecker(world), memoryLimits)
