// Reopens the answers that were on screen when a link, a file or saved work was made.

import { dequal } from 'dequal'
import { createStore } from 'zustand/vanilla'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import type { AskQuestion } from '#core/scenario/why-subject.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '../actions/playback.ts'
import { askWhyAbout, openWhy, setOwnSelection } from '../actions/why.ts'
import { isQuestionOpen } from '../lesson-player/questions.ts'
import { isStandaloneSimulator } from '../routing/navigation.ts'
import { isDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import {
  activeComparison,
  isPresenting,
  openDialog,
  selectSidePanelTab,
  uiStore,
} from '../ui-state/ui-store.ts'

/** Returns the store of the question that *Ask* is to expand. The panel resets it to `null` once it has. */
export const getRequestedQuestionStore = memoizePerRun(() => createStore<AskQuestion | null>(() => null))

/**
 * Pauses, and opens a view's answers, if it has any. Does nothing more if the user has moved on by then.
 * @param displayed Resolves when the view's position is displayed. By default, that is when the current seek ends.
 */
export async function showSavedAnswers(
  run: Run,
  { why, ask }: ScenarioViewState,
  displayed?: Promise<unknown>,
): Promise<void> {
  if (why === undefined && ask === undefined) return
  pausePlayback(run)
  const before = run.state.getState()
  await (displayed ?? run.player.settled())
  const { scenario, playing, selection } = run.state.getState()
  if (scenario !== before.scenario || playing) return
  if (why !== undefined) {
    const isSelected = dequal(why, selection)
    setOwnSelection(run, isSelected ? selection : null)
    if (why.kind === 'caption' || isSelected) openWhy(run)
    else askWhyAbout(run, why)
  }
  if (ask !== undefined && mayReopenAsk(run)) askClusterQuestion(run, ask)
}

/**
 * Dialogs belong to the whole app, so the simulator's saved work must not open *Ask* over homework or another page.
 * Nor may it take the place of the summary that a link opens on.
 */
const mayReopenAsk = (run: Run): boolean =>
  isStandaloneSimulator() &&
  activeComparison() === null &&
  !isQuestionOpen(run) &&
  uiStore.getState().dialog !== 'summary'

/** Opens *Ask* with a question expanded: in the debugger if that is on screen, and otherwise in a dialog. */
export function askClusterQuestion(run: Run, question: AskQuestion): void {
  getRequestedQuestionStore(run).setState(question)
  if (isDebuggerOpen(run) && isStandaloneSimulator() && !isPresenting()) selectSidePanelTab('ask')
  else openDialog('ask')
}

/** From now on, shows the answers of each scenario that the run opens, whether from a link, a file or saved work. */
export function showAnswersOnOpening(run: Run): void {
  run.state.subscribe(({ openCount, scenario }, before) => {
    if (openCount === before.openCount) return
    // The seek to the scenario's position begins only after this notification.
    void showSavedAnswers(
      run,
      scenario.view,
      Promise.resolve().then(() => run.player.settled()),
    )
  })
}
