import type { Tour } from '../../services/tour/tour.ts'
import { isScreenBlank, useUiState } from '../../services/ui-state/page.ts'
import { LogMatrix } from '../../ui/cluster/logs/LogMatrix.tsx'
import { ClusterStage } from '../../ui/cluster/stage/ClusterStage.tsx'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { ToastRegion } from '../../ui/components/Notice.tsx'
import { PanelErrorBoundary } from '../../ui/errors/Area.tsx'
import { ToastErrorBoundary } from '../../ui/errors/Part.tsx'
import { FeatureSlot } from '../../ui/extensions/registry.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { useIsTourSuspended, useTour } from '../../ui/hooks/use-tour.ts'
import { BlankScreen } from '../../ui/presentation/Blank.tsx'
import { useIsPointerIdle } from '../../ui/presentation/use-is-idle.ts'
import type { TourEndAction } from '../../ui/tour/Ways.tsx'
import { WorkspaceOverlays } from '../../ui/workspace/Dialogs.tsx'
import { usePresentationCommands } from './commands.ts'
import { PresentationFooter } from './Foot.tsx'
import { PresentationCaption } from './HallWords.tsx'
import { useSpeakerConnection } from './speaker/use-host.ts'
import '../../ui/presentation/hall.css'
import '../../ui/presentation/hall-stage.css'
import '../../ui/presentation/hall-dialogs.css'

/**
 * Presentation mode: the cluster, its logs and a caption, sized for a projector. `onward` is offered after
 * the tour.
 */
export function PresentationView({ endAction }: { endAction: TourEndAction | null }) {
  const typed = usePresentationCommands(endAction)
  const hasSpeaker = useSpeakerConnection()
  const isIdle = useIsPointerIdle()
  const isBlank = useUiState(isScreenBlank)
  const curve = useRunState((state) => state.showsProbabilityCurve)
  const shows = useTour(visiblePanels)
  // Show the logs during a detour from the tour, since the presenter may send a client command.
  const isAway = useIsTourSuspended()
  const hasTimeline = curve || shows.includes('timeline')
  return (
    <div
      className="presentation"
      data-idle={isIdle || hasSpeaker}
      data-logs={shows === '' || shows.includes('logs') || isAway}
      data-time={hasTimeline}
    >
      <main className="presentation-main">
        <div className="presentation-stage">
          <ClusterStage />
        </div>
        <aside className="presentation-logs" aria-label="Logs">
          <PanelErrorBoundary name="The log view">
            <LogMatrix large plain={shows !== ''} />
          </PanelErrorBoundary>
        </aside>
        {hasTimeline && (
          <div className="presentation-time">
            {curve && (
              <ToastErrorBoundary>
                <FeatureSlot name="aboveTimeline" presenting />
              </ToastErrorBoundary>
            )}
            <PanelErrorBoundary name="The timeline">
              <Timeline />
            </PanelErrorBoundary>
          </div>
        )}
      </main>
      <PresentationCaption endAction={endAction} />
      <PresentationFooter typedStep={typed} />
      <ToastRegion />
      <WorkspaceOverlays />
      {isBlank && <BlankScreen />}
    </div>
  )
}

/**
 * Returns the panels that the current step shows, separated by spaces, or 'nothing'. Returns '' if the tour
 * does not specify panels, in which case the logs are shown. Lessons, recognized by their unnamed scenes,
 * always specify them.
 */
function visiblePanels({ entries, scenes, index }: Tour): string {
  const here = entries[index]
  const isLesson = here !== undefined && scenes[here.scene]?.name === ''
  const isSpecified =
    isLesson || entries.some(({ part, step }) => part === here?.part && step.shows.length > 0)
  return isSpecified ? here?.step.shows.join(' ') || 'nothing' : ''
}
