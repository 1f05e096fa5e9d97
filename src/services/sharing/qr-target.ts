// Decides where the QR code leads that an audience scans to follow a presentation. A link normally contains the whole
// scenario or lesson, which can make the code too dense to scan, so shorter links are preferred: the ID of built-in
// content, or the address of a hosted page.

import { type Lesson, type LessonStep, listImages } from '#content/lessons/lesson.ts'
import { getStepAddress, hasLink } from '#content/lessons/lesson-address.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { moveView } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { getEnteredIntroduction } from '../persistence/open-scenario.ts'
import { currentRoute, currentUrlFragment } from '../routing/navigation.ts'
import { experimentUrlFragment, lessonUrlFragment, scenarioUrlFragment } from '../routing/routes.ts'
import { findBuiltInScenarioUrlFragment, findUneditedScenarioUrlFragment } from './built-in-links.ts'
import {
  buildPageUrl,
  findHostedPage,
  findPageStep,
  findPageStepNumber,
  type HostedPage,
} from './hosted-pages.ts'
import { findPageScenario } from './page-scenario.ts'
import { getIntroductionDraft, toLinkOptions } from './share.ts'
import { getSharedName } from './shared-name.ts'

/** The destination of the QR code that an audience scans to follow along. */
export interface QrCodeTarget {
  /** The URL fragment of a lesson's step or of a scenario, or `null` for a lesson that is too long for a link. */
  readonly to: string | null
  /** What to offer if `to` makes a dense QR code, or `null` if there is nothing shorter. */
  readonly fallback: QrCodeFallback | null
  /** Whether the lesson has images, which would not fit in a QR code, so that `to` leaves them out. */
  readonly lacksImages?: boolean
  /**
   * Set if the lesson has a hosted web page. The QR code then holds `page.url` instead of `to`, and the dialog
   * uses `to` only to look up its heading in this browser.
   */
  readonly page?: QrCodePage
}

/**
 * Where a QR code leads in a hosted page. Two fields are only for the presenter: `warning` says that the page
 * may be out of date, and `hasNotes` that the audience can read the speaker notes in it.
 */
export interface QrCodePage extends Pick<HostedPage, 'warning' | 'hasNotes'> {
  /** The URL in the QR code. It names the step by its ID, so that it still works after the page is revised. */
  readonly url: string
  /** The address of the same step by its number, for typing. It equals `url` if that number is unknown. */
  readonly typedUrl: string
  /** A notice for the audience if the QR code does not open the step on the screen. Otherwise empty. */
  readonly notice: string
}

/** A shorter link that opens only something similar to what is on the screen. The audience needs a notice. */
export interface QrCodeFallback {
  readonly to: string
  /**
   * What the link opens:
   * - `original scenario`: The scenario as it is built in or hosted, without the user's edits and position.
   * - `original step`: The built-in step that the lesson includes at this point.
   * - `picture`: The live simulation or experiment (not an image) that the step shows, without the step's text.
   */
  readonly kind: 'original scenario' | 'original step' | 'picture'
}

/** Returns the QR code destination for the current page. Prefers short fragments, which are easier to scan. */
export async function getQrCodeTargetForRoute(run: Run): Promise<QrCodeTarget> {
  const route = currentRoute()
  if (route.kind === 'lesson') return getQrCodeTargetForLesson(run)
  if (route.kind !== 'cluster') return { to: currentUrlFragment(), fallback: null }
  return getQrCodeTargetForRun(run)
}

