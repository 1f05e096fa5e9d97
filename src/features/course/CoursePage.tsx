import { Check, Printer } from 'lucide-react'
import { useStore } from 'zustand'
import { findLesson } from '#content/built-in/find-lesson.ts'
import { COURSE_LESSONS, OUTAGES } from '#content/lessons/course/course.ts'
import { LESSON_CHAPTERS, type Lesson } from '#content/lessons/lesson.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { shortenPageFragment } from '#services/routing/page-document.ts'
import { lessonUrlFragment, printUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { ClusterThumbnail } from '#ui/pictures/ClusterThumbnail.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { CourseSearch } from './CourseSearch.tsx'
import { CourseTabs } from './CourseTabs.tsx'
import { Exercises } from './Exercises.tsx'
import { listReceivedLessons } from './received-lessons.ts'
import { loadLessonAnswers } from './saved-answers.ts'
import './course.css'
import '#ui/workspace/page-layout.css'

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
      <Chapter name={t('Outages')} lessons={OUTAGES} doneIds={doneIds} />
    </>
  )
}

/** The introduction on a large card of its own, followed by the other lessons by chapter. */
function Lessons({ doneIds }: { doneIds: readonly string[] }) {
  const [introduction, ...chapterLessons] = COURSE_LESSONS
  return (
    <>
      <p className="page-about">
        {t(
          'Every lesson runs a simulated Raft cluster. Predict what the cluster will do, watch what happens, and then experiment with the cluster in the simulator.',
        )}
      </p>
      <CourseSearch />
      <ReceivedLessons />
      {introduction !== undefined && (
        <a className="card learn-first" href={lessonUrlFragment(introduction.id)}>
          <ClusterThumbnail notation={introduction.thumbnail} />
          <span>
            <b>{introduction.title}</b>
            <span>{introduction.description}</span>
            <span className="learn-footer">
              <LessonStatus lesson={introduction} isDone={doneIds.includes(introduction.id)} />
            </span>
          </span>
          <span className="button primary">
            {doneIds.includes(introduction.id) ? tInContext('a finished lesson', 'Review') : t('Start')}
          </span>
        </a>
      )}
      {LESSON_CHAPTERS.map((chapter) => (
        <Chapter
          key={chapter}
          name={t(chapter)}
          doneIds={doneIds}
          lessons={chapterLessons.filter((lesson) => lesson.chapter === chapter)}
        />
      ))}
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
      <div className="learn-cards">
        {received.map(({ title, credits, fragment }) => (
          <a key={fragment} className="card learn-card learn-received" href={shortenPageFragment(fragment)}>
            <b>{title}</b>
            {credits !== '' && <span>{credits}</span>}
          </a>
        ))}
      </div>
    </section>
  )
}

/**
 * The footer of a lesson's card. An unfinished lesson shows its duration, or how many questions have been answered. A
 * finished lesson shows its score, or "Done" if it has no complete set of answers.
 */
function LessonStatus({ lesson, isDone }: { lesson: Lesson; isDone: boolean }) {
  const { score, total, questions } = gradeLesson(lesson, loadLessonAnswers(lesson.id))
  const answered = questions.filter(({ isAnswered }) => isAnswered).length
  if (!isDone)
    return (
      <span>
        {answered === 0
          ? t('{minutes} min', { minutes: lesson.minutes })
          : t('{answered} of {total} answered', { answered, total })}
      </span>
    )
  return (
    <>
      <Check aria-hidden="true" />{' '}
      {total > 0 && answered === total
        ? t('Score: {score} of {total}', { score, total })
        : tInContext('status of a lesson', 'Done')}
    </>
  )
}

interface ChapterProps {
  readonly name: string
  readonly lessons: readonly Lesson[]
  readonly doneIds: readonly string[]
}

function Chapter({ name, lessons, doneIds }: ChapterProps) {
  if (lessons.length === 0) return null
  const finished = lessons.filter(({ id }) => doneIds.includes(id)).length
  const lessonCountLabel = t('{count, plural, one {# lesson} other {# lessons}}', { count: lessons.length })
  return (
    <section aria-label={name}>
      <h2>
        {name}{' '}
        <span className="learn-count">
          {finished === 0
            ? lessonCountLabel
            : t('{finished} of {count} done', { finished, count: lessons.length })}
        </span>
      </h2>
      <div className="learn-cards">
        {lessons.map((lesson) => (
          <div key={lesson.id} className="learn-lesson">
            <a className="card learn-card" href={lessonUrlFragment(lesson.id)}>
              <ClusterThumbnail notation={lesson.thumbnail} />
              <b>{lesson.title}</b>
              <span>{lesson.description}</span>
              <span className="learn-footer">
                <LessonStatus lesson={lesson} isDone={doneIds.includes(lesson.id)} />
                {lesson.sources?.[0] !== undefined && (
                  <span translate="no"> · {lesson.sources[0].publisher}</span>
                )}
              </span>
            </a>
            <a
              className="learn-print"
              href={printUrlFragment(lessonUrlFragment(lesson.id))}
              aria-label={t('Print / PDF: {title}', { title: lesson.title })}
              title={t('Print / PDF')}
            >
              <Printer aria-hidden="true" />
            </a>
          </div>
        ))}
      </div>
    </section>
  )
}
