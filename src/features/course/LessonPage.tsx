import { useCallback, useMemo } from 'react'
import { COURSE_LESSONS } from '../../content/lessons/course/course.ts'
import type { Lesson } from '../../content/lessons/lesson.ts'
import { findLesson, lessonToTourPart } from '../../services/lectures/programme.ts'
import { markCourseItemDone } from '../../services/persistence/progress.ts'
import { navigate, replaceFragment } from '../../services/routing/navigation.ts'
import { COURSE_URL_FRAGMENT, lessonUrlFragment } from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { TourPage } from '../../ui/tour/TourPage.tsx'

interface Props {
  readonly id: string
  readonly stop: number
}

/** Plays the lesson `id` from the given 1-based step, or shows a not-found page. */
export function LessonPage({ id, stop }: Props) {
  const lesson = findLesson(id)
  return lesson === undefined ? <NoLesson /> : <Taught key={id} lesson={lesson} stop={stop} />
}

const TO_CHALLENGES = { label: 'Try a challenge', go: () => navigate(`${COURSE_URL_FRAGMENT}/challenges`) }

function Taught({ lesson, stop }: { lesson: Lesson; stop: number }) {
  const acts = useMemo(() => [lessonToTourPart(lesson)], [lesson])
  const onStop = useCallback(
    (stop: number, isLast: boolean) => {
      replaceFragment(lessonUrlFragment(lesson.id, stop))
      if (isLast) markCourseItemDone(lesson.id)
    },
    [lesson],
  )
  const next = COURSE_LESSONS[COURSE_LESSONS.indexOf(lesson) + 1]
  return (
    <TourPage
      acts={acts}
      stop={stop}
      onStop={onStop}
      home={{ label: 'All lessons', address: COURSE_URL_FRAGMENT }}
      onward={
        next === undefined
          ? TO_CHALLENGES
          : { label: 'Next lesson', go: () => navigate(lessonUrlFragment(next.id)) }
      }
    />
  )
}

function NoLesson() {
  return (
    <main className="lesson-missing">
      <h1>There is no such lesson</h1>
      <p>It may have been renamed. All lessons are in the course.</p>
      <Button look="primary" onClick={() => navigate(COURSE_URL_FRAGMENT)}>
        All lessons
      </Button>
    </main>
  )
}
