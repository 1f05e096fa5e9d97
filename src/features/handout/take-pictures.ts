import type { ElectionForecast } from '../../analysis/search/elections.ts'
import { logIndex } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/stops.ts'
import { Run } from '../../engine/client/run/run.ts'
import { act } from '../../services/actions/edit.ts'
import { positionOf } from '../../services/tour/tour.ts'

/** A stop as it goes on paper. */
export interface Pictured {
  readonly stop: TourStep
  /** The moment, at rest, for the views that draw a run. */
  readonly still: Run
  readonly hasLogs: boolean
  /** Who can win an election, where that is asked. */
  readonly candidacies: readonly ElectionForecast[] | null
  /** What comes of what the question wants to be done. */
  readonly tried: Run | null
}

/** Simulates a scenario up to each of its stops, one after the other. */
export async function takePictures(scenario: Scenario): Promise<readonly Pictured[]> {
  // As before an audience: a story of the library does not say what it shows, and has its logs. A lesson has no name.
  const isSaid = scenario.name === '' || scenario.stops.some(({ shows }) => shows.length > 0)
  const run = new Run(scenario)
  run.player.setWindow({ first: logIndex(1), columns: MOST_COLUMNS })
  run.start()
  try {
    const pictures: Pictured[] = []
    for (const stop of scenario.stops) {
      await run.player.show(positionOf(stop))
      const { question } = stop
      const asked = question?.kind === 'winners' ? { kind: question.kind, position: positionOf(stop) } : null
      const found = asked && (await run.ask(asked))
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

/** Paper has no room for more. */
const MOST_COLUMNS = 40

async function tryOut(run: Run, scenario: Scenario, question: WhatIf): Promise<Run> {
  run.keepsLater = true
  act(run, question.act)
  await run.player.show({ kind: 'time', at: question.until, skip: null })
  const still = stillOf(run, scenario, null)
  await run.open(scenario)
  return still
}

type WhatIf = Extract<NonNullable<TourStep['question']>, { readonly kind: 'what if' }>

/** A run that is only looked at: it has no worker, and the one moment. */
function stillOf({ state, player }: Run, scenario: Scenario, stop: TourStep | null): Run {
  const { frame } = state.getState()
  if (frame === null) throw new Error('the simulation has failed')
  const still = new Run({ ...scenario, stops: stop === null ? [] : [stop] }, true)
  still.state.setState({ frame, playing: false })
  still.player.now = player.now
  return still
}
