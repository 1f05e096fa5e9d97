import { ZoomIn, ZoomOut } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import type { NonFatalCheckerFinding } from '#core/check/properties.ts'
import { t } from '#core/i18n/translate.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { formatServerName } from '../../components/format.ts'
import { ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { useElementSize } from '../../hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { ServerFilterButton } from '../panels/ServerFilter.tsx'
import { openAndScrollToSidePanel } from '../panels/show-panel.ts'
import { handleTimeSliderKey } from '../playback/time-slider.ts'
import { serversInViolation } from '../selectors/violations.ts'
import { timelineCamera } from './camera.ts'
import { computeTimelineLayout, serverLaneY } from './model/layout.ts'
import { TimelineController } from './timeline-controller.ts'
import { useTimelineMarkerPositions } from './use-marker-positions.ts'
import './Timeline.css'
import './violation-markers.css'

interface Props {
  readonly label?: string
  /** Content to show on top of the timeline. */
  readonly children?: ReactNode
}

/**
 * The space-time diagram of the current run: a lane per server, messages between the lanes, and a draggable
 * playhead.
 */
export function Timeline({ label = t('Timeline'), children }: Props) {
  const [height, setHeight] = useState(190)
  const [servers, setServers] = useState<number | null>(null)
  const presenting = useUiState(isPresenting)
  const noteCount = useRunState(({ frame }) => frame?.safety.notes.length ?? 0)
  useFitWholeRun(presenting)
  return (
    <section className={presenting ? 'timeline compact' : 'timeline'} aria-label={label}>
      <LaneNames height={height} lanes={servers} presenting={presenting} />
      <Plot onHeight={setHeight} onServers={setServers}>
        {noteCount > 0 && (
          <ToastErrorBoundary>
            <ViolationMarkers height={height} lanes={servers} presenting={presenting} />
          </ToastErrorBoundary>
        )}
        {children}
      </Plot>
      <div className="timeline-controls presenter-only">
        <FollowButton />
        <ServerFilterButton />
        {!presenting && <ZoomButtons />}
      </div>
    </section>
  )
}

const MIN_FIT_MICROS = 500_000

/** In presentation mode, zooms to fit the whole run, including future interventions and steps. */
function useFitWholeRun(presenting: boolean): void {
  const run = useRun()
  useEffect(() => {
    if (!presenting) return
    const { scenario, frame } = run.state.getState()
    const { lesson, opened } = getLessonStore(run).getState()
    const steps = lesson.steps.filter(({ scene }) => scene === opened?.scene)
    const planned = [...scenario.script, ...steps].map(({ at }) => at)
    timelineCamera.startAutoFit(Math.max(MIN_FIT_MICROS, frame?.time ?? 0, ...planned))
    return () => timelineCamera.stopAutoFit()
  }, [run, presenting])
}

interface PlotProps {
  readonly onHeight: (height: number) => void
  readonly onServers: (servers: number) => void
  readonly children: ReactNode
}

function Plot({ onHeight, onServers, children }: PlotProps) {
  const plot = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLDivElement>(null)
  const term = useRef<HTMLDivElement>(null)
  const run = useRun()
  const playhead = useRef<HTMLDivElement>(null)
  const tooltip = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(plot, { height: 190 })
  useEffect(() => onHeight(height), [height, onHeight])

  useEffect(() => {
    const elements = {
      plot: requireElement(plot.current),
      canvas: requireElement(canvas.current),
      term: requireElement(term.current),
      playhead: requireElement(playhead.current),
      tooltip: requireElement(tooltip.current),
      onServers,
    }
    const controller = new TimelineController(run, elements)
    return () => controller.dispose()
  }, [run, onServers])

  return (
    <div className="timeline-plot" ref={plot}>
      <div aria-hidden="true">
        <div className="timeline-canvas" ref={canvas} />
        <div className="timeline-term" ref={term} hidden />
      </div>
      {children}
      <div
        className="timeline-playhead"
        ref={playhead}
        role="slider"
        tabIndex={0}
        aria-label={t('Simulated time')}
        aria-valuemin={0}
        aria-valuenow={0}
        onKeyDown={(event) => handleTimeSliderKey(run, event) && timelineCamera.follow(true)}
      />
      <div className="timeline-tip" ref={tooltip} hidden aria-hidden="true" />
    </div>
  )
}

interface LaneNamesProps {
  readonly height: number
  /** The number of timeline lanes: one per server, including servers that join later. `null` until known. */
  readonly lanes: number | null
  readonly presenting: boolean
}

function LaneNames({ height, lanes, presenting }: LaneNamesProps) {
  const currentCount = useRunState((state) => state.frame?.servers.length ?? state.scenario.servers)
  const servers = lanes ?? currentCount
  const selected = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : 0))
  const layout = computeTimelineLayout(height, servers, presenting)
  const isTight = layout.gap < 1.25 * layout.fontSize && servers > 1
  return (
    <ol className={isTight ? 'timeline-names tight' : 'timeline-names'} aria-label={t('Lanes')}>
      {Array.from({ length: servers }, (_, i) => (
        <li
          key={i}
          hidden={presenting && isTight}
          className={i + 1 === selected ? 'selected' : undefined}
          style={{ top: serverLaneY(layout, i + 1) }}
        >
          {formatServerName(i + 1)}
        </li>
      ))}
      <li className="timeline-unit" style={{ top: layout.bandTop + layout.bandHeight / 2 }}>
        {t('Term')}
      </li>
    </ol>
  )
}

