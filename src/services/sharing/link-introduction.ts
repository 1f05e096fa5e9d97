// How a link to a position in a run introduces that position to its recipient. There are four ways:
// - A title and a note from the sender.
// - A lead-in, if the sender chose one: the link opens a little earlier and plays up to the shared position.
// - The summary, if the sender chose that instead.
// - A walkthrough: on request, the run plays from its start up to the shared position. It is offered only if a beat
//   comes before that position.

import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { withTelling } from '#core/scenario/bookmark.ts'
import { moveView, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { AUTO_RATES, findSelectedServer } from '#engine/client/run/state.ts'
import { autoplay, cancelQueuedMoves, pausePlayback } from '../actions/playback.ts'
import { getWhyPlaceCountStore } from '../actions/why.ts'
import { openDialog } from '../ui-state/ui-store.ts'
import { getLinkIntroductionStore, type LinkIntroduction } from './link-state.ts'
import { showSavedAnswers } from './saved-answers.ts'

/** Returns the introduction of a decoded link. Its texts are empty if the link has none. */
export function getLinkIntroduction(link: { readonly scenario: Scenario } & LinkOptions): LinkIntroduction {
  const { scenario, title = '', note = '', leadIn: leadInMicros = 0 } = link
  const to = scenario.view
  const startAt = Math.max(0, to.at - leadInMicros) as Micros
  const leadIn = startAt < to.at ? { from: moveView(to, beforeEventsAt(startAt)), to } : null
  return { title, note, leadIn }
}

/** Shows a link's title and note, if it has either. Pass `null` to dismiss them. */
export function showLinkIntroduction(run: Run, introduction: LinkIntroduction | null): void {
  const hasText = introduction !== null && (introduction.title !== '' || introduction.note !== '')
  getLinkIntroductionStore(run).setState({ introduction: hasText ? introduction : null })
}

/**
 * Pauses, and opens the summary as soon as a page shows the run, since it would close again before that. It does not wait for the
 * seek to the shared position, which is what the sender has chosen not to show first.
 */
export function openOnSummary(run: Run): void {
  pausePlayback(run)
  const places = getWhyPlaceCountStore(run)
  if (places.getState() > 0) return openDialog('summary')
  const { openCount } = run.state.getState()
  const unsubscribe = places.subscribe(() => {
    unsubscribe()
    if (run.state.getState().openCount === openCount) openDialog('summary')
  })
}

/** Switches to the sender's playback speed, if the link has one that the Speed menu offers. No link plays at a constant speed. */
export function adoptLinkSpeed(run: Run, link: LinkOptions): void {
  const autoRate = AUTO_RATES.find((rate) => rate === link.autoRate)
  run.state.setState({ constantRate: null, ...(autoRate && { autoRate }) })
}

/**
 * Plays up to the shared position and pauses there. If the user prefers reduced motion, or with
 * `startsPaused`, playback waits for the Play button.
 */
export function playUpToSharedMoment(
  run: Run,
  sharedView: ScenarioViewState,
  { startsPaused = false } = {},
): void {
  stopAtSharedMoment(run, sharedView)
  const shouldPlay = !startsPaused
  autoplay(run, shouldPlay)
}

/**
 * Makes the shared position the player's limit. Playing skips quiet stretches on the way, and the recipient gets the
 * sender's selection and answers on arrival.
 */
export function stopAtSharedMoment(run: Run, sharedView: ScenarioViewState): void {
  const { player, state } = run
  // The caption there must not depend on what the recipient has selected meanwhile.
  const limit = withTelling(sharedView, findSelectedServer(sharedView))
  player.setLimit(limit, { hurries: true })
  const unsubscribe = state.subscribe((current) => {
    if (current.limit === limit) return
    unsubscribe()
    if (current.frame === null || !run.isCurrentFrame(current.frame) || player.compareTo(limit) !== 0) return
    // Presses of › that are still waiting would go on from here.
    cancelQueuedMoves(run)
    getLinkIntroductionStore(run).setState({ hasArrived: true })
    state.setState({ selection: sharedView.selection })
    void showSavedAnswers(run, sharedView)
  })
}

/** Says that a run has opened without the stage that its link names, if so. Call it once the view is displayed. */
export function describeMissingStage({ player }: Run, view: ScenarioViewState): string {
  const needsStage = view.stage !== undefined && view.stage !== 'whole'
  const isMissing = needsStage && player.getMoment() !== null && !player.hasStage(view)
  return isMissing ? t('The step that was shared does not occur here, so the link opens at its event.') : ''
}
