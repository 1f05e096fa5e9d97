import { shallow } from 'zustand/shallow'
import { clamp } from '#core/base/clamp.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  isPlayingOn,
  pausePlayback,
  resumePlayback,
  seekToEvent,
  seekToTime,
} from '#services/actions/playback.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { isPresenting } from '#services/ui-state/ui-store.ts'
import { createMeasureContext } from '../../components/dom.ts'
import { reducedMotionQuery } from '../../components/hooks/browser.ts'
import { isMessageSelected, listUndelivered } from '../../components/selectors/messages.ts'
import { getServerFilter } from '../panels/ServerFilter.tsx'
import { timelineCamera } from './camera.ts'
import type { TimelineSurface } from './canvas/context.ts'
import type { TimelineInterventionMark } from './canvas/draw-annotations.ts'
import { onThemeChange, readTimelinePalette, type TimelinePalette } from './canvas/palette.ts'
import { StickyTermLabel } from './canvas/term-label.ts'
import { attachTimelineGestures } from './gestures.ts'
import { findMessageLineAt, formatTimelineTooltip, showTimelineTooltip } from './hover.ts'
import { findInterventionMarkAt, layOutInterventionMarks } from './intervention-marks.ts'
import { computeTimelineLayout, INITIAL_TIMELINE_HEIGHT_PX, type TimelineLayout } from './model/layout.ts'
import { getPlayheadX, PlayheadSlider } from './playhead.ts'
import { TimelineCanvas } from './timeline-canvas.ts'

/** The DOM elements that `TimelineController` manages. */
export interface TimelineElements {
  /** The area that holds all the others, and receives the gestures. */
  readonly plot: HTMLElement
  /** The container for the canvas. */
  readonly canvas: HTMLElement
  /** The label that names the Raft term at the timeline's left edge. */
  readonly term: HTMLElement
  readonly playhead: HTMLElement
  /** The hover tooltip. */
  readonly tooltip: HTMLElement
}

/** The distance from the timeline's edge within which dragging the playhead scrolls the view. */
const AUTO_PAN_MARGIN_PX = 28
/** Sets the speed of that scrolling. With the pointer 10 px into the margin, the view moves 10 px in this time. */
const AUTO_PAN_PERIOD_MS = 40

/**
 * Drives the timeline outside React: handles gestures, and updates the camera, canvas and tooltip on each
 * animation frame.
 */
export class TimelineController {
  private readonly run: Run
  private readonly elements: TimelineElements
  private readonly onLaneCountChange: (count: number) => void
  private readonly canvas: TimelineCanvas
  private readonly playhead: PlayheadSlider
  private readonly term: StickyTermLabel
  private readonly throttle = new TimelineFrameRateLimiter()
  private readonly measureContext = createMeasureContext()
  private readonly reducedMotion = reducedMotionQuery()
  private readonly disposers: (() => void)[]
  private palette: TimelinePalette = readTimelinePalette()
  private layout: TimelineLayout = computeTimelineLayout(INITIAL_TIMELINE_HEIGHT_PX, 0)
  private height = 0
  private marks: readonly TimelineInterventionMark[] = []
  /** Where the pointer hovers over the plot, or `null` if it is elsewhere or is dragging. */
  private pointer: { readonly x: number; readonly y: number } | null = null
  /** The serial numbers of the hovered and the selected message, or `null` for none. */
  private hovered: number | null = null
  private selected: number | null = null
  /** The pointer's x coordinate while it drags the playhead, and otherwise `null`. */
  private dragX: number | null = null
  private wasPlayingBeforeDrag = false
  /** The inputs from which `marks` was computed. */
  private markInputs: readonly unknown[] = []

  constructor(run: Run, elements: TimelineElements, onLaneCountChange: (count: number) => void) {
    this.onLaneCountChange = onLaneCountChange
    this.elements = elements
    this.run = run
    this.canvas = new TimelineCanvas(run, elements.canvas)
    this.playhead = new PlayheadSlider(run, elements.playhead)
    this.term = new StickyTermLabel(elements.term)
    const observer = new ResizeObserver(() => this.measure())
    observer.observe(elements.plot)
    this.measure()
    const repaint = () => {
      this.palette = readTimelinePalette()
      requestRedraw()
    }
    void document.fonts.ready.then(repaint)
    // Moving the window to another screen can change the pixel ratio without a resize.
    const resolution = matchMedia(`(resolution: ${devicePixelRatio}dppx)`)
    resolution.addEventListener('change', repaint)
    this.disposers = [
      () => resolution.removeEventListener('change', repaint),
      () => observer.disconnect(),
      onThemeChange(repaint),
      attachTimelineGestures(elements.plot, this.gestureHandlers()),
      this.run.player.onTick((now, frame, elapsedMs) => this.tick(now, frame, elapsedMs)),
      () => this.canvas.dispose(),
    ]
  }

  dispose(): void {
    for (const cleanup of this.disposers) cleanup()
    timelineCamera.isScrubbing = false
  }

  /** How far the run has been simulated, in µs. */
  private get simulatedUntil(): number {
    return this.run.records.simulatedTo
  }

