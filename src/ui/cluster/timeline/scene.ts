import { requestRedraw } from '../../../engine/client/run/frame-loop.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { goToEvents, goToTime, pause, play } from '../../../services/actions/navigate.ts'
import { inspect } from '../../../services/selection/selection.ts'
import { isPresenting } from '../../../services/ui-state/page.ts'
import { reducedMotionQuery } from '../../hooks/media-query.ts'
import { isSelected } from '../selectors/is-selected.ts'
import { TermName } from './band-name.ts'
import { camera } from './camera.ts'
import type { Sign } from './condition-index.ts'
import { listen } from './gestures.ts'
import { GivingWay } from './giving-way.ts'
import { type Layout, layoutOf } from './layout.ts'
import type { Mark } from './mark.ts'
import { markAt, marksOf } from './marks.ts'
import { onThemeChange, type Palette, readPalette } from './palette.ts'
import { messageAt } from './pick.ts'
import { Playhead, playheadAt } from './playhead.ts'
import { PlotCanvas } from './plot-canvas.ts'
import { placeTip, signAt, tipText } from './tip.ts'

/** The elements that the scene draws on and moves. */
export interface Parts {
  readonly plot: HTMLElement
  /** Where the canvas is put. */
  readonly canvas: HTMLElement
  /** The name of the term at the left edge. */
  readonly term: HTMLElement
  readonly playhead: HTMLElement
  /** Tells what is under the pointer. */
  readonly tip: HTMLElement
  /** Told how many lanes there are. */
  onServers(servers: number): void
}

/** While the playhead is held this near to an edge, the window moves on. */
const EDGE = 28

/** The timeline: it follows the player's loop and the viewer's hands, and has the canvas painted. */
export class Scene {
  private readonly run: Run
  private readonly parts: Parts
  private readonly canvas: PlotCanvas
  private readonly playhead: Playhead
  private readonly term: TermName
  private readonly givingWay = new GivingWay()
  /** Measures texts. */
  private readonly measuring = present(document.createElement('canvas').getContext('2d'))
  private readonly calm = reducedMotionQuery()
  private readonly stops: (() => void)[]
  private palette: Palette = readPalette()
  private layout: Layout = layoutOf(190, 0)
  private height = 0
  private marks: readonly Mark[] = []
  private pointer: { readonly x: number; readonly y: number } | null = null
  private hovered = -1
  private selected = -1
  private pulledTo: number | null = null
  private wasPlaying = false
  /** What the marks were last made from. */
  private markedFrom: readonly unknown[] = []

  constructor(run: Run, parts: Parts) {
    this.parts = parts
    this.run = run
    this.canvas = new PlotCanvas(run, parts.canvas)
    this.playhead = new Playhead(run, parts.playhead)
    this.term = new TermName(parts.term, this.measuring)
    const observer = new ResizeObserver(() => this.measure())
    observer.observe(parts.plot)
    this.measure()
    const repaint = () => {
      this.palette = readPalette()
      requestRedraw()
    }
    void document.fonts.ready.then(repaint)
    // Moving the window to another screen can change the pixel ratio without a resize.
    const resolution = matchMedia(`(resolution: ${devicePixelRatio}dppx)`)
    resolution.addEventListener('change', repaint)
    this.stops = [
      () => resolution.removeEventListener('change', repaint),
      () => observer.disconnect(),
      onThemeChange(repaint),
      listen(parts.plot, this.wishes()),
      this.run.player.onTick((now, frame, elapsedMs) => this.tick(now, frame, elapsedMs)),
      () => this.canvas.stop(),
    ]
  }

  stop(): void {
    for (const stop of this.stops) stop()
    camera.held = false
  }

  private measure(): void {
    const { clientWidth, clientHeight } = this.parts.plot
    this.height = clientHeight
    camera.resize(clientWidth)
  }

