import { type ReactNode, useId, useMemo, useState } from 'react'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import type { LessonText } from '#services/lessons/lesson-links.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { formatBuiltInCopy } from '../model/built-in-copy.ts'
import { addRunToLesson } from '../state/add-run.ts'
import { type LessonChoice, LessonChoices, readChosenLesson, useOwnLessonChoices } from './LessonChoices.tsx'
import { StepThumbnail, ThumbnailProvider, TitleThumbnail } from './StepThumbnail.tsx'
import './lesson-editor.css'

/** The built-in lectures cannot be changed, so choosing one adds the run to a new copy of it. */
const LECTURE_COPIES: readonly (LessonChoice & LessonText)[] = READY_LECTURES.map((lecture) => ({
  id: lecture.id,
  group: t('Ready lectures'),
  title: lecture.title,
  description: t('Makes your own copy'),
  text: formatBuiltInCopy(lecture),
}))

interface Props {
  readonly steps: readonly LessonStep[]
  readonly onBack: () => void
}

/** Asks where a run's slides go. It offers the user's own lessons, followed by the built-in lectures. */
export function AddRunDialog({ steps, onBack }: Props) {
  const ownLessons = useOwnLessonChoices()
  const [pickedId, setPickedId] = useState<string>()
  const [place, setPlace] = useState<{ readonly lessonId: string; readonly index: number }>()
  const isLoading = ownLessons === undefined
  const choices = isLoading ? [] : [...ownLessons, ...LECTURE_COPIES]
  const choice = choices.find(({ id }) => id === pickedId) ?? choices[0]
  const { lesson, errorMessage } = useParsedLesson(choice?.text)
  const stepCount = lesson?.steps.length ?? 0
  // The run goes at the end, unless the user has picked a place in this lesson.
  const isPlaceInChosenLesson = place !== undefined && place.lessonId === choice?.id
  const insertionIndex = isPlaceInChosenLesson ? Math.min(place.index, stepCount) : stepCount
  const isReady = choice !== undefined && lesson !== null
  return (
    <DialogFrame
      title={t('Add this run to a lesson or lecture')}
      description={t('Choose the lesson, and then the slide that the run comes after.')}
      shape="wide"
      footer={
        <>
          <Button onClick={onBack}>{t('Back')}</Button>
          <Button
            variant="primary"
            singleClick
            disabled={!isReady}
            onClick={() => isReady && addRunToLesson(steps, choice, insertionIndex)}
          >
            {isReady ? describeAddition(steps.length, insertionIndex) : t('Add slides')}
          </Button>
        </>
      }
    >
      <ThumbnailProvider>
        <div className="include-dialog add-run-dialog" aria-busy={isLoading}>
          <LessonChoices choices={choices} picked={choice} onPick={setPickedId} />
          {choice === undefined || lesson === null ? (
            <p role="status">{errorMessage}</p>
          ) : (
            <PlacePicker
              key={choice.id}
              lesson={lesson}
              index={insertionIndex}
              onChange={(index) => {
                // The lesson may be chosen only by default, as the first in the list. Make the choice explicit.
                setPickedId(choice.id)
                setPlace({ lessonId: choice.id, index })
              }}
            />
          )}
        </div>
      </ThumbnailProvider>
    </DialogFrame>
  )
}

/** Parses the chosen lesson's Markdown. `lesson` is `null` if that fails, or if there is no text yet. */
function useParsedLesson(text: string | undefined): { lesson: Lesson | null; errorMessage: string } {
  return useMemo(() => {
    if (text === undefined) return { lesson: null, errorMessage: '' }
    const lessonOrError = readChosenLesson(text)
    return typeof lessonOrError === 'string'
      ? { lesson: null, errorMessage: lessonOrError }
      : { lesson: lessonOrError, errorMessage: '' }
  }, [text])
}

const describeAddition = (count: number, index: number): string =>
  index === 0
    ? t('Add {count, plural, one {# slide} other {# slides}} after the title slide', { count })
    : t('Add {count, plural, one {# slide} other {# slides}} after slide {number}', { count, number: index })

interface PlacePickerProps {
  readonly lesson: Lesson
  /** The number of steps before the chosen place. */
  readonly index: number
  readonly onChange: (index: number) => void
}

/** A radio button for the place after each slide of a lesson. */
function PlacePicker({ lesson, index, onChange }: PlacePickerProps) {
  const name = useId()
  // A label belongs to its first control, so the thumbnail, which can contain buttons, comes last.
  const radio = (value: number, label: string, thumbnail: ReactNode) => (
    <label key={value}>
      <input type="radio" name={name} checked={value === index} onChange={() => onChange(value)} />{' '}
      <span>{label}</span>
      {thumbnail}
    </label>
  )
  return (
    <fieldset className="include-steps" aria-label={t('The slide that the run comes after')}>
      {radio(0, t('Title slide'), <TitleThumbnail {...lesson} />)}
      {lesson.steps.map((step, i) =>
        radio(i + 1, `${i + 1}. ${getStepLabel(step)}`, <StepThumbnail step={step} lesson={lesson} />),
      )}
    </fieldset>
  )
}
