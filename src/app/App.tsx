import { PlaybackBar } from '../ui/cluster/playback/PlaybackBar.tsx'
import { ViolationBanner } from '../ui/cluster/safety/ViolationBanner.tsx'
import { ClusterStage } from '../ui/cluster/stage/ClusterStage.tsx'
import { Timeline } from '../ui/cluster/timeline/Timeline.tsx'
import { useFocusRecovery } from '../ui/components/focus.ts'
import { PanelErrorBoundary } from '../ui/errors/Area.tsx'
import { ToastErrorBoundary } from '../ui/errors/Part.tsx'
import { FeatureSlot } from '../ui/extensions/registry.ts'
import { useRunState } from '../ui/hooks/run-context.ts'
import { useTour } from '../ui/hooks/use-tour.ts'
import { useKeyboardCommands } from '../ui/keyboard/use-commands.ts'
import { SidePanel } from '../ui/workspace/Aside.tsx'
import { WorkspaceOverlays } from '../ui/workspace/Dialogs.tsx'
import { WorkspaceModeSwitch } from '../ui/workspace/Workspace.tsx'
import { CaptionBar } from './caption-bar/NowBar.tsx'
import { TourBar } from './caption-bar/StoryBar.tsx'
import { useTourEndAction } from './caption-bar/use-onward.ts'
import { SimulatorHeader } from './header/Header.tsx'
import { useScenarioTitle } from './screen.ts'
import '../ui/workspace/app.css'
import './forced-colors.css'

/** The main page: the user's own simulation, in normal, comparison or present mode. */
export function SimulatorPage() {
  const endAction = useTourEndAction()
  useFocusRecovery()
  useScenarioTitle()
  return (
    <WorkspaceModeSwitch endAction={endAction} onExplore={null}>
      <SimulatorLayout />
    </WorkspaceModeSwitch>
  )
}

/** Normal-mode layout: the stage and side panel above the playback bar and timeline. */
function SimulatorLayout() {
  const hasTour = useTour((tour) => tour.entries.length > 0)
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? frame?.violation ?? strayed) !== null)
  const curve = useRunState((state) => state.showsProbabilityCurve)
  useKeyboardCommands()
  return (
    <div className="app">
      <PanelErrorBoundary name="The title bar">
        <SimulatorHeader />
      </PanelErrorBoundary>
      <main className="app-main">
        <div className="app-stage">
          <ClusterStage />
          {hasEnded && (
            <ToastErrorBoundary>
              <ViolationBanner />
            </ToastErrorBoundary>
          )}
        </div>
        <SidePanel />
      </main>
      {hasTour ? (
        <ToastErrorBoundary>
          <TourBar />
        </ToastErrorBoundary>
      ) : (
        <PanelErrorBoundary name="The caption">
          <CaptionBar />
        </PanelErrorBoundary>
      )}
      <footer className="app-time">
        <PanelErrorBoundary name="The playback bar">
          <PlaybackBar />
        </PanelErrorBoundary>
        {curve && (
          <ToastErrorBoundary>
            <FeatureSlot name="aboveTimeline" presenting={false} />
          </ToastErrorBoundary>
        )}
        <PanelErrorBoundary name="The timeline">
          <Timeline />
        </PanelErrorBoundary>
      </footer>
      <WorkspaceOverlays />
    </div>
  )
}
