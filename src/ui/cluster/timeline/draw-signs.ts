import { type Context2D, createExportablePath } from '../../canvas/painting.ts'
import type { LaneIcon, LaneIconKind } from './condition-index.ts'
import { serverLaneY, type TimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'
import { type TimelineViewport, timeToViewportX } from './view.ts'

type ShapedIconKind = Exclude<LaneIconKind, 'written'>

const RING = 'M4.2 0A4.2 4.2 0 1 1 4.2-.01z'
const CROWN = 'M-5 4-6-4-2.5-.5 0-5.5 2.5-.5 6-4 5 4z'
const CROSS = 'M-2-2 2 2M2-2-2 2'

/** SVG path data for each icon. */
const SHAPES: Readonly<Record<ShapedIconKind, readonly [outline: string, inside: string]>> = {
  snapshot: ['M-4.2-4.2h8.4v8.4h-8.4z', 'M-2-1.2h4M-2 1.6h4'],
  configuration: [RING, 'M1 0A1 1 0 1 1 1-.01z'],
  rolledBack: [RING, CROSS],
  caughtUp: [RING, 'M0 2.4V-2M-2 .2 0-2 2 .2'],
  transfer: [CROWN, ''],
  transferAbandoned: [CROWN, 'M-2.2-.4 2.2 3.2M2.2-.4-2.2 3.2'],
  steppedDown: [CROWN, 'M-6.5 5.5 6.5-5.5'],
  storageLost: ['M-4.8-4.8h9.6v9.6h-9.6z', CROSS],
  stale: ['M0-6 6 4.6H-6z', 'M0-2.4V.9M0 2.1v1'],
}

const [ICON_RADIUS_PX, MIN_TICK_GAP_PX] = [8, 3]

/** Draws event icons on the server lanes. Disk writes are frequent, so they get small ticks instead. */
export function drawLaneIcons(
  context: Context2D,
  icons: readonly LaneIcon[],
  layout: TimelineLayout,
  palette: TimelinePalette,
  view: TimelineViewport,
): void {
  context.lineJoin = 'round'
  const lastTick: number[] = []
  for (const isTick of [true, false]) {
    for (const { at, server, kind } of icons) {
      const x = timeToViewportX(view, at)
      const shows = server <= layout.servers && x >= -ICON_RADIUS_PX && x <= view.width + ICON_RADIUS_PX
      if (!shows || (kind === 'written') !== isTick) continue
      context.save()
      context.translate(x, serverLaneY(layout, server))
      if (kind !== 'written') drawIcon(context, kind, palette)
      else if (x - (lastTick[server] ?? -Infinity) >= MIN_TICK_GAP_PX) {
        lastTick[server] = x
        context.fillStyle = palette['ink-2']
        context.fillRect(-0.8, 4.5, 1.6, 4)
      }
      context.restore()
    }
  }
}

function drawIcon(context: Context2D, kind: ShapedIconKind, palette: TimelinePalette): void {
  const [outline, inside] = SHAPES[kind]
  const edge = createExportablePath(outline)
  context.lineWidth = 1.3
  context.fillStyle = palette.surface
  context.strokeStyle = kind === 'stale' || kind === 'storageLost' ? palette.bad : palette['ink-2']
  context.fill(edge)
  context.stroke(edge)
  context.stroke(createExportablePath(inside))
}
