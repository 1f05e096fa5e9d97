import { useCallback, useEffect, useMemo, useState } from 'react'
import {
  COURSE_INDEX,
  findLessonEntry,
  getLoadedLesson,
  loadBuiltInLesson,
} from '#content/built-in/lesson-index.ts'
import { hasCredits, type Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import {
  hasStep,
  loadLinkedLesson,
  resolveLessonStep,
  withCourseNumber,
} from '#services/lessons/load-lesson.ts'
import { returnToEditorAfterPresenting } from '#services/lessons/return-to-editor.ts'
import { unfinishedPresentationStore } from '#services/lessons/unfinished-presentation.ts'
import { retryLinkInNewerVersion } from '#services/offline/outdated-page.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  COURSE_URL_FRAGMENT,
  EXERCISES_URL_FRAGMENT,
  lessonUrlFragment,
  OUTAGES_URL_FRAGMENT,
  type RouteOfKind,
  TEACH_URL_FRAGMENT,
} from '#services/routing/routes.ts'
import { CHUNK_LOAD_ERROR_MESSAGE, isPresenting } from '#services/ui-state/ui-store.ts'
import { lazyPage } from '#ui/components/lazy/lazy-component.tsx'
import { LessonPage } from '#ui/lesson/LessonPage.tsx'
import type { HomeLink } from '#ui/lesson/layout/PlayerFrame.tsx'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
import { NotFoundPage } from '#ui/workspace/NotFoundPage.tsx'
import { findUnreadIndex, getContinueUrlFragment, markStepRead } from './read-steps.ts'
import { rememberReceivedLesson } from './received-lessons.ts'
import { clearLessonAnswers, loadLessonAnswers, saveLessonAnswer } from './saved-answers.ts'
import { useSavedRevision } from './use-saved-revision.ts'

const ChallengeRoute = lazyPage(() => import('./ChallengeRoute.tsx').then((module) => module.ChallengeRoute))

/**
 * Plays the lesson or challenge at `#/learn/<lesson>/<step>` and saves the reader's answers and progress, or shows a
 * not-found page. The lesson may be built in, saved in this browser, or encoded whole in the link.
 */
export function LessonRoute({ route }: { route: RouteOfKind<'lesson'> }) {
  const entry = findLessonEntry(route.id)
  return entry?.kind === 'challenge' ? <ChallengeRoute id={entry.id} /> : <LoadedLesson route={route} />
}

function LoadedLesson({ route }: { route: RouteOfKind<'lesson'> }) {
  // The state is `undefined` while the lesson loads.
  const [lessonOrError, setLessonOrError] = useState<Lesson | string | undefined>(() => {
    const loaded = getLoadedLesson(route.id)
    return loaded && hasStep(loaded, route.stepId) ? loaded : undefined
  })
  useEffect(
    () =>
      void loadUpToDateLesson(route).then(setLessonOrError, () => setLessonOrError(CHUNK_LOAD_ERROR_MESSAGE)),
    [route],
  )
  if (lessonOrError === undefined) return <LoadingPage />
  if (typeof lessonOrError === 'string') return <LessonNotFound reason={lessonOrError} />
  return <ScoredLesson key={lessonOrError.id} opened={lessonOrError} route={route} />
}

/**
 * Resolves to the route's lesson, or to an error message. If a built-in lesson lacks the linked step, a newer version
 * of the app may have it, so the link is first tried again in that version.
 */
async function loadUpToDateLesson(route: RouteOfKind<'lesson'>): Promise<Lesson | string> {
  const lesson = await loadLinkedLesson(route)
  const lacksStep = typeof lesson !== 'string' && !hasStep(lesson, route.stepId)
  if (lacksStep && findLessonEntry(route.id) !== undefined) await retryLinkInNewerVersion()
  return lesson
}

const EXERCISES_ACTION = {
  label: t('Try an exercise'),
  onSelect: () => navigate(EXERCISES_URL_FRAGMENT),
}

/**
 * Plays a lesson, saves the answers, and keeps the current step in the page's address.
 * @param props.opened The lesson as it was loaded. Its author may go on editing it in another tab.
 */
