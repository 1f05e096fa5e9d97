import { encodeLectureLink } from '../../core/scenario/lecture.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import { getScenarioAfterSeek } from '../../engine/client/run/current-view.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { findLecture } from '../lectures/find-lecture.ts'
import { currentFragment, currentRoute, toAbsoluteUrl } from '../routing/navigation.ts'
import { joinUrlFragment, lecturePlaybackUrlFragment } from '../routing/routes.ts'
import { getTourStore } from '../tour/tour.ts'
import { findLibraryUrlFragment, findOriginalLibraryUrlFragment } from './library-address.ts'

/** Where a whole room can join. */
export interface JoinTarget {
  /** The address's fragment: of the lesson's stop, of the library's scenario, or of all that the scenario holds. */
  readonly to: string
  /** The short one of the scenario that this one began as; `null` if there is none, or `to` is short itself. */
  readonly original: string | null
}

/** Where one is, in as few characters as can be: each more makes the squares of a QR code smaller. */
export async function getJoinTargetForRoute(run: Run): Promise<JoinTarget> {
  const route = currentRoute()
  if (route.kind === 'talk')
    return { to: await lectureStepFragment(run, route.of, route.stop), original: null }
  if (route.kind !== 'cluster') return { to: currentFragment(), original: null }
  return getJoinTargetForRun(run)
}

/** Where others can see the viewer's own cluster. */
export async function getJoinTargetForRun(run: Run): Promise<JoinTarget> {
  const scenario = await getScenarioAfterSeek(run)
  const short = await findLibraryUrlFragment(scenario)
  if (short !== null) return { to: short, original: null }
  return { to: await encodeScenarioLink(scenario, null), original: findOriginalLibraryUrlFragment(scenario) }
}

/** In characters: with more, those in the last rows could not scan it. */
const MAX_LECTURE_FRAGMENT_LENGTH = 400

/** The same stop of the whole lecture; or of its present part alone, where the lecture is too long for a code. */
async function lectureStepFragment(run: Run, of: string, stop: number): Promise<string> {
  const lecture = await findLecture(of)
  const whole =
    typeof lecture === 'string' ? null : lecturePlaybackUrlFragment(await encodeLectureLink(lecture), stop)
  if (whole !== null && whole.length <= MAX_LECTURE_FRAGMENT_LENGTH) return whole
  const { entries, index, scenes } = getTourStore(run).getState()
  const entry = entries[index]
  const scenario = entry === undefined ? undefined : scenes[entry.scene]
  if (entry === undefined || scenario === undefined) return currentFragment()
  const { part } = entry
  const { at, skip } = entry.step
  if (part.fragment === null)
    return encodeScenarioLink({ ...scenario, view: { ...scenario.view, at, skip } }, null)
  return `${part.fragment}/${index - entries.findIndex((one) => one.part === part) + 1}`
}

/** The whole address that a code holds. */
export const buildJoinUrl = (to: string): string => toAbsoluteUrl(joinUrlFragment(to))
