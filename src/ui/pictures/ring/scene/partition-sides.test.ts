// @module-tag long/verdicts

import { cross, pairs, range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  put,
  restore,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { playMoments, playTo } from '#engine/client/schedule/testing/play-moments.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  distanceBetween,
  distanceToBox,
  inflate,
  lerpPoint,
  type Point,
} from '../../common/geometry.ts'
import { getChipsBox } from '../layout/chips.ts'
import { isInsidePolygon } from '../layout/polygon.ts'
import { findLinkAtPoint, getNodePosition } from '../layout/ring-layout.ts'
import { getLibraryScenario, stepThrough } from '../testing/ring-runs.ts'
import { buildRingScene, type RingOptions } from './ring-scene.ts'
import { areServersMoving, type RingScene } from './shapes.ts'

const CHIPS = { width: 62, height: 24 }
const PANES = {
  laptop: { width: 614, height: 490, chips: CHIPS },
  desktop: { width: 864, height: 900, chips: CHIPS },
  'beside a dialog': { width: 400, height: 490, chips: CHIPS },
  phone: { width: 390, height: 250, chips: CHIPS },
  'phone during a repair': { width: 390, height: 150, chips: CHIPS },
  'lesson on a phone': { width: 360, height: 130 },
  '400 % zoom': { width: 320, height: 200 },
  'what-if': { width: 683, height: 170 },
  'half a slide': { width: 560, height: 480, minFontSize: 20 },
  slide: { width: 1216, height: 480, minFontSize: 20 },
} satisfies Record<string, RingOptions>

const split = (...groups: number[][]): Act => ({ kind: 'Partition', groups })
const createRun = (servers: number, ...steps: Step[]): Scenario => ({
  ...DEFAULT_SCENARIO,
  ...shortRun({ servers }, ...steps),
})
const getMomentAfter = (servers: number, ...acts: Act[]) =>
  [...stepThrough(createRun(servers, [1, ...acts]), acts.length)].at(-1) ?? expect.unreachable()
const listSideTexts = ({ sides }: RingScene) =>
  sides
    .flatMap(({ placed }) => placed?.label.rows.flat() ?? [])
    .map((part) => 'text' in part && part.text)
    .sort()

const listCorners = ({ x, y, width, height }: Box): Point[] =>
  cross([x, x + width], [y, y + height], (x, y) => ({ x, y }))

/** Whether the straight line between two points meets a wall. */
function isWallBetween({ layout }: RingScene, p: Point, q: Point): boolean {
  const turn = (a: Point, b: Point, c: Point) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
  return layout.walls.some(
    ({ a, b }) => turn(a, b, p) * turn(a, b, q) < 0 && turn(p, q, a) * turn(p, q, b) <= 0,
  )
}

/** Lists what a scene draws wrongly, given the groups of the script's partition. */
function* findDefects(scene: RingScene, groups: number[][], { chips }: RingOptions): Generator<string> {
  const { layout } = scene
  const at = (id: number) => getNodePosition(layout, id)
  if (layout.sides.length !== groups.length) yield 'wrong number of sides'
  if (groups.length === 2 && layout.walls.length !== 1) yield 'not one wall'
  for (const [a, b] of cross(layout.sides, layout.sides))
    if (a !== b && boxesOverlap(inflate(a.box, layout.fontSize), b.box)) yield 'sides touch'
  for (const [a, b] of cross(groups.flat(), groups.flat())) {
    const areTogether = groups.some((group) => group.includes(a) && group.includes(b))
    if (isWallBetween(scene, at(a), at(b)) === areTogether) yield `wrong wall between S${a} and S${b}`
    if (a < b && distanceBetween(at(a), at(b)) < 2.2 * layout.radius) yield `S${a} touches S${b}`
  }
  for (const id of groups.flat()) {
    const side = layout.sides.findIndex(
      ({ box }) => distanceToBox(at(id), inflate(box, -layout.radius)) === 0,
    )
    const sideLabel = scene.sides[side]?.placed
    const labels = [
      sideLabel,
      scene.servers[id - 1]?.status,
      ...scene.decisions.filter(({ server }) => server === id),
    ]
    const corners = labels.flatMap((label) => (label ? listCorners(label.box) : []))
    if (!sideLabel) yield `S${id} is on no labeled side`
    else if (!scene.sides[side]?.accessibleName.includes(`S${id}`)) yield `S${id} has another side's label`
    if (corners.some((corner) => isWallBetween(scene, at(id), corner)))
      yield `a label of S${id} is beyond a wall`
    const covers = [
      ...layout.clients.map((client) => boxAround(client, client)),
      ...(chips ? [getChipsBox(layout, chips)] : []),
    ]
    if (covers.some((box) => distanceToBox(at(id), box) < layout.radius)) yield `S${id} is covered`
  }
}

