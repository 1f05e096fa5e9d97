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

interface Props {
  /** The ID of a saved lecture, or an encoded lecture from a link. */
  readonly of: string
  readonly stop: number
}

/** Loads a lecture and plays it from the given 1-based step. */
export function TalkPage({ of, stop }: Props) {
  const found = useLecture(of)
  if (found === null) return <div className="lesson" aria-busy="true" />
  if (typeof found === 'string') return <NoLecture why={found} />
  return <Given key={of} of={of} lecture={found} stop={stop} />
}

function Given({ of, lecture, stop }: Props & { lecture: Lecture }) {
  const acts = useMemo(() => resolveLectureParts(lecture).filter((act) => countTourSteps(act) > 0), [lecture])
  const onStop = useCallback((stop: number) => replaceFragment(lecturePlaybackUrlFragment(of, stop)), [of])
  const isOwn = useStore(lectureStore, ({ all }) => all?.some(({ id }) => id === of) === true)
  if (acts.length === 0) return <NoLecture why="There is nothing in this lecture yet." />
  const home = isOwn
    ? { label: 'To your lecture', address: lectureEditorUrlFragment(of) }
    : { label: 'All lectures', address: LECTURES_URL_FRAGMENT }
  return <TourPage acts={acts} stop={stop} onStop={onStop} home={home} onward={null} />
}

const NoLecture = ({ why }: { why: string }) => (
  <main className="lesson-missing">
    <h1>This lecture cannot be shown</h1>
    <p>{why}</p>
    <Button look="primary" onClick={() => navigate(LECTURES_URL_FRAGMENT)}>
      All lectures
    </Button>
  </main>
)
