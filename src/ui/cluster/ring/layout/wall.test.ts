import { expect, test } from 'vitest'
import { distanceBetween, lerpPoint } from '../../scene/geometry.ts'
import { pointOnPath } from './message-paths.ts'
import { computeRingLayout, getNodePosition } from './ring-layout.ts'
import { findWallCrossing, layOutWall } from './wall.ts'

const PANES = [
  { width: 614, height: 493, minFontSize: 11 },
  { width: 306, height: 270, minFontSize: 11 },
  { width: 688, height: 478, minFontSize: 20 },
]

/** Lists the ways to split a ring of servers into two arcs. */
function listSplits(count: number): [number[], number[]][] {
  const ids = Array.from({ length: count }, (_, i) => i + 1)
  return ids.flatMap((first) => {
    const ring = [...ids.slice(first), ...ids.slice(0, first)]
    return ids.slice(0, -1).map((size): [number[], number[]] => [ring.slice(0, size), ring.slice(size)])
  })
}

test.for([3, 4, 5, 7, 9])(
  'a wall through %i servers crosses exactly the links between its sides',
  (count) => {
    const wrong: string[] = []
    let walls = 0
    for (const layout of PANES.map((pane) => computeRingLayout(count, pane)))
      for (const [a, b] of listSplits(count)) {
        const wall = layOutWall(layout, a, b)
        if (wall === null) continue
        walls++
        for (const [i, start] of layout.servers.entries())
          for (const [j, end] of layout.servers.entries())
            if (
              (findWallCrossing(wall, { start, end }) !== null) !==
              (a.includes(i + 1) !== a.includes(j + 1))
            )
              wrong.push(`${a} apart, link ${i + 1}-${j + 1}`)
      }
    expect(wrong).toEqual([])
    expect(walls).toBeGreaterThan(count)
  },
)

test.for([3, 5])('a wall through %i servers leaves room for messages within the larger side', (count) => {
  const layout = computeRingLayout(count, PANES[0] ?? expect.unreachable())
  for (const [small, large] of listSplits(count).filter(([a, b]) => a.length < b.length)) {
    const wall = layOutWall(layout, small, large) ?? expect.unreachable()
    const [from, to] = [getNodePosition(layout, large[0] ?? 0), getNodePosition(layout, large.at(-1) ?? 0)]
    const steps = Array.from({ length: 41 }, (_, i) => i / 40)
    const gaps = steps.flatMap((i) =>
      steps.map((j) => distanceBetween(pointOnPath(wall, i), lerpPoint(from, to, j))),
    )
    expect(Math.min(...gaps), `${small} apart`).toBeGreaterThan(layout.radius)
  }
})

test('a crossing lies on the wall', () => {
  const wall = { start: { x: 0, y: 0 }, control: { x: 50, y: 60 }, end: { x: 100, y: 0 } }
  expect(findWallCrossing(wall, { start: { x: 50, y: -10 }, end: { x: 50, y: 90 } })).toBeCloseTo(0.4)
})
