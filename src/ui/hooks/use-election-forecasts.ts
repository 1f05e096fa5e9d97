import { useEffect, useState } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { useRun, useRunState } from './run-context.ts'

/**
 * Answers a lesson's "Who can win?" question. For each server, the worker simulates an election that starts at the
 * position of a step (a page of the lesson). Returns `null` until there is an answer for the current scenario.
 */
export function useElectionForecasts({ at, skip }: ScenarioStep): readonly ElectionForecast[] | null {
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  // The forecasts are stored with their scenario, so that an edit invalidates them at once.
  const [result, setResult] = useState<{ scenario: Scenario; forecasts: readonly ElectionForecast[] }>()
  useEffect(() => {
    void run.request({ kind: 'winners', position: toRunPosition({ at, skip }) }).then((answer) => {
      if (answer !== null) setResult({ scenario, forecasts: answer.electionForecasts })
    })
  }, [run, scenario, at, skip])
  return result?.scenario === scenario ? result.forecasts : null
}
