import { useEffect } from 'react'
import { formatScenarioTitle } from '../services/persistence/names.ts'
import { PlaybackBar } from '../ui/cluster/playback/PlaybackBar.tsx'
import { ViolationBanner } from '../ui/cluster/safety/ViolationBanner.tsx'
import { ClusterStage } from '../ui/cluster/stage/ClusterStage.tsx'
import { Timeline } from '../ui/cluster/timeline/Timeline.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../ui/errors/boundaries.tsx'
import { FeatureSlot } from '../ui/extensions/registry.ts'
import { useRunState } from '../ui/hooks/run-context.ts'
import { useTour } from '../ui/hooks/use-tour.ts'
import { useFocusRecovery } from '../ui/keyboard/focus.ts'
import { useKeyboardCommands } from '../ui/keyboard/use-keyboard-commands.ts'
import { SidePanel } from '../ui/workspace/SidePanel.tsx'
import { DialogAndFileDropOverlays, DisplayModeRouter } from '../ui/workspace/Workspace.tsx'
import { CaptionBar } from './caption-bar/CaptionBar.tsx'
import { useTourEndAction } from './caption-bar/end-actions.ts'
import { TourBar } from './caption-bar/TourBar.tsx'
import { SimulatorHeader } from './SimulatorHeader.tsx'
import '../ui/workspace/app.css'
import './forced-colors.css'

/**
 * The main page. Shows the open simulation in the normal layout, a what-if comparison or presentation mode.
 */
export function SimulatorPage() {
  const endAction = useTourEndAction()
  useFocusRecovery()
  useScenarioTitle()
  return (
    <DisplayModeRouter endAction={endAction} onExplore={null}>
      <SimulatorLayout />
    </DisplayModeRouter>
  )
}

/** The default layout: the cluster diagram and side panel above the playback bar and timeline. */
function SimulatorLayout() {
  const hasTour = useTour((tour) => tour.entries.length > 0)
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  const showsProbabilityCurve = useRunState((state) => state.showsProbabilityCurve)
  useKeyboardCommands()
  return (
    <div className="app">
      <PanelErrorBoundary name="The title bar">
        <SimulatorHeader />
      </PanelErrorBoundary>
      <main className="app-main" data-side-dialog-container>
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
        {showsProbabilityCurve && (
          <ToastErrorBoundary>
            <FeatureSlot name="aboveTimeline" presenting={false} />
          </ToastErrorBoundary>
        )}
        <PanelErrorBoundary name="The timeline">
          <Timeline />
        </PanelErrorBoundary>
      </footer>
      <DialogAndFileDropOverlays />
    </div>
  )
}

function useScenarioTitle(): void {
  const name = useRunState(({ scenario }) => scenario.name)
  useEffect(() => {
    document.title = `${formatScenarioTitle(name)} — Whitewater`
  }, [name])
}
