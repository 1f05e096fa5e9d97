import { findReadyLecture } from '#content/lectures/ready-lectures.ts'
import { encodeLectureLink } from '#core/scenario/lecture.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { loadLectureByIdOrLink } from '../lectures/lectures.ts'
import { currentRoute, currentUrlFragment } from '../routing/navigation.ts'
import { lecturePlaybackUrlFragment } from '../routing/routes.ts'
import { getTourStore } from '../tour/tour.ts'
import { findBuiltInScenarioUrlFragment, findUneditedScenarioUrlFragment } from './built-in-links.ts'

/** The destination of the QR code that an audience scans to follow along. */
export interface QrCodeTarget {
  /** The URL fragment of a lesson step, a library scenario or an encoded scenario. */
  readonly to: string
  /**
   * The short URL fragment of the built-in scenario that the user has edited, offered when the edited one is
   * too long for a QR code. Otherwise `null`.
   */
  readonly original: string | null
}

/** Returns the QR code destination for the current page. Prefers short fragments, which are easier to scan. */
export async function getQrCodeTargetForRoute(run: Run): Promise<QrCodeTarget> {
  const route = currentRoute()
  if (route.kind === 'talk')
    return { to: await lectureStepFragment(run, route.source, route.stepNumber), original: null }
  if (route.kind !== 'cluster') return { to: currentUrlFragment(), original: null }
  return getQrCodeTargetForRun(run)
}

/**
 * Returns where a QR code for the open scenario should lead. An unedited built-in scenario is linked by its
 * ID; any other is encoded in the link.
 */
export async function getQrCodeTargetForRun(run: Run): Promise<QrCodeTarget> {
  const scenario = await waitForScenarioToExport(run)
  const short = await findBuiltInScenarioUrlFragment(scenario)
  if (short !== null) return { to: short, original: null }
  return { to: await encodeScenarioLink(scenario, null), original: findUneditedScenarioUrlFragment(scenario) }
}

/** The maximum length of a lecture's URL fragment in a QR code that must scan from across a room. */
const MAX_LECTURE_FRAGMENT_LENGTH = 400

/**
 * Returns the URL fragment of a lecture's current step. If the encoded lecture is too long for a QR code, the
 * fragment opens only the current lesson or scenario.
 */
async function lectureStepFragment(run: Run, lectureRef: string, stepNumber: number): Promise<string> {
  if (findReadyLecture(lectureRef) !== undefined) return lecturePlaybackUrlFragment(lectureRef, stepNumber)
  const lecture = await loadLectureByIdOrLink(lectureRef)
  const lectureFragment =
    typeof lecture === 'string'
      ? null
      : lecturePlaybackUrlFragment(await encodeLectureLink(lecture), stepNumber)
  if (lectureFragment !== null && lectureFragment.length <= MAX_LECTURE_FRAGMENT_LENGTH)
    return lectureFragment
  const tour = getTourStore(run).getState()
  const { entries, index, scenes } = tour.detourFrom ?? tour
  const entry = entries[index]
  const scenario = entry === undefined ? undefined : scenes[entry.scene]
  if (entry === undefined || scenario === undefined) return currentUrlFragment()
  const { part } = entry
  const { at, skip } = entry.step
  if (part.fragment === null)
    return encodeScenarioLink({ ...scenario, view: { ...scenario.view, at, skip } }, null)
  if (part.experiment !== undefined) return part.fragment
  return `${part.fragment}/${index - entries.findIndex((other) => other.part === part) + 1}`
}

/**
 * Returns the absolute URL of the fragment `to` for a QR code. Unlike other shared
 * links, it keeps a `?lang=` parameter, so that the audience sees the same words as on the projector or handout.
 */
export const buildQrCodeUrl = (to: string): string => location.href.replace(/#.*$/s, '') + to
