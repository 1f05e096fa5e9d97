import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Stop, Target } from '../../core/scenario/stops.ts'
import { servers } from '../../core/scenario/target-builders.ts'

/** What a scenario of the library tells. The events and their times: `npm run sim -- ID`. */
export interface Story {
  /** What it is about. */
  readonly about: string
  /** What to watch for, and what of it is there already, beside the servers that these words name. */
  readonly watch: string
  readonly points?: readonly Points[]
  /** What has happened by later moments. */
  readonly stops: readonly Told[]
}

/** The moment in ms, the words, and what they speak of beside the servers that they name. */
type Told = readonly [ms: number, text: string, ...points: readonly Points[]]
type Points = readonly Target[]

/** The scenario with its story: it begins with what it is about, and rests where something has happened. */
export function withStory(scenario: Scenario, { about, watch, points = [], stops }: Story): Scenario {
  const begin = stopAt(scenario.view.at / 1000, `${about} **${watch}**`, [serversIn(watch), ...points])
  const later = stops.map(([ms, text, ...points]) => stopAt(ms, text, [serversIn(text), ...points]))
  return { ...scenario, stops: [begin, ...later] }
}

const stopAt = (ms: number, text: string, points: readonly Points[]): Stop => ({
  at: millis(ms),
  skip: null,
  text,
  targets: points.flat(),
  shows: [],
  question: null,
  notes: '',
})

const serversIn = (text: string): Points =>
  servers(...new Set(Array.from(text.matchAll(/\bS(\d)/g), ([, id]) => Number(id))))