  private measure(): void {
    const { clientWidth, clientHeight } = this.elements.plot
    this.height = clientHeight
    timelineCamera.resize(clientWidth)
  }

  private gestureHandlers() {
    return {
      hover: (x: number, y: number) => {
        this.pointer = { x, y }
        requestRedraw()
      },
      leave: () => {
        this.pointer = null
        requestRedraw()
      },
      click: (x: number, y: number) => this.click(x, y),
      dragStart: () => this.startScrubbing(),
      drag: (x: number) => {
        this.dragX = x
        this.pointer = null
        requestRedraw()
        seekToTime(this.run, timelineCamera.timeAt(x))
      },
      dragEnd: () => {
        this.dragX = null
        timelineCamera.isScrubbing = false
        followPlayhead()
        if (this.wasPlayingBeforeDrag) resumePlayback(this.run)
      },
      pan: (pixels: number) => timelineCamera.pan(pixels, this.simulatedUntil),
      zoom: (factor: number, x: number) => timelineCamera.zoom(factor, x),
    }
  }

  private startScrubbing(): void {
    // Only continuous playback resumes after the drag. `isPlayingOn` is false during a move by the › button.
    this.wasPlayingBeforeDrag = isPlayingOn(this.run)
    timelineCamera.isScrubbing = true
    pausePlayback(this.run)
    this.elements.playhead.focus({ preventScroll: true })
  }

  /** Handles a click on a mark's label, or else on a message's line, or else seeks to the time that was clicked. */
  private click(x: number, y: number): void {
    const mark = this.markAt(x, y)
    const serial = mark === null ? this.messageNear(x, y) : null
    if (serial !== null) return this.activateMessage(serial)
    followPlayhead()
    seekToTime(this.run, mark?.at ?? timelineCamera.timeAt(x))
  }

  /** Selects the message if it is in flight, and otherwise seeks to just after the event that sent it. */
  private activateMessage(serial: number): void {
    const { frame } = this.run.state.getState()
    const undelivered = frame === null ? [] : listUndelivered(frame)
    const inFlight = undelivered.find((message) => message.serial === serial)
    if (inFlight === undefined) {
      const sendingEvent = this.run.records.message(serial)?.event ?? 0
      return seekToEvent(this.run, sendingEvent + 1)
    }
    this.selected = serial
    selectAndOpenSidePanel(this.run, { kind: 'message', message: inFlight.id })
  }

  /** Returns the serial number of the message whose line is at a point, or `null` if there is none. */
  private messageNear(x: number, y: number): number | null {
    // The band that shows the Raft terms lies below the lanes.
    const isBelowLanes = y > this.layout.bandTop
    if (isBelowLanes) return null
    return findMessageLineAt(
      this.canvas.messages,
      this.layout,
      timelineCamera.timeAt(x),
      y,
      timelineCamera.microsPerPixel,
      getServerFilter(this.run.state.getState()),
    )
  }

  /** Runs in every animation frame. `now` is the playhead's simulated time (µs). */
  private tick(now: number, frame: Frame, elapsedMs: number): void {
    const wallClockMs = performance.now()
    this.moveCamera(now, elapsedMs)
    const mayThrottle = this.run.state.getState().playing && this.pointer === null
    if (mayThrottle && this.throttle.shouldSkip(Number(document.timeline.currentTime))) return
    this.canvas.update()
    // Servers that join after the playhead get a lane too.
    const highestRecordedServerId = this.canvas.statuses.servers
    const laneCount = Math.max(frame.servers.length, highestRecordedServerId)
    if (laneCount !== this.layout.servers) this.onLaneCountChange(laneCount)
    this.layout = computeTimelineLayout(this.height, laneCount, isPresenting())
    this.updateMarks()
    this.updateHighlights(frame)
    this.show(now, wallClockMs)
    this.playhead.update(now, wallClockMs, this.pointer !== null)
    this.updateTooltip()
  }

  private moveCamera(now: number, elapsedMs: number): void {
    if (this.dragX !== null) this.panIfDraggingNearEdge(this.dragX, elapsedMs)
    const { start } = timelineCamera
    timelineCamera.advance(now, elapsedMs, this.run.state.getState().playing, this.reducedMotion.matches)
    // If the view has scrolled, draw again: whatever was positioned earlier in this animation frame used the old view.
    if (timelineCamera.start !== start) requestRedraw()
  }

  /** Scrolls while the playhead is dragged near or past an edge, and keeps the playhead under the pointer. */
  private panIfDraggingNearEdge(x: number, elapsedMs: number): void {
    const { width, span } = timelineCamera
    // The depth is negative at the left edge and positive at the right.
    const depthInMargin = x - clamp(x, AUTO_PAN_MARGIN_PX, width - AUTO_PAN_MARGIN_PX)
    if (depthInMargin === 0) return
    const pixelsPerMs = clamp(depthInMargin, -AUTO_PAN_MARGIN_PX, AUTO_PAN_MARGIN_PX) / AUTO_PAN_PERIOD_MS
    // A drag may scroll one view's width further than an ordinary pan.
    const panLimit = this.simulatedUntil + span
    timelineCamera.pan(pixelsPerMs * elapsedMs, panLimit)
    seekToTime(this.run, timelineCamera.timeAt(clamp(x, 0, width)))
  }

