import type { Tour } from '../../services/tour/tour.ts'
import { isScreenBlank, useUiState } from '../../services/ui-state/page.ts'
import { LogMatrix } from '../../ui/cluster/logs/Logs.tsx'
import { ClusterStage } from '../../ui/cluster/stage/Stage.tsx'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { Notice } from '../../ui/components/Notice.tsx'
import { Area } from '../../ui/errors/Area.tsx'
import { Part } from '../../ui/errors/Part.tsx'
import { Slot } from '../../ui/extensions/registry.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { useIsAway, useTour } from '../../ui/hooks/use-tour.ts'
import { Blank } from '../../ui/presentation/Blank.tsx'
import { useIsIdle } from '../../ui/presentation/use-is-idle.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'
import { Dialogs } from '../../ui/workspace/Dialogs.tsx'
import { usePresentationCommands } from './commands.ts'
import { PresentationFooter } from './Foot.tsx'
import { PresentationCaption } from './HallWords.tsx'
import { useSpeakerConnection } from './speaker/use-host.ts'
import '../../ui/presentation/hall.css'
import '../../ui/presentation/hall-stage.css'
import '../../ui/presentation/hall-dialogs.css'

/** A run before an audience: the ring, the logs, and what there is to say, all to be read from the back row. */
export function PresentationView({ onward }: { onward: Onward | null }) {
  const typed = usePresentationCommands(onward)
  const hasSpeaker = useSpeakerConnection()
  const isIdle = useIsIdle()
  const isBlank = useUiState(isScreenBlank)
  const curve = useRunState((state) => state.showsProbabilityCurve)
  const shows = useTour(visiblePanels)
  // What is tried may be a command.
  const isAway = useIsAway()
  const hasTimeline = curve || shows.includes('timeline')
  return (
    <div
      className="hall"
      data-idle={isIdle || hasSpeaker}
      data-logs={shows === '' || shows.includes('logs') || isAway}
      data-time={hasTimeline}
    >
      <main className="hall-room">
        <div className="hall-stage">
          <ClusterStage />
        </div>
        <aside className="hall-logs" aria-label="Logs">
          <Area name="The log view">
            <LogMatrix large plain={shows !== ''} />
          </Area>
        </aside>
        {hasTimeline && (
          <div className="hall-time">
            {curve && (
              <Part>
                <Slot name="aboveTimeline" presenting />
              </Part>
            )}
            <Area name="The timeline">
              <Timeline />
            </Area>
          </div>
        )}
      </main>
      <PresentationCaption onward={onward} />
      <PresentationFooter typedStep={typed} />
      <Notice />
      <Dialogs />
      {isBlank && <Blank />}
    </div>
  )
}

/**
 * What the present stop shows beside the ring; '' where the story does not say so, as those of the library: they have the
 * logs there. A lesson, whose scenes have no names, always says it.
 */
function visiblePanels({ entries, scenes, index }: Tour): string {
  const here = entries[index]
  const isLesson = here !== undefined && scenes[here.scene]?.name === ''
  const isSpecified =
    isLesson || entries.some(({ part, step }) => part === here?.part && step.shows.length > 0)
  return isSpecified ? here?.step.shows.join(' ') || 'nothing' : ''
}
