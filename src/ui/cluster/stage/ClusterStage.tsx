import {
  type CSSProperties,
  type PointerEvent,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { formatMessageTitle } from '../../../content/narration/messages.ts'
import { requestRedraw } from '../../../engine/client/run/frame-loop.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame, Position } from '../../../engine/protocol/protocol.ts'
import { canEditRun } from '../../../services/actions/edit.ts'
import { cancelSeekAndPause, pauseUntilNextEdit } from '../../../services/actions/playback.ts'
import { countUnsafeSettings } from '../../../services/actions/settings.ts'
import { selectAndOpenSidePanel, setSelection } from '../../../services/selection/selection.ts'
import { toggleTourStepHighlight } from '../../../services/tour/step-editing.ts'
import { getErrorMessage } from '../../../services/ui-state/errors.ts'
import { isPresenting, useUiState } from '../../../services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { formatInteger } from '../../components/format.ts'
import { RunErrorBoundary, ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { FatalErrorScreen } from '../../errors/FatalErrorScreen.tsx'
import { reducedMotionQuery, useElementSize } from '../../hooks/browser.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { describeRequiredMajority } from '../selectors/members.ts'
import { ClusterStatusChips } from './ClusterStatusChips.tsx'
import { findMessageAtPoint } from './canvas/message-glyphs.ts'
import {
  findLinkAtPoint,
  LiveClusterDiagram,
  type SideBySideStageOptions,
} from './diagram/LiveClusterDiagram.tsx'
import { MIN_FONT_SIZE_PX } from './layout/glyph-metrics.ts'
import {
  computeStageLayout,
  defaultStageInsets,
  interpolateStageLayout,
  NARROW_STAGE_WIDTH_PX,
  presentationMinFontSize,
  presentationStageInsets,
  type StageLayout,
} from './layout/stage-layout.ts'
import { StageAnimationLayer } from './StageAnimationLayer.tsx'
import { StageLegend } from './StageLegend.tsx'
import { ServerToolbar } from './toolbars/ServerToolbar.tsx'
import { StageToolbar } from './toolbars/StageToolbar.tsx'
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
 * The main view of the current run: servers, animated messages, status chips and tools. Shows an error with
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
  const presenting = useUiState(isPresenting)
  const hasSelected = useRunState(({ selection }) => selection?.kind === 'server')
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? replayMismatchWarning) !== null,
  )
  const narrow = size.width < NARROW_STAGE_WIDTH_PX
  const [chipsHeight, setChipsHeight] = useState(0)
  const chipRows = useRunState((state) => {
    const { frame } = state
    if (frame === null) return 0
    const hasMajorityChip = describeRequiredMajority(frame.servers) !== ''
    const isBroken = frame.end !== null || frame.safety.violatedProperties.length > 0
    const hasChips = hasMajorityChip || isBroken || frame.cuts.length > 0 || countUnsafeSettings(state) > 0
    // A row of chips is 2.5 em high, including the gap.
    if (presenting)
      return hasChips ? Math.max(1, Math.ceil(chipsHeight / (2.5 * presentationMinFontSize()))) : 0
    return Number((narrow ? frame.cuts.length > 0 : servers > 7) && hasMajorityChip)
  })
  const [toolbarHeight, setToolbarHeight] = useState(0)
  const isSideBySide = sideBySide !== null
  const isEditable = sideBySide?.isEditable !== false && canEditRun(run)
  const hidesToolbar = hasEnded || isLesson || isSideBySide || !canEditRun(run)
  // Side by side, a phone has no room for chips, and a presentation needs both rings to be the same size.
  const showsChips = !(isLesson && narrow) && !(isSideBySide && (narrow || presenting))
  const target = useMemo(() => {
    if (presenting)
      return computeStageLayout(servers, size.width, size.height, {
        ...presentationStageInsets(servers, showsChips ? chipRows : 0, presentationMinFontSize()),
        toolbarHeight: isSideBySide ? Math.max(MIN_INSET_PX, toolbarHeight) : toolbarHeight,
      })
    const insets = defaultStageInsets(size.width, chipRows)
    // Without a toolbar, the ring can extend almost to the bottom.
    const bare = { bottom: MIN_INSET_PX, hintHeight: 0 }
    // Side by side, only the active tool's controls need space.
    const below = isSideBySide ? { ...bare, toolbarHeight } : hidesToolbar ? bare : { toolbarHeight }
    // Lessons show at most the majority chip, which fits beside S1.
    const above = isLesson || !showsChips ? { top: MIN_INSET_PX, reclaimableTop: 0 } : {}
    return computeStageLayout(servers, size.width, size.height, { ...insets, ...above, ...below })
  }, [servers, size, presenting, chipRows, hidesToolbar, isSideBySide, isLesson, showsChips, toolbarHeight])
  const layout = useAnimatedLayout(target, useInitialServerCount())
  return (
    <section
      className={servers > 5 ? 'stage full' : 'stage'}
      ref={box}
      style={{ '--chip-rows': chipRows } as CSSProperties}
      aria-label={sideBySide?.label ?? 'Cluster'}
      // Receives focus when the focused element is removed.
      tabIndex={-1}
      onPointerDown={(event) => handlePointerDown(run, event, layout)}
      onPointerMove={(event) => handlePointerMove(run, event, layout)}
    >
      {size.width > 0 && (
        <>
          <LiveClusterDiagram
            layout={layout}
            minFontSize={presenting ? presentationMinFontSize() : MIN_FONT_SIZE_PX}
            isLesson={isLesson}
            sideBySide={sideBySide}
          />
          <StageAnimationLayer layout={layout} stageId={sideBySide?.name} />
          {hasSelected && !isLesson && isEditable && (
            <ToastErrorBoundary>
              <ServerToolbar layout={layout} isSideBySide={isSideBySide} />
            </ToastErrorBoundary>
          )}
        </>
      )}
      {showsChips && (
        <ClusterStatusChips isEditable={isEditable} safetyChip={safetyChip} onHeight={setChipsHeight} />
      )}
      {!isLesson && !isSideBySide && <StageLegend />}
      {!isLesson && isEditable && <StageToolbar onHeight={setToolbarHeight} hideButtons={isSideBySide} />}
      <SeekProgressOverlay />
    </section>
  )
}

