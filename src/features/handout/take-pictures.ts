import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import { logIndex } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/tour-step.ts'
import { Run } from '../../engine/client/run/run.ts'
import { addIntervention } from '../../services/actions/edit.ts'
import { getTourStepPosition } from '../../services/tour/tour.ts'

/** A tour step with the simulation results needed to print it. */
export interface HandoutStep {
  readonly stop: TourStep
  /** A run frozen at this step, for components that read from `RunContext`. */
  readonly frozenRun: Run
  readonly hasLogs: boolean
  /** Each server's election outcome for a `winners` question, otherwise `null`. */
  readonly candidacies: readonly ElectionForecast[] | null
  /** The frozen outcome of a `what if` question's intervention, otherwise `null`. */
  readonly whatIfRun: Run | null
}

/** Simulates a scenario and captures its state at each tour step. Rejects if the simulation fails. */
export async function captureHandoutSteps(scenario: Scenario): Promise<readonly HandoutStep[]> {
  // As in present mode, show the logs unless the tour chooses its views. Lessons, whose scenarios are
  // unnamed, always choose.
  const choosesViews = scenario.name === '' || scenario.stops.some(({ shows }) => shows.length > 0)
  const run = new Run(scenario)
  run.player.setLogWindow({ first: logIndex(1), columns: MAX_LOG_COLUMNS })
  run.start()
  try {
    const steps: HandoutStep[] = []
    for (const stop of scenario.stops) {
      await run.player.seek(getTourStepPosition(stop))
      const { question } = stop
      const request =
        question?.kind === 'winners' ? { kind: question.kind, position: getTourStepPosition(stop) } : null
      const response = request && (await run.request(request))
      const frozenRun = freezeRun(run, scenario, stop)
      const whatIfRun = question?.kind === 'what if' ? await simulateWhatIf(run, scenario, question) : null
      const hasLogs = !choosesViews || stop.shows.includes('logs')
      steps.push({ stop, frozenRun, hasLogs, candidacies: response?.candidacies ?? null, whatIfRun })
    }
    return steps
  } finally {
    run.close()
  }
}

const MAX_LOG_COLUMNS = 40

async function simulateWhatIf(run: Run, scenario: Scenario, question: WhatIfQuestion): Promise<Run> {
  run.keepsLaterInterventions = true
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until, skip: null })
  const frozenRun = freezeRun(run, scenario, null)
  await run.open(scenario)
  return frozenRun
}

type WhatIfQuestion = Extract<NonNullable<TourStep['question']>, { readonly kind: 'what if' }>

/** Copies the current frame into a read-only run without a worker. */
function freezeRun({ state, player }: Run, scenario: Scenario, stop: TourStep | null): Run {
  const { frame } = state.getState()
  if (frame === null) throw new Error('the simulation has failed')
  const frozenRun = new Run({ ...scenario, stops: stop === null ? [] : [stop] }, true)
  frozenRun.state.setState({ frame, playing: false })
  frozenRun.player.now = player.now
  return frozenRun
}
