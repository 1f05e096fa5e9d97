import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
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
    ['Minority', 'Majority: 3 running of 5'],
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

test('a scattered partition has two sides and no bars, but any other cut link has one', () => {
  const acts = [
    { kind: 'Partition', groups: [[serverId(2), serverId(8)]] },
    { kind: 'Cut', from: serverId(2), to: serverId(8) },
  ] as const
  const script = acts.map((act, i) => ({ at: millis(i + 1), skip: 0, act }))
  const [split, cut] = [...stepThrough({ ...DEFAULT_SCENARIO, servers: 9, script }, 2)].map((moment) =>
    buildRingScene(moment, { width: 900, height: 700 }),
  )
  expect(split?.sides.map(({ arcs }) => arcs.flat().toSorted())).toEqual([
    [1, 3, 4, 5, 6, 7, 9],
    [2, 8],
  ])
  expect(split?.cuts).toHaveLength(2 * 7)
  expect(split?.cuts.filter(({ hasBar }) => hasBar)).toEqual([])
  expect(cut?.cuts.filter(({ hasBar }) => hasBar)).toEqual([{ from: 2, to: 8, isOneWay: true, hasBar: true }])
})
