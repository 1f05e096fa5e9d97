import { describe, expect, test } from 'vitest'
import { getCutLinkMarkPosition, sampleCutLinkMarkPoints } from './cut-marks.ts'
import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
} from './glyph-metrics.ts'
import { computeStageLayout, defaultStageInsets, pointOnMessagePath } from './stage-layout.ts'

const lesson = { top: 22, bottom: 22, hintHeight: 0 }
const screens = [
  ['a lesson on a phone', 390, 262, lesson],
  ['a lesson on a laptop', 782, 668, lesson],
  ['a phone', 390, 484, defaultStageInsets()],
  ['a laptop', 782, 449, defaultStageInsets()],
  ['a large window', 1100, 760, defaultStageInsets()],
] as const

describe.for(screens)('on %s', ([, width, height, insets]) => {
  test.for([2, 3, 4, 5])('cut marks overlap no label with %i servers', (count) => {
    const layout = computeStageLayout(count, width, height, insets)
    const { servers, scale } = layout
    const size = roleLabelFontSize(scale, MIN_FONT_SIZE_PX)
    const halfLabel = 2.05 * size * scale // half the width of “Follower”
    for (const [i, a] of servers.entries())
      for (const [k, b] of servers.entries()) {
        if (k <= i) continue
        const mark = sampleCutLinkMarkPoints(a, b, getCutLinkMarkPosition(layout, i + 1, k + 1), scale)
        const crossed = servers.filter(({ x, y }) =>
          mark.some(
            (point) =>
              Math.abs(point.x - x) < halfLabel &&
              point.y > y + SERVER_DISC_RADIUS * scale &&
              point.y < y + roleLabelBaseline(size) * scale,
          ),
        )
        expect(crossed, `S${i + 1} to S${k + 1}`).toEqual([])
      }
  })

  test('a message reaches the cut mark at half progress in both directions and never moves backward', () => {
    const layout = computeStageLayout(5, width, height, insets)
    for (const [from, to] of [
      [2, 5],
      [5, 2],
      [1, 3],
    ] as const) {
      const [a, b] = [layout.servers[from - 1], layout.servers[to - 1]]
      if (a === undefined || b === undefined) throw new Error('no such server')
      const [dx, dy] = [b.x - a.x, b.y - a.y]
      const fractionAt = (along: number) => {
        const { x, y } = pointOnMessagePath(layout, from, to, along)
        return ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy)
      }
      expect(fractionAt(0.5)).toBeCloseTo(getCutLinkMarkPosition(layout, from, to))
      const fractions = Array.from({ length: 21 }, (_, i) => fractionAt(i / 20))
      expect(fractions).toEqual(fractions.toSorted((left, right) => left - right))
    }
  })
})
