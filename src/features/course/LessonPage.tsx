import { useCallback, useMemo } from 'react'
import { COURSE } from '../../content/lessons/course/course.ts'
import type { Lesson } from '../../content/lessons/lesson.ts'
import { finish } from '../../services/persistence/progress.ts'
import { COURSE_ADDRESS, lessonAddress, noteStop, visit } from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { TourPage } from '../../ui/tour/TourPage.tsx'

interface Props {
  readonly id: string
  readonly stop: number
}

/** One lesson: the cluster, what there is to say at this stop, and the way on. */
export function LessonPage({ id, stop }: Props) {
  const lesson = COURSE.find((one) => one.id === id)
  return lesson === undefined ? <NoLesson /> : <Taught key={id} lesson={lesson} stop={stop} />
}

const TO_CHALLENGES = { label: 'Try a challenge', go: () => visit(`${COURSE_ADDRESS}/challenges`) }

function Taught({ lesson, stop }: { lesson: Lesson; stop: number }) {
  const acts = useMemo(() => [lessonAct(lesson)], [lesson])
  const onStop = useCallback(
    (stop: number, isLast: boolean) => {
      noteStop(lessonAddress(lesson.id, stop))
      if (isLast) finish(lesson.id)
    },
    [lesson],
  )
  const next = COURSE[COURSE.indexOf(lesson) + 1]
  return (
    <TourPage
      acts={acts}
      stop={stop}
      onStop={onStop}
      home={{ label: 'All lessons', address: COURSE_ADDRESS }}
      onward={
        next === undefined ? TO_CHALLENGES : { label: 'Next lesson', go: () => visit(lessonAddress(next.id)) }
      }
    />
  )
}

/** A lesson as it is told: under its number in the course. The one that begins it has none. */
export function lessonAct(lesson: Lesson) {
  const place = COURSE.indexOf(lesson)
  const title = place > 0 ? `${place} · ${lesson.title}` : lesson.title
  const scenes = lesson.scenes.map(({ scenario }) => scenario)
  return { title, notes: '', address: lessonAddress(lesson.id), scenes }
}

function NoLesson() {
  return (
    <main className="lesson-missing">
      <h1>There is no such lesson</h1>
      <p>It may have been renamed. All lessons are in the course.</p>
      <Button look="primary" onClick={() => visit(COURSE_ADDRESS)}>
        All lessons
      </Button>
    </main>
  )
}
