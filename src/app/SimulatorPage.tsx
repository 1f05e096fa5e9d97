import { Presentation } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { getTourStore, isAtOrSeekingTourStep } from '#services/tour/tour.ts'
import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { ClusterStage } from '#ui/cluster/stage/ClusterStage.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { useRunState } from '#ui/hooks/run-context.ts'
import { useTour } from '#ui/hooks/use-tour.ts'
import { useFocusRecovery } from '#ui/keyboard/focus.ts'
import { lazyComponent } from '#ui/lazy/lazy-component.tsx'
import { TOUR_STEP_BINDINGS } from '#ui/tour/step-keys.ts'
import { LinkNote } from '#ui/workspace/LinkNote.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { Workbench, type WorkbenchLayout } from '#ui/workspace/Workbench.tsx'
import { DialogAndFileDropOverlays, DisplayModeRouter } from '#ui/workspace/Workspace.tsx'
import { CaptionBar } from './caption-bar/CaptionBar.tsx'
import { useTourEndAction } from './caption-bar/end-actions.ts'
import { ScenarioPicker } from './ScenarioPicker.tsx'
import { WelcomePrompt } from './WelcomePrompt.tsx'
import './forced-colors.css'

const ScenarioTour = lazyComponent(() => import('./ScenarioTour.tsx').then((module) => module.ScenarioTour))
const ScenarioStepPanel = lazyComponent(() =>
  import('./ScenarioTour.tsx').then((module) => module.ScenarioStepPanel),
)

/**
 * The main page. Shows the open simulation in the workbench, a what-if comparison or presentation mode.
 */
export function SimulatorPage() {
  const endAction = useTourEndAction()
  const hasTour = useTour((tour) => tour.entries.length > 0)
  useFocusRecovery()
  useScenarioTitle()
  return (
    <DisplayModeRouter endAction={endAction} onExplore={null}>
      <Workbench
        header={<Header />}
        note={<LinkNote />}
        stage={<Stage />}
        actions={<ActionBar />}
        caption={<Caption hasTour={hasTour} />}
        layout={hasTour ? TOUR_LAYOUT : undefined}
        timeline={<TimelinePane />}
        prompt={hasTour ? null : <WelcomePrompt />}
      />
      <DialogAndFileDropOverlays />
    </DisplayModeRouter>
  )
}

const Header = () => (
  <SiteHeader
    subject={
      <PanelErrorBoundary name={t('The toolbar')}>
        <ScenarioPicker />
      </PanelErrorBoundary>
    }
    secondaryAction={
      <CommandButton command="presentation.toggle" hideShortcut aria-label={t('Present')}>
        <Presentation className="narrow-only" aria-hidden="true" />
        <span className="wide-only">{t('Present')}</span>
      </CommandButton>
    }
  >
    <CommandButton command="dialog.share" variant="primary">
      {t('Share')}
    </CommandButton>
  </SiteHeader>
)

const ViolationBanner = lazyComponent(() =>
  import('#ui/cluster/safety/ViolationBanner.tsx').then((module) => module.ViolationBanner),
)

const Stage = () => (
  <>
    <ClusterStage />
    <RunEndBanner />
  </>
)

function RunEndBanner() {
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  return (
    hasEnded && (
      <ToastErrorBoundary>
        <ViolationBanner />
      </ToastErrorBoundary>
    )
  )
}

/** Whether keys move through the tour. Away from its steps, and with a tool in use, they control the simulator. */
function isFollowingTour(run: Run): boolean {
  const tour = getTourStore(run).getState()
  return (tour.isAnimating || isAtOrSeekingTourStep(run, tour)) && run.state.getState().tool === 'select'
}

const TOUR_LAYOUT: WorkbenchLayout = {
  render: (parts) => (
    <PanelErrorBoundary name={t('Tour')}>
      <ScenarioTour parts={parts} banner={<RunEndBanner />} />
    </PanelErrorBoundary>
  ),
  bindings: TOUR_STEP_BINDINGS.map((binding) => ({ ...binding, enabled: isFollowingTour })),
}

function Caption({ hasTour }: { hasTour: boolean }) {
  return hasTour ? (
    <ToastErrorBoundary>
      <ScenarioStepPanel />
    </ToastErrorBoundary>
  ) : (
    <PanelErrorBoundary name={t('The caption')}>
      <CaptionBar />
    </PanelErrorBoundary>
  )
}

const Timeline = lazyComponent(() =>
  import('#ui/cluster/timeline/Timeline.tsx').then((module) => module.Timeline),
)

const TimelinePane = () => (
  <PanelErrorBoundary name={t('The timeline')}>
    <Timeline />
  </PanelErrorBoundary>
)

function useScenarioTitle(): void {
  const name = useRunState(({ scenario }) => scenario.name)
  useEffect(() => {
    document.title = `${formatScenarioTitle(name)} — Whitewater`
  }, [name])
}
