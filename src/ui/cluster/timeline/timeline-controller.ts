import { shallow } from 'zustand/shallow'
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
import { reducedMotionQuery } from '../../hooks/browser.ts'
import { getServerFilter } from '../panels/ServerFilter.tsx'
import { clamp } from '../scene/geometry.ts'
import { isMessageSelected, listUndelivered } from '../selectors/messages.ts'
import { timelineCamera } from './camera.ts'
import type { TimelineSurface } from './canvas/context.ts'
import type { TimelineInterventionMark } from './canvas/draw-annotations.ts'
import type { TimelinePalette } from './canvas/palette.ts'
import { onThemeChange, readTimelinePalette } from './canvas/palette.ts'
import { StickyTermLabel } from './canvas/term-label.ts'
import { attachTimelineGestures } from './gestures.ts'
import { findMessageLineAt, formatTimelineTooltip, showTimelineTooltip } from './hover.ts'
import { findInterventionMarkAt, layOutInterventionMarks } from './intervention-marks.ts'
import type { TimelineLayout } from './model/layout.ts'
import { computeTimelineLayout } from './model/layout.ts'
import { getPlayheadX, PlayheadSlider } from './playhead.ts'
import { TimelineCanvas } from './timeline-canvas.ts'

/** The DOM elements that `TimelineController` manages. */
export interface TimelineElements {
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

/**
 * Drives the timeline outside React: handles gestures, and updates the camera, canvas and tooltip on each
 * animation frame.
 */
export class TimelineController {
  private readonly run: Run
  private readonly elements: TimelineElements
  private readonly onLanes: (count: number) => void
  private readonly canvas: TimelineCanvas
  private readonly playhead: PlayheadSlider
  private readonly term: StickyTermLabel
  private readonly throttle = new TimelineFrameRateLimiter()
  private readonly measureContext = createMeasureContext()
  private readonly reducedMotion = reducedMotionQuery()
  private readonly disposers: (() => void)[]
  private palette: TimelinePalette = readTimelinePalette()
  private layout: TimelineLayout = computeTimelineLayout(190, 0)
  private height = 0
  private marks: readonly TimelineInterventionMark[] = []
  private pointer: { readonly x: number; readonly y: number } | null = null
  private hovered = -1
  private selected = -1
  private dragX: number | null = null
  private wasPlaying = false
  /** The inputs from which `marks` was computed. */
  private markInputs: readonly unknown[] = []

