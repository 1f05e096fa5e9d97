import { cross, range } from 'd3-array'
import { expect, test } from 'vitest'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { lerpPoint } from '../../common/geometry.ts'
import { findBarFraction, getTrack, pointOnPath } from './message-paths.ts'
import { computeRingLayout, findLinkAtPoint, getNodePosition } from './ring-layout.ts'

const PANES = [
  { width: 614, height: 490, minFontSize: 12 },
  { width: 390, height: 250, minFontSize: 11 },
]

test.for(range(2, 10))(
  'among %i servers, a cut stops messages at a point that is on no other link',
  (count) => {
    const links = cross(range(1, count + 1), range(1, count + 1)).filter(([a, b]) => a < b)
    for (const layout of PANES.map((pane) => computeRingLayout(count, pane)))
      for (const [a, b] of links) {
        const bar = lerpPoint(
          getNodePosition(layout, a),
          getNodePosition(layout, b),
          findBarFraction(layout, a, b),
        )
        for (const [dx, dy] of cross([-1, 1], [-1, 1]))
          expect(findLinkAtPoint(layout, { x: bar.x + dx, y: bar.y + dy }, 8)).toEqual([a, b])
        for (const [from, to] of [
          [a, b],
          [b, a],
        ] as const) {
          const { path, cutAt } = getTrack(layout, { from, to, crowned: [] }, { width: 0, height: 0 })
          expect(pointOnPath(path, cutAt)).toEqual({ x: expect.closeTo(bar.x), y: expect.closeTo(bar.y) })
        }
      }
  },
)

test('a client’s message does not leave a low pane to get around the servers', () => {
  const layout = computeRingLayout(6, {
    width: 390,
    height: 145,
    minFontSize: 11,
    chips: { width: 146, height: 37 },
  })
  const { path } = getTrack(layout, { from: MANUAL_CLIENT_ID, to: 3, crowned: [] }, { width: 0, height: 0 })
  expect(range(0, 1, 0.1).filter((fraction) => pointOnPath(path, fraction).y < 0)).toEqual([])
})
