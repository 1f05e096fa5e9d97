import { isLecture } from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { endDetour, getCurrentStep, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { currentRoute, endExcursion, getExcursionOrigin } from '#services/routing/navigation.ts'
import { parseRoute, type Route } from '#services/routing/routes.ts'
import { isPresenting } from '#services/ui-state/ui-store.ts'
import { useRun, useRunState } from './run-context.ts'
import { useLessonState } from './use-lesson-state.ts'

/** A labeled way back to where the user came from. */
export interface WayBack {
  readonly label: string
  readonly onSelect: () => void
}

const LABELS: Partial<Record<Route['kind'], string>> = {
  assignment: t('Back to the assignment'),
  board: t('Back to the logs'),
  build: t('Back to your run'),
  cluster: t('Back to your run'),
  experiments: t('Back to the experiment'),
  practice: t('Back to the exercise'),
  trace: t('Back to your run'),
}

const getLessonLabel = (isInLecture: boolean): string =>
  isInLecture ? t('Back to the lecture') : t('Back to the lesson')

const getRouteLabel = (route: Route): string =>
  LABELS[route.kind] ?? getLessonLabel(route.kind === 'lesson' && isLecture(route.id))

/** Whatever is being presented counts as a lecture. */
function getDetourLabel({ detourFrom }: LessonState): string | undefined {
  if (detourFrom === null) return undefined
  const step = getCurrentStep(detourFrom)
  if (step?.experiment !== undefined) return LABELS.experiments
  if (step === undefined || explainsScenario(detourFrom.lesson)) return LABELS.cluster
  if (currentRoute().kind === 'practice') return LABELS.practice
  return getLessonLabel(
    isPresenting() || currentRoute().kind === 'speaker' || isLecture(detourFrom.lesson.id),
  )
}

/** Returns the way back from a detour, or else from an excursion to this page, or `null` if the user is on neither. */
export function useWayBack(): WayBack | null {
  const run = useRun()
  const detourLabel = useLessonState(getDetourLabel)
  // Another history entry means another page or another scenario, so the run's changes are enough to notice it.
  const origin = useRunState(getExcursionOrigin)
  if (detourLabel !== undefined) return { label: detourLabel, onSelect: () => endDetour(run) }
  return origin === undefined ? null : { label: getRouteLabel(parseRoute(origin)), onSelect: endExcursion }
}
