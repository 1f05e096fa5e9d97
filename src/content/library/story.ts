import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { HighlightTarget, TourStep } from '../../core/scenario/stops.ts'
import { highlightServers } from '../../core/scenario/target-builders.ts'

/** The text of a library scenario's tour. To look up event times, run `npm run sim -- ID`. */
export interface TourDefinition {
  /** Shown in the library and at the start of the first step. */
  readonly description: string
  /** The sentence that ends the first step, telling the user where to look. */
  readonly watchFor: string
  readonly targets?: readonly Targets[]
  /** The steps after the first, in time order. */
  readonly steps: readonly StepDefinition[]
}

/** A step's time, text and extra highlight targets. Servers named in the text are highlighted automatically. */
type StepDefinition = readonly [ms: number, text: string, ...points: readonly Targets[]]
type Targets = readonly HighlightTarget[]

/** Returns the scenario with a tour: an introduction at its opening position, followed by `steps`. */
export function withTour(
  scenario: Scenario,
  { description, watchFor, targets = [], steps }: TourDefinition,
): Scenario {
  const begin = stepAt(scenario.view.at / 1000, `${description} **${watchFor}**`, [
    serversMentionedIn(watchFor),
    ...targets,
  ])
  const later = steps.map(([ms, text, ...points]) => stepAt(ms, text, [serversMentionedIn(text), ...points]))
  return { ...scenario, stops: [begin, ...later] }
}

const stepAt = (ms: number, text: string, points: readonly Targets[]): TourStep => ({
  at: millis(ms),
  skip: null,
  text,
  targets: points.flat(),
  shows: [],
  question: null,
  notes: '',
})

const serversMentionedIn = (text: string): Targets =>
  highlightServers(...new Set(Array.from(text.matchAll(/\bS(\d)/g), ([, id]) => Number(id))))
