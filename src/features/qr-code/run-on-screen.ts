// Lets the room take home a run that no slide's link opens.

import { encodeScenarioLink } from '#core/scenario/link.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { nameAfterSlide } from '#services/lesson-player/improvised-runs.ts'
import { getCurrentStep, getLessonStore, isLessonSuspended } from '#services/lesson-player/lesson-state.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { fetchStateHash } from '#services/sharing/open-link.ts'
import {
  getQrCodeTargetForRoute,
  type QrCodeFallback,
  type QrCodeTarget,
} from '#services/sharing/qr-target.ts'
import { getIntroductionDraft, toLinkOptions } from '#services/sharing/share.ts'
import { getSharedName } from '#services/sharing/shared-name.ts'
import { canSummarize, isAwayFromSummary } from '#services/summary/open-summary.ts'
import { findSummaryEnd } from '#services/summary/summary-end.ts'
import { isPresenting, uiStore } from '#services/ui-state/ui-store.ts'

/** Where the dialog's code leads. */
export interface ShownTarget extends QrCodeTarget {
  /** Set if `to` opens the run that the room has just watched, on its summary, instead of the slide. */
  readonly isRunOnScreen?: true
}

/** Resolves to the destination of the current page's code, or of the run that the presenter has improvised there. */
export async function getShownTarget(run: Run): Promise<ShownTarget> {
  const usual = await getQrCodeTargetForRoute(run)
  if (!sharesRunOnScreen(run)) return usual
  const to = await encodeRunOnScreen(run)
  const fallback = toFallback(usual)
  return { to, fallback: fallback && fallback.to.length < to.length ? fallback : null, isRunOnScreen: true }
}

/**
 * Whether the presenter has changed the run, or is showing its summary or a detour, so that the slide's link would open something
 * else. Where the summary is withheld, so is such a link.
 */
function sharesRunOnScreen(run: Run): boolean {
  const state = getLessonStore(run).getState()
  const hasSlides = isPresenting() && ['lesson', 'cluster', 'practice'].includes(currentRoute().kind)
  // A scenario without steps has no slide to depart from, and neither has an attempt at a goal.
  const isImprovised = state.opened?.scene
    ? isLessonSuspended(run, state)
    : differsFromOriginal(run.state.getState())
  return (
    hasSlides && canSummarize(run) && (isImprovised || state.detourFrom !== null || isShowingSummary(run))
  )
}

const isShowingSummary = (run: Run): boolean =>
  uiStore.getState().dialogBelow === 'summary' || isAwayFromSummary(run)

/** Links to the summary of the run so far. The link has no steps, which may tell of another run, and is thus short. */
async function encodeRunOnScreen(run: Run): Promise<string> {
  const scenario = await waitForScenarioToExport(run)
  const { at, skip } = isShowingSummary(run) ? findSummaryEnd(run) : scenario.view
  const view = { at, skip, selection: null }
  const hasSlide = getCurrentStep(getLessonStore(run).getState()) !== undefined
  const name = hasSlide ? nameAfterSlide(run) : getSharedName(run)
  const options = toLinkOptions(run, { ...getIntroductionDraft(run), opening: 'summary' })
  return encodeScenarioLink({ ...scenario, name, view, steps: [] }, await fetchStateHash(run, view), options)
}

/** Returns a link to what the presenter started from, or `null` if this app has none. */
function toFallback({ to, fallback, page }: QrCodeTarget): QrCodeFallback | null {
  const isSlide = currentRoute().kind === 'lesson' && to !== null && page === undefined
  return isSlide ? { to, kind: 'original step' } : fallback
}
