import { ZoomIn, ZoomOut } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { isSameScene } from '#content/lessons/lesson.ts'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import type { NonFatalCheckerFinding } from '#core/check/properties.ts'
import { t } from '#core/i18n/translate.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { ToastErrorBoundary } from '../../components/errors/boundaries.tsx'
import { formatServerName } from '../../components/format.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { serversInViolation } from '../../components/selectors/violations.ts'
import { usePrefersSingleEvents } from '../../controls/playback/step-commands.ts'
import { handleTimeSliderKey, timeSliderProps } from '../../controls/playback/time-slider.ts'
import { openAndScrollToSidePanel } from '../../controls/show-panel.ts'
import { ServerFilterButton } from '../panels/ServerFilter.tsx'
import { timelineCamera } from './camera.ts'
import {
  computeTimelineLayout,
  INITIAL_TIMELINE_HEIGHT_PX,
  serverLaneY,
  type TimelineLayout,
} from './model/layout.ts'
import { TimelineController, type TimelineElements } from './timeline-controller.ts'
import { useTimelineMarkerPositions } from './use-marker-positions.ts'
import './Timeline.css'
import './violation-markers.css'

interface Props {
  readonly label?: string
  /** Content to show on top of the timeline. */
  readonly children?: ReactNode
}

/**
 * The space-time diagram of the current run: a lane per server, messages between the lanes, and a draggable playhead.
 * The plot's elements are rendered empty, and `TimelineController` draws into them in every animation frame.
 */
export function Timeline({ label = t('Timeline'), children }: Props) {
  const run = useRun()
  const prefersSingleEvents = usePrefersSingleEvents()
  const plot = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(plot, { height: INITIAL_TIMELINE_HEIGHT_PX })
  // There is a lane for each server, including those that join later. `null` until the controller reports the count.
  const [laneCount, setLaneCount] = useState<number | null>(null)
  const servers = useRunState(({ frame, scenario }) => laneCount ?? frame?.servers.length ?? scenario.servers)
  const presenting = useUiState(isPresenting)
  const hasFindings = useRunState(({ frame }) => frame !== null && frame.safety.findings.length > 0)
  const layout = computeTimelineLayout(height, servers, presenting)
  useFitWholeRun(presenting)
  useEffect(() => {
    if (plot.current === null) return
    const controller = new TimelineController(run, findElements(plot.current), setLaneCount)
    return () => controller.dispose()
  }, [run])
  return (
    <section className={presenting ? 'timeline compact' : 'timeline'} aria-label={label}>
      <LaneNames layout={layout} presenting={presenting} />
      <div className="timeline-plot" ref={plot}>
        <div aria-hidden="true">
          <div className="timeline-canvas" />
          <div className="timeline-term" hidden />
        </div>
        {hasFindings && (
          <ToastErrorBoundary>
            <ViolationMarkers layout={layout} />
          </ToastErrorBoundary>
        )}
        {children}
        <div
          className="timeline-playhead"
          {...timeSliderProps((event) => {
            const hasMoved = handleTimeSliderKey(run, event, prefersSingleEvents)
            if (hasMoved) timelineCamera.follow(true)
          })}
        />
        <div className="timeline-tip" hidden aria-hidden="true" />
      </div>
      <div className="timeline-controls presenter-only">
        <FollowButton />
        <ServerFilterButton />
        {!presenting && <ZoomButtons />}
      </div>
    </section>
  )
}

function findElements(plot: HTMLElement): TimelineElements {
  const find = (name: string) => plot.querySelector(`.timeline-${name}`) as HTMLElement
  return {
    plot,
    canvas: find('canvas'),
    term: find('term'),
    playhead: find('playhead'),
    tooltip: find('tip'),
  }
}

const ZoomButtons = () => (
  <>
    <Button small label={t('Zoom out')} onClick={() => timelineCamera.zoomStep(-1)}>
      <ZoomOut aria-hidden="true" />
    </Button>
    <Button small label={t('Zoom in')} onClick={() => timelineCamera.zoomStep(1)}>
      <ZoomIn aria-hidden="true" />
    </Button>
  </>
)

/** A run counts as at least this long when the timeline zooms to fit it. */
const MIN_FIT_MICROS = 500_000

/**
 * In present mode, zooms to fit the whole run. That includes what is still to come: the scripted actions, such as
 * crashes, and the lesson's steps that show the same scenario.
 */
function useFitWholeRun(presenting: boolean): void {
  const run = useRun()
  useEffect(() => {
    if (!presenting) return
    const { scenario, frame } = run.state.getState()
    const { lesson, opened } = getLessonStore(run).getState()
    const steps = lesson.steps.filter(({ scene }) => isSameScene(scene, opened?.scene))
    const plannedTimes = [...scenario.script, ...steps].map(({ at }) => at)
    timelineCamera.startAutoFit(Math.max(MIN_FIT_MICROS, frame?.time ?? 0, ...plannedTimes))
    return () => timelineCamera.stopAutoFit()
  }, [run, presenting])
}

/** If the lanes are closer together than this, the names get a smaller font, or are hidden in present mode. */
const TIGHT_LANE_GAP_EM = 1.25

function LaneNames({ layout, presenting }: { layout: TimelineLayout; presenting: boolean }) {
  const { servers } = layout
  const selected = useRunState(findSelectedServer)
  const isTight = layout.gap < TIGHT_LANE_GAP_EM * layout.fontSize && servers > 1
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

function FollowButton() {
  const following = useSyncExternalStore(timelineCamera.subscribe, () => timelineCamera.following)
  if (following) return null
  return (
    <Button small onClick={() => timelineCamera.follow(true)}>
      {t('Follow the playhead')}
    </Button>
  )
}

const NO_FINDINGS: readonly NonFatalCheckerFinding[] = []

/**
 * Marks each safety violation that did not stop the run with a vertical line, and with a circle on the lane of each
 * server involved. A click seeks to just after the event that caused the violation.
 */
function ViolationMarkers({ layout }: { layout: TimelineLayout }) {
  const run = useRun()
  const findings = useThrottledRunState((state) => state.frame?.safety.findings ?? NO_FINDINGS)
  const container = useRef<HTMLDivElement>(null)
  useTimelineMarkerPositions(container)
  return (
    <div className="violation-marks" ref={container}>
      {findings.map((finding) => {
        // This finding only says that the linearizability checker gave up on a key.
        if (finding.kind === 'UndecidedKey') return null
        const { name } = SAFETY_PROPERTY_TEXT[finding.kind]
        // Applying a command twice breaks a guarantee only if a client session should have prevented it.
        const breaksGuarantee = finding.kind !== 'ExactlyOnce' || finding.isGuaranteed
        return (
          <button
            key={`${finding.kind} ${finding.event}`}
            type="button"
            data-at={finding.at}
            data-guaranteed={breaksGuarantee}
            hidden
            style={{ height: layout.bandTop }}
            aria-label={t('Go to the violation of {property}', { property: name })}
            title={t('{property} is violated here', { property: name })}
            onClick={() => {
              openAndScrollToSidePanel('safety')
              seekToEvent(run, finding.event + 1)
            }}
          >
            {serversInViolation(finding).map((id) => (
              <i key={id} style={{ top: serverLaneY(layout, id) }} />
            ))}
          </button>
        )
      })}
    </div>
  )
}
