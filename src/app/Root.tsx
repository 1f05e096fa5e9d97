import { lazy, type ReactElement, Suspense, useLayoutEffect, useState } from 'react'
import { Joining } from '../features/join/Joining.tsx'
import { currentRoute, onNavigation } from '../services/routing/navigation.ts'
import type { Route } from '../services/routing/routes.ts'
import { useRun } from '../ui/hooks/run-context.ts'
import { FileOpenerContext } from '../ui/hooks/use-file-picker.ts'
import { App } from './App.tsx'
import { openFile } from './open-file.ts'
import { useFullScreen } from './screen.ts'

const Learn = lazy(() => import('../features/course/Learn.tsx').then((it) => ({ default: it.Learn })))
const JoinPage = lazy(() => import('../features/join/JoinPage.tsx').then((it) => ({ default: it.JoinPage })))
const LogBoard = lazy(() =>
  import('../features/log-board/LogBoard.tsx').then((it) => ({ default: it.LogBoardPage })),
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
const SpeakerPage = lazy(() =>
  import('../features/presentation/speaker/SpeakerPage.tsx').then((it) => ({ default: it.SpeakerPage })),
)

/** Renders the page of the current route. Every page but the simulator is loaded on demand. */
export function Root() {
  const [{ route, key }, setPage] = useState(() => ({ route: currentRoute(), key: 0 }))
  useLayoutEffect(
    () =>
      onNavigation(({ route }, hasFragmentChanged) => {
        if (hasFragmentChanged) setPage(({ key }) => ({ route, key: key + 1 }))
      }),
    [],
  )
  useFullScreen()
  const { player } = useRun()
  // The simulator's clock is stopped while another page is shown.
  useLayoutEffect(() => {
    if (route.kind !== 'cluster') return
    player.start()
    return () => player.stop()
  }, [player, route.kind])
  return (
    <FileOpenerContext value={openFile}>
      {route.kind === 'cluster' ? <App /> : <Suspense>{lazyPage(route, key)}</Suspense>}
    </FileOpenerContext>
  )
}

/**
 * `key` changes with each navigation, so that a link to another step of the open lesson or lecture restarts
 * it there.
 */
function lazyPage(route: Exclude<Route, { kind: 'cluster' }>, key: number): ReactElement {
  switch (route.kind) {
    case 'course':
    case 'lesson':
      return <Learn key={key} route={route} />
    case 'lectures':
    case 'talk':
      return <Lectures key={key} route={route} />
    case 'speaker':
      return <SpeakerPage key={key} presentationId={route.presentationId} />
    case 'board':
      return (
        <>
          <LogBoard route={route} />
          <Joining />
        </>
      )
    case 'trace':
      return <TracePage />
    case 'join':
      return <JoinPage to={route.to} />
    case 'handout':
      return <HandoutPage key={route.of} of={route.of} />
  }
}
