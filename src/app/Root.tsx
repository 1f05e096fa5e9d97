import { lazy, Suspense, useEffect, useState } from 'react'
import { type Place, placeIn } from '../services/routing/routes.ts'
import { App } from './App.tsx'
import { useFullScreen } from './screen.ts'

// Who looks at the cluster needs no lessons.
const Learn = lazy(() => import('../features/course/Learn.tsx').then((it) => ({ default: it.Learn })))
// The first page that people see after they scan a code. It needs little else.
const JoinPage = lazy(() => import('../features/join/JoinPage.tsx').then((it) => ({ default: it.JoinPage })))
const LogBoard = lazy(() =>
  import('../features/log-board/LogBoard.tsx').then((it) => ({ default: it.LogBoard })),
)
const TracePage = lazy(() =>
  import('../features/trace/TracePage.tsx').then((it) => ({ default: it.TracePage })),
)
const Lectures = lazy(() =>
  import('../features/lecture/Lectures.tsx').then((it) => ({ default: it.Lectures })),
)
const HandoutPage = lazy(() =>
  import('../features/handout/HandoutPage.tsx').then((it) => ({ default: it.HandoutPage })),
)

/** The viewer’s cluster, the course or a lecture, as the address has it. */
export function Root() {
  const { place, turn } = usePlace()
  useFullScreen()
  if (place.kind === 'cluster') return <App />
  return (
    <Suspense fallback={null}>
      {place.kind === 'join' ? (
        <JoinPage to={place.to} />
      ) : place.kind === 'course' || place.kind === 'lesson' ? (
        <Learn key={turn} place={place} />
      ) : place.kind === 'board' ? (
        <LogBoard place={place} />
      ) : place.kind === 'trace' ? (
        <TracePage />
      ) : place.kind === 'handout' ? (
        <HandoutPage key={place.of} of={place.of} />
      ) : (
        <Lectures key={turn} place={place} />
      )}
    </Suspense>
  )
}

/** `turn` counts where the viewer went: a link to another stop of the same lesson begins the lesson anew there. */
function usePlace(): { readonly place: Place; readonly turn: number } {
  const [at, setAt] = useState(() => ({ place: placeIn(globalThis.location?.hash ?? ''), turn: 0 }))
  useEffect(() => {
    const onChange = () => setAt(({ turn }) => ({ place: placeIn(location.hash), turn: turn + 1 }))
    addEventListener('hashchange', onChange)
    return () => removeEventListener('hashchange', onChange)
  }, [])
  return at
}
