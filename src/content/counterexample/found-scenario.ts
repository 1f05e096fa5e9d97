import type { Counterexample } from '../../analysis/search/finding.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import { ENGINE_VERSION, type Scenario, slowdownForDuration } from '../../core/scenario/scenario.ts'
import { History } from '../../core/simulation/history.ts'
import { stateHash } from '../../core/simulation/state-hash.ts'
import { World } from '../../core/simulation/world.ts'
import { captionCounterexample, type EventCaption } from './chain.ts'
import { summarizeFinding } from './endings.ts'
import { captionsToTourSteps } from './stops.ts'

/** What a search found, to be opened: a scenario like any other, with a stop at each step to what was broken. */
export interface CounterexampleScenario {
  readonly scenario: Scenario
  /** The whole chain of causes. */
  readonly captions: readonly EventCaption[]
}

/** `title` says which rule is broken; empty where none is. */
export function buildCounterexampleScenario(
  counterexample: Counterexample,
  title: string,
): CounterexampleScenario {
  const { setup, finding } = counterexample
  const { at, servers } = finding
  const server = servers[0]
  const view = {
    at,
    skip: replayToViolation(counterexample).eventsNow,
    selection: server === undefined ? null : ({ kind: 'server', server } as const),
    slowdown: slowdownForDuration(at),
  }
  const { seed, servers: size, settings, initial, script } = setup
  const name = formatCounterexampleName(title, summarizeFinding(finding))
  const captions = captionCounterexample(new History(setup, () => NULL_CHECKER), finding)
  const stops = captionsToTourSteps(captions)
  const scenario = {
    engine: ENGINE_VERSION,
    name,
    seed,
    servers: size,
    settings,
    initial,
    script,
    view,
    stops,
  }
  return { scenario, captions }
}

/** The part of a link from `#` on. */
export const encodeCounterexampleLink = (
  counterexample: Counterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, stateHash(replayToViolation(counterexample)))

function replayToViolation({ setup, finding }: Counterexample): World {
  const world = new World(setup)
  while (world.events <= finding.event && world.advance());
  return world
}

/** The run has been judged already: now it is only played again. */
const NULL_CHECKER = { atStart: null, after: () => null, mark: () => null, backTo: () => {} }

/** The scenario's name: what was done, and what came of it. */
export function formatCounterexampleName(title: string, summary: string): string {
  const name = title === '' ? summary : `${title}: ${summary}`
  return name.charAt(0).toUpperCase() + name.slice(1)
}
