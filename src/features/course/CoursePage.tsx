import { useStore } from 'zustand'
import { findLesson } from '#content/built-in/find-lesson.ts'
import { COURSE_LESSONS, OUTAGES } from '#content/lessons/course/course.ts'
import { t } from '#core/i18n/translate.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { shortenPageFragment } from '#services/routing/page-document.ts'
import type { RouteOfKind } from '#services/routing/routes.ts'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { CourseSearch } from './CourseSearch.tsx'
import { CourseTabs } from './CourseTabs.tsx'
import { Exercises } from './Exercises.tsx'
import { LessonPath } from './LessonPath.tsx'
import { listReceivedLessons } from './received-lessons.ts'
import './course.css'
import '#ui/workspace/page-layout.css'

const LESSONS = COURSE_LESSONS.filter(({ chapter }) => chapter !== 'Outages')

/** Shows the tab that the route names: the lessons by chapter with a search field, the outages or the exercises. */
export function CoursePage({ route: { part } }: { route: RouteOfKind<'course'> }) {
  // Saved progress may name a lesson by a former ID, which `findLesson` resolves to the current one.
  const doneIds = useStore(courseProgressStore, (state) => state.done).map((id) => findLesson(id)?.id ?? id)
  return (
    <PageLayout title={t('Learn Raft by running it')} aside={<CourseTabs current={part} />}>
      {part === 'lessons' && <Lessons doneIds={doneIds} />}
      {part === 'outages' && <Outages doneIds={doneIds} />}
      {part === 'exercises' && <Exercises doneIds={doneIds} />}
    </PageLayout>
  )
}

function Outages({ doneIds }: { doneIds: readonly string[] }) {
  return (
    <>
      <p className="page-about">
        {t(
          'Each outage is a simplified model of a publicly reported incident. See what the operators saw and why Raft behaved as it did, then compare the same run with and without the remedy.',
        )}
      </p>
      <LessonPath lessons={OUTAGES} firstNumber={1} doneIds={doneIds} />
    </>
  )
}

function Lessons({ doneIds }: { doneIds: readonly string[] }) {
  return (
    <>
      <div className="learn-intro">
        <p className="page-about">
          {t(
            'Every lesson runs a simulated Raft cluster. Predict what the cluster will do, watch what happens, and then experiment with the cluster in the simulator.',
          )}
        </p>
        <CourseSearch />
      </div>
      <ReceivedLessons />
      <LessonPath lessons={LESSONS} firstNumber={0} doneIds={doneIds} />
    </>
  )
}

/** Lists the lessons that other people have shared with the user, as links or as a saved web page. */
function ReceivedLessons() {
  const received = listReceivedLessons()
  if (received.length === 0) return null
  const name = t('Shared with you')
  return (
    <section aria-label={name}>
      <h2>{name}</h2>
      <div className="learn-received">
        {received.map(({ title, credits, fragment }) => (
          <a key={fragment} className="card" href={shortenPageFragment(fragment)}>
            <b>{title}</b>
            {credits !== '' && <span>{credits}</span>}
          </a>
        ))}
      </div>
    </section>
  )
}
