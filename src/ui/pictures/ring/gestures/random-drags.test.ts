// @module-tag slow
// @module-tag long/verdicts

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { ALL_MOVES } from '#analysis/goals/controls.ts'
import { isServer, micros, millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { createPlaybackMoment, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import { centerOf, distanceBetween, lerpPoint, moveBy, type Point } from '../../common/geometry.ts'
import { BUILT_IN_LESSONS, listRestingPictures } from '../../testing/resting-pictures.ts'
import { pointOnCircle } from '../layout/polygon.ts'
import { getNodePosition } from '../layout/ring-layout.ts'
import { findMessageAtPoint } from '../scene/messages.ts'
import { buildRingScene, type RingOptions } from '../scene/ring-scene.ts'
import { Random } from '../testing/oracle-run.ts'
import { createRandomScenario } from '../testing/ring-runs.ts'
import type { DragPath, GestureContext } from './drag.ts'
import { drawStroke } from './draw-stroke.ts'
import { interpretDrag } from './gesture.ts'
import { findGrip, type Press } from './grip.ts'
import { findTimerWarning } from './timer-warning.ts'
import { findTimerHandle } from './turn-timer.ts'

const PHONE = { width: 390, height: 246 }
const SLIDE = { width: 640, height: 500 }

const createContext = (moment: PlaybackMoment, options: RingOptions): GestureContext => ({
  scene: buildRingScene(moment, options),
  frame: moment.frame,
  now: moment.now,
  allowed: ALL_MOVES,
})

/** Stops a random run at a random time. `playOn` makes an edit there, and simulates for `duration` µs. */
function stopRandomRun(seed: number, pane: RingOptions) {
  const random = new Random(seed)
  const now = micros(millis(150) + random.below(millis(900)))
  const whole = createRandomScenario(seed, random.pick([3, 5, 9]))
  const playOn = (acts: readonly Intervention[], duration: number) => {
    const script = [
      ...whole.script.filter(({ at }) => at < now),
      ...acts.map((act, skip) => ({ at: now, skip, act })),
    ]
    const playback = new HeadlessPlayback({ ...whole, script }, { unit: 'event' })
    const frame = playback.frameAt({ kind: 'time', at: micros(now + duration) })
    return { frame, records: playback.records, schedule: playback.schedule }
  }
  const stop = playOn([], 0)
  const viewingMs = stop.schedule.viewingTimeOf({ at: now, eventCount: stop.frame.eventCount })
  const moment = createPlaybackMoment({ ...stop, now, viewingMs })
  return { random, playOn, context: createContext(moment, { ...pane, isAtRest: seed % 2 === 0 }) }
}

const pickPoint = ({ scene: { layout } }: GestureContext, random: Random): Point => ({
  x: random.below(layout.width),
  y: random.below(layout.height),
})

/** Returns a line or a circle. Half of them start on a server, a timer's handle or a message. */
function pickPath(context: GestureContext, random: Random): DragPath {
  const { scene, frame } = context
  const things = [
    ...scene.layout.servers,
    ...scene.messages.map(({ box }) => centerOf(box)),
    ...frame.servers.flatMap(({ id }) => findTimerHandle(context, id) ?? []),
  ]
  const start = random.pick([pickPoint(context, random), random.pick(things)])
  const [size, turn, laps] = [30 + random.below(100), random.below(100) / 100, random.pick([0.8, 1, 1.3, 2])]
  const center = moveBy(start, pointOnCircle(turn), -size)
  const getPoint = random.pick([
    (share: number) => lerpPoint(start, center, 3 * share),
    (share: number) => moveBy(center, pointOnCircle(turn + laps * share), size),
  ])
  return [start, ...range(1, 21).map((step) => getPoint(step / 20))]
}

function findTarget({ scene: { layout, messages }, frame }: GestureContext, at: Point): PictureTarget | null {
  const server = frame.servers.find(
    ({ id }) => distanceBetween(at, getNodePosition(layout, id)) <= layout.radius,
  )
  const flight = findMessageAtPoint(messages, at, 20)
  return server ? { kind: 'server', server: server.id } : flight && { kind: 'message', message: flight.id }
}

const PATH_COUNT = byTestSize({ full: 30, long: 100 })

/** Returns the share of the random paths in each context that edit the run. */
function measureEdits(contexts: readonly GestureContext[], pointer: Pick<Press, 'mode' | 'isTouch'>): number {
  const random = new Random(1)
  const edits = contexts.flatMap((context) =>
    range(PATH_COUNT).filter(() => {
      const path = pickPath(context, random)
      const [at] = path
      const grip = findGrip(context, {
        ...pointer,
        at,
        target: findTarget(context, at),
        hasDwelt: false,
        selected: null,
      })
      return grip && interpretDrag(context, grip, path)?.interventions.length
    }),
  )
  return edits.length / (PATH_COUNT * contexts.length)
}

test('no swipe edits a run, although a mouse on the same paths often does', () => {
  const contexts = range(1, 7).map((seed) => stopRandomRun(seed, PHONE).context)
  for (const mode of ['exploring', 'watching', 'presenting'] as const)
    expect(measureEdits(contexts, { mode, isTouch: true })).toBe(0)
  expect(measureEdits(contexts, { mode: 'watching', isTouch: false })).toBe(0)
  expect(measureEdits(contexts, { mode: 'exploring', isTouch: false })).toBeGreaterThan(0.2)
})

test('no circle or underline edits a ready slide', () => {
  const steps = BUILT_IN_LESSONS.filter(({ isDeck }) => isDeck).flatMap((lecture) => lecture.steps)
  const contexts = [...listRestingPictures(steps)].map(({ moment, subject }) =>
    createContext(moment, { ...SLIDE, subject, isAtRest: true }),
  )
  expect(contexts.length).toBeGreaterThan(70)
  expect(measureEdits(contexts, { mode: 'presenting', isTouch: false })).toBe(0)
})

const SEEDS = range(1, 1 + byTestSize({ full: 100, long: 200 }))

test('a stroke loses exactly the messages that it marks, and none crosses it', () => {
  let dropCount = 0
  for (const seed of SEEDS) {
    const { context, random, playOn } = stopRandomRun(seed, SLIDE)
    const [through, direction] = [
      lerpPoint(pickPoint(context, random), pickPoint(context, random), 0.5),
      pointOnCircle(random.below(100) / 100),
    ]
    const { interventions, lost } = drawStroke(context, [
      moveBy(through, direction, -999),
      moveBy(through, direction, 999),
    ])
    if (interventions.length === 0) continue
    dropCount += interventions.filter(({ kind }) => kind === 'Drop').length
    const { messages } = playOn(interventions, millis(700)).records
    const isLeft = ({ x, y }: Point) => direction.x * (y - through.y) > direction.y * (x - through.x)
    for (const message of context.scene.messages) {
      const { flight, box } = message
      if (flight.lossReason !== null || !context.frame.inFlightMessages.includes(flight)) continue
      const reason = messages.find(({ serial }) => serial === flight.serial)?.lossReason
      const isLost = reason === 'Cut' || reason === 'Dropped'
      expect(lost.includes(message), `seed ${seed}`).toBe(isLost)
      const { from, to } = flight.message
      const isShort = isLeft(centerOf(box)) !== isLeft(getNodePosition(context.scene.layout, to))
      if (isShort && isServer(from) && isServer(to)) expect(isLost, `seed ${seed}`).toBe(true)
    }
  }
  expect(dropCount).toBeGreaterThan(20)
})

test('a timer without a warning keeps its time, and one that “will” be reset does not', () => {
  const counts = { kept: 0, reset: 0 }
  for (const seed of SEEDS) {
    const { context, random, playOn } = stopRandomRun(seed, SLIDE)
    const { id } = random.pick(context.frame.servers)
    if (findTimerHandle(context, id) === null) continue
    const remaining = millis(random.pick([10, 45, 150, 300]))
    const due = context.now + remaining
    const warning = findTimerWarning(context.frame, [id], due)
    if (warning?.startsWith('Unless')) continue
    const { servers } = playOn([{ kind: 'SetTimer', server: id, remaining }], remaining - 1).frame
    const result = servers[id - 1]?.electionDue === due ? 'kept' : 'reset'
    expect.soft(result, `seed ${seed}`).toBe(warning === undefined ? 'kept' : 'reset')
    counts[result]++
  }
  expect(Math.min(counts.kept, counts.reset)).toBeGreaterThan(5)
})
