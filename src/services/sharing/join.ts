import { encodeLectureLink } from '../../core/scenario/lecture-link.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import { settledScenario } from '../../engine/client/run/current-view.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { findLecture } from '../lectures/find-lecture.ts'
import { currentFragment, currentRoute, fullAddress } from '../routing/navigation.ts'
import { joinAddress, talkAddress } from '../routing/routes.ts'
import { tourOf } from '../tour/tour.ts'
import { addressOfOriginal, shortAddress } from './library-address.ts'

/** Where a whole room can join. */
export interface Meeting {
  /** The address's fragment: of the lesson's stop, of the library's scenario, or of all that the scenario holds. */
  readonly to: string
  /** The short one of the scenario that this one began as; `null` if there is none, or `to` is short itself. */
  readonly original: string | null
}

/** Where one is, in as few characters as can be: each more makes the squares of a QR code smaller. */
export async function meetHere(run: Run): Promise<Meeting> {
  const route = currentRoute()
  if (route.kind === 'talk') return { to: await addressInLecture(run, route.of, route.stop), original: null }
  if (route.kind !== 'cluster') return { to: currentFragment(), original: null }
  return meetAt(run)
}

/** Where others can see the viewer's own cluster. */
export async function meetAt(run: Run): Promise<Meeting> {
  const scenario = await settledScenario(run)
  const short = await shortAddress(scenario)
  if (short !== null) return { to: short, original: null }
  return { to: await encodeScenarioLink(scenario, null), original: addressOfOriginal(scenario) }
}

/** In characters: with more, those in the last rows could not scan it. */
const LONGEST_LECTURE = 400

/** The same stop of the whole lecture; or of its present part alone, where the lecture is too long for a code. */
async function addressInLecture(run: Run, of: string, stop: number): Promise<string> {
  const lecture = await findLecture(of)
  const whole = typeof lecture === 'string' ? null : talkAddress(await encodeLectureLink(lecture), stop)
  if (whole !== null && whole.length <= LONGEST_LECTURE) return whole
  const { legs, index, scenes } = tourOf(run).getState()
  const leg = legs[index]
  const scenario = leg === undefined ? undefined : scenes[leg.scene]
  if (leg === undefined || scenario === undefined) return currentFragment()
  const { act } = leg
  const { at, skip } = leg.stop
  if (act.address === null)
    return encodeScenarioLink({ ...scenario, view: { ...scenario.view, at, skip } }, null)
  return `${act.address}/${index - legs.findIndex((one) => one.act === act) + 1}`
}

/** The whole address that a code holds. */
export const invitationAddress = (to: string): string => fullAddress(joinAddress(to))