function checkInEveryPane(groups: number[][]): string[] {
  const moment = getMomentAfter(groups.flat().length, split(...groups), timeOut(1))
  return Object.entries(PANES).flatMap(([name, pane]) => {
    const scene = buildRingScene(moment, pane)
    const defects = [...findDefects(scene, groups, pane)]
    if (groups.length === 2 && scene.layout.radius < 1.1 * scene.layout.minFontSize)
      defects.push('names do not fit')
    return defects.map((defect) => `${groups.join(' | ')}, ${name}: ${defect}`)
  })
}

test.for(byTestSize({ quick: [3], full: range(2, 10) }))(
  'any two sides of %i servers stand apart, each with its label',
  { tags: 'sized' },
  (count) => {
    const ids = range(1, count + 1)
    const isOnFirstSide = (bits: number, id: number) => (bits >> (id - 1)) % 2 === 1
    const stride = count > 6 ? byTestSize({ quick: 7, full: 7, long: 1 }) : 1
    const splits = range(1, 2 ** (count - 1), stride).map((bits) => [
      ids.filter((id) => isOnFirstSide(bits, id)),
      ids.filter((id) => !isOnFirstSide(bits, id)),
    ])
    expect(splits.flatMap(checkInEveryPane)).toEqual([])
  },
)

test.for([
  '1 2 3',
  '13 25 4',
  '1 2 345',
  '147 258 369',
  '1 2 3456789',
  '1 2 3 4 5',
  '12 34 56 7',
  '1 2 3 4 5 6 7 8 9',
])('the sides %s stand apart, each with its label', { tags: 'slow' }, (sides) => {
  expect(checkInEveryPane(sides.split(' ').map((side) => Array.from(side, Number)))).toEqual([])
})

test.for<[string, Act[], string[]]>([
  ['count their servers', [], ['Majority: 4 of 5', 'Minority: 1 of 5']],
  ['count only servers that run', [crash(1), crash(2)], ['Majority: 3 running of 5', 'No majority']],
  ['claim no majority if it has a cut inside', [cut(2, 3)], ['4 servers', 'Minority: 1 of 5']],
])('the labels of the sides %s', ([, acts, texts]) => {
  expect(listSideTexts(buildRingScene(getMomentAfter(5, split([1]), ...acts), PANES.desktop))).toEqual(texts)
})

test.for([
  { cutOff: [4, 5], labeled: [1, 2, 3, 4, 5] },
  { cutOff: [5], labeled: [3, 4] },
])('followers have labels unless a side is crowded: $cutOff cut off', ({ cutOff, labeled }) => {
  const moment = playTo(60, createRun(5, [1, timeOut(4)], [50, crash(3), split(cutOff)]))
  const { servers } = buildRingScene(moment, PANES.laptop)
  expect(servers.flatMap(({ disc, status }) => (status ? disc.id : []))).toEqual(labeled)
})

test.for(byTestSize({ quick: [5, 9], full: range(3, 10) }))(
  'with %i servers, whole or split, each status is clearly nearest to its own server',
  { tags: 'sized' },
  (count) => {
    const ids = range(1, count + 1)
    // Every set of servers that is cut off, as bits, or a sample of them.
    const stride = count > 6 ? byTestSize({ quick: 37, full: 7, long: 1 }) : byTestSize({ quick: 3, full: 1 })
    for (const bits of range(0, 2 ** (count - 1), stride)) {
      const side = ids.filter((id) => (bits >> (id - 1)) % 2 === 1)
      const candidate = 1 + (bits % count)
      const faults = [...(bits > 0 ? [split(side)] : []), crash(1 + (candidate % count))]
      // The votes have been cast, and are on their way.
      const moment = playTo(15, createRun(count, [1, ...faults, timeOut(candidate)]))
      for (const pane of [PANES.laptop, PANES.phone, PANES['half a slide']]) {
        const { servers, layout } = buildRingScene(moment, pane)
        const name = `${side} cut off, ${pane.width} px wide`
        expect(servers[candidate - 1]?.status, name).not.toBeNull()
        for (const [i, { status }] of servers.entries()) {
          if (status === null) continue
          const distances = layout.servers.map((at) => distanceToBox(at, status.box))
          const lead = Math.min(...distances.toSpliced(i, 1)) - (distances[i] as number)
          expect(lead, `S${i + 1}, ${name}`).toBeGreaterThan(0.99 * layout.fontSize)
        }
      }
    }
  },
)

test('in a low pane, a client keeps its status in its box, on neither side', () => {
  const { clients, layout } = buildRingScene(getMomentAfter(5, split([1]), put()), PANES['lesson on a phone'])
  const { box, label } = clients[0] ?? expect.unreachable()
  expect(label.rows).toMatchObject([[{ text: 'C1' }, { text: ' ' }, { text: 'waits for x←1' }]])
  expect(layout.sides.filter((side) => boxesOverlap(side.box, box))).toEqual([])
})

test('a single cut link moves no server', () => {
  const [whole, withCut] = [getMomentAfter(3, timeOut(1)), getMomentAfter(3, cut(1, 2), cut(2, 1))]
  expect(buildRingScene(withCut, PANES.phone).layout).toEqual(buildRingScene(whole, PANES.phone).layout)
})

