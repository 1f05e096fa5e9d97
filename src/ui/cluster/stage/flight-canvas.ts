import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { attachCanvasRenderer, type CanvasRendererHandle } from '../../canvas/painter.ts'
import { reducedMotionQuery } from '../../hooks/media-query.ts'
import { isMessageSelected } from '../selectors/is-selected.ts'
import { findRecentlyLostMessages } from './flights.ts'
import type { StageLayout } from './geometry.ts'
import { type PackedStageScene, packInFlightMessages, packLostMessages, packServerTimers } from './moment.ts'
import { readStagePalette } from './palette.ts'
import type { StageRenderCommand } from './stage-painting.ts'
import { StageRenderer } from './stage-painting.ts'

/** Wall-clock duration of the animation for a lost message. */
const BURST_MS = 500

/** Owns the stage's canvas on the main thread and sends layout and frame updates to its `StageRenderer`. */
export class StageCanvas {
  private readonly run: Run
  private readonly canvas = document.createElement('canvas')
  private readonly renderer: CanvasRendererHandle<StageRenderCommand>
  private readonly reducedMotion = reducedMotionQuery()
  private readonly disposers: (() => void)[]
  private layout: StageLayout | null = null
  /** The inputs of the last scene sent, to avoid repacking an unchanged one. */
  private lastInputs: readonly unknown[] = []
  private lastTime = Number.NaN

  constructor(run: Run, host: HTMLElement) {
    this.run = run
    host.prepend(this.canvas)
    this.renderer = attachCanvasRenderer(StageRenderer, this.canvas)
    const theme = new MutationObserver(this.sendLayout)
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    this.reducedMotion.addEventListener('change', this.sendLayout)
    this.disposers = [
      this.run.player.onTick((now, frame) => this.sendFrame(now, frame)),
      () => theme.disconnect(),
      () => this.reducedMotion.removeEventListener('change', this.sendLayout),
      () => this.renderer.close(),
      () => this.canvas.remove(),
    ]
  }

  dispose(): void {
    for (const stop of this.disposers) stop()
  }

  setLayout(layout: StageLayout): void {
    this.layout = layout
    const { style } = this.canvas
    style.width = `${layout.width}px`
    style.height = `${layout.height}px`
    this.sendLayout()
  }

  private readonly sendLayout = (): void => {
    const { layout, reducedMotion } = this
    if (layout === null) return
    const ratio = window.devicePixelRatio || 1
    this.renderer.send({
      kind: 'configure',
      layout,
      palette: readStagePalette(),
      ratio,
      reducedMotion: reducedMotion.matches,
    })
  }

  private sendFrame(now: number, frame: Frame): void {
    const { selection, slowdown } = this.run.state.getState()
    const state = [frame, this.run.records.version, selection, slowdown]
    const isSame = state.every((value, i) => value === this.lastInputs[i])
    if (isSame && now === this.lastTime) return
    this.lastInputs = state
    this.lastTime = now
    const scene = isSame ? null : packStageScene(this.run, frame, now)
    const buffers = scene === null ? [] : [scene.flights, scene.timers, scene.losses].map((it) => it.buffer)
    this.renderer.send({ kind: 'show', now, scene }, buffers)
  }
}

/** Packs a frame's messages, timers and recent message losses for drawing at simulated time `now` (µs). */
export function packStageScene(
  run: Run,
  { servers, flights, settings }: Frame,
  now: number,
  slowdown = run.state.getState().slowdown,
): PackedStageScene {
  const { selection } = run.state.getState()
  const burstDuration = (BURST_MS * 1000) / slowdown
  const waiting = servers.flatMap((server) => server.waiting)
  return {
    flights: packInFlightMessages([...flights, ...waiting]),
    selected:
      selection === null ? -1 : flights.findIndex((flight) => isMessageSelected(selection, flight.name)),
    timers: packServerTimers(servers, settings),
    losses: packLostMessages(findRecentlyLostMessages(burstDuration, run.records.messages, now)),
    burstDuration,
  }
}
