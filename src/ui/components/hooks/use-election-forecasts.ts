import { useEffect, useState } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { useRun, useRunState } from './run-context.ts'

/**
 * Answers a lesson's "Who can win?" question. For each server, the worker simulates an election that starts at the
 * position of a step. Returns `null` until there is an answer for that position in the current scenario.
 */
export function useElectionForecasts({ at, skip }: ScenarioStep): readonly ElectionForecast[] | null {
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  const [result, setResult] = useState<ForecastResult>()
  useEffect(() => {
    void run.request({ kind: 'winners', position: toRunPosition({ at, skip }) }).then((answer) => {
      if (answer !== null) setResult({ scenario, at, skip, forecasts: answer.electionForecasts })
    })
  }, [run, scenario, at, skip])
  const isCurrent = result?.scenario === scenario && result.at === at && result.skip === skip
  return isCurrent ? result.forecasts : null
}

/** Forecasts with their scenario and position, so that an edit or another step invalidates them at once. */
interface ForecastResult extends Pick<ScenarioStep, 'at' | 'skip'> {
  readonly scenario: Scenario
  readonly forecasts: readonly ElectionForecast[]
}
