import { serverId } from '../../../core/base/ids.ts'
import type { HighlightTarget } from '../../../core/scenario/tour-step.ts'
import type { StageLayout } from './geometry.ts'

export function HighlightedLinks({
  layout,
  targets,
}: {
  layout: StageLayout
  targets: readonly HighlightTarget[]
}) {
  return targets.map((target) => {
    if (target.kind !== 'link') return null
    const [a, b] = [layout.servers[target.from - 1], layout.servers[target.to - 1]]
    if (a === undefined || b === undefined) return null
    const trim = (layout.radius + 4) / (Math.hypot(b.x - a.x, b.y - a.y) || 1)
    const [x, y] = [(b.x - a.x) * trim, (b.y - a.y) * trim]
    const key = `${target.from}-${target.to}`
    return <line key={key} className="link-highlight" x1={a.x + x} y1={a.y + y} x2={b.x - x} y2={b.y - y} />
  })
}

const LINK_HIT_RADIUS_PX = 10

/**
 * Returns the link nearest to a point on the stage (CSS pixels), or `null` if none is within the hit radius.
 */
export function findLinkAtPoint(
  { servers }: StageLayout,
  x: number,
  y: number,
): (HighlightTarget & { kind: 'link' }) | null {
  let minDistance = LINK_HIT_RADIUS_PX
  let found: (HighlightTarget & { kind: 'link' }) | null = null
  for (const [i, a] of servers.entries()) {
    for (const [j, b] of servers.entries()) {
      if (j <= i) continue
      const length = Math.hypot(b.x - a.x, b.y - a.y)
      const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / (length * length)
      const distance = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / length
      if (along < 0 || along > 1 || distance >= minDistance) continue
      minDistance = distance
      found = { kind: 'link', from: serverId(i + 1), to: serverId(j + 1) }
    }
  }
  return found
}