  private wishes() {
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
      hold: () => this.hold(),
      pull: (x: number) => {
        this.pulledTo = x
        this.pointer = null
        requestRedraw()
        goToTime(this.run, camera.timeAt(x))
      },
      letGo: () => {
        this.pulledTo = null
        camera.held = false
        camera.follow(true)
        if (this.wasPlaying) play(this.run)
      },
      pan: (pixels: number) => camera.pan(pixels, this.run.records.knownTo),
      zoom: (factor: number, x: number) => camera.zoom(factor, x),
    }
  }

  private hold(): void {
    this.wasPlaying = this.run.state.getState().playing
    camera.held = true
    pause(this.run)
    this.parts.playhead.focus({ preventScroll: true })
  }

  private click(x: number, y: number): void {
    const act = this.markAt(x, y) ?? this.signAt(x, y)
    const message = act === null ? this.messageNear(x, y) : -1
    if (message >= 0) return this.choose(message)
    camera.follow(true)
    goToTime(this.run, act?.at ?? camera.timeAt(x))
  }

  /** A message that is on its way now is selected; any other takes to the moment it was sent. */
  private choose(message: number): void {
    const { frame } = this.run.state.getState()
    const waiting = frame?.servers.flatMap((server) => server.waiting) ?? []
    const flight = [...(frame?.flights ?? []), ...waiting].find(({ serial }) => serial === message)
    if (flight === undefined) return goToEvents(this.run, (this.run.records.message(message)?.event ?? 0) + 1)
    this.selected = message
    inspect(this.run, { kind: 'message', message: flight.name })
  }

  private messageNear(x: number, y: number): number {
    if (y > this.layout.bandTop) return -1
    return messageAt(this.canvas.messages, this.layout, camera.timeAt(x), y, camera.perPixel)
  }

  private tick(now: number, frame: Frame, elapsed: number): void {
    const time = performance.now()
    this.moveCamera(now, elapsed)
    const mayGiveWay = this.run.state.getState().playing && this.pointer === null
    if (mayGiveWay && this.givingWay.skips(Number(document.timeline.currentTime))) return
    this.canvas.update()
    const servers = Math.max(frame.servers.length, this.canvas.conditions.servers)
    if (servers !== this.layout.servers) this.parts.onServers(servers)
    this.layout = layoutOf(this.height, servers, isPresenting())
    this.findMarks()
    this.point(frame)
    this.show(now, time)
    this.playhead.follow(now, time, this.pointer !== null)
    this.placeTip()
  }

  private moveCamera(now: number, elapsed: number): void {
    const x = this.pulledTo
    if (x !== null && (x < EDGE || x > camera.width - EDGE)) {
      const beyond = x < EDGE ? x - EDGE : x - camera.width + EDGE
      camera.pan(
        Math.max(-EDGE, Math.min(EDGE, beyond)) * (elapsed / 40),
        this.run.records.knownTo + camera.span,
      )
      goToTime(this.run, camera.timeAt(Math.max(0, Math.min(camera.width, x))))
    }
    const { start } = camera
    camera.advance(now, elapsed, this.run.state.getState().playing, this.calm.matches)
    // Overlays drawn earlier in this frame used the previous position.
    if (camera.start !== start) requestRedraw()
  }

  /** Finds what stands out now: what is under the pointer, and what is selected. */
  private point({ flights }: Frame): void {
    const { selection } = this.run.state.getState()
    const { pointer } = this
    const isFree = pointer !== null && this.signAt(pointer.x, pointer.y) === null
    this.hovered = isFree ? this.messageNear(pointer.x, pointer.y) : -1
    // A message is known by its flight; after its end it is still marked here.
    if (selection?.kind !== 'message') this.selected = -1
    else this.selected = flights.find(({ name }) => isSelected(selection, name))?.serial ?? this.selected
  }

  private findMarks(): void {
    const { layout, palette, measuring } = this
    const { script } = this.run.state.getState().scenario
    const from = [script, camera.perPixel, layout.labelRows.length, layout.text, palette]
    if (from.every((value, i) => value === this.markedFrom[i])) return
    this.marks = marksOf(measuring, script, camera.perPixel, layout, palette)
    this.markedFrom = from
  }

  private show(now: number, time: number): void {
    const known = Math.max(this.run.records.knownTo, now)
    const { canvas, palette, layout, height, marks, hovered, selected } = this
    const { start, perPixel, width } = camera
    canvas.show({ layout, palette, marks, height, known, playhead: playheadAt(now), hovered, selected }, time)
    this.term.write(canvas.conditions.reigns, layout, palette, { start, perPixel, width }, { now, known })
  }

  private placeTip(): void {
    const { pointer, height } = this
    const { tip, plot } = this.parts
    // To set it to what it is would cost a new style in each frame.
    const hidden = pointer === null
    if (tip.hidden !== hidden) tip.hidden = hidden
    if (pointer === null) return
    const mark = this.markAt(pointer.x, pointer.y)
    const sign = this.signAt(pointer.x, pointer.y)
    const text = tipText(camera.timeAt(pointer.x), mark, sign, this.run.records.message(this.hovered))
    plot.style.cursor = this.hovered >= 0 || mark !== null || sign !== null ? 'pointer' : 'default'
    placeTip(tip, pointer, text, camera.width, height)
  }

  private markAt(x: number, y: number): Mark | null {
    return markAt(this.marks, this.layout, camera, x, y)
  }

  private signAt(x: number, y: number): Sign | null {
    return signAt(this.canvas.signs, this.layout, camera, x, y)
  }
}

function present<T>(context: T | null): T {
  if (context === null) throw new Error('there is nothing to draw with')
  return context
}