/** Returns where a QR code for the open scenario should lead, using the shortest link that opens it. */
export async function getQrCodeTargetForRun(run: Run): Promise<QrCodeTarget> {
  const scenario = await waitForScenarioToExport(run)
  // A built-in scenario can have steps, as a lesson does. If it has, and is unedited, link to the current one.
  // A step opens after all the events of its time, but playback can wait before one of them.
  const isBeforeEvent = run.state.getState().frame?.nextEventAt === scenario.view.at
  const builtInFragment = isBeforeEvent ? null : await findBuiltInScenarioUrlFragment(scenario)
  const introduction = toLinkOptions(run, getIntroductionDraft(run))
  // Only an encoded link can carry an introduction.
  const hasIntroduction = Object.values(introduction).some(Boolean)
  if (builtInFragment !== null && !hasIntroduction) return { to: builtInFragment, fallback: null }
  // Link to a hosted page's scenario by the page's address, if it is at the position where the page opens.
  const pageLink = await findPageScenario(scenario, getEnteredIntroduction(run))
  if (pageLink?.isSame) return { to: pageLink.fragment, fallback: null }
  // Otherwise encode the whole scenario. As a fallback, offer the hosted one or the built-in one of the same name.
  const original = pageLink?.fragment ?? builtInFragment ?? findUneditedScenarioUrlFragment(scenario)
  return {
    to: await encodeScenarioLink({ ...scenario, name: getSharedName(run) }, null, introduction),
    fallback: original === null ? null : { to: original, kind: 'original scenario' },
  }
}

/**
 * Returns where a QR code for the current step of a lesson leads. The QR code never holds the ID of a
 * saved lesson, which no other browser has.
 */
async function getQrCodeTargetForLesson(run: Run): Promise<QrCodeTarget> {
  const state = getLessonStore(run).getState()
  // During a detour from the lesson, such as a search result, link to the step that the presenter left.
  const { lesson, index } = state.detourFrom ?? state
  const step = lesson.steps[index]
  const page = findHostedPage(lesson)
  if (page !== null) return getQrCodeTargetForPage(page, lesson, state.isAtTitle ? null : index)
  const getCurrentStepAddress = () => (state.isAtTitle ? undefined : getStepAddress(lesson, index))
  return {
    to: hasLink(lesson) ? lessonUrlFragment(lesson.id, getCurrentStepAddress()) : null,
    fallback: step === undefined ? null : await findStepFallback(step),
    lacksImages: listImages(lesson).length > 0,
  }
}

/**
 * Returns the QR code destination for a lesson that has a hosted page.
 * @param index The step's 0-based index in the lesson, or `null` for the title slide.
 */
function getQrCodeTargetForPage(page: HostedPage, lesson: Lesson, index: number | null): QrCodeTarget {
  const stepKey = index === null ? null : findPageStep(page, lesson, index)
  const lacksStep = index !== null && stepKey === null
  const numberInPage = index === null ? null : findPageStepNumber(page, lesson, index)
  const notice = lacksStep
    ? t(
        /* id: hostedPageLacksStep */ 'The web page does not have this step, so the code opens the start of the lesson.',
      )
    : ''
  // `to` is not in the QR code, so it may use `savedId`. It names the step that the QR code opens, for the heading.
  const openedStepNumber = index === null || lacksStep ? 1 : index + 1
  return {
    to: lessonUrlFragment(lesson.savedId ?? lesson.id, openedStepNumber),
    fallback: null,
    page: {
      url: buildPageUrl(page, stepKey, { keepsLanguage: true }),
      typedUrl: buildPageUrl(page, numberInPage ?? stepKey, { keepsLanguage: true }),
      notice,
      warning: page.warning,
      hasNotes: page.hasNotes,
    },
  }
}

async function findStepFallback(step: LessonStep): Promise<QrCodeFallback | null> {
  const original = linkToOriginal(step)
  if (original !== null) return { to: original, kind: 'original step' }
  const to = await linkToPicture(step)
  return to === null ? null : { to, kind: 'picture' }
}

/**
 * Returns the URL fragment of an included step in its original place, or `null` if the step was written for this
 * lesson.
 */
export function linkToOriginal({ origin }: LessonStep): string | null {
  if (origin === undefined) return null
  const { kind, id, step, stepNumber } = origin
  return kind === 'lesson'
    ? lessonUrlFragment(id, step.id)
    : scenarioUrlFragment(id, stepNumber > 1 ? step.id : undefined)
}

/**
 * Resolves to the URL fragment of what a step shows beside its text: an experiment, or its scene at the step's
 * position. Resolves to `null` for a step that has only text.
 */
export async function linkToPicture(step: LessonStep): Promise<string | null> {
  const { experiment, scene } = step
  if (experiment !== undefined) return experimentUrlFragment(experiment)
  return scene && encodeScenarioLink({ ...scene, view: moveView(scene.view, step) }, null)
}
