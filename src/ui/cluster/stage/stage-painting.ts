import { unreachable } from '../../../core/base/assert.ts'
import { type Painting, type Pen, penOf, type Surface } from '../../canvas/painting.ts'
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

export type StageRenderCommand =
  | {
      readonly kind: 'arrange'
      readonly layout: StageLayout
      readonly palette: StagePalette
      /** Device pixels to a CSS pixel. */
      readonly ratio: number
      /** Motion is unwelcome. */
      readonly calm: boolean
    }
  /** The time in µs; with a moment, if it is another one than before. */
  | { readonly kind: 'show'; readonly now: number; readonly moment: PackedStageScene | null }

/** With more messages than this on their way, they draw no trails. */
const MAX_MESSAGES_WITH_TRAILS = 80

/** Everything that moves on the stage: timers, messages, bursts. */
export class StageRenderer implements Painting<StageRenderCommand> {
  static readonly kind = 'stage'
  private readonly surface: Surface
  private readonly context: Pen | null
  private stage: StageDrawContext | null = null
  private scene: PackedStageScene | null = null
  private now = 0

  constructor(surface: Surface) {
    this.surface = surface
    this.context = penOf(surface)
  }

  take(command: StageRenderCommand): void {
    switch (command.kind) {
      case 'arrange':
        this.arrange(command)
        return
      case 'show':
        this.now = command.now
        this.scene = command.moment ?? this.scene
        return
      default:
        unreachable(command)
    }
  }

  private arrange({ layout, palette, ratio, calm }: StageRenderCommand & { kind: 'arrange' }): void {
    const { surface, context } = this
    if (context === null) return
    surface.width = Math.round(layout.width * ratio)
    surface.height = Math.round(layout.height * ratio)
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    const sprites = new GlyphSpriteCache(palette, messageGlyphScale(layout), ratio)
    this.stage = { context, palette, sprites, layout, ratio, trails: !calm, reducedMotion: calm }
  }

  paint(): void {
    const { stage: bare, scene, now } = this
    if (bare === null || scene === null) return
    const easel = {
      ...bare,
      trails: bare.trails && scene.flights.length <= MAX_MESSAGES_WITH_TRAILS * PACKED_MESSAGE_STRIDE,
    }
    easel.context.clearRect(0, 0, easel.layout.width, easel.layout.height)
    drawServerTimers(easel, scene, now)
    drawInFlightMessages(easel, scene, now)
    drawMessageLosses(easel, scene, now)
  }
}
