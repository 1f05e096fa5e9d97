import { unreachable } from '#core/base/assert.ts'
import {
  type AnyCanvas,
  type CanvasRenderer,
  type Context2D,
  getContext2D,
} from '../../../canvas/renderer.ts'
import { DISK_WRITE_BAR_HALF_WIDTH, SERVER_DISC_RADIUS, type StagePoint } from '../layout/glyph-metrics.ts'
import { getNodePosition, pointOnMessagePath, type StageLayout } from '../layout/stage-layout.ts'
import { appendEntriesGlyphWidth, drawMessageGlyph, GlyphSpriteCache } from './draw-glyphs.ts'
import {
  interpolateMessageProgress,
  MESSAGE_GLYPH_KINDS,
  type MessageGlyphKind,
  quantizeMessageProgress,
} from './message-glyphs.ts'
import {
  PACKED_LOST_MESSAGE_STRIDE,
  PACKED_MESSAGE_STRIDE,
  PACKED_TIMER_STRIDE,
  type PackedStageScene,
  STAGE_TIMER_KINDS,
} from './packed-scene.ts'
import { messageGlyphColor, type StagePalette, stageTermColor } from './palette.ts'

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
  /** Draws the stage at a simulated time (µs). If `scene` is `null`, the previous scene is reused. */
  | { readonly kind: 'show'; readonly now: number; readonly scene: PackedStageScene | null }

/** The most in-flight messages for which motion trails are drawn. More would be cluttered and slow. */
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

/** The canvas context and display settings that the stage's drawing functions share. */
export interface StageDrawContext {
  readonly context: Context2D
  readonly palette: StagePalette
  /** The cached bitmaps of message glyphs, or `null` to draw the glyphs as vector paths. */
  readonly sprites: GlyphSpriteCache | null
  readonly layout: StageLayout
  /** Device pixels per CSS pixel. */
  readonly ratio: number
  /** Whether to draw a trail behind each message. */
  readonly trails: boolean
  /** Whether messages jump between four positions instead of moving continuously. */
  readonly reducedMotion: boolean
}

const TRAIL_FRACTION = 0.2

/** Returns the scale factor for message glyphs, which shrink less than servers on a small stage. */
const messageGlyphScale = (layout: StageLayout): number => Math.max(0.8, layout.scale)

/** Returns `list[i]` for an index that is known to be in range. */
const at = (list: Float64Array, i: number): number => list[i] ?? 0

/** Each timer arc's [offset from the edge of the server's circle, line width], in CSS pixels at scale 1. */
const TIMER_ARCS = { election: [0, 6], lease: [5.2, 3.6], quorum: [-5.5, 2.6] } as const

/**
 * Draws each server's timers as shrinking arcs, and its disk write as a progress bar, at simulated time `now`
 * (µs).
 */
export function drawServerTimers(stage: StageDrawContext, { timers }: PackedStageScene, now: number): void {
  const { context, palette, layout } = stage
  context.lineCap = 'round'
  for (let i = 0; i < timers.length; i += PACKED_TIMER_STRIDE) {
    const kind = STAGE_TIMER_KINDS[at(timers, i)] ?? 'election'
    const [from, to] = [at(timers, i + 4), at(timers, i + 5)]
    const remaining = Math.max(0, Math.min(1, (to - now) / (to - from)))
    if (remaining === 0) continue
    const center = getNodePosition(layout, at(timers, i + 1))
    if (kind === 'write') {
      drawDiskWrite(stage, center, 1 - remaining)
      continue
    }
    context.globalAlpha = at(timers, i + 2) === 1 ? 0.45 : 1
    const term = stageTermColor(palette, at(timers, i + 3))
    const { glyphs, surface } = palette
    context.strokeStyle = { election: term, lease: glyphs.accept, quorum: surface }[kind]
    const [offset, width] = TIMER_ARCS[kind]
    context.lineWidth = width * layout.scale
    context.beginPath()
    context.arc(
      center.x,
      center.y,
      (SERVER_DISC_RADIUS + offset) * layout.scale,
      -Math.PI / 2,
      -Math.PI / 2 + 2 * Math.PI * remaining,
    )
    context.stroke()
  }
  context.globalAlpha = 1
}

/** Draws a disk write's progress bar below the server's log. `done` ranges from 0 to 1. */
function drawDiskWrite(
  { context, palette, layout }: StageDrawContext,
  { x, y }: StagePoint,
  done: number,
): void {
  const { scale } = layout
  const [left, barY] = [x - DISK_WRITE_BAR_HALF_WIDTH * scale, y + (SERVER_DISC_RADIUS + 27) * scale]
  context.strokeStyle = palette.ink
  context.lineWidth = 2.4 * scale
  for (const [alpha, fraction] of [
    [0.25, 1],
    [1, done],
  ] as const) {
    context.globalAlpha = alpha
    context.beginPath()
    context.moveTo(left, barY)
    context.lineTo(left + 2 * DISK_WRITE_BAR_HALF_WIDTH * scale * fraction, barY)
    context.stroke()
  }
}

