import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { distanceBetween } from '../../scene/geometry.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import { findWallCrossing } from '../layout/wall.ts'
import { stepThrough } from '../testing/ring-runs.ts'
import { splitIntoArcs } from './partition-sides.ts'
import { buildRingScene } from './ring-scene.ts'

test('an arc can wrap around the ring', () => {
  expect(splitIntoArcs([1, 3, 6, 7], [1, 2, 3, 4, 5, 6, 7])).toEqual([[3], [6, 7, 1]])
})

test.for<[number[], string[]]>([
  [[], ['Minority: 1 of 5', 'Majority: 4 of 5']],
  [
    [1, 2],
    ['No majority', 'Majority: 3 running of 5'],
  ],
])('with servers %j crashed, the sides count those that run', ([crashed, texts]) => {
  const acts = [
    { kind: 'Partition', groups: [[serverId(1)]] } as const,
    ...crashed.map((id) => ({ kind: 'Crash', server: serverId(id) }) as const),
  ]
  const script = acts.map((act, i) => ({ at: millis(i + 1), skip: 0, act }))
  const moments = [...stepThrough({ ...DEFAULT_SCENARIO, servers: 5, script }, acts.length)].slice(-1)
  const sides = moments.flatMap((moment) => buildRingScene(moment, { width: 900, height: 700 }).sides)
  expect(sides.map(({ placed }) => placed?.label.rows[0]?.[0])).toMatchObject(texts.map((text) => ({ text })))
})

test.for([
  ['a phone', { width: 390, height: 300 }],
  ['a laptop', { width: 480, height: 400 }],
  ['a projector', { width: 688, height: 540, minFontSize: 20 }],
] as const)('on %s, both sides of a partition get a label', ([, pane]) => {
  for (let servers = 2; servers <= 9; servers++)
    for (let split = 1; split < servers; split++) {
      const act = {
        kind: 'Partition',
        groups: [Array.from({ length: split }, (_, i) => serverId(i + 1))],
      } as const
      const script = [{ at: millis(1), skip: 0, act }]
      const moments = [...stepThrough({ ...DEFAULT_SCENARIO, servers, script }, 1)]
      const sides = moments.flatMap((moment) => buildRingScene(moment, pane).sides)
      expect(
        sides.filter(({ placed }) => placed !== null),
        `${split} of ${servers}`,
      ).toHaveLength(2)
    }
})

test('any partition into two sides has one wall, which crosses exactly the links between them', () => {
  for (const servers of [4, 5, 7, 9])
    for (let members = 1; members < 2 ** (servers - 1); members += servers > 5 ? 7 : 1) {
      const ids = Array.from({ length: servers }, (_, i) => serverId(i + 1))
      const side = ids.filter((id) => (members >> (id - 1)) % 2 === 1)
      // In a ring of nine, no wall fits between one server and the link of its neighbors. Its links get bars.
      if (servers === 9 && [1, 8].includes(side.length)) continue
      const script = [{ at: millis(1), skip: 0, act: { kind: 'Partition', groups: [side] } } as const]
      const [moment] = stepThrough({ ...DEFAULT_SCENARIO, servers, script }, 1)
      const { wall, layout } = buildRingScene(moment ?? expect.unreachable(), { width: 900, height: 700 })
      for (const a of ids)
        for (const b of ids.slice(a)) {
          const link = { start: getNodePosition(layout, a), end: getNodePosition(layout, b) }
          const isCut = side.includes(a) !== side.includes(b)
          expect(findWallCrossing(wall, link) !== null, `${side} of ${servers}: ${a} to ${b}`).toBe(isCut)
        }
    }
})

test('the servers of a scattered side glide together, and back when the network heals', () => {
  const acts = [{ kind: 'Partition', groups: [[serverId(2), serverId(8)]] }, { kind: 'Heal' }] as const
  const script = acts.map((act, i) => ({ at: millis(10 * (i + 1)), skip: 0, act }))
  const layouts = Array.from(
    playMoments({ ...DEFAULT_SCENARIO, servers: 9, script }, { stepMs: 16, until: millis(30) }),
    (moment) => buildRingScene(moment, { width: 900, height: 700 }).layout,
  )
  const rings = [...new Set(layouts.map(({ ring }) => ring.join('')))]
  expect(rings).toEqual(['123456789', '134567928'])
  expect(layouts.at(-1)?.servers).toEqual(layouts[0]?.servers)
  const steps = layouts
    .slice(1)
    .flatMap(({ servers }, i) => servers.map((at, k) => distanceBetween(at, layouts[i]?.servers[k] ?? at)))
  expect(Math.max(...steps)).toBeLessThan(layouts[0]?.radius ?? 0)
})
