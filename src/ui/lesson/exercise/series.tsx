import { ChevronLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { EXERCISES_URL_FRAGMENT } from '#services/routing/routes.ts'
import { Button } from '../../components/Button.tsx'
import type { HomeLink } from '../layout/PlayerFrame.tsx'
import type { LessonEndAction } from '../navigation/StepNavigation.tsx'
import './exercise.css'

/** The place of an exercise in its series, such as the challenges under Learn or the items of an assignment. */
export interface ExerciseSeries {
  /** Leads to the page that lists the series. */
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

/** What `indexOf` returns for an exercise that is not in the list. */
const NOT_IN_SERIES = -1

/**
 * Returns the place of an exercise in a series. An exercise that is not in the series gets only the link to `home`.
 * @param fragments The URL fragments of the series' exercises, in order.
 * @param index The exercise's index in that list, as `indexOf` returns it.
 */
export function placeInSeries(
  fragments: readonly string[],
  index: number,
  home = EXERCISES_HOME,
): ExerciseSeries {
  if (index === NOT_IN_SERIES) return { home }
  return {
    home,
    status: `${index + 1} / ${fragments.length}`,
    previous: fragments[index - 1],
    next: fragments[index + 1],
  }
}

/** Returns what the main button does once an exercise is done. */
export const getEndAction = ({ home, next }: ExerciseSeries): LessonEndAction => ({
  label: next === undefined ? home.label : t('Next exercise'),
  onSelect: () => navigate(next ?? home.fragment),
})

/** The Previous button and, until the exercise has been answered, the Skip button. */
export function SeriesButtons({
  series: { previous, next },
  isUnanswered,
}: {
  series: ExerciseSeries
  isUnanswered: boolean
}) {
  return (
    <div className="exercise-series">
      {previous !== undefined && (
        <Button variant="quiet" onClick={() => navigate(previous)}>
          <ChevronLeft aria-hidden="true" /> {tInContext('exercise', 'Previous')}
        </Button>
      )}
      {next !== undefined && isUnanswered && (
        <Button variant="quiet" onClick={() => navigate(next)}>
          {t('Skip')}
        </Button>
      )}
    </div>
  )
}
