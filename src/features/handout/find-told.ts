import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { titleOf } from '../../services/persistence/names.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { meetAt } from '../../services/sharing/join.ts'
import { loadRouteContent } from '../../services/sharing/route-content.ts'
import type { ActWithScenes } from '../../services/tour/tour.ts'

/** What is told at an address. */
export interface Told {
  readonly acts: readonly ActWithScenes[]
  /** Where it can be seen on a screen. */
  readonly address: string
}

/** What to print; or a sentence about why there is nothing. `own` is the viewer's cluster, which has no address. */
export async function findTold(address: string, own: Run): Promise<Told | string> {
  const route = parseRoute(address)
  if (route.kind === 'cluster' && route.link === null) return ofOwn(own)
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  const acts = content.kind === 'scenario' ? ofScenario(content.scenario) : content.acts
  if (typeof acts === 'string') return acts
  return acts.length === 0 ? 'There is nothing in this lecture yet.' : { acts, address }
}

async function ofOwn(own: Run): Promise<Told | string> {
  const { frame } = own.state.getState()
  // After a reload, it has yet to be opened.
  if (frame === null || !own.isPresent(frame))
    await new Promise<void>((resolve) => own.afterLastEdit(resolve))
  const acts = ofScenario(own.state.getState().scenario)
  return typeof acts === 'string' ? acts : { acts, address: (await meetAt(own)).to }
}

const ofScenario = (scenario: Scenario): readonly ActWithScenes[] | string =>
  scenario.stops.length === 0
    ? 'This scenario has no stops. Add stops to it, then print it.'
    : [{ title: titleOf(scenario.name), notes: '', address: null, scenes: [scenario] }]