/** The margin above or below the servers when no status chips or toolbar are shown there. */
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

/** Whether the pointer is over the stage background or the diagram, rather than over a control. */
const isOnDiagram = ({ target, currentTarget }: PointerEvent) =>
  target === currentTarget || (target instanceof Element && target.closest('.stage-svg') !== null)

function messageUnderPointer(run: Run, event: PointerEvent, layout: StageLayout) {
  const { frame } = run.state.getState()
  if (frame === null || !isOnDiagram(event)) return null
  const area = event.currentTarget.getBoundingClientRect()
  const hitRadius = event.pointerType === 'mouse' ? 16 : 26
  const [x, y] = [event.clientX - area.left, event.clientY - area.top]
  const reducedMotion = reducedMotionQuery().matches
  return findMessageAtPoint(
    frame.inFlightMessages,
    layout,
    run.player.now,
    x,
    y,
    hitRadius * Math.max(0.8, layout.scale),
    reducedMotion,
  )
}

function linkUnderPointer(event: PointerEvent, layout: StageLayout) {
  const area = event.currentTarget.getBoundingClientRect()
  return findLinkAtPoint(layout, event.clientX - area.left, event.clientY - area.top)
}

function handlePointerDown(run: Run, event: PointerEvent, layout: StageLayout): void {
  const flight = messageUnderPointer(run, event, layout)
  const onServer = event.target instanceof Element && event.target.closest('[role=button]') !== null
  if (flight !== null && !onServer) {
    // Pause, because presentation mode has no panel that would show the message after delivery.
    if (isPresenting()) pauseUntilNextEdit(run)
    selectAndOpenSidePanel(run, { kind: 'message', message: flight.name })
  } else if (isOnDiagram(event) && !onServer) {
    const link = run.state.getState().tool === 'point' ? linkUnderPointer(event, layout) : null
    if (link === null) setSelection(run, null)
    else toggleTourStepHighlight(run, link)
  }
}

function handlePointerMove(run: Run, event: PointerEvent<HTMLElement>, layout: StageLayout): void {
  const flight = messageUnderPointer(run, event, layout)
  event.currentTarget.style.cursor = flight === null ? '' : 'pointer'
  const { from, to, kind } = flight?.message ?? {}
  const name = (id = 0) => (id <= 9 ? `S${id}` : `C${id - 10}`)
  event.currentTarget.title =
    kind === undefined ? '' : `${formatMessageTitle(kind)}, ${name(from)} to ${name(to)}`
}

/** How long a seek must take before its progress overlay appears. */
const PROGRESS_DELAY_MS = 300

/** Shows the progress of a long seek, with a button to stop it. */
function SeekProgressOverlay() {
  const run = useRun()
  const isSeeking = useRunState(
    ({ status, frame }) =>
      status.kind === 'ready' && frame?.reached === false && run.player.seekTarget !== null,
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
  const text = useRunState(({ frame }) => progressText(run.player.seekTarget, frame))
  return (
    <div className="simulating">
      <p>
        <b role="status">Simulating …</b> <span className="tabular">{text}</span>
      </p>
      <Button small variant="primary" onClick={() => cancelSeekAndPause(run)}>
        Stop
      </Button>
    </div>
  )
}

function progressText(target: Position | null, frame: Frame | null): string {
  if (target === null || frame === null) return ''
  if (target.kind === 'events')
    return `${formatInteger(frame.events)} of ${formatInteger(target.events)} events`
  return `${formatSeconds(frame.time)} of ${formatSeconds(target.at)} s`
}

const formatSeconds = (micros: number): string => formatInteger(Math.round(micros / 100_000) / 10)
