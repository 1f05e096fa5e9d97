import type { Counterexample } from '../../analysis/search/finding.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import { ENGINE_VERSION, type Scenario, slowdownForDuration } from '../../core/scenario/scenario.ts'
import { History } from '../../core/simulation/history.ts'
import { stateHash } from '../../core/simulation/state-hash.ts'
import { World } from '../../core/simulation/world.ts'
import { captionCounterexample, type EventCaption } from './chain.ts'
import { summarizeFinding } from './endings.ts'
import { captionsToTourSteps } from './stops.ts'

/** A counterexample packaged as an ordinary scenario, with a tour that leads up to the violation. */
export interface CounterexampleScenario {
  readonly scenario: Scenario
  /** Captions for the full causal chain, including events that are not tour steps. */
  readonly captions: readonly EventCaption[]
}

/**
 * Turns a counterexample into a scenario that opens at the violation. `title` names the deliberately broken
 * rule, or is empty if there is none.
 */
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

/** Encodes a counterexample as a URL fragment (`#w…`) that includes the state hash at the violation. */
export const encodeCounterexampleLink = (
  counterexample: Counterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, stateHash(replayToViolation(counterexample)))

function replayToViolation({ setup, finding }: Counterexample): World {
  const world = new World(setup)
  while (world.events <= finding.event && world.advance());
  return world
}

/** The search has already checked the run, so the replay needs no checker. */
const NULL_CHECKER = { atStart: null, after: () => null, mark: () => null, backTo: () => {} }

/** Formats a scenario name as `Title: summary`, or just `Summary` if `title` is empty. */
export function formatCounterexampleName(title: string, summary: string): string {
  const name = title === '' ? summary : `${title}: ${summary}`
  return name.charAt(0).toUpperCase() + name.slice(1)
}
