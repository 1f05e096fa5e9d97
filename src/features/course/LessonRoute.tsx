import { useCallback, useEffect, useMemo, useState } from 'react'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import { findLesson, lessonToTourPart, resolveLessonStep } from '#services/lessons/lesson-parts.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  COURSE_URL_FRAGMENT,
  lessonUrlFragment,
  OUTAGES_URL_FRAGMENT,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { NotFoundPage } from '#ui/errors/NotFoundPage.tsx'
import { TourPage } from '#ui/tour/TourPage.tsx'
import { ChallengeTour } from './ChallengeTour.tsx'
import { clearLessonAnswers, loadLessonAnswers, saveLessonAnswer } from './saved-answers.ts'

/** Plays the route's lesson from its step, or shows a not-found page. */
export function LessonRoute({ route }: { route: RouteOfKind<'lesson'> }) {
  const challenge = COURSE_CHALLENGES.find(({ id }) => id === route.id)
  if (challenge !== undefined) return <ChallengeTour key={route.id} challenge={challenge} />
  const lesson = findLesson(route.id)
  if (lesson === undefined) return <LessonNotFound />
  const { stepNumber, notice } = resolveLessonStep(lesson, route)
  return <LessonTour key={lesson.id} lesson={lesson} step={stepNumber} notice={notice} />
}

const CHALLENGES_ACTION = {
  label: t('Try a challenge'),
  onSelect: () => navigate(`${COURSE_URL_FRAGMENT}/challenges`),
}

function LessonTour({ lesson, step, notice }: { lesson: Lesson; step: number; notice: string }) {
  const parts = useMemo(() => [lessonToTourPart(lesson)], [lesson])
  const [answers, setAnswers] = useState(() => loadLessonAnswers(lesson.id))
  const [hasReachedEnd, setHasReachedEnd] = useState(false)
  const isDone = hasReachedEnd && gradeLesson(lesson, answers).questions.every(({ isAnswered }) => isAnswered)
  useEffect(() => {
    if (isDone) markCourseItemDone(lesson.id)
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
        isOutage
          ? { label: t('All outages'), fragment: OUTAGES_URL_FRAGMENT }
          : { label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }
      }
      endAction={
        next === undefined
          ? CHALLENGES_ACTION
          : {
              label: isOutage ? t('Next outage') : t('Next lesson'),
              onSelect: () => navigate(lessonUrlFragment(next.id)),
            }
      }
    />
  )
}

const LessonNotFound = () => (
  <NotFoundPage
    title={t('Lesson not found')}
    reason={t('The link may be incomplete or out of date. You can find every lesson on the course page.')}
    home={{ label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }}
  />
)
