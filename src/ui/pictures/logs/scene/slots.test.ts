import { pairs } from 'd3-array'
import { expect, test } from 'vitest'
import { logIndex, serverId } from '#core/base/ids.ts'
import { crash, cut, ELECT_S1, put, type Step, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { boxesOverlap, centerOf } from '../../common/geometry.ts'
import { getStepSubject } from '../../common/subject.ts'
import { columnX } from './columns.ts'
import { buildLogsScene, type LogsScene } from './logs-scene.ts'
import type { LogsSceneOptions } from './options.ts'

const PANE = { width: 750, height: 440, plannedLength: 3, reducedMotion: true }
/** S1 appends x←1 at 60 ms, and the others store it at 70 ms. */
const draw = (ms: number, steps: Step[] = [], options: Partial<LogsSceneOptions> = {}) =>
  buildLogsScene(playTo(ms, shortRun({}, ELECT_S1, [50, put()], ...steps)), { ...PANE, ...options })
const listBoxes = ({ slots }: LogsScene) => slots.flatMap((slot) => ('box' in slot ? slot.box : []))

/** Lists the indexes of each row's slots, such as `'23'`. */
const listSlots = (scene: LogsScene): string[] =>
  scene.rows.map(({ nameBox }) =>
    listBoxes(scene)
      .filter((box) => boxesOverlap(box, { ...nameBox, width: scene.width }))
      .map((box) => Math.ceil((centerOf(box).x - columnX(scene.columns, 1)) / scene.columns.pitch))
      .join(''),
  )

const ABOUT_S3 = getStepSubject({
  targets: [{ kind: 'entry', server: serverId(3), index: logIndex(1) }],
  question: null,
})

test.for<[string, () => LogsScene, string[]]>([
  ['at every index of an empty log', () => draw(40), ['123', '123', '123']],
  ['in a lesson without indexes', () => draw(40, [], { omitted: ['terms'] }), ['123', '123', '123']],
  ['after the entries, stored or expected', () => draw(65, [[55, cut(1, 3)]]), ['23', '23', '123']],
  ['beside a missing entry', () => draw(75, [[55, cut(1, 3)]], { subject: ABOUT_S3 }), ['23', '23', '23']],
  ['in no row that holds a note', () => draw(76, [[75, crash(3)]]), ['23', '23', '']],
])('there are slots %s', ([, drawScene, slots]) => {
  expect(listSlots(drawScene())).toEqual(slots)
})

test('the first entry lands in its slot, and the other slots stay', () => {
  const [empty, filled] = [40, 75].map((ms) => draw(ms, [], { plannedLength: undefined })) as [
    LogsScene,
    LogsScene,
  ]
  const [slot = expect.unreachable()] = listBoxes(empty)
  const { box } = filled.rows[0]?.cells[0] ?? expect.unreachable()
  expect(centerOf(box).x).toBeCloseTo(centerOf(slot).x)
  expect(centerOf(box).y).toBeCloseTo(centerOf(slot).y)
  expect(listBoxes(empty)).toEqual(expect.arrayContaining(listBoxes(filled)))
})

test.for([84, 150, 440])('the slots of two logs stay apart in a pane that is %i px high', (height) => {
  const boxes = listBoxes(draw(40, [], { width: 390, height, plannedLength: 1 }))
  expect(boxes).toHaveLength(3)
  for (const [upper, lower] of pairs(boxes)) expect(lower.y - upper.y - upper.height).toBeGreaterThan(5.99)
})
