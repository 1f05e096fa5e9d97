import { t } from '#core/i18n/translate.ts'
import { endDetour, getCurrentStep, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { endExcursion, getExcursionOrigin } from '#services/routing/navigation.ts'
import { parseRoute, type Route } from '#services/routing/routes.ts'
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

const getLabel = (kind: Route['kind']): string => LABELS[kind] ?? t('Back to the lesson')

function getDetourOrigin({ detourFrom }: LessonState): Route['kind'] | undefined {
  if (detourFrom === null) return undefined
  const step = getCurrentStep(detourFrom)
  if (step === undefined) return 'cluster'
  return step.experiment === undefined ? 'lesson' : 'experiments'
}

/** Returns the way back from a detour, or else from an excursion to this page, or `null` if the user is on neither. */
export function useWayBack(): WayBack | null {
  const run = useRun()
  const detourOrigin = useLessonState(getDetourOrigin)
  // Another history entry means another page or another scenario, so the run's changes are enough to notice it.
  const origin = useRunState(getExcursionOrigin)
  if (detourOrigin !== undefined) return { label: getLabel(detourOrigin), onSelect: () => endDetour(run) }
  return origin === undefined ? null : { label: getLabel(parseRoute(origin).kind), onSelect: endExcursion }
}