  /** Determines the hovered and the selected message. */
  private updateHighlights({ inFlightMessages }: Frame): void {
    const { selection } = this.run.state.getState()
    const { pointer } = this
    this.hovered = pointer === null ? null : this.messageNear(pointer.x, pointer.y)
    if (selection?.kind !== 'message') {
      this.selected = null
      return
    }
    // Only in-flight messages can be looked up, so keep the previous serial number after delivery.
    const inFlight = inFlightMessages.find(({ id }) => isMessageSelected(selection, id))
    this.selected = inFlight?.serial ?? this.selected
  }

  /** The surface on which labels are measured. */
  private get surface(): TimelineSurface {
    return { context: this.measureContext, layout: this.layout, palette: this.palette, view: timelineCamera }
  }

  /** Lays out the marks again if the script, zoom or appearance has changed. */
  private updateMarks(): void {
    const { layout, palette } = this
    const { script } = this.run.state.getState().scenario
    const inputs = [script, timelineCamera.microsPerPixel, layout.labelRows.length, layout.fontSize, palette]
    if (shallow(inputs, this.markInputs)) return
    this.marks = layOutInterventionMarks(this.surface, script)
    this.markInputs = inputs
  }

  private show(now: number, wallClockMs: number): void {
    const simulatedUntil = Math.max(this.simulatedUntil, now)
    const { canvas, palette, layout, height, marks, hovered, selected } = this

    canvas.show(
      { layout, palette, marks, height, server: getServerFilter(this.run.state.getState()) },
      { simulatedUntil, playhead: getPlayheadX(now), hovered, selected },
      wallClockMs,
    )
    this.term.update(this.surface, canvas.statuses.termStarts, { now, simulatedUntil })
  }

  private updateTooltip(): void {
    const { pointer, height } = this
    const { tooltip, plot } = this.elements
    // Set `hidden` only if it changes, because even a redundant assignment triggers a style recalculation.
    const hidden = pointer === null
    if (tooltip.hidden !== hidden) tooltip.hidden = hidden
    if (pointer === null) return
    const mark = this.markAt(pointer.x, pointer.y)
    const text = formatTimelineTooltip(
      timelineCamera.timeAt(pointer.x),
      mark,
      this.hovered === null ? undefined : this.run.records.message(this.hovered),
    )
    plot.style.cursor = this.hovered !== null || mark !== null ? 'pointer' : 'default'
    showTimelineTooltip(tooltip, pointer, text, timelineCamera.width, height)
  }

  private markAt(x: number, y: number): TimelineInterventionMark | null {
    return findInterventionMarkAt(this.marks, this.layout, timelineCamera, x, y)
  }
}

/** Makes the view scroll along with the playhead again. */
const followPlayhead = (): void => timelineCamera.follow(true)

/** The gap between animation frames above which a frame counts as late. */
const LATE_FRAME_MS = 25
/** To allow for slow displays, a late frame's gap must also exceed the shortest gap so far by this factor. */
const LATE_FRAME_FACTOR = 1.5
/** The timeline lowers its frame rate if three animation frames are late within this period. */
const DETECTION_WINDOW_MS = 2000
const THROTTLE_DURATION_MS = 10_000
const THROTTLED_INTERVAL_MS = 50

/**
 * Limits the timeline to 20 fps when frames are late, so that the ring stays smooth. Without a GPU, a scrolling
 * timeline doubles the cost of a frame.
 */
export class TimelineFrameRateLimiter {
  // Timestamps in ms. What has not happened yet counts as infinitely long ago.
  private previousFrameAt = -Infinity
  private lastLateFrameAt = -Infinity
  private secondLastLateFrameAt = -Infinity
  private throttledUntil = -Infinity

  private shortestGapMs = Infinity

  /** Whether to skip the frame with timestamp `time` (ms). Must be called on every frame during playback. */
  shouldSkip(time: number): boolean {
    const { previousFrameAt } = this
    const gapMs = time - previousFrameAt
    const isSameFrame = gapMs === 0
    if (isSameFrame) return false
    this.previousFrameAt = time
    this.shortestGapMs = Math.min(this.shortestGapMs, gapMs)
    const isLate = gapMs > Math.max(LATE_FRAME_MS, LATE_FRAME_FACTOR * this.shortestGapMs)
    if (isLate) this.recordLateFrame(time)
    // Draw only the first frame of each interval of the clock, so that side-by-side timelines skip the same frames.
    const isInSameInterval =
      Math.floor(time / THROTTLED_INTERVAL_MS) === Math.floor(previousFrameAt / THROTTLED_INTERVAL_MS)
    return time < this.throttledUntil && isInSameInterval
  }

  private recordLateFrame(time: number): void {
    const isThirdInWindow = time - this.secondLastLateFrameAt < DETECTION_WINDOW_MS
    if (isThirdInWindow) this.throttledUntil = time + THROTTLE_DURATION_MS
    this.secondLastLateFrameAt = this.lastLateFrameAt
    this.lastLateFrameAt = time
  }
}
