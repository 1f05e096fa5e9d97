import { useCallback, useMemo } from 'react'
import { useStore } from 'zustand'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { lectureStore } from '../../services/lectures/lectures.ts'
import { countTourSteps, resolveLectureParts } from '../../services/lectures/programme.ts'
import { navigate, replaceFragment } from '../../services/routing/navigation.ts'
import {
  LECTURES_URL_FRAGMENT,
  lectureEditorUrlFragment,
  lecturePlaybackUrlFragment,
} from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { TourPage } from '../../ui/tour/TourPage.tsx'
import { useLecture } from './use-lecture.ts'

interface LecturePlayerProps {
  /** The ID of a saved lecture, or an encoded lecture from a link. */
  readonly source: string
  readonly step: number
}

/** Loads a lecture and plays it from the given 1-based step. */
export function LecturePlayer({ source, step }: LecturePlayerProps) {
  const found = useLecture(source)
  if (found === null) return <div className="lesson" aria-busy="true" />
  if (typeof found === 'string') return <LectureUnavailable reason={found} />
  return <LectureTour key={source} source={source} lecture={found} step={step} />
}

function LectureTour({ source, lecture, step }: LecturePlayerProps & { lecture: Lecture }) {
  const acts = useMemo(
    () => resolveLectureParts(lecture).filter((part) => countTourSteps(part) > 0),
    [lecture],
  )
  const onStop = useCallback(
    (step: number) => replaceFragment(lecturePlaybackUrlFragment(source, step)),
    [source],
  )
  const isOwn = useStore(lectureStore, ({ all }) => all?.some(({ id }) => id === source) === true)
  if (acts.length === 0) return <LectureUnavailable reason="There is nothing in this lecture yet." />
  const home = isOwn
    ? { label: 'To your lecture', address: lectureEditorUrlFragment(source) }
    : { label: 'All lectures', address: LECTURES_URL_FRAGMENT }
  return <TourPage parts={acts} initialStep={step} onStepChange={onStop} home={home} endAction={null} />
}

const LectureUnavailable = ({ reason }: { reason: string }) => (
  <main className="lesson-missing">
    <h1>This lecture cannot be shown</h1>
    <p>{reason}</p>
    <Button variant="primary" onClick={() => navigate(LECTURES_URL_FRAGMENT)}>
      All lectures
    </Button>
  </main>
)