test('a link through the wall can be picked at the wall, but not within a side', () => {
  const { layout } = buildRingScene(getMomentAfter(2, split([1])), PANES.laptop)
  const along = (fraction: number) =>
    lerpPoint(getNodePosition(layout, 1), getNodePosition(layout, 2), fraction)
  expect([0.5, 0.3].map((fraction) => findLinkAtPoint(layout, along(fraction), 8))).toEqual([[1, 2], null])
})

describe.for<[string, Step[]]>([
  [
    'a partition',
    [
      [53, split([2])],
      [54, { kind: 'Heal' }],
    ],
  ],
  [
    'a partition that changes',
    [
      [53, split([1])],
      [54, split([3])],
      [57, { kind: 'Heal' }],
    ],
  ],
  [
    'an isolation',
    [
      [57, { kind: 'Isolate', server: 1 }],
      [58, { kind: 'Heal' }],
    ],
  ],
  [
    'single cuts',
    [
      [53, cut(1, 2), cut(2, 1), cut(1, 3), cut(3, 1)],
      [54, restore(1, 2)],
    ],
  ],
])('during %s', { tags: 'slow' }, ([, steps]) => {
  const play = (options: RingOptions) =>
    Array.from(
      playMoments(createRun(3, ELECT_S1, [40, put()], ...steps), {
        stepMs: 16,
        until: millis(59),
        unit: 'event',
      }),
      (moment) => buildRingScene(moment, options),
    )

  test('the servers glide apart and back, and the messages with them', () => {
    const scenes = play(PANES.laptop)
    const [{ layout } = expect.unreachable()] = scenes
    const moves = pairs(scenes).flatMap(([a, b]) => [
      ...a.layout.servers.map((at, i) => distanceBetween(at, getNodePosition(b.layout, i + 1))),
      ...cross(a.messages, b.messages)
        .filter(([before, after]) => before.flight.serial === after.flight.serial && areServersMoving(b))
        .map(([before, after]) => distanceBetween(centerOf(before.box), centerOf(after.box))),
    ])
    expect(scenes.some((scene) => scene.layout.sides.length === 2 && scene.messages.length > 0)).toBe(true)
    expect(Math.max(...moves)).toBeLessThan(layout.radius)
    expect(scenes.at(-1)?.layout).toEqual(layout)
  })

  test.for([false, true])(
    'a message is beyond the wall only if it will arrive (reduced motion: %s)',
    (reducedMotion) => {
      const scenes = play({ ...PANES.phone, reducedMotion }).filter(
        (scene) => !areServersMoving(scene) && scene.layout.walls.length > 0,
      )
      const verdicts = scenes.flatMap((scene) =>
        scene.messages.map(
          ({ flight: { id, lossReason }, box }) =>
            isWallBetween(scene, centerOf(box), getNodePosition(scene.layout, id.to)) ===
            (lossReason === 'Cut'),
        ),
      )
      expect(new Set(verdicts)).toEqual(new Set([true]))
    },
  )
})

test.for(['1', '12', '14', '123'])(
  'with sites and %s apart, each server lies in its site and on its side',
  { tags: 'slow' },
  (ids) => {
    const library = getLibraryScenario('two-data-centers')
    const side = Array.from(ids, Number)
    const groups = [side, range(1, library.servers + 1).filter((id) => !side.includes(id))]
    const script = [...library.script.filter(({ at }) => at === 0), ...createRun(5, [1, split(side)]).script]
    const moment = [...stepThrough({ ...library, script }, script.length)].at(-1) ?? expect.unreachable()
    expect(moment.frame.topology.sites).toHaveLength(2)
    for (const pane of [PANES.laptop, PANES.phone, PANES.slide]) {
      const scene = buildRingScene(moment, pane)
      expect([...findDefects(scene, groups, pane)]).toEqual([])
      for (const { name, servers } of moment.frame.topology.sites)
        for (const id of servers)
          expect(
            scene.layout.sites.filter(({ outline }) =>
              isInsidePolygon(getNodePosition(scene.layout, id), outline),
            ),
          ).toMatchObject([{ name }])
    }
  },
)

test('a new leader’s votes leave the picture when the network splits', () => {
  const countTallies = (...steps: Step[]) => {
    const moments = [...stepThrough(createRun(5, [1, timeOut(1)], ...steps), 30)]
    const moment = moments.find(({ frame }) => frame.lastEventAt >= millis(35)) ?? expect.unreachable()
    const { servers } = buildRingScene(moment, PANES.laptop)
    expect(moment.frame.servers[0]?.role).toBe('leader')
    return servers[0]?.status?.label.rows.flat().filter(({ kind }) => kind === 'tally').length
  }
  expect(countTallies([35, cut(4, 5)])).toBe(1)
  expect(countTallies([35, split([1, 2], [3, 4, 5])])).toBe(0)
})
