import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { formatScenarioTitle } from '../../services/persistence/names.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { getJoinTargetForRun } from '../../services/sharing/join.ts'
import { loadRouteContent } from '../../services/sharing/route-content.ts'
import type { TourPartWithScenes } from '../../services/tour/tour.ts'

/** The tour from which a handout is built. */
export interface Told {
  readonly acts: readonly TourPartWithScenes[]
  /** URL fragment of the interactive version. */
  readonly address: string
}

/**
 * Loads the tour at a URL fragment, or resolves to an error message. The plain simulator route refers to the
 * scenario in `mainRun`.
 */
export async function findTold(address: string, own: Run): Promise<Told | string> {
  const route = parseRoute(address)
  if (route.kind === 'cluster' && route.link === null) return ofOwn(own)
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  const acts = content.kind === 'scenario' ? ofScenario(content.scenario) : content.parts
  if (typeof acts === 'string') return acts
  return acts.length === 0 ? 'There is nothing in this lecture yet.' : { acts, address }
}

async function ofOwn(own: Run): Promise<Told | string> {
  const { frame } = own.state.getState()
  // After a reload, the scenario may still be loading.
  if (frame === null || !own.isCurrentFrame(frame))
    await new Promise<void>((resolve) => own.afterLastEdit(resolve))
  const acts = ofScenario(own.state.getState().scenario)
  return typeof acts === 'string' ? acts : { acts, address: (await getJoinTargetForRun(own)).to }
}

const ofScenario = (scenario: Scenario): readonly TourPartWithScenes[] | string =>
  scenario.stops.length === 0
    ? 'This scenario has no stops. Add stops to it, then print it.'
    : [{ title: formatScenarioTitle(scenario.name), notes: '', fragment: null, scenes: [scenario] }]
