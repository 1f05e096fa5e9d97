import { useEffect, useRef } from 'react'
import { getFixedSlowdown } from '#engine/client/run/fixed-speed.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  attachCanvasRenderer,
  type CanvasRendererHandle,
  useCanvasRemountKey,
} from '../../canvas/render-worker-client.ts'
import { reducedMotionQuery } from '../../hooks/browser.ts'
import { useRun } from '../../hooks/run-context.ts'
import { isMessageSelected } from '../selectors/messages.ts'
import { findRecentlyLostMessages } from './canvas/message-glyphs.ts'
import {
  type PackedStageScene,
  packInFlightMessages,
  packLostMessages,
  packServerTimers,
} from './canvas/packed-scene.ts'
import { readStagePalette } from './canvas/palette.ts'
import { type StageRenderCommand, StageRenderer } from './canvas/stage-renderer.ts'
import { roleLabelElementId } from './diagram/ServerGlyph.tsx'
import { formatSvgTransform, type StageLayout } from './layout/stage-layout.ts'

interface Props {
  readonly layout: StageLayout
  /** A prefix that keeps DOM IDs unique when a page has several cluster diagrams. */
  readonly stageId?: string | undefined
}

/**
 * The canvas over the cluster diagram that animates timers and messages. Pointer events pass through to the
 * stage.
 */
export function StageAnimationLayer(props: Props) {
  return <CanvasHost key={useCanvasRemountKey()} {...props} />
}

function CanvasHost({ layout, stageId }: Props) {
  const run = useRun()
  const host = useRef<HTMLDivElement>(null)
  const canvas = useRef<StageCanvas | null>(null)
  // A canvas can be transferred to a worker only once, so each run of this effect creates a new one.
  useEffect(() => {
    if (host.current === null) return
    const created = new StageCanvas(run, host.current)
    canvas.current = created
    return () => created.dispose()
  }, [run])
  useEffect(() => canvas.current?.setLayout(layout), [layout])
  return (
    <div ref={host} className="stage-messages">
      <RoleLabelOverlay layout={layout} stageId={stageId} />
    </div>
  )
}

/** Repeats the servers' role labels above the canvas, so that passing messages do not hide them. */
export function RoleLabelOverlay({ layout, stageId }: Props) {
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {layout.servers.map((position, i) => (
        <use
          key={i}
          href={`#${roleLabelElementId(i + 1, stageId)}`}
          transform={formatSvgTransform(position, layout.scale)}
        />
      ))}
    </svg>
  )
}

/** Wall-clock duration of the animation for a lost message. */
const BURST_MS = 500

/** Owns the stage's canvas on the main thread and sends layout and frame updates to its `StageRenderer`. */
class StageCanvas {
  private readonly run: Run
  private readonly canvas = document.createElement('canvas')
  private readonly renderer: CanvasRendererHandle<StageRenderCommand>
  private readonly reducedMotion = reducedMotionQuery()
  private readonly disposers: (() => void)[]
  private layout: StageLayout | null = null
  /** The inputs of the scene last sent to the renderer, used to skip resending an unchanged scene. */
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
    for (const cleanup of this.disposers) cleanup()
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
    const scene = isSame ? null : packStageDrawingData(this.run, frame, now)
    const buffers =
      scene === null ? [] : [scene.flights, scene.timers, scene.losses].map((array) => array.buffer)
    this.renderer.send({ kind: 'show', now, scene }, buffers)
  }
}

/**
 * Converts a frame's messages and timers to the compact form that the stage's canvas draws.
 * @param now The simulated time, in µs.
 */
export function packStageDrawingData(
  run: Run,
  { servers, inFlightMessages, settings }: Frame,
  now: number,
  slowdown = getFixedSlowdown(run.state.getState()),
): PackedStageScene {
  const { selection } = run.state.getState()
  const burstDuration = (BURST_MS * 1000) / slowdown
  const waiting = servers.flatMap((server) => server.waiting)
  return {
    flights: packInFlightMessages([...inFlightMessages, ...waiting]),
    selected:
      selection === null
        ? -1
        : inFlightMessages.findIndex((flight) => isMessageSelected(selection, flight.name)),
    timers: packServerTimers(servers, settings),
    losses: packLostMessages(findRecentlyLostMessages(burstDuration, run.records.messages, now)),
    burstDuration,
  }
}
