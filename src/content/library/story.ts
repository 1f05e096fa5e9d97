import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { HighlightTarget, TourStep } from '../../core/scenario/stops.ts'
import { highlightServers } from '../../core/scenario/target-builders.ts'

/** What a scenario of the library tells. The events and their times: `npm run sim -- ID`. */
export interface TourDefinition {
  /** What it is about. */
  readonly description: string
  /** What to watch for, and what of it is there already, beside the servers that these words name. */
  readonly watchFor: string
  readonly targets?: readonly Targets[]
  /** What has happened by later moments. */
  readonly steps: readonly StepDefinition[]
}

/** The moment in ms, the words, and what they speak of beside the servers that they name. */
type StepDefinition = readonly [ms: number, text: string, ...points: readonly Targets[]]
type Targets = readonly HighlightTarget[]

/** The scenario with its story: it begins with what it is about, and rests where something has happened. */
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
