import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { interruptWithDetour } from '#services/lesson-player/detour.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { presentedLessonStore } from '#services/lesson-player/outline.ts'
import { currentBrowserNavigation, startExcursion } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { closeDialog, isPresenting, notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { restoreFeatureView } from '../../components/extensions/registry.ts'

/**
 * Opens a built-in lesson or a demonstration, with a way back. In a presentation or a lesson, that is a detour. Anywhere
 * else, it is an excursion to the lesson's own page.
 * @param run The page's own run, and not the second one of a comparison.
 */
export function visitLesson(run: Run, id: string, stepId?: string): void {
  closeDialog()
  pausePlayback(run)
  const { lesson, detourFrom } = getLessonStore(run).getState()
  const isInLesson = detourFrom !== null || !explainsScenario(lesson)
  const { route } = currentBrowserNavigation()
  const isDetour = route.kind === 'cluster' ? isPresenting() : isInLesson && route.kind !== 'lessonEditor'
  if (isDetour || route.kind === 'speaker')
    void trackWork(loadDetour(run, id, stepId).catch(notifyChunkLoadError))
  else startExcursion(lessonUrlFragment(id, stepId))
}

async function loadDetour(run: Run, id: string, stepId: string | undefined): Promise<void> {
  const before = getLessonStore(run).getState()
  const isAtSameStep = () => {
    const { lesson, index } = getLessonStore(run).getState()
    return lesson === before.lesson && index === before.index
  }
  const { loadLesson, resolveLessonStep } = await import('#services/lessons/load-lesson.ts')
  const lesson = await loadLesson(id)
  // The user may have gone on during the download.
  if (typeof lesson === 'string' || !isAtSameStep()) return
  const { stepNumber } = resolveLessonStep(lesson, { stepNumber: 1, ...(stepId && { stepId }) })
  // The speaker window's run only mirrors the projector's, where the detour belongs.
  if (currentBrowserNavigation().route.kind === 'speaker')
    return presentedLessonStore.getState()?.showDetour(lesson, stepNumber, 'teaches')
  void interruptWithDetour(run, lesson, stepNumber - 1).then(
    () => isAtSameStep() && trackWork(restoreFeatureView()),
  )
}