function ScoredLesson({ opened, route }: { opened: Lesson; route: RouteOfKind<'lesson'> }) {
  const { stepNumber, notice } = resolveLessonStep(opened, route)
  const numberedLesson = useMemo(() => withCourseNumber(opened), [opened])
  // Follow the author's edits only if the address is the saved lesson's ID. A link that encodes the lesson keeps
  // showing the version that it encodes, even in the author's browser.
  const savedId = route.id === opened.savedId ? route.id : undefined
  // The page starts with the opened lesson. If the author edits it, the edited version takes over at the current step.
  const editedLesson = useSavedRevision(savedId)
  const lesson = editedLesson ?? opened
  useEffect(() => {
    if (savedId === undefined) return undefined
    // Watch for the end of a presentation that was started from the editor, and go back to the editor then.
    const stopWatching = returnToEditorAfterPresenting(savedId)
    return stopWatching
  }, [savedId])
  const isInCourse = findLessonEntry(lesson.id)?.kind === 'course'
  const [answers, setAnswers] = useState(() => loadLessonAnswers(lesson.id))
  const [unreadIndex, setUnreadIndex] = useState(isInCourse ? 0 : null)
  const isDone =
    unreadIndex === null && gradeLesson(lesson, answers).questions.every(({ isAnswered }) => isAnswered)
  useEffect(() => {
    if (isDone && isInCourse) markCourseItemDone(lesson.id)
  }, [isDone, isInCourse, lesson])
  const onStepChange = useCallback(
    (step: number, address: string | number | null) => {
      // `address` names the step in a URL, and is `null` on the title slide. The URL omits the lesson's first page.
      // That is step 1 if the lesson has no credits, such as an author, to show on a title slide. A saved lesson may
      // still get credits, so its URL always names step 1.
      const opensAtFirstStep = savedId === undefined && !hasCredits(opened)
      const isStart = address === null || (step === 1 && opensAtFirstStep)
      const fragment = lessonUrlFragment(savedId ?? opened.id, isStart ? undefined : address)
      replaceUrlFragment(fragment)
      rememberReceivedLesson(opened, fragment)
      if (isPresenting()) {
        const isUnfinished = address !== null && step < opened.steps.length
        unfinishedPresentationStore.setState(
          isUnfinished ? { title: opened.title, stepNumber: step, fragment } : null,
          true,
        )
      }
      if (!isInCourse) return
      markStepRead(opened, step - 1)
      setUnreadIndex(findUnreadIndex(opened))
    },
    [opened, savedId, isInCourse],
  )
  const onRetry = () => {
    clearLessonAnswers(lesson.id)
    setAnswers({})
  }
  // The link names a step by its ID, or ends in `/1`.
  const skipsTitleSlide = route.stepId !== undefined || route.namesFirstStep === true
  return (
    <LessonPage
      lesson={numberedLesson}
      mode={{ kind: 'reading', onRetry, unreadIndex }}
      revision={editedLesson}
      initialStep={stepNumber}
      skipsTitleSlide={skipsTitleSlide}
      notice={notice}
      onStepChange={onStepChange}
      answers={answers}
      onAnswer={(questionId, chosen) => setAnswers(saveLessonAnswer(lesson.id, questionId, chosen))}
      home={getHomeLink(lesson)}
      endAction={isInCourse ? getEndAction(lesson) : null}
    />
  )
}

/**
 * Returns the button at the end of a lesson of the course. It leads to the next lesson, or after the last to the
 * exercises. The outages form a series of their own.
 */
function getEndAction(lesson: Lesson) {
  const isOutage = lesson.chapter === 'Outages'
  const series = COURSE_INDEX.filter(({ chapter }) => (chapter === 'Outages') === isOutage)
  const next = series[series.findIndex(({ id }) => id === lesson.id) + 1]
  if (next === undefined) return EXERCISES_ACTION
  const openNext = (loaded?: Lesson) =>
    navigate(loaded ? getContinueUrlFragment(loaded) : lessonUrlFragment(next.id))
  return {
    label: isOutage ? t('Next outage') : t('Next lesson'),
    // If the lesson cannot be downloaded, its own page says so.
    onSelect: () => void trackWork(loadBuiltInLesson(next.id)).then(openNext, () => openNext()),
  }
}

/** Returns the link back to the list that the lesson is in. */
function getHomeLink(lesson: Lesson): HomeLink {
  if (lesson.savedId !== undefined) return { label: t('Your lessons'), fragment: TEACH_URL_FRAGMENT }
  if (findLessonEntry(lesson.id)?.kind === 'lecture')
    return { label: t('All lectures'), fragment: TEACH_URL_FRAGMENT }
  return lesson.chapter === 'Outages'
    ? { label: t('All outages'), fragment: OUTAGES_URL_FRAGMENT }
    : { label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }
}

/** Says why there is no lesson. Someone who came to present is led to the topics. */
function LessonNotFound({ reason }: { reason: string }) {
  const [cameToPresent] = useState(isPresenting)
  const home = cameToPresent
    ? { label: t('All topics and lectures'), fragment: TEACH_URL_FRAGMENT }
    : { label: t('All lessons'), fragment: COURSE_URL_FRAGMENT }
  return <NotFoundPage title={t('Lesson not found')} reason={reason} home={home} />
}