/** Draws every in-flight message at its position at simulated time `now` (µs). */
export function drawInFlightMessages(
  stage: StageDrawContext,
  { flights, selected }: PackedStageScene,
  now: number,
): void {
  for (let i = 0; i < flights.length; i += PACKED_MESSAGE_STRIDE) {
    const [from, to] = [at(flights, i), at(flights, i + 1)]
    const kind = MESSAGE_GLYPH_KINDS[at(flights, i + 2)] ?? 'heartbeat'
    const progress = interpolateMessageProgress(
      at(flights, i + 3),
      at(flights, i + 4),
      at(flights, i + 5),
      now,
    )
    const data = at(flights, i + 6)
    const head = pointOnMessagePath(
      stage.layout,
      from,
      to,
      stage.reducedMotion ? quantizeMessageProgress(progress) : progress,
    )
    if (stage.trails)
      drawTrail(
        stage,
        messageGlyphColor(stage.palette, kind, data),
        pointOnMessagePath(stage.layout, from, to, Math.max(0, progress - TRAIL_FRACTION)),
        head,
      )
    if (i === selected * PACKED_MESSAGE_STRIDE)
      drawSelectionRing(stage, head, kind === 'append' ? appendEntriesGlyphWidth(data) / 2 + 7 : 17)
    drawGlyphAt(stage, kind, data, head, kind === 'client' ? heading(stage.layout, from, to) : 0)
  }
}

function drawTrail(
  { context, palette }: StageDrawContext,
  color: string,
  tail: StagePoint,
  head: StagePoint,
): void {
  context.strokeStyle = palette.trails[color] ?? color
  context.lineWidth = 2.5
  context.beginPath()
  context.moveTo(tail.x, tail.y)
  context.lineTo(head.x, head.y)
  context.stroke()
}

function drawSelectionRing(
  { context, palette, layout }: StageDrawContext,
  { x, y }: StagePoint,
  radius: number,
): void {
  context.strokeStyle = palette.accent
  context.lineWidth = 2
  context.beginPath()
  context.arc(x, y, radius * messageGlyphScale(layout), 0, 2 * Math.PI)
  context.stroke()
}

function drawGlyphAt(
  stage: StageDrawContext,
  kind: MessageGlyphKind,
  data: number,
  { x, y }: StagePoint,
  rotation: number,
): void {
  const { context, palette, sprites, ratio, layout } = stage
  if (sprites === null) {
    context.save()
    context.translate(x, y)
    context.rotate(rotation)
    context.scale(messageGlyphScale(layout), messageGlyphScale(layout))
    drawMessageGlyph(context, palette, kind, data)
    context.restore()
    return
  }
  const { image, half } = sprites.get(kind, data)
  // Snap to device pixels to avoid resampling the sprite.
  const [left, top] = [Math.round(x * ratio) - half, Math.round(y * ratio) - half]
  if (rotation === 0) {
    context.setTransform(1, 0, 0, 1, left, top)
    context.drawImage(image, 0, 0)
  } else {
    context.setTransform(1, 0, 0, 1, left + half, top + half)
    context.rotate(rotation)
    context.drawImage(image, -half, -half)
  }
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
}

/** Returns the direction from sender to receiver, in radians. */
function heading(layout: StageLayout, from: number, to: number): number {
  const a = getNodePosition(layout, from)
  const b = getNodePosition(layout, to)
  return Math.atan2(b.y - a.y, b.x - a.x)
}

/** Draws a fading burst wherever a message was lost shortly before simulated time `now` (µs). */
export function drawMessageLosses(
  stage: StageDrawContext,
  { losses, burstDuration }: PackedStageScene,
  now: number,
): void {
  for (let i = 0; i < losses.length; i += PACKED_LOST_MESSAGE_STRIDE) {
    const age = (now - at(losses, i + 3)) / burstDuration
    if (age < 0 || age >= 1) continue
    drawBurst(
      stage,
      pointOnMessagePath(stage.layout, at(losses, i), at(losses, i + 1), at(losses, i + 2) / 1e6),
      age,
    )
  }
}

function drawBurst({ context, palette, layout }: StageDrawContext, { x, y }: StagePoint, age: number): void {
  const scale = messageGlyphScale(layout)
  const inner = (4 + 7 * age) * scale
  const outer = (9 + 10 * age) * scale
  context.globalAlpha = 1 - age * 0.85
  context.strokeStyle = palette.bad
  context.lineWidth = 2.2
  context.lineCap = 'round'
  context.beginPath()
  for (let i = 0; i < 8; i++) {
    const angle = (i * Math.PI) / 4 + 0.2
    context.moveTo(x + inner * Math.cos(angle), y + inner * Math.sin(angle))
    context.lineTo(x + outer * Math.cos(angle), y + outer * Math.sin(angle))
  }
  context.stroke()
  context.globalAlpha = 1
}
