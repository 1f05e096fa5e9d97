import { ChevronLeft, ChevronRight, ExternalLink, Pause, Play } from 'lucide-react'
import type { ReactNode } from 'react'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { LogMatrix } from '../../ui/cluster/logs/Logs.tsx'
import { ClusterStage } from '../../ui/cluster/stage/Stage.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { Area } from '../../ui/errors/Area.tsx'
import { isSlotFilled, Slot } from '../../ui/extensions/registry.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { useIsAtStop, useTour } from '../../ui/hooks/use-tour.ts'
import { StopWords } from '../../ui/tour/StopWords.tsx'
import { Ways } from '../../ui/tour/Ways.tsx'
import type { Told } from './find-told.ts'
import type { EmbedOptions } from './options.ts'

interface Props {
  readonly told: Told
  readonly options: EmbedOptions
  /** URL of the same content in the full application. */
  readonly address: string
}

/**
 * The compact player in the embed iframe: the stage and a caption, with optional logs and playback controls.
 */
export function Embedded({ told, options, address }: Props) {
  const hasStory = useTour((tour) => tour.entries.length > 0)
  if (told.other !== null && isSlotFilled('comparisonView'))
    return (
      <div className="embed-pair">
        <Slot name="comparisonView" whatIf={told.other} onExplore={null} />
      </div>
    )
  return (
    <main className={options.hasLogs ? 'embed with-logs' : 'embed'}>
      <div className="embed-stage">
        <Area name="The cluster">
          <ClusterStage isLesson />
        </Area>
      </div>
      {options.hasLogs && (
        <div className="embed-logs">
          <Area name="The log view">
            <LogMatrix plain />
          </Area>
        </div>
      )}
      <Words />
      {options.hasControls && (
        <footer className="embed-foot">
          {hasStory ? <Ways onward={null} /> : <Steps />}
          <a
            className="button quiet icon"
            href={address}
            target="_blank"
            rel="noreferrer"
            title="Open in full"
          >
            <ExternalLink aria-hidden="true" />
            <span className="unseen">Open in full</span>
          </a>
        </footer>
      )}
    </main>
  )
}

function Words(): ReactNode {
  const isAtStop = useIsAtStop()
  const isComing = useRunState(({ frame }) => frame === null)
  return (
    <section className="embed-words" aria-label="Now" aria-live={isAtStop ? 'polite' : 'off'}>
      {isAtStop ? <StopWords /> : !isComing && <EventCaption />}
    </section>
  )
}

function Steps() {
  const playing = useRunState((state) => state.playing)
  const isFirst = useRunState(({ frame }) => frame === null || frame.events === 0)
  const isLast = useRunState(({ frame }) => frame === null || frame.end !== null)
  return (
    <div className="embed-steps">
      <CommandButton command="time.previousEvent" hideShortcut look="quiet" iconOnly disabled={isFirst}>
        <ChevronLeft />
      </CommandButton>
      <CommandButton command="time.play" hideShortcut look="primary" disabled={isLast && !playing}>
        {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />} {playing ? 'Pause' : 'Play'}
      </CommandButton>
      <CommandButton command="time.nextEvent" hideShortcut look="quiet" iconOnly disabled={isLast}>
        <ChevronRight />
      </CommandButton>
    </div>
  )
}
