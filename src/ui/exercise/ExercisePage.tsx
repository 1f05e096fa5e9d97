import type { ComponentProps } from 'react'
import { hasUnrevealedAnswer } from '#services/tour/questions.ts'
import { usePageTitle } from '../hooks/browser.ts'
import { useTour } from '../hooks/use-tour.ts'
import { TourPage } from '../tour/TourPage.tsx'
import { type ExerciseSeries, getEndAction, SeriesButtons } from './series.tsx'

interface Props extends Pick<ComponentProps<typeof TourPage>, 'parts' | 'answers' | 'onAnswer'> {
  readonly series: ExerciseSeries
}

/** Plays an exercise on a cluster, which is a lesson with one step. See also `StaticExercisePage`. */
export function ExercisePage({ series, ...page }: Props) {
  const { home, status, isAssigned = false } = series
  usePageTitle(page.parts[0]?.title ?? '')
  return (
    <TourPage
      {...page}
      home={home}
      endAction={getEndAction(series)}
      exercise={{ status, isAssigned, seriesButtons: <TourSeriesButtons series={series} /> }}
      initialStep={1}
      onStepChange={ignoreStep}
    />
  )
}

const ignoreStep = () => {}

const TourSeriesButtons = ({ series }: { series: ExerciseSeries }) => (
  <SeriesButtons series={series} isOpen={useTour(hasUnrevealedAnswer)} />
)
