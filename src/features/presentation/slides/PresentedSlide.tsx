// Chooses what present mode shows: the title slide, the lesson's current step or the closing slide. The projector and
// the speaker window both use it.

import type { ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isAtEnd } from '#services/lesson-player/current-step.ts'
import type { LessonState } from '#services/lesson-player/lesson-state.ts'
import { useEventHeadline } from '#ui/caption/EventCaption.tsx'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { OffSlideContext, useLessonState, useShowsStep } from '#ui/components/hooks/use-lesson-state.ts'
import { TextSlide } from '#ui/lesson/layout/TextSlide.tsx'
import { TitleSlide } from '#ui/lesson/layout/TitleSlide.tsx'
import { Slide } from '#ui/lesson/slide/Slide.tsx'
import { getRecapText } from '#ui/lesson/slide/slide-text.ts'
import { useNeedsLogs } from '#ui/lesson/slide/use-needs-logs.ts'

const END_TITLE = t('The end')

interface Props {
  /** The size in CSS pixels below which text does not go. */
  readonly minFontSize: number
  /** Replaces the step's text while the simulation is at another position than the step's. */
  readonly eventText?: ReactNode
  /** Takes the place of the step's picture. */
  readonly picture?: ReactNode
  /** The answer to "Why?", below the text. */
  readonly why?: ReactNode
  /** Further parts of the step's picture. */
  readonly children?: ReactNode
}

/**
 * The slide that the audience sees. While the simulation is away from the step's position, a description of the latest
 * event replaces the step's title and text.
 */
export function PresentedSlide({ eventText, ...slide }: Props) {
  const state = useLessonState((state) => state)
  const isAwayFromStep = !useShowsStep() && !state.isSeeking
  const needsLogs = useNeedsLogs(useRun(), isAwayFromStep)
  if (state.isAtTitle) return <TitleSlide {...state.lesson} />
  if (isAtEnd(state)) return <EndSlide minFontSize={slide.minFontSize} />
  const title = findInterimTitle(state)
  const interim = title === null ? undefined : { title: <h2>{title}</h2>, text: null }
  return (
    <OffSlideContext value={isAwayFromStep ? { needsLogs } : null}>
      <Slide {...slide} replacement={isAwayFromStep ? { title: <EventTitle />, text: eventText } : interim} />
    </OffSlideContext>
  )
}

/**
 * Returns the title that stands in for the step's words, if any. A step that answers the audience says how its run turns
 * out, so it waits until playback arrives.
 */
function findInterimTitle({
  lesson,
  index,
  isFinished,
  isPlayingToStep,
  detourFrom,
}: LessonState): string | null {
  if (isFinished) return END_TITLE
  const isAnswer = detourFrom?.style === 'answers' && index === detourFrom.entryIndex
  return isAnswer && isPlayingToStep ? lesson.title : null
}

function EventTitle() {
  const headline = useEventHeadline()
  return headline !== '' && <h2>{headline}</h2>
}

/** The closing slide. It shows the lesson's recap, unless there is none or the last step is already a page of text. */
function EndSlide({ minFontSize }: Pick<Props, 'minFontSize'>) {
  const lesson = useLessonState((state) => state.lesson)
  const text = getRecapText(lesson)
  if (text === '') return <TitleSlide title={END_TITLE} description={lesson.title} />
  return (
    <Slide
      minFontSize={minFontSize}
      replacement={{ title: <h2>{END_TITLE}</h2>, text: null }}
      picture={<TextSlide step={{ title: '', text }} />}
    />
  )
}
