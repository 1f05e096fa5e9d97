// The Logs pane, which has a row for each server and a column for each log index. In every animation frame, it turns
// the state of playback into a scene for `LogsDrawing`. This file gathers the options for that scene, and adds
// scrolling, clicks and keyboard input.

import {
  type CSSProperties,
  memo,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
} from 'react'
import { logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import type { LogWindow } from '#engine/protocol/protocol.ts'
import { getCurrentStep, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { hasUnrevealedAnswer, isAnswerWithheld } from '#services/lesson-player/questions.ts'
import { Button } from '../../components/Button.tsx'
import { useElementSize, useMediaQuery } from '../../components/hooks/browser.ts'
import { useIsDebuggerOpen } from '../../components/hooks/debugger-context.ts'
import { usePointing } from '../../components/hooks/pointing.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import {
  useAskingLesson,
  useCurrentStep,
  useIsLessonSuspended,
  useOmittedDetails,
} from '../../components/hooks/use-lesson-state.ts'
import { getStepSubject } from '../common/subject.ts'
import { usePlaybackMoment } from '../common/use-moment.ts'
import { useIsAtRest, useSubject } from '../common/use-subject.ts'
import { LogsDrawing } from './LogsDrawing.tsx'
import { isInView, type LogColumns } from './scene/columns.ts'
import { createLogsSceneBuilder, type LogsScene } from './scene/logs-scene.ts'
import {
  estimateLogLength,
  getRunLogsOptions,
  type LogsComparison,
  type LogsSceneOptions,
} from './scene/options.ts'
import { useLogInput } from './use-log-input.ts'
import { type LogScrollPosition, useLogScroll } from './use-log-scroll.ts'
import './log-matrix.css'

interface Props {
  /** The smallest font size in CSS pixels, for present mode. */
  readonly minFontSize?: number | undefined
  /** Whether to draw nextIndex and matchIndex even without the debugger. */
  readonly hasIndexMarkers?: boolean
  /** Set if these are the logs of one of two runs that are shown side by side. */
  readonly comparison?: LogsComparison & {
    /** The accessible name of this run's logs. */
    readonly label: string
    /** The scroll position that both runs share. */
    readonly position: LogScrollPosition
  }
}

/**
 * Shows the current run's logs and state machines, filling its container. The caller's CSS must give the container a
 * height, or give `.logs` a `min-height`. The variable `--logs-rows` holds the number of servers for that purpose.
 */
export function LogMatrix({ minFontSize, comparison, hasIndexMarkers = false }: Props) {
  const run = useRun()
  const pane = useRef<HTMLElement>(null)
  const size = useElementSize(pane, { width: 560, height: 320 })
  const scenario = useRunState((state) => state.scenario)
  const rowCount = useRunState(({ frame }) => frame?.servers.length ?? scenario.servers)
  const ownScrollState = useState<number | null>(null)
  const scrollState = comparison?.position ?? ownScrollState
  const [scrollOffset] = scrollState
  const { subject: asked } = usePointing()
  const label = comparison?.label ?? t('Logs')
  const omitted = useOmittedDetails()
  const options: LogsSceneOptions = {
    ...size,
    ...getRunLogsOptions(run),
    plannedLength: usePlannedLength(),
    minFontSize,
    comparison,
    selected: useRunState(findSelectedServer),
    subject: useSubject(),
    askedIndex: asked?.kind === 'entry' ? asked.index : undefined,
    isAtRest: useIsAtRest(),
    isPaused: useRunState(({ playing }) => !playing),
    hasOpenQuestion: useAskingLesson(hasUnrevealedAnswer),
    hidesCounts: useAskingLesson(asksAboutSubject),
    // The second of two compared runs has no lesson, and both must look alike.
    omitted: comparison ? undefined : omitted,
    hasIndexMarkers: useIsDebuggerOpen() || hasIndexMarkers,
    reducedMotion: useMediaQuery('(prefers-reduced-motion: reduce)'),
    scrollOffset,
  }
  return (
    <section
      className="logs"
      aria-label={label}
      ref={pane}
      style={{ '--logs-rows': rowCount } as CSSProperties}
    >
      <h2 className="visually-hidden">{label}</h2>
      <LiveLogs options={options} label={label} scrollState={scrollState} />
    </section>
  )
}

/** Whether a question about something that its step highlights is open, wherever playback is. */
function asksAboutSubject(state: LessonState): boolean {
  const step = getCurrentStep(state)
  return step !== undefined && isAnswerWithheld(state) && getStepSubject(step).isChosenByLesson
}

/**
 * Estimates how many entries the logs reach in the current step of a lesson, so that the picture can be sized for them
 * in advance. If the user has edited the step's scenario, the edited one counts too. Returns `undefined` if there is
 * no estimate, as outside a lesson.
 */
function usePlannedLength(): number | undefined {
  const step = useCurrentStep()
  const scenario = useRunState((state) => state.scenario)
  // A lesson is suspended when the user edits its scenario, which a step keeps in the field `scene`.
  const isScenarioEdited = useIsLessonSuspended()
  const planned = step?.scene ? estimateLogLength(step.scene, step) : undefined
  if (planned === undefined || !isScenarioEdited) return planned
  return Math.max(planned, estimateLogLength(scenario) ?? 0)
}

interface LiveLogsProps {
  readonly options: LogsSceneOptions
  readonly label: string
  readonly scrollState: LogScrollPosition
}

/** The logs are not drawn in a narrower pane, such as one that is about to expand: not even the names would fit. */
const MIN_WIDTH_PX = 80

/**
 * Builds the scene in every animation frame. `buildScene` returns the same object while nothing in the picture moves,
 * so the memoized `InteractiveLogs` does not render then.
 */
function LiveLogs({ options, label, scrollState }: LiveLogsProps) {
  const moment = usePlaybackMoment()
  const [buildScene] = useState(createLogsSceneBuilder)
  const isHidden = options.width < MIN_WIDTH_PX || options.height === 0
  const scene = moment === null || isHidden ? null : buildScene(moment, options)
  return (
    <InteractiveLogs scene={scene} label={label} scrollState={scrollState} askedIndex={options.askedIndex} />
  )
}

interface InteractiveLogsProps extends Omit<LiveLogsProps, 'options'> {
  readonly askedIndex: number | undefined
  readonly scene: LogsScene | null
}

const InteractiveLogs = memo(function InteractiveLogs({
  scene,
  label,
  scrollState,
  askedIndex,
}: InteractiveLogsProps) {
  const { player } = useRun()
  const { first, columns } = chooseLogWindow(scene?.columns, askedIndex)
  useEffect(() => player.setLogWindow({ first, columns }), [player, first, columns])
  const scroll = useLogScroll(scene?.columns, scrollState)
  const idPrefix = useId()
  const interactions = useLogInput(scene, idPrefix, scroll.scrollTo)
  const [scrollOffset, setScrollOffset] = scrollState
  // A new subject that is out of view takes the scrolling back from the user.
  const showAskedIndex = useEffectEvent((index: number) => {
    if (scene !== null && !isInView(scene.columns, index)) setScrollOffset(null)
  })
  useEffect(() => {
    if (askedIndex !== undefined) showAskedIndex(askedIndex)
  }, [askedIndex])
  const hasUserScrolled = scrollOffset !== null
  if (scene === null) return <p className="logs-waiting">{t('Waiting for the simulation to start.')}</p>
  return (
    <>
      <LogsDrawing scene={scene} idPrefix={idPrefix} aria-label={label} ref={scroll.ref} {...interactions} />
      {scene.columns.maxScrollOffset > 0 && <Scrollbar columns={scene.columns} scrollTo={scroll.scrollTo} />}
      {hasUserScrolled && (
        <Button small className="logs-follow" onClick={() => setScrollOffset(null)}>
          {t('Follow new entries')}
        </Button>
      )}
    </>
  )
})

/** About this many entries are requested on each side of the visible ones, so that scrolling reveals no gap. */
const OVERSCAN_COLUMNS = 16
/** The most entries to request for the sake of one that the user has asked about and then scrolled away from. */
const MAX_WINDOW_COLUMNS = 512

/**
 * Chooses the range of log entries that the simulation's worker sends to the page. The range is rounded to blocks of
 * `OVERSCAN_COLUMNS`, so that it does not change with every scrolled column. `'head'` asks for the newest entries.
 */
function chooseLogWindow(sceneColumns: LogColumns | undefined, askedIndex: number | undefined): LogWindow {
  const { scrollOffset = 0, maxScrollOffset = 0, visibleCount = 1 } = sceneColumns ?? {}
  const visibleBlocks = Math.ceil(visibleCount / OVERSCAN_COLUMNS)
  // There is one extra block on each side.
  const columns = (visibleBlocks + 2) * OVERSCAN_COLUMNS
  const blockStart = Math.max(1, (Math.round(scrollOffset / OVERSCAN_COLUMNS) - 1) * OVERSCAN_COLUMNS)
  if (askedIndex !== undefined && sceneColumns !== undefined && !isInView(sceneColumns, askedIndex)) {
    const first = logIndex(Math.min(blockStart, askedIndex))
    const span = Math.max(blockStart + columns, askedIndex + 1) - first
    if (span <= MAX_WINDOW_COLUMNS) return { first, columns: span }
  }
  const isNearEnd = maxScrollOffset - scrollOffset <= OVERSCAN_COLUMNS
  return { first: isNearEnd ? 'head' : logIndex(blockStart), columns }
}

const MIN_THUMB_PX = 28
/** The value of a pointer event's `buttons` while only the primary button is down. */
const PRIMARY_BUTTON = 1

/** A pointer-only scrollbar. Keyboard users scroll through the grid itself. */
function Scrollbar({ columns, scrollTo }: { columns: LogColumns; scrollTo: (offset: number) => void }) {
  const { left, right, scrollOffset, maxScrollOffset, visibleCount } = columns
  const width = right - left
  const thumbWidth = Math.max(
    MIN_THUMB_PX,
    Math.round((width * visibleCount) / (visibleCount + maxScrollOffset)),
  )
  const onDrag = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== PRIMARY_BUTTON) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const x = event.clientX - event.currentTarget.getBoundingClientRect().left
    // Center the thumb on the pointer.
    scrollTo((maxScrollOffset * (x - thumbWidth / 2)) / Math.max(1, width - thumbWidth))
  }
  return (
    <div
      className="logs-scrollbar"
      style={{ left, width }}
      aria-hidden="true"
      onPointerDown={onDrag}
      onPointerMove={onDrag}
    >
      <b
        style={{
          width: thumbWidth,
          left: Math.round((scrollOffset / maxScrollOffset) * (width - thumbWidth)),
        }}
      />
    </div>
  )
}
