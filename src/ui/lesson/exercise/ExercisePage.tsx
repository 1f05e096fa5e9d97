import type { ComponentProps } from 'react'
import { hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { LessonPage } from '../LessonPage.tsx'
import { type ExerciseSeries, getEndAction, SeriesButtons } from './series.tsx'

interface Props extends Pick<ComponentProps<typeof LessonPage>, 'lesson' | 'answers' | 'onAnswer'> {
  readonly series: ExerciseSeries
}

/**
 * Plays an exercise on a simulated cluster, as a lesson with a single step. Buttons for the neighboring exercises
 * replace the navigation between steps. An exercise without a cluster uses `StaticExercisePage`.
 */
export function ExercisePage({ series, ...lessonProps }: Props) {
  const { home, status, isAssigned } = series
  return (
    <LessonPage
      {...lessonProps}
      home={home}
      endAction={getEndAction(series)}
      mode={{
        kind: isAssigned ? 'assignedExercise' : 'practice',
        status,
        seriesButtons: <LessonSeriesButtons series={series} />,
      }}
      initialStep={1}
      onStepChange={ignoreStepChange}
    />
  )
}

const ignoreStepChange = () => {}

/** A component of its own, because the lesson's state can only be read from inside `LessonPage`. */
const LessonSeriesButtons = ({ series }: { series: ExerciseSeries }) => (
  <SeriesButtons series={series} isUnanswered={useLessonState(hasUnrevealedAnswer)} />
)
