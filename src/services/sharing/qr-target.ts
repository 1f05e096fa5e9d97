import { hasLink, type LessonStep, listImages } from '#content/lessons/lesson.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { currentRoute, currentUrlFragment } from '../routing/navigation.ts'
import { experimentUrlFragment, lessonUrlFragment, scenarioUrlFragment } from '../routing/routes.ts'
import { findBuiltInScenarioUrlFragment, findUneditedScenarioUrlFragment } from './built-in-links.ts'

/** The destination of the QR code that an audience scans to follow along. */
export interface QrCodeTarget {
  /** The URL fragment of a lesson's step or of a scenario, or `null` for a lesson that is too long for a link. */
  readonly to: string | null
  /** What to offer if `to` makes a dense QR code, or `null` if there is nothing shorter. */
  readonly fallback: QrCodeFallback | null
  /** Whether the lesson has images, which would not fit in a QR code, so that `to` leaves them out. */
  readonly lacksImages?: boolean
}

/** A shorter URL fragment that opens something else than what is shown, which the audience must be told. */
export interface QrCodeFallback {
  readonly to: string
  /** The built-in scenario that the user has edited, the built-in step that a lesson includes, or a step's picture. */
  readonly kind: 'original scenario' | 'original step' | 'picture'
}

/** Returns the QR code destination for the current page. Prefers short fragments, which are easier to scan. */
export async function getQrCodeTargetForRoute(run: Run): Promise<QrCodeTarget> {
  const route = currentRoute()
  if (route.kind === 'lesson') return getQrCodeTargetForLesson(run)
  if (route.kind !== 'cluster') return { to: currentUrlFragment(), fallback: null }
  return getQrCodeTargetForRun(run)
}

/**
 * Returns where a QR code for the open scenario should lead. An unedited built-in scenario is linked by its
 * ID; any other is encoded in the link.
 */
export async function getQrCodeTargetForRun(run: Run): Promise<QrCodeTarget> {
  const scenario = await waitForScenarioToExport(run)
  const short = await findBuiltInScenarioUrlFragment(scenario)
  if (short !== null) return { to: short, fallback: null }
  const original = findUneditedScenarioUrlFragment(scenario)
  return {
    to: await encodeScenarioLink(scenario, null),
    fallback: original === null ? null : { to: original, kind: 'original scenario' },
  }
}

/**
 * Returns where a QR code for the current step of a lesson leads. It never holds the ID of a saved lesson, which no
 * other browser has.
 */
async function getQrCodeTargetForLesson(run: Run): Promise<QrCodeTarget> {
  const state = getLessonStore(run).getState()
  const { lesson, index } = state.detourFrom ?? state
  const step = lesson.steps[index]
  return {
    to: hasLink(lesson) ? lessonUrlFragment(lesson.id, index + 1) : null,
    fallback: step === undefined ? null : await findStepFallback(step),
    lacksImages: listImages(lesson).length > 0,
  }
}

async function findStepFallback(step: LessonStep): Promise<QrCodeFallback | null> {
  const { origin } = step
  if (origin !== undefined) {
    const toFragment = origin.kind === 'lesson' ? lessonUrlFragment : scenarioUrlFragment
    return { to: toFragment(origin.id, origin.stepNumber), kind: 'original step' }
  }
  const to = await linkToPicture(step)
  return to === null ? null : { to, kind: 'picture' }
}

/** Resolves to the URL fragment of the experiment or moment that a step shows, or to `null` for a text step. */
export async function linkToPicture({ experiment, scene, at, skip }: LessonStep): Promise<string | null> {
  if (experiment !== undefined) return experimentUrlFragment(experiment)
  return scene && encodeScenarioLink({ ...scene, view: { ...scene.view, at, skip } }, null)
}
