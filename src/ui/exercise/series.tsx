import { ChevronLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { EXERCISES_URL_FRAGMENT } from '#services/routing/routes.ts'
import { Button } from '../components/Button.tsx'
import type { HomeLink } from '../lesson/layout/PlayerFrame.tsx'
import type { LessonEndAction } from '../lesson/navigation/StepNavigation.tsx'
import './exercise.css'

/** Where an exercise stands in its series, such as the list under Learn or an assignment. */
export interface ExerciseSeries {
  readonly home: HomeLink
  /** How far the user is, such as "3 / 20". */
  readonly status?: ReactNode
  /** The URL fragments of the neighboring exercises, where there are any. */
  readonly previous?: string | undefined
  readonly next?: string | undefined
  /** Whether it is homework, which shows no solution before the student has answered. */
  readonly isAssigned?: boolean
}

/** Leads to the list of all exercises. */
export const EXERCISES_HOME: HomeLink = { label: t('All exercises'), fragment: EXERCISES_URL_FRAGMENT }

/** Places the exercise at the 0-based `position` among the URL fragments of a series. −1 stands for one of its own. */
export const placeInSeries = (
  fragments: readonly string[],
  position: number,
  home = EXERCISES_HOME,
): ExerciseSeries =>
  position === -1
    ? { home }
    : {
        home,
        status: `${position + 1} / ${fragments.length}`,
        previous: fragments[position - 1],
        next: fragments[position + 1],
      }

/** Returns what the main button does once an exercise is done. */
export const getEndAction = ({ home, next }: ExerciseSeries): LessonEndAction => ({
  label: next === undefined ? home.label : t('Next exercise'),
  onSelect: () => navigate(next ?? home.fragment),
})

/** The buttons that lead to the previous exercise and, while this one is open, past it. */
export function SeriesButtons({
  series: { previous, next },
  isOpen,
}: {
  series: ExerciseSeries
  isOpen: boolean
}) {
  return (
    <div className="exercise-series">
      {previous !== undefined && (
        <Button variant="quiet" onClick={() => navigate(previous)}>
          <ChevronLeft aria-hidden="true" /> {tInContext('exercise', 'Previous')}
        </Button>
      )}
      {next !== undefined && isOpen && (
        <Button variant="quiet" onClick={() => navigate(next)}>
          {t('Skip')}
        </Button>
      )}
    </div>
  )
}
