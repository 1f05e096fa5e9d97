import { useEffect, useState } from 'react'
import type { ElectionForecast } from '#analysis/ask/elections.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { useRun, useRunState } from './run-context.ts'

/** Simulates each server's election at a step's moment of the current run. Returns `null` until that is done. */
export function useElectionForecasts({ at, skip }: ScenarioStep): readonly ElectionForecast[] | null {
  const run = useRun()
  const scenario = useRunState((state) => state.scenario)
  const [found, setFound] = useState<{ scenario: Scenario; forecasts: readonly ElectionForecast[] }>()
  useEffect(() => {
    void run.request({ kind: 'winners', position: toRunPosition({ at, skip }) }).then((answer) => {
      if (answer !== null) setFound({ scenario, forecasts: answer.electionForecasts })
    })
  }, [run, scenario, at, skip])
  return found?.scenario === scenario ? found.forecasts : null
}
