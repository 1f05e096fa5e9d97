import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { formatScenarioTitle } from '../../services/persistence/names.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { getJoinTargetForRun } from '../../services/sharing/join.ts'
import { loadRouteContent } from '../../services/sharing/route-content.ts'
import type { TourPartWithScenes } from '../../services/tour/tour.ts'

/** The tour from which a handout is built. */
export interface HandoutSource {
  readonly acts: readonly TourPartWithScenes[]
  /** URL fragment of the interactive version. */
  readonly fragment: string
}

/**
 * Loads the tour at a URL fragment, or resolves to an error message. The plain simulator route refers to the
 * scenario in `mainRun`.
 */
export async function loadHandoutSource(fragment: string, mainRun: Run): Promise<HandoutSource | string> {
  const route = parseRoute(fragment)
  if (route.kind === 'cluster' && route.link === null) return loadFromMainRun(mainRun)
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  const acts = content.kind === 'scenario' ? toTourParts(content.scenario) : content.parts
  if (typeof acts === 'string') return acts
  return acts.length === 0 ? 'There is nothing in this lecture yet.' : { acts, fragment }
}

async function loadFromMainRun(mainRun: Run): Promise<HandoutSource | string> {
  const { frame } = mainRun.state.getState()
  // After a reload, the scenario may still be loading.
  if (frame === null || !mainRun.isCurrentFrame(frame))
    await new Promise<void>((resolve) => mainRun.afterLastEdit(resolve))
  const acts = toTourParts(mainRun.state.getState().scenario)
  return typeof acts === 'string' ? acts : { acts, fragment: (await getJoinTargetForRun(mainRun)).to }
}

const toTourParts = (scenario: Scenario): readonly TourPartWithScenes[] | string =>
  scenario.stops.length === 0
    ? 'This scenario has no stops. Add stops to it, then print it.'
    : [{ title: formatScenarioTitle(scenario.name), notes: '', fragment: null, scenes: [scenario] }]
