import { useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import { describeMissingLectureParts, resolveLectureParts } from '#services/lectures/lecture-parts.ts'
import { lectureStore, loadLectureByIdOrLink } from '#services/lectures/lectures.ts'
import { getShownTitleSlide, setTitleSlideShown, titleSlideStore } from '#services/lectures/title-slide.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import {
  LECTURES_URL_FRAGMENT,
  lectureEditorUrlFragment,
  lecturePlaybackUrlFragment,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { countTourSteps } from '#services/tour/tour.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { NotFoundPage } from '#ui/errors/NotFoundPage.tsx'
import { TourPage } from '#ui/tour/TourPage.tsx'
import { LectureEditor } from './LectureEditor.tsx'
import { LectureListPage } from './LectureListPage.tsx'
import { LectureTitlePage } from './LectureTitlePage.tsx'

/** Renders the lecture list, editor or player, depending on the route. */
export function LectureRoute({ route }: { route: RouteOfKind<'lectures' | 'talk'> }) {
  if (route.kind === 'talk') return <LecturePlayer source={route.source} step={route.stepNumber} />
  return route.id === null ? <LectureListPage /> : <LectureEditor key={route.id} id={route.id} />
}

interface LecturePlayerProps {
  /** The ID of a built-in or saved lecture, or an encoded lecture from a link. */
  readonly source: string
  readonly step: number
}

/** Loads a lecture and plays it from the given 1-based step. */
function LecturePlayer({ source, step }: LecturePlayerProps) {
  const found = useLecture(source)
  if (found === null) return <div className="lesson" aria-busy="true" />
  if (typeof found === 'string') return <LectureUnavailable reason={found} />
  return <LectureTour key={source} source={source} lecture={found} step={step} />
}

function LectureTour({ source, lecture, step }: LecturePlayerProps & { lecture: Lecture }) {
  const parts = useMemo(
    () => resolveLectureParts(lecture).filter((part) => countTourSteps(part) > 0),
    [lecture],
  )
  const onStepChange = useCallback(
    (step: number) => replaceUrlFragment(lecturePlaybackUrlFragment(source, step)),
    [source],
  )
  const isOwn = useStore(lectureStore, ({ all }) => all?.some(({ id }) => id === source) === true)
  const showsTitle = useTitleSlide(lecture, step)
  const presenting = useUiState(isPresenting)
  const [initialStep, setInitialStep] = useState(step)
  if (showsTitle && initialStep !== 1) setInitialStep(1)
  const notice = describeMissingLectureParts(lecture)
  if (parts.length === 0)
    return <LectureUnavailable reason={notice || t('There is nothing in this lecture yet.')} />
  if (showsTitle === null) return null
  const start = (stepNumber: number) => {
    setTitleSlideShown(false)
    setInitialStep(stepNumber)
  }
  if (showsTitle && !presenting) return <LectureTitlePage lecture={lecture} parts={parts} onStart={start} />
  const home = isOwn
    ? { label: t('Back to your lecture'), fragment: lectureEditorUrlFragment(source) }
    : { label: t('All lectures'), fragment: LECTURES_URL_FRAGMENT }
  return (
    <TourPage
      parts={parts}
      initialStep={initialStep}
      onStepChange={onStepChange}
      home={home}
      notice={notice}
      endAction={null}
    />
  )
}

/**
 * Gives a lecture its title slide, unless it has no name. The slide is shown at first if `step` is 1. Returns
 * whether it is shown, or `null` until it is set up.
 */
function useTitleSlide(lecture: Lecture, step: number): boolean | null {
  const [isSetUp, setIsSetUp] = useState(false)
  useLayoutEffect(() => {
    const { name: title, about } = lecture
    const slide = title === '' ? null : { title, about }
    titleSlideStore.setState({ slide, isShown: step === 1 })
    setIsSetUp(true)
    return () => titleSlideStore.setState({ slide: null })
  }, [lecture, step])
  const isShown = useStore(titleSlideStore, getShownTitleSlide) !== null
  return isSetUp ? isShown : null
}

const LectureUnavailable = ({ reason }: { reason: string }) => (
  <NotFoundPage
    title={t('This lecture cannot be shown')}
    reason={reason}
    home={{ label: t('All lectures'), fragment: LECTURES_URL_FRAGMENT }}
  />
)

/**
 * Loads a lecture by ID or from its encoded form. Returns `null` while loading and an error message on
 * failure.
 */
function useLecture(source: string): Lecture | string | null {
  const [found, setFound] = useState<Lecture | string | null>(null)
  useEffect(() => {
    let isCurrent = true
    void loadLectureByIdOrLink(source).then((lecture) => {
      if (isCurrent) setFound(lecture)
    })
    return () => {
      isCurrent = false
    }
  }, [source])
  return found
}