const isFollowing = () => timelineCamera.following

function FollowButton() {
  const following = useSyncExternalStore(timelineCamera.subscribe, isFollowing)
  if (following) return null
  return (
    <Button small onClick={() => timelineCamera.follow(true)}>
      {t('Follow the playhead')}
    </Button>
  )
}

function ZoomButtons() {
  return (
    <>
      <Button small label={t('Zoom out')} onClick={() => timelineCamera.zoomStep(-1)}>
        <ZoomOut aria-hidden="true" />
      </Button>
      <Button small label={t('Zoom in')} onClick={() => timelineCamera.zoomStep(1)}>
        <ZoomIn aria-hidden="true" />
      </Button>
    </>
  )
}

function requireElement<T>(element: T | null): T {
  if (element === null) throw new Error('a timeline element is not mounted')
  return element
}

interface ViolationMarkersProps {
  readonly height: number
  /** The number of timeline lanes: one per server, including servers that join later. `null` until known. */
  readonly lanes: number | null
  readonly presenting: boolean
}

const NO_NOTES: readonly NonFatalCheckerFinding[] = []

/** Marks each violation with a vertical line, and with a ring on the lane of each server involved. */
function ViolationMarkers({ height, lanes, presenting }: ViolationMarkersProps) {
  const run = useRun()
  const servers = useThrottledRunState((state) => lanes ?? state.frame?.servers.length ?? 0)
  const notes = useThrottledRunState((state) => state.frame?.safety.notes ?? NO_NOTES)
  const box = useRef<HTMLDivElement>(null)
  const layout = computeTimelineLayout(height, servers, presenting)
  useTimelineMarkerPositions(box)
  return (
    <div className="violation-marks" ref={box}>
      {notes.map((note) => {
        if (note.kind === 'UndecidedKey') return null
        const { name } = SAFETY_PROPERTY_TEXT[note.kind]
        return (
          <button
            key={`${note.kind} ${note.event}`}
            type="button"
            data-at={note.at}
            data-guaranteed={note.kind !== 'ExactlyOnce' || note.promised}
            hidden
            style={{ height: layout.bandTop }}
            aria-label={t('Go to the violation of {property}', { property: name })}
            title={t('{property} is violated here', { property: name })}
            onPointerDown={(event) => event.stopPropagation()}
            onClick={() => {
              openAndScrollToSidePanel('safety')
              seekToEvent(run, note.event + 1)
            }}
          >
            {serversInViolation(note).map((id) => (
              <i key={id} style={{ top: serverLaneY(layout, id) }} />
            ))}
          </button>
        )
      })}
    </div>
  )
}
