import { hasLink, type LessonStep } from '#content/lessons/lesson.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { currentRoute, currentUrlFragment } from '../routing/navigation.ts'
import {
  experimentUrlFragment,
  lessonUrlFragment,
  SIMULATOR_URL_FRAGMENT,
  scenarioUrlFragment,
} from '../routing/routes.ts'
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
  if (route.kind === 'lesson') return getQrCodeTargetForLesson(run)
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

/** The maximum length of a URL fragment in a QR code that must scan from across a room. */
const MAX_PROJECTED_FRAGMENT_LENGTH = 550

/**
 * Returns where a QR code for the current step of a lesson leads. If the lesson's link is too long, it opens only the
 * step: in the built-in lesson that it is included from, or else as a run or an experiment.
 */
async function getQrCodeTargetForLesson(run: Run): Promise<QrCodeTarget> {
  const state = getLessonStore(run).getState()
  const { lesson, index } = state.detourFrom ?? state
  const to = lessonUrlFragment(lesson.id, index + 1)
  const step = lesson.steps[index]
  if (step === undefined || (hasLink(lesson) && to.length <= MAX_PROJECTED_FRAGMENT_LENGTH))
    return { to, original: null }
  return {
    to: (await linkToStepAlone(step)) ?? (hasLink(lesson) ? to : SIMULATOR_URL_FRAGMENT),
    original: null,
  }
}

async function linkToStepAlone(step: LessonStep): Promise<string | null> {
  const { origin, experiment, scene, at, skip } = step
  if (origin !== undefined)
    return (origin.kind === 'lesson' ? lessonUrlFragment : scenarioUrlFragment)(origin.id, origin.stepNumber)
  if (experiment !== undefined) return experimentUrlFragment(experiment)
  return scene && encodeScenarioLink({ ...scene, view: { ...scene.view, at, skip } }, null)
}

/**
 * Returns the absolute URL of the fragment `to` for a QR code. Unlike other shared
 * links, it keeps a `?lang=` parameter, so that the audience sees the same words as on the projector or handout.
 */
export const buildQrCodeUrl = (to: string): string => location.href.replace(/#.*$/s, '') + to
