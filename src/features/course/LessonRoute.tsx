import { useCallback, useEffect, useMemo, useState } from 'react'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import {
  findLesson,
  isEncodedLesson,
  lessonToTourPart,
  loadLesson,
  resolveLessonStep,
} from '#services/lessons/lesson-parts.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  COURSE_URL_FRAGMENT,
  EXERCISES_URL_FRAGMENT,
  lessonEditorUrlFragment,
  lessonUrlFragment,
  OUTAGES_URL_FRAGMENT,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { CHUNK_LOAD_ERROR_MESSAGE } from '#services/ui-state/ui-store.ts'
import { NotFoundPage } from '#ui/errors/NotFoundPage.tsx'
import { TourPage } from '#ui/tour/TourPage.tsx'
import { ChallengeTour } from './ChallengeTour.tsx'
import { clearLessonAnswers, loadLessonAnswers, saveLessonAnswer } from './saved-answers.ts'

/** Plays the route's lesson from its step, or shows a not-found page. */
export function LessonRoute({ route }: { route: RouteOfKind<'lesson'> }) {
  const linked = useEncodedLesson(route.id)
  const challenge = COURSE_CHALLENGES.find(({ id }) => id === route.id)
  if (challenge !== undefined) return <ChallengeTour key={route.id} challenge={challenge} />
  const lesson = isEncodedLesson(route.id) ? linked : (findLesson(route.id) ?? UNKNOWN_LESSON_MESSAGE)
  if (lesson === undefined) return <div className="lesson" aria-busy="true" />
  if (typeof lesson === 'string') return <LessonNotFound reason={lesson} />
  const { stepNumber, notice } = resolveLessonStep(lesson, route)
  return <LessonTour key={lesson.id} lesson={lesson} step={stepNumber} notice={notice} />
}

/** Returns the lesson that a user wrote into a link, or why it cannot be opened. Undefined until it is decoded. */
function useEncodedLesson(id: string): Lesson | string | undefined {
  const [found, setFound] = useState<Lesson | string>()
  useEffect(() => {
    if (isEncodedLesson(id)) loadLesson(id).then(setFound, () => setFound(CHUNK_LOAD_ERROR_MESSAGE))
  }, [id])
  return found
}

const EXERCISES_ACTION = {
  label: t('Try an exercise'),
  onSelect: () => navigate(EXERCISES_URL_FRAGMENT),
}

function LessonTour({ lesson, step, notice }: { lesson: Lesson; step: number; notice: string }) {
  const parts = useMemo(() => [lessonToTourPart(lesson)], [lesson])
  const [answers, setAnswers] = useState(() => loadLessonAnswers(lesson.id))
  const [hasReachedEnd, setHasReachedEnd] = useState(false)
  const isDone = hasReachedEnd && gradeLesson(lesson, answers).questions.every(({ isAnswered }) => isAnswered)
  useEffect(() => {
    if (isDone && !isEncodedLesson(lesson.id)) markCourseItemDone(lesson.id)
  }, [isDone, lesson])
  const onStepChange = useCallback(
    (step: number, isLast: boolean) => {
      replaceUrlFragment(lessonUrlFragment(lesson.id, step))
      if (isLast) setHasReachedEnd(true)
    },
    [lesson],
  )
  const isOutage = lesson.chapter === 'Outages'
  const series = COURSE_LESSONS.filter(({ chapter }) => (chapter === 'Outages') === isOutage)
  const next = series[series.indexOf(lesson) + 1]
  return (
    <TourPage
      parts={parts}
      initialStep={step}
      notice={notice}
      onStepChange={onStepChange}
      answers={answers}
      onAnswer={(questionId, chosen) => setAnswers(saveLessonAnswer(lesson.id, questionId, chosen))}
      onRetry={() => {
        clearLessonAnswers(lesson.id)
        setAnswers({})
      }}
      home={
        lesson.savedId !== undefined
          ? { label: t('Back to your lesson'), fragment: lessonEditorUrlFragment(lesson.savedId) }
          : isOutage
            ? { label: t('All outages'), fragment: OUTAGES_URL_FRAGMENT }
            : { label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }
      }
      endAction={
        isEncodedLesson(lesson.id)
          ? null
          : next === undefined
            ? EXERCISES_ACTION
            : {
                label: isOutage ? t('Next outage') : t('Next lesson'),
                onSelect: () => navigate(lessonUrlFragment(next.id)),
              }
      }
    />
  )
}

const UNKNOWN_LESSON_MESSAGE = t(
  'The link may be incomplete or out of date. You can find every lesson on the course page.',
)

const LessonNotFound = ({ reason }: { reason: string }) => (
  <NotFoundPage
    title={t('Lesson not found')}
    reason={reason}
    home={{ label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }}
  />
)
