import { type ReactElement, StrictMode, useCallback, useLayoutEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { currentRoute, onNavigation } from '#services/routing/navigation.ts'
import { type Route, SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import { UNKNOWN_ADDRESS_MESSAGE } from '#services/sharing/unknown-address.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { closeDialog, notifyChunkLoadError, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { DisplayFormatScope } from '#ui/components/DisplayFormatScope.tsx'
import { RunErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { FatalErrorScreen } from '#ui/components/errors/FatalErrorScreen.tsx'
import { FeatureSlot } from '#ui/components/extensions/registry.ts'
import { RunContext, useRun } from '#ui/components/hooks/run-context.ts'
import { FileOpenerContext } from '#ui/components/hooks/use-file-picker.ts'
import { useGlobalShortcuts } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { LoadingPageContext, lazyPage } from '#ui/components/lazy/lazy-component.tsx'
import { WithServerNames } from '#ui/components/WithServerNames.tsx'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
import { NotFoundPage } from '#ui/workspace/NotFoundPage.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { ActiveDialog } from '#ui/workspace/Workspace.tsx'
import { useFullscreenWhilePresenting } from './fullscreen.ts'
import { SimulatorPage } from './SimulatorPage.tsx'
import { useWakeLockWhilePresenting } from './wake-lock.ts'

/**
 * The root component: renders the current page inside the `Run` context and the top-level error boundary. The run is
 * the simulator's, and is kept while other pages are shown.
 */
export const App = ({ run }: { readonly run: Run }) => (
  <StrictMode>
    <RunContext value={run}>
      <RunErrorBoundary
        fallback={(error) => <FatalErrorScreen message={getErrorMessage(error)} />}
        onError={resetUiMode}
      >
        <AppRouter />
      </RunErrorBoundary>
    </RunContext>
  </StrictMode>
)

/** Closes the open dialog and leaves presentation mode after a fatal error, since either may have caused it. */
function resetUiMode(): void {
  closeDialog()
  stopPresenting()
}

const CoursePage = lazyPage(() =>
  import('#features/course/CoursePage.tsx').then((module) => module.CoursePage),
)
const LessonRoute = lazyPage(() =>
  import('#features/course/LessonRoute.tsx').then((module) => module.LessonRoute),
)
const PracticePage = lazyPage(() =>
  import('#features/course/PracticePage.tsx').then((module) => module.PracticePage),
)
const TeachPage = lazyPage(() => import('#features/teach/TeachPage.tsx').then((module) => module.TeachPage))
const LogBoardPage = lazyPage(() =>
  import('#tools/log-board/LogBoardPage.tsx').then((module) => module.LogBoardPage),
)
const ExperimentsPage = lazyPage(() =>
  import('#tools/experiments/ExperimentsPage.tsx').then((module) => module.ExperimentsPage),
)
const TracePage = lazyPage(() => import('#tools/trace/TracePage.tsx').then((module) => module.TracePage))
const BuildRaftRoute = lazyPage(() =>
  import('#tools/build-raft/BuildRaftRoute.tsx').then((module) => module.BuildRaftRoute),
)
const LessonEditorRoute = lazyPage(() =>
  import('#features/lesson-editor/LessonEditorRoute.tsx').then((module) => module.LessonEditorRoute),
)
const HomeworkRoute = lazyPage(() =>
  import('#features/homework/HomeworkRoute.tsx').then((module) => module.HomeworkRoute),
)
const PrintPage = lazyPage(() =>
  import('#features/slide-export/PrintPage.tsx').then((module) => module.PrintPage),
)
const SpeakerNotesPage = lazyPage(() =>
  import('#features/presentation/speaker/SpeakerNotesPage.tsx').then((module) => module.SpeakerNotesPage),
)

/** Loads a built-in lesson and its page ahead of the first render, which would otherwise have nothing to show. */
export const preloadLessonPage = (id: string): Promise<unknown> =>
  Promise.allSettled([
    LessonRoute.preload(),
    import('#content/built-in/lesson-index.ts').then(({ loadBuiltInLesson }) => loadBuiltInLesson(id)),
  ])

/** Opens a file that the user chose or dropped. The code that reads each kind of file is loaded on demand. */
async function openUserFile(run: Run, file: File, ...others: File[]): Promise<boolean> {
  const module = await import('./open-file.ts').catch(notifyChunkLoadError)
  return module?.openUserFile(run, file, ...others) ?? false
}

/** The QR code dialog, for pages that offer no other dialog. */
function StandaloneQrCodeDialog() {
  return useUiState(({ dialog }) => dialog === 'qrCode') ? <ActiveDialog /> : null
}

/** Replaces a page that has crashed or could not be downloaded. Its header still links to the other pages. */
const FailedPage = ({ error }: { error: unknown }) => (
  <>
    <SiteHeader />
    <FatalErrorScreen message={getErrorMessage(error)} />
  </>
)

/** Renders the page of the current route. Every page but the simulator (the `cluster` route) is loaded on demand. */
function AppRouter() {
  const [{ route, navigationKey }, setPage] = useState(() => ({ route: currentRoute(), navigationKey: 0 }))
  useLayoutEffect(
    () =>
      onNavigation(({ route }, hasFragmentChanged) => {
        if (hasFragmentChanged) setPage((page) => ({ route, navigationKey: page.navigationKey + 1 }))
      }),
    [],
  )
  useWakeLockWhilePresenting()
  useFullscreenWhilePresenting()
  useGlobalShortcuts()
  const run = useRun()
  const { player } = run
  // A file opens in the simulator's run, whichever run the page shows.
  const openFile = useCallback((_: Run, ...files: [File, ...File[]]) => openUserFile(run, ...files), [run])
  // The simulator's clock is stopped while another page is shown.
  useLayoutEffect(() => {
    if (route.kind !== 'cluster') return
    player.start()
    return () => player.stop()
  }, [player, route.kind])
  return (
    <FileOpenerContext value={openFile}>
      <RunErrorBoundary
        fallback={(error) => <FailedPage error={error} />}
        onError={resetUiMode}
        resetKey={navigationKey}
      >
        {route.kind === 'cluster' ? (
          <WithServerNames>
            <SimulatorPage />
          </WithServerNames>
        ) : (
          <LazyPage route={route} navigationKey={navigationKey} />
        )}
      </RunErrorBoundary>
      <FeatureSlot name="pageOverlay" />
      <FeatureSlot name="help" />
    </FileOpenerContext>
  )
}

type LazyRoute = Exclude<Route, { kind: 'cluster' }>

/**
 * Renders a page in a `DisplayFormatScope`, so that it starts with the Raft paper's server names and numbering.
 * React renders a new page before it unmounts the previous one, whose format would then still be in effect. The
 * scope's key prevents that, by remounting the scope whenever the page is remounted.
 */
function LazyPage({ route, navigationKey }: { route: LazyRoute; navigationKey: number }) {
  const page = renderLazyPage(route, navigationKey)
  return (
    <LoadingPageContext value={<LoadingPage />}>
      <DisplayFormatScope key={`${route.kind} ${page.key}`}>{page}</DisplayFormatScope>
    </LoadingPageContext>
  )
}

/**
 * Renders any page but the simulator. `key` changes with each navigation, so that a link to another step of
 * the open lesson remounts the page.
 */
function renderLazyPage(route: LazyRoute, key: number): ReactElement {
  switch (route.kind) {
    case 'course':
      return <CoursePage key={key} route={route} />
    case 'lesson':
      return <LessonRoute key={key} route={route} />
    case 'practice':
      return <PracticePage key={key} route={route} />
    case 'teach':
      return <TeachPage />
    case 'lessonEditor':
      return <LessonEditorRoute key={key} source={route.source} stepNumber={route.stepNumber} />
    case 'homework':
    case 'assignment':
    case 'grading':
      return <HomeworkRoute key={key} route={route} />
    case 'speaker':
      return <SpeakerNotesPage key={key} presentationId={route.presentationId} />
    case 'board':
      return (
        <>
          <LogBoardPage route={route} />
          <StandaloneQrCodeDialog />
        </>
      )
    case 'experiments':
      return (
        <>
          <ExperimentsPage route={route} />
          <StandaloneQrCodeDialog />
        </>
      )
    case 'trace':
      return <TracePage />
    case 'build':
      return <BuildRaftRoute key={key} source={route.source} />
    case 'print':
      return <PrintPage key={route.source} fragment={route.source} />
    case 'unknown':
      return (
        <NotFoundPage
          title={t('Page not found')}
          reason={UNKNOWN_ADDRESS_MESSAGE}
          home={{ label: t('Open the simulator'), fragment: SIMULATOR_URL_FRAGMENT }}
        />
      )
  }
}
