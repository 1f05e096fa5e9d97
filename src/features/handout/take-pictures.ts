import type { ElectionForecast } from '../../analysis/search/elections.ts'
import { logIndex } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/stops.ts'
import { Run } from '../../engine/client/run/run.ts'
import { addIntervention } from '../../services/actions/edit.ts'
import { getTourStepPosition } from '../../services/tour/tour.ts'

/** A tour step with the simulation results needed to print it. */
export interface Pictured {
  readonly stop: TourStep
  /** A run frozen at this step, for components that read from `RunContext`. */
  readonly still: Run
  readonly hasLogs: boolean
  /** Each server's election outcome for a `winners` question, otherwise `null`. */
  readonly candidacies: readonly ElectionForecast[] | null
  /** The frozen outcome of a `what if` question's intervention, otherwise `null`. */
  readonly tried: Run | null
}

/** Simulates a scenario and captures its state at each tour step. Rejects if the simulation fails. */
export async function takePictures(scenario: Scenario): Promise<readonly Pictured[]> {
  // As in present mode, show the logs unless the tour chooses its views. Lessons, whose scenarios are
  // unnamed, always choose.
  const isSaid = scenario.name === '' || scenario.stops.some(({ shows }) => shows.length > 0)
  const run = new Run(scenario)
  run.player.setLogWindow({ first: logIndex(1), columns: MOST_COLUMNS })
  run.start()
  try {
    const pictures: Pictured[] = []
    for (const stop of scenario.stops) {
      await run.player.seek(getTourStepPosition(stop))
      const { question } = stop
      const asked =
        question?.kind === 'winners' ? { kind: question.kind, position: getTourStepPosition(stop) } : null
      const found = asked && (await run.request(asked))
      const still = stillOf(run, scenario, stop)
      const tried = question?.kind === 'what if' ? await tryOut(run, scenario, question) : null
      const hasLogs = !isSaid || stop.shows.includes('logs')
      pictures.push({ stop, still, hasLogs, candidacies: found?.candidacies ?? null, tried })
    }
    return pictures
  } finally {
    run.close()
  }
}

const MOST_COLUMNS = 40

async function tryOut(run: Run, scenario: Scenario, question: WhatIf): Promise<Run> {
  run.keepsLaterInterventions = true
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until, skip: null })
  const still = stillOf(run, scenario, null)
  await run.open(scenario)
  return still
}

type WhatIf = Extract<NonNullable<TourStep['question']>, { readonly kind: 'what if' }>

/** Copies the current frame into a read-only run without a worker. */
function stillOf({ state, player }: Run, scenario: Scenario, stop: TourStep | null): Run {
  const { frame } = state.getState()
  if (frame === null) throw new Error('the simulation has failed')
  const still = new Run({ ...scenario, stops: stop === null ? [] : [stop] }, true)
  still.state.setState({ frame, playing: false })
  still.player.now = player.now
  return still
}
