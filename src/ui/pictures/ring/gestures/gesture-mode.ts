import { t } from '#core/i18n/translate.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { getOpenGoal } from '#services/lesson-player/questions.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { type PictureTarget, toggleRingTool } from '#services/selection/selection.ts'
import { findWalkthroughEnd } from '#services/sharing/link-state.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { isPresenting, showToast } from '#services/ui-state/ui-store.ts'
import type { GestureMode, Press } from './grip.ts'

/** Returns what the user is doing with a run. Editing a link's run starts exploring it. */
export function getGestureMode(run: Run): GestureMode {
  const page = currentRoute().kind
  const lessonState = getLessonStore(run).getState()
  if (run.state.getState().tool === 'partition') return 'cutting'
  if (isPresenting() || page === 'speaker') return 'presenting'
  if (getOpenGoal(lessonState) !== null || page === 'lessonEditor') return 'exploring'
  const isInLesson = lessonState.lesson.steps.length > 0 && !differsFromOriginal(run.state.getState())
  return findWalkthroughEnd(run) !== null || isInLesson ? 'watching' : 'exploring'
}

/** Returns the selected server or message, unless the scenario or the link's sender selected it. */
export function findOwnSelection(run: Run): PictureTarget | null {
  const { selection, scenario } = run.state.getState()
  return [scenario.view, findWalkthroughEnd(run)].some((view) => view?.selection === selection)
    ? null
    : selection
}

const shownHints = declareStored({ key: 'whitewater.cut-hint.' })

/** Says how to cut, once for each kind of pointer in this browser, and never in front of an audience. */
export function showCutHint(run: Run, { isTouch, mode }: Press): void {
  const pointer = isTouch ? 'touch' : 'mouse'
  if (mode === 'presenting' || shownHints.get(pointer) !== null) return
  shownHints.set('shown', pointer)
  if (isTouch)
    return showToast(
      t('To cut links, touch and hold, then draw. To drag a message or a timer, hold it first.'),
    )
  showToast(t('Drawing does not change this run.'), 'plain', {
    label: t('Cut links'),
    run: () => toggleRingTool(run, 'partition'),
  })
}
