import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/topology.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Position } from '#engine/protocol/protocol.ts'
import { canEditRun } from '#services/actions/edit.ts'
import { cancelSeekAndPause } from '#services/actions/playback.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { formatInteger } from '../../components/format.ts'
import { RunErrorBoundary } from '../../errors/boundaries.tsx'
import { FatalErrorScreen } from '../../errors/FatalErrorScreen.tsx'
import { reducedMotionQuery, useElementSize } from '../../hooks/browser.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { ClusterStatusChips } from './ClusterStatusChips.tsx'
import { LiveClusterDiagram, type SideBySideStageOptions } from './diagram/LiveClusterDiagram.tsx'
import { MIN_FONT_SIZE_PX } from './layout/glyph-metrics.ts'
import {
  defaultStageInsets,
  interpolateStageLayout,
  presentationMinFontSize,
  presentationStageInsets,
  type StageLayout,
} from './layout/stage-layout.ts'
import { getStageContents, layOutStage } from './layout/topology-layout.ts'
import { StageAnimationLayer } from './StageAnimationLayer.tsx'
import { StageLegend } from './StageLegend.tsx'
import { useStagePointer } from './use-stage-pointer.ts'
import './stage.css'
import './seek-progress.css'

interface Props {
  /**
   * Whether the stage is in a lesson, where tools are hidden and clicking a server answers a quiz question.
   */
  readonly isLesson?: boolean
  /** Options for a stage shown beside another for comparison; `null` for a single stage. */
  readonly sideBySide?: SideBySideStageOptions | null
  /** Replaces the chip that counts the safety properties. */
  readonly safetyChip?: ReactNode
}

/**
 * The main view of the current run: servers, animated messages, and status chips. Shows an error with
 * recovery options if rendering or simulation fails.
 */
export function ClusterStage({ isLesson = false, sideBySide = null, safetyChip = null }: Props) {
  const failure = useRunState(({ status }) => (status.kind === 'failed' ? status.message : null))
  return (
    <>
      <RunErrorBoundary fallback={(error) => <FatalErrorScreen message={getErrorMessage(error)} />}>
        <StageContent isLesson={isLesson} sideBySide={sideBySide} safetyChip={safetyChip} />
      </RunErrorBoundary>
      {failure !== null && <FatalErrorScreen message={failure} />}
    </>
  )
}

function StageContent({ isLesson, sideBySide, safetyChip }: Required<Props>) {
  const run = useRun()
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box, {})
  const servers = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  const topology = useRunState(({ frame }) => frame?.topology ?? FLAT_TOPOLOGY)
  const hasOutsideClient = useRunState(
    ({ frame }) => frame !== null && getStageContents(frame).hasOutsideClient,
  )
  const presenting = useUiState(isPresenting)
  const isSideBySide = sideBySide !== null
  const isEditable = sideBySide?.isEditable !== false && canEditRun(run)
  const target = useMemo(() => {
    const contents = { servers, topology, hasOutsideClient }
    if (presenting)
      return layOutStage(contents, size.width, size.height, {
        ...presentationStageInsets(servers, 0, presentationMinFontSize()),
        // Side by side, there are no tools or legend at the top.
        ...(isSideBySide && { top: MIN_INSET_PX }),
        toolbarHeight: MIN_INSET_PX,
      })
    return layOutStage(contents, size.width, size.height, {
      ...defaultStageInsets(0),
      bottom: MIN_INSET_PX,
      hintHeight: 0,
    })
  }, [servers, topology, hasOutsideClient, size, presenting, isSideBySide])
  const layout = useAnimatedLayout(target, useInitialServerCount())
  const { hoveredLink, handlers } = useStagePointer(layout, {
    pausesOnMessage: !isLesson || presenting,
    canCutLinks: !isLesson && isEditable,
  })
  return (
    <section
      className={servers > 5 ? 'stage full' : 'stage'}
      ref={box}
      aria-label={sideBySide?.label ?? t('Cluster')}
      // Receives focus when the focused element is removed.
      tabIndex={-1}
      {...handlers}
    >
      {size.width > 0 && (
        <>
          <LiveClusterDiagram
            layout={layout}
            minFontSize={presenting ? presentationMinFontSize() : MIN_FONT_SIZE_PX}
            isLesson={isLesson}
            sideBySide={sideBySide}
            hoveredLink={hoveredLink}
          />
          <StageAnimationLayer layout={layout} stageId={sideBySide?.name} />
        </>
      )}
      <ClusterStatusChips isLesson={isLesson} isSideBySide={isSideBySide} safetyChip={safetyChip} />
      {!isLesson && !isSideBySide && <StageLegend hasRoom={hasRoomForLegend(layout)} />}
      <SeekProgressOverlay />
    </section>
  )
}

