import type { Micros, ServerId } from '../base/ids.ts'
import type { MessageId, SimulationConfig } from '../simulation/script.ts'
import { BASIC_CLUSTER_SETTINGS } from '../simulation/settings.ts'
import type { TourStep } from './stops.ts'

/**
 * The version of the simulation. It rises when a change gives old scenarios another history; links of an older engine
 * still open, with a notice.
 */
export const ENGINE_VERSION = 4

/** How many interventions a script may hold. */
export const MAX_SCRIPT_LENGTH = 2000

/** In UTF-16 units. */
export const MAX_SCENARIO_NAME_LENGTH = 80

/** The slowdowns that the page's speed keys and slider step through: real time to a thousandth. */
export const PLAYBACK_SLOWDOWNS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000] as const

const MAX_PLAYBACK_MICROS = 20_000_000

/** Returns the largest slowdown that plays `duration` of simulated time within 20 real seconds, or 1 if none does. */
export const slowdownForDuration = (duration: Micros): number =>
  PLAYBACK_SLOWDOWNS.findLast((slowdown) => duration * slowdown <= MAX_PLAYBACK_MICROS) ?? 1

/** What the viewer has selected. */
export type ScenarioSelection =
  | { readonly kind: 'server'; readonly server: ServerId }
  | { readonly kind: 'message'; readonly message: MessageId }

/** The moment and the selection that a scenario opens with. */
export interface ScenarioViewState {
  readonly at: Micros
  /** How many of the events at exactly `at` have happened; `null` for all of them. */
  readonly skip: number | null
  readonly selection: ScenarioSelection | null
  /** Simulated time runs at 1/slowdown of real time; `null` keeps the present speed. */
  readonly slowdown: number | null
}

/** The shared document: everything that decides a history, and where to look at it. */
export interface Scenario extends SimulationConfig {
  readonly engine: number
  readonly name: string
  readonly view: ScenarioViewState
  /** Moments to rest at, in the order in which they are told. */
  readonly stops: readonly TourStep[]
}

/** The values that links and files leave out. They never change, as old links rely on them. */
export const SCENARIO_FORMAT_DEFAULTS: Omit<Scenario, 'engine' | 'seed'> = {
  name: '',
  servers: 5,
  settings: BASIC_CLUSTER_SETTINGS,
  initial: null,
  script: [],
  view: { at: 0 as Micros, skip: null, selection: null, slowdown: null },
  stops: [],
}

/** How many servers there are at the end of the script: a change of members can start new ones. */
export function countScenarioServers({ servers, script }: Pick<Scenario, 'servers' | 'script'>): number {
  return Math.max(servers, ...script.flatMap(({ act }) => (act.kind === 'ChangeMembers' ? act.add : [])))
}
