import { lazy, type ReactElement, Suspense, useLayoutEffect, useState } from 'react'
import { StandaloneQrCodeDialog } from '../features/join/Joining.tsx'
import { currentRoute, onNavigation } from '../services/routing/navigation.ts'
import type { Route } from '../services/routing/routes.ts'
import { useRun } from '../ui/hooks/run-context.ts'
import { FileOpenerContext } from '../ui/hooks/use-file-picker.ts'
import { SimulatorPage } from './App.tsx'
import { openUserFile } from './open-file.ts'
import { useFullscreenWhilePresenting } from './screen.ts'

const CourseRoute = lazy(() =>
  import('../features/course/Learn.tsx').then((module) => ({ default: module.CourseRoute })),
)
const JoinPage = lazy(() =>
  import('../features/join/JoinPage.tsx').then((module) => ({ default: module.JoinPage })),
)
const LogBoard = lazy(() =>
  import('../features/log-board/LogBoardPage.tsx').then((module) => ({ default: module.LogBoardPage })),
)
const TracePage = lazy(() =>
  import('../features/trace/TracePage.tsx').then((module) => ({ default: module.TracePage })),
)
const LectureRoute = lazy(() =>
  import('../features/lecture/Lectures.tsx').then((module) => ({ default: module.LectureRoute })),
)
const HandoutPage = lazy(() =>
  import('../features/handout/HandoutPage.tsx').then((module) => ({ default: module.HandoutPage })),
)
const SpeakerPage = lazy(() =>
  import('../features/presentation/speaker/SpeakerPage.tsx').then((module) => ({
    default: module.SpeakerPage,
  })),
)

/** Renders the page of the current route. Every page but the simulator is loaded on demand. */
export function AppRouter() {
  const [{ route, key }, setPage] = useState(() => ({ route: currentRoute(), key: 0 }))
  useLayoutEffect(
    () =>
      onNavigation(({ route }, hasFragmentChanged) => {
        if (hasFragmentChanged) setPage(({ key }) => ({ route, key: key + 1 }))
      }),
    [],
  )
  useFullscreenWhilePresenting()
  const { player } = useRun()
  // The simulator's clock is stopped while another page is shown.
  useLayoutEffect(() => {
    if (route.kind !== 'cluster') return
    player.start()
    return () => player.stop()
  }, [player, route.kind])
  return (
    <FileOpenerContext value={openUserFile}>
      {route.kind === 'cluster' ? <SimulatorPage /> : <Suspense>{renderLazyPage(route, key)}</Suspense>}
    </FileOpenerContext>
  )
}

/**
 * `key` changes with each navigation, so that a link to another step of the open lesson or lecture restarts
 * it there.
 */
function renderLazyPage(route: Exclude<Route, { kind: 'cluster' }>, key: number): ReactElement {
  switch (route.kind) {
    case 'course':
    case 'lesson':
      return <CourseRoute key={key} route={route} />
    case 'lectures':
    case 'talk':
      return <LectureRoute key={key} route={route} />
    case 'speaker':
      return <SpeakerPage key={key} presentationId={route.presentationId} />
    case 'board':
      return (
        <>
          <LogBoard route={route} />
          <StandaloneQrCodeDialog />
        </>
      )
    case 'trace':
      return <TracePage />
    case 'join':
      return <JoinPage to={route.to} />
    case 'handout':
      return <HandoutPage key={route.of} fragment={route.of} />
  }
}