/** The width of the open legend, including its margins. */
const LEGEND_WIDTH_PX = 190

const hasRoomForLegend = ({ servers, sites, clients, clientPlaces, width, radius }: StageLayout): boolean =>
  [
    ...servers,
    ...sites.map(({ label }) => label),
    ...clients.filter((_, i) => clientPlaces[i] != null),
  ].every(({ x }) => x + radius + LEGEND_WIDTH_PX <= width)

/** The margin below the servers when no toolbar is shown there. */
const MIN_INSET_PX = 22

const LAYOUT_TRANSITION_MS = 320

/**
 * Returns how many servers the displayed scenario starts with. Changes only once a new scenario's first frame
 * arrives.
 */
function useInitialServerCount(): number {
  const run = useRun()
  const epoch = useRunState(({ frame }) => frame?.epoch)
  const readCurrent = () => ({ epoch, initial: run.state.getState().scenario.servers })
  const [cached, setCached] = useState(readCurrent)
  if (cached.epoch === epoch) return cached.initial
  const next = readCurrent()
  setCached(next)
  return next.initial
}

/**
 * Animates the stage toward a new layout, and returns the layout to draw now. Jumps instead if the stage was
 * resized or the scenario's initial server count changed.
 */
function useAnimatedLayout(target: StageLayout, initial: number): StageLayout {
  const run = useRun()
  const [shown, setShown] = useState(target)
  const last = useRef(target)
  const lastInitial = useRef(initial)
  useLayoutEffect(() => {
    const from = last.current
    const applyLayout = (layout: StageLayout) => {
      last.current = layout
      setShown(layout)
    }
    const reducedMotion = reducedMotionQuery().matches
    const isSame =
      from.width === target.width && from.height === target.height && lastInitial.current === initial
    lastInitial.current = initial
    if (areLayoutsEqual(from, target)) return
    if (reducedMotion || !isSame) return applyLayout(target)
    const startedAt = performance.now()
    return run.player.onTick(() => {
      const fraction = Math.min(1, (performance.now() - startedAt) / LAYOUT_TRANSITION_MS)
      applyLayout(
        fraction === 1
          ? target
          : interpolateStageLayout(from, target, fraction * fraction * (3 - 2 * fraction)),
      )
      return fraction === 1 ? 'done' : requestRedraw()
    })
  }, [target, initial, run.player.onTick])
  return shown.width === target.width && shown.height === target.height ? shown : target
}

const areLayoutsEqual = (a: StageLayout, b: StageLayout): boolean => JSON.stringify(a) === JSON.stringify(b)

/** How long a seek must take before its progress overlay appears. */
const PROGRESS_DELAY_MS = 300

/** Shows the progress of a long seek, with a button to stop it. */
function SeekProgressOverlay() {
  const isSeeking = useRunState(
    ({ status, seekProgress }) => status.kind === 'ready' && seekProgress !== null,
  )
  const [isLong, setLong] = useState(false)
  useEffect(() => {
    if (!isSeeking) return
    const timer = setTimeout(() => setLong(true), PROGRESS_DELAY_MS)
    return () => {
      clearTimeout(timer)
      setLong(false)
    }
  }, [isSeeking])
  return isSeeking && isLong ? <Progress /> : null
}

function Progress() {
  const run = useRun()
  const text = useRunState(({ seekProgress }) => progressText(run.player.seekTarget, seekProgress))
  return (
    <div className="simulating">
      <p>
        <b role="status">{t('Simulating…')}</b> <span className="tabular">{text}</span>
      </p>
      <Button small variant="primary" onClick={() => cancelSeekAndPause(run)}>
        {t('Stop')}
      </Button>
    </div>
  )
}

function progressText(target: Position | null, frame: RunState['seekProgress']): string {
  if (target === null || frame === null) return ''
  if (target.kind === 'events')
    return t('{done} of {total} events', {
      done: formatInteger(frame.events),
      total: formatInteger(target.events),
    })
  return t('{done} of {total} s', { done: formatSeconds(frame.time), total: formatSeconds(target.at) })
}

const formatSeconds = (micros: number): string => formatInteger(Math.round(micros / 100_000) / 10)
