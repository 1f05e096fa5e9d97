// The way back to the user's run from a demonstration or a lesson. A lesson has a run of its own, and leaves the user's
// as it is. A demonstration replaces it, but the tab saves it first, with its edits, undo history and bookmark.

import { createStore } from 'zustand/vanilla'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { isWhyOpen, openWhy } from '#services/actions/why.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { getOpenScenarioId, openSavedScenario } from '#services/persistence/open-scenario.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import {
  clearHistoryEntryScenarioId,
  currentBrowserNavigation,
  currentRoute,
  navigate,
} from '#services/routing/navigation.ts'
import { lessonUrlFragment, SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import { restoreLinkIntroduction } from '#services/sharing/open-link.ts'
import { type BackAction, simulatorBackLinkStore } from '../../components/hooks/simulator-back-link.ts'

const LABEL = t('Back to your run')

/** The lesson that was opened from "Why?", and the way back from it. `null` once that has been taken. */
export const lessonVisitStore = createStore<{ readonly lessonId: string; readonly back: BackAction } | null>(
  () => null,
)

/** Opens a step of a built-in lesson, which then offers the way back. */
export function visitLesson(run: Run, lessonId: string, stepId: string): void {
  lessonVisitStore.setState({ lessonId, back: prepareWayBack(run) }, true)
  navigate(lessonUrlFragment(lessonId, stepId))
}

/** Returns the action that comes back to the simulator's run as it is now. Call it before leaving the run. */
export function prepareWayBack(run: Run): BackAction {
  const id = getOpenScenarioId(run)
  const backLink = simulatorBackLinkStore.getState()
  // From one demonstration to the next, the way still leads to the user's own run.
  if (backLink.scenarioId === id && backLink.action?.label === LABEL) return backLink.action
  const wasWhyOpen = isWhyOpen(run)
  const onSelect = () => {
    lessonVisitStore.setState(null, true)
    simulatorBackLinkStore.setState(backLink, true)
    if (currentRoute().kind !== 'cluster') {
      navigate(SIMULATOR_URL_FRAGMENT)
      clearHistoryEntryScenarioId()
    }
    if (getOpenScenarioId(run) !== id) reopen(run, id)
    if (wasWhyOpen) openWhy(run)
  }
  return { label: LABEL, onSelect }
}

function reopen(run: Run, id: string): void {
  const saved = loadScenarioFromSessionStorage(id)
  if (saved !== null && openSavedScenario(run, saved, parseEditJournal(saved.journal, saved.view)))
    void restoreLinkIntroduction(run, currentBrowserNavigation().signal)
}
