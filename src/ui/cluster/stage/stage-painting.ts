import { unreachable } from '../../../core/base/assert.ts'
import { type AnyCanvas, type CanvasRenderer, type Context2D, getContext2D } from '../../canvas/painting.ts'
import type { StageLayout } from './geometry.ts'
import { PACKED_MESSAGE_STRIDE, type PackedStageScene } from './moment.ts'
import {
  drawInFlightMessages,
  drawMessageLosses,
  drawServerTimers,
  messageGlyphScale,
  type StageDrawContext,
} from './paint.ts'
import type { StagePalette } from './palette.ts'
import { GlyphSpriteCache } from './sprites.ts'

/** An update that the main thread sends to `StageRenderer`. */
export type StageRenderCommand =
  | {
      readonly kind: 'configure'
      readonly layout: StageLayout
      readonly palette: StagePalette
      /** Device pixels per CSS pixel. */
      readonly ratio: number
      readonly reducedMotion: boolean
    }
  /** Sets the simulated time in µs. A `null` scene keeps the previous one. */
  | { readonly kind: 'show'; readonly now: number; readonly scene: PackedStageScene | null }

/** With more messages than this, trails clutter the stage and dominate the frame time. */
const MAX_MESSAGES_WITH_TRAILS = 80

/**
 * Draws the stage's timers, messages and message losses on a canvas. Runs in the render worker or on the main
 * thread.
 */
export class StageRenderer implements CanvasRenderer<StageRenderCommand> {
  static readonly kind = 'stage'
  private readonly surface: AnyCanvas
  private readonly context: Context2D | null
  private stage: StageDrawContext | null = null
  private scene: PackedStageScene | null = null
  private now = 0

  constructor(surface: AnyCanvas) {
    this.surface = surface
    this.context = getContext2D(surface)
  }

  receive(command: StageRenderCommand): void {
    switch (command.kind) {
      case 'configure':
        this.configure(command)
        return
      case 'show':
        this.now = command.now
        this.scene = command.scene ?? this.scene
        return
      default:
        unreachable(command)
    }
  }

  private configure({
    layout,
    palette,
    ratio,
    reducedMotion,
  }: StageRenderCommand & { kind: 'configure' }): void {
    const { surface, context } = this
    if (context === null) return
    surface.width = Math.round(layout.width * ratio)
    surface.height = Math.round(layout.height * ratio)
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    const sprites = new GlyphSpriteCache(palette, messageGlyphScale(layout), ratio)
    this.stage = { context, palette, sprites, layout, ratio, trails: !reducedMotion, reducedMotion }
  }

  paint(): void {
    const { stage: base, scene, now } = this
    if (base === null || scene === null) return
    const stage = {
      ...base,
      trails: base.trails && scene.flights.length <= MAX_MESSAGES_WITH_TRAILS * PACKED_MESSAGE_STRIDE,
    }
    stage.context.clearRect(0, 0, stage.layout.width, stage.layout.height)
    drawServerTimers(stage, scene, now)
    drawInFlightMessages(stage, scene, now)
    drawMessageLosses(stage, scene, now)
  }
}
