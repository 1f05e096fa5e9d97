import type { Broken } from '../../analysis/search/finding.ts'
import { encodeLink } from '../../core/scenario/link.ts'
import { ENGINE, type Scenario, slowdownFor } from '../../core/scenario/scenario.ts'
import { History } from '../../core/simulation/history.ts'
import { stateHash } from '../../core/simulation/state-hash.ts'
import { World } from '../../core/simulation/world.ts'
import { type Caption, captionsOf } from './chain.ts'
import { endingOf } from './endings.ts'
import { stopsOf } from './stops.ts'

/** What a search found, to be opened: a scenario like any other, with a stop at each step to what was broken. */
export interface FoundScenario {
  readonly scenario: Scenario
  /** The whole chain of causes. */
  readonly captions: readonly Caption[]
}

/** `title` says which rule is broken; empty where none is. */
export function foundScenario(broken: Broken, title: string): FoundScenario {
  const { setup, finding } = broken
  const { at, servers } = finding
  const server = servers[0]
  const view = {
    at,
    skip: worldAtEnd(broken).eventsNow,
    selection: server === undefined ? null : ({ kind: 'server', server } as const),
    slowdown: slowdownFor(at),
  }
  const { seed, servers: size, settings, initial, script } = setup
  const name = nameOf(title, endingOf(finding))
  const captions = captionsOf(new History(setup, () => NO_JUDGE), finding)
  const stops = stopsOf(captions)
  const scenario = { engine: ENGINE, name, seed, servers: size, settings, initial, script, view, stops }
  return { scenario, captions }
}

/** The part of a link from `#` on. */
export const linkOf = (broken: Broken, { scenario }: FoundScenario): Promise<string> =>
  encodeLink(scenario, stateHash(worldAtEnd(broken)))

function worldAtEnd({ setup, finding }: Broken): World {
  const world = new World(setup)
  while (world.events <= finding.event && world.advance());
  return world
}

/** The run has been judged already: now it is only played again. */
const NO_JUDGE = { atStart: null, after: () => null, mark: () => null, backTo: () => {} }

/** The scenario's name: what was done, and what came of it. */
export function nameOf(title: string, ending: string): string {
  const name = title === '' ? ending : `${title}: ${ending}`
  return name.charAt(0).toUpperCase() + name.slice(1)
}