  /** @param onLanes Called when the number of lanes changes. */
  constructor(run: Run, elements: TimelineElements, onLanes: (count: number) => void) {
    this.onLanes = onLanes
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
        timelineCamera.follow(true)
        if (this.wasPlaying) resumePlayback(this.run)
      },
      pan: (pixels: number) => timelineCamera.pan(pixels, this.run.records.knownTo),
      zoom: (factor: number, x: number) => timelineCamera.zoom(factor, x),
    }
  }

  private startScrubbing(): void {
    this.wasPlaying = isPlayingOn(this.run)
    timelineCamera.isScrubbing = true
    pausePlayback(this.run)
    this.elements.playhead.focus({ preventScroll: true })
  }

  private click(x: number, y: number): void {
    const marker = this.markAt(x, y)
    const message = marker === null ? this.messageNear(x, y) : -1
    if (message >= 0) return this.activateMessage(message)
    timelineCamera.follow(true)
    seekToTime(this.run, marker?.at ?? timelineCamera.timeAt(x))
  }

  /** Selects the message if it is in flight, and otherwise seeks to when it was sent. */
  private activateMessage(message: number): void {
    const { frame } = this.run.state.getState()
    const flight = (frame === null ? [] : listUndelivered(frame)).find(({ serial }) => serial === message)
    if (flight === undefined)
      return seekToEvent(this.run, (this.run.records.message(message)?.event ?? 0) + 1)
    this.selected = message
    selectAndOpenSidePanel(this.run, { kind: 'message', message: flight.name })
  }

  private messageNear(x: number, y: number): number {
    if (y > this.layout.bandTop) return -1
    return findMessageLineAt(
      this.canvas.messages,
      this.layout,
      timelineCamera.timeAt(x),
      y,
      timelineCamera.microsPerPixel,
      getServerFilter(this.run.state.getState()),
    )
  }

  private tick(now: number, frame: Frame, elapsed: number): void {
    const time = performance.now()
    this.moveCamera(now, elapsed)
    const mayThrottle = this.run.state.getState().playing && this.pointer === null
    if (mayThrottle && this.throttle.shouldSkip(Number(document.timeline.currentTime))) return
    this.canvas.update()
    const servers = Math.max(frame.servers.length, this.canvas.statuses.servers)
    if (servers !== this.layout.servers) this.onLanes(servers)
    this.layout = computeTimelineLayout(this.height, servers, isPresenting())
    this.updateMarks()
    this.updateHighlights(frame)
    this.show(now, time)
    this.playhead.update(now, time, this.pointer !== null)
    this.updateTooltip()
  }

  private moveCamera(now: number, elapsed: number): void {
    const x = this.dragX
    const { width, span } = timelineCamera
    const beyond = x === null ? 0 : x - clamp(x, AUTO_PAN_MARGIN_PX, width - AUTO_PAN_MARGIN_PX)
    if (x !== null && beyond !== 0) {
      const speed = clamp(beyond, -AUTO_PAN_MARGIN_PX, AUTO_PAN_MARGIN_PX) / 40
      timelineCamera.pan(speed * elapsed, this.run.records.knownTo + span)
      seekToTime(this.run, timelineCamera.timeAt(clamp(x, 0, width)))
    }
    const { start } = timelineCamera
    timelineCamera.advance(now, elapsed, this.run.state.getState().playing, this.reducedMotion.matches)
    // Overlays drawn earlier in this frame used the previous position.
    if (timelineCamera.start !== start) requestRedraw()
  }

  /** Determines the hovered and the selected message. */
  private updateHighlights({ inFlightMessages }: Frame): void {
    const { selection } = this.run.state.getState()
    const { pointer } = this
    this.hovered = pointer === null ? -1 : this.messageNear(pointer.x, pointer.y)
    // Only in-flight messages can be looked up, so keep the previous serial number after delivery.
    if (selection?.kind !== 'message') this.selected = -1
    else
      this.selected =
        inFlightMessages.find(({ name }) => isMessageSelected(selection, name))?.serial ?? this.selected
  }

  /** The surface on which labels are measured. */
  private get surface(): TimelineSurface {
    return { context: this.measureContext, layout: this.layout, palette: this.palette, view: timelineCamera }
  }

  private updateMarks(): void {
    const { layout, palette } = this
    const { script } = this.run.state.getState().scenario
    const inputs = [script, timelineCamera.microsPerPixel, layout.labelRows.length, layout.fontSize, palette]
    if (shallow(inputs, this.markInputs)) return
    this.marks = layOutInterventionMarks(this.surface, script)
    this.markInputs = inputs
  }

  private show(now: number, time: number): void {
    const simulatedUntil = Math.max(this.run.records.knownTo, now)
    const { canvas, palette, layout, height, marks, hovered, selected } = this

    canvas.show(
      { layout, palette, marks, height, server: getServerFilter(this.run.state.getState()) },
      { simulatedUntil, playhead: getPlayheadX(now), hovered, selected },
      time,
    )
    this.term.update(this.surface, canvas.statuses.termStarts, { now, simulatedUntil })
  }

  private updateTooltip(): void {
    const { pointer, height } = this
    const { tooltip, plot } = this.elements
    // Even a redundant assignment would trigger a style recalculation.
    const hidden = pointer === null
    if (tooltip.hidden !== hidden) tooltip.hidden = hidden
    if (pointer === null) return
    const mark = this.markAt(pointer.x, pointer.y)
    const text = formatTimelineTooltip(
      timelineCamera.timeAt(pointer.x),
      mark,
      this.run.records.message(this.hovered),
    )
    plot.style.cursor = this.hovered >= 0 || mark !== null ? 'pointer' : 'default'
    showTimelineTooltip(tooltip, pointer, text, timelineCamera.width, height)
  }

  private markAt(x: number, y: number): TimelineInterventionMark | null {
    return findInterventionMarkAt(this.marks, this.layout, timelineCamera, x, y)
  }
}

/** The gap between animation frames above which a frame counts as late. Slow displays get a higher limit. */
const LATE_FRAME_MS = 25
/** The timeline lowers its frame rate if three animation frames are late within this period. */
const DETECTION_WINDOW_MS = 2000
const THROTTLE_DURATION_MS = 10_000
const THROTTLED_INTERVAL_MS = 50

/**
 * Limits the timeline to 20 fps when frames are late, so that the ring stays smooth. Without a GPU, a
 * scrolling timeline doubles the cost of a frame.
 */
export class TimelineFrameRateLimiter {
  private last = -Infinity
  private shortest = Infinity
  /** The timestamps (ms) of the last two animation frames that came late. */
  private lateAt: readonly [number, number] = [-Infinity, -Infinity]
  private until = -Infinity

  /** Whether to skip the frame with timestamp `time` (ms). Must be called on every frame during playback. */
  shouldSkip(time: number): boolean {
    const before = this.last
    const gap = time - before
    if (gap === 0) return false
    this.last = time
    this.shortest = Math.min(this.shortest, gap)
    if (gap > Math.max(LATE_FRAME_MS, 1.5 * this.shortest)) {
      if (time - this.lateAt[0] < DETECTION_WINDOW_MS) this.until = time + THROTTLE_DURATION_MS
      this.lateAt = [this.lateAt[1], time]
    }
    // Aligned to the clock, so that side-by-side timelines skip the same frames.
    return (
      time < this.until &&
      Math.floor(time / THROTTLED_INTERVAL_MS) === Math.floor(before / THROTTLED_INTERVAL_MS)
    )
  }
}
