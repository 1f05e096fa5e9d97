import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { ALL_MOVES, getGoalMoves } from '#analysis/goals/controls.ts'
import { millis, serverId } from '#core/base/ids.ts'
import type { GoalControl } from '#core/scenario/goal.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { partitionNetwork } from '#core/simulation/model/script-builders.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  heartbeat,
  hold,
  pause,
  put,
  shortRun,
} from '#core/simulation/testing/short-scripts.ts'
import { createPlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback, playTo } from '#engine/client/schedule/testing/play-moments.ts'
import type { PictureTarget } from '#services/selection/selection.ts'
import {
  type Box,
  centerOf,
  directionTo,
  distanceToBox,
  lerpPoint,
  moveBy,
  type Point,
} from '../../common/geometry.ts'
import { pointOnCircle } from '../layout/polygon.ts'
import { findSideOf, getNodePosition } from '../layout/ring-layout.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { buildRingScene } from '../scene/ring-scene.ts'
import { placeEmptySide } from './empty-side.ts'
import { type Gesture, interpretDrag } from './gesture.ts'
import { findGrip, type Grip } from './grip.ts'
import { previewGesture } from './previews.tsx'

const NOW_MS = 65

/** A cluster that S1 leads, paused at `NOW_MS`. A drag's `after` is the cluster once the simulator has applied it. */
function createCluster(acts: Act[] = [], { servers = 5, allowed = ALL_MOVES, edits = [] as Act[] } = {}) {
  const setup = shortRun({ servers }, ELECT_S1, [50, ...acts], [NOW_MS, ...edits])
  const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, ...setup }, { unit: 'event' })
  const now = millis(NOW_MS)
  const frame = playback.frameAt({ kind: 'time', at: now })
  const { records, schedule } = playback
  const viewingMs = schedule.viewingTimeOf({ at: now, eventCount: frame.eventCount })
  const moment = createPlaybackMoment({ frame, now, viewingMs, records, schedule })
  const scene = buildRingScene(moment, { width: 700, height: 500, isAtRest: true })
  const { layout } = scene
  const context = { scene, frame, now, allowed }
  const at = (id: number) => getNodePosition(layout, id)
  const onRim = (id: number, turn: number) => moveBy(at(id), pointOnCircle(turn), layout.radius)
  const arcOf = (id: number) => scene.servers[id - 1]?.timers[0]?.remaining ?? 0
  const drag = (grip: Grip, [start, ...rest]: Point[]) => {
    const gesture = interpretDrag(context, grip, [start as Point, ...rest]) as Gesture
    return {
      ...gesture,
      preview: () => previewGesture(context, gesture).scene,
      after: () => createCluster(acts, { servers, allowed, edits: [...edits, ...gesture.interventions] }),
    }
  }
  return {
    ...{ context, setup, moment, frame, scene, at, onRim, arcOf, drag },
    /** From left to right, as in `345|12`. */
    sides: layout.sides.map((side) => side.servers.join('')).join('|'),
    sideOf: (id: number) => centerOf(findSideOf(layout, id)?.box as Box),
    emptySideOf: (id: number) => centerOf(placeEmptySide(layout, serverId(id))),
    /** A point near the link between two neighbors, at a multiple of its distance from the pane's center. */
    beside: (a: number, b: number, factor = 1.3) =>
      lerpPoint({ x: 350, y: 250 }, lerpPoint(at(a), at(b), 0.5), factor),
    grip: (point: Point, target: PictureTarget | null, isTouch = false) =>
      findGrip(context, { at: point, target, isTouch, hasDwelt: isTouch, mode: 'exploring', selected: null })
        ?.kind,
    move: (id: number, to: Point) => drag(server(id), [at(id), to]),
    stroke: (...points: Point[]) => drag({ kind: 'stroke' }, points),
    turn: (id: number, to: number, ...further: Point[]) => {
      const rim = range(9).map((i) => onRim(id, arcOf(id) + ((to - arcOf(id)) * i) / 8))
      return drag({ kind: 'timer', server: serverId(id) }, [...rim, ...further])
    },
  }
}

const server = (id: number) => ({ kind: 'server', server: serverId(id) }) as const
const inGoal = (allow: GoalControl[], ...buttons: Intervention[]) => ({
  allowed: getGoalMoves({ allow, buttons }),
})
const SPLIT = partitionNetwork([1, 2])

describe('a server', () => {
  test('joins the side that it is dropped on, and the sides keep their places', () => {
    const cluster = createCluster([SPLIT])
    const moved = cluster.move(5, cluster.sideOf(1))
    expect(moved).toMatchObject({ text: 'Move S5 to S1’s side', interventions: [{ kind: 'Partition' }] })
    expect([cluster.sides, moved.after().sides]).toEqual(['345|12', '34|125'])
  })

  test('is cut off on the empty side, and heals the network when it returns', () => {
    const cluster = createCluster()
    const alone = cluster.move(2, cluster.emptySideOf(2)).after()
    expect(alone.sides).toBe('1345|2')
    expect(alone.move(2, alone.sideOf(1))).toMatchObject({
      emptySide: null,
      interventions: [{ kind: 'Heal' }],
    })
  })

  test('leaves a cut elsewhere as it is', () => {
    const cluster = createCluster([partitionNetwork([1]), cut(3, 4)])
    const joined = cluster.move(1, cluster.sideOf(2))
    expect([joined.text, joined.after().frame.cuts]).toEqual(['Move S1 to S2’s side', [[3, 4]]])
  })

  test('does not swap the sides when a cut elsewhere makes it move link by link', () => {
    const cluster = createCluster([partitionNetwork([1]), cut(3, 4)])
    expect([cluster.sides, cluster.move(2, cluster.sideOf(1)).after().sides]).toEqual(['1|2345', '12|345'])
  })

  test('goes back from its own side, and from outside the pane', () => {
    const cluster = createCluster([SPLIT])
    for (const to of [cluster.at(2), { x: 200, y: 900 }])
      expect(cluster.move(1, to).interventions).toEqual([])
  })

  test('cannot leave a disconnected site, which would reconnect its clients', () => {
    const sites = [
      { name: 'A', servers: [1, 2] },
      { name: 'B', servers: [3, 4, 5] },
    ]
    const cluster = createCluster([
      { kind: 'SetSites', sites, latencies: sites.map(() => [millis(10), millis(10)]) },
      { kind: 'DisconnectSite', site: 'A' },
    ])
    expect(cluster.move(1, cluster.sideOf(3))).toMatchObject({ interventions: [], target: null })
    const { frame, sides } = cluster.move(5, cluster.emptySideOf(5)).after()
    expect([frame.topology.disconnected, sides]).toEqual([['A'], '5|34|12'])
  })

  test.for([2, 5, 9])('of %i on a phone has an empty side that covers no server', (servers) => {
    for (const acts of [[], [SPLIT]]) {
      const { moment, frame } = createCluster(acts, { servers })
      const { layout } = buildRingScene(moment, { width: 390, height: 200, isAtRest: true })
      for (const { id } of frame.servers)
        for (const center of layout.servers)
          expect(distanceToBox(center, placeEmptySide(layout, id))).toBeGreaterThan(layout.radius)
    }
  })
})

describe('a stroke', () => {
  test('through the cluster splits it, and a second one splits a side', () => {
    const { stroke, beside } = createCluster()
    const first = stroke(beside(5, 1), beside(2, 3))
    expect(first).toMatchObject({ text: 'Cut off S1 and S2', interventions: [{ kind: 'Partition' }] })
    const split = first.after()
    const { x, y } = lerpPoint(split.at(1), split.at(2), 0.5)
    const second = split.stroke({ x: x - 40, y }, { x: x + 40, y })
    expect([second.text, second.after().sides]).toEqual(['Cut off S1', '345|1|2'])
  })

  test('across one link cuts both directions, unless it is retraced or only a slip', () => {
    const { stroke, beside } = createCluster([cut(1, 2)])
    const path = [beside(3, 4), beside(3, 4, 0.9)]
    expect(stroke(...path).text).toBe('Cut S3–S4')
    expect(
      stroke(...path)
        .after()
        .frame.cuts.join(' '),
    ).toBe('1,2 3,4 4,3')
    expect(stroke(...path, beside(3, 4)).interventions).toEqual([])
    expect(stroke(beside(3, 4, 1.03), beside(3, 4, 0.97)).interventions).toEqual([])
  })

  test.for([0.95, 1.3, 2, 2.4])('of %f turns around a server cuts off only that server', (turns) => {
    const { stroke, at } = createCluster([], { servers: 9 })
    const circle = range(0, turns, 0.01).map((turn) => moveBy(at(1), pointOnCircle(0.3 + turn), 80))
    expect(stroke(...circle).interventions).toEqual([{ kind: 'Isolate', server: 1 }])
  })

  /** S1's entries are halfway. Cuts off S3 and S4, at a share of the way to them. */
  function cutEntries(share: number, options = {}) {
    const { stroke, at } = createCluster([put()], options)
    const { y } = lerpPoint(at(1), at(3), share)
    const drawn = stroke({ x: 0, y }, { x: 700, y })
    return {
      ...drawn,
      marked: drawn.kind === 'stroke' && drawn.lost.map(({ flight }) => flight.id.to),
      lastIndexes: playTo(NOW_MS + 10, drawn.after().setup).frame.servers.map(({ lastIndex }) => lastIndex),
    }
  }

  test('loses the messages that are short of it, and marks them on their side of the wall', () => {
    const drawn = cutEntries(0.75)
    expect(drawn).toMatchObject({ marked: [3, 4], lastIndexes: [1, 1, 0, 0, 1] })
    const { scene, at } = drawn.after()
    const getSide = ({ x }: Point) => Math.sign(x - (scene.layout.walls[0]?.a.x ?? NaN))
    expect(scene.losses.map((loss) => getSide(loss.at))).toEqual([at(1), at(1)].map(getSide))
  })

  test('leaves a held message alone', () => {
    const drawn = cutEntries(0.75, { edits: [hold(1, 3, 3)] })
    expect(drawn.marked).toEqual([4])
    expect(drawn.after().scene.messages.filter(({ isHeld }) => isHeld)).toMatchObject([
      { flight: { id: { to: 3 } } },
    ])
  })

  test('spares the messages that have passed it', () => {
    expect(cutEntries(0.44)).toMatchObject({
      text: 'Cut off S3 and S4',
      marked: [],
      lastIndexes: [1, 1, 1, 1, 1],
    })
  })

  test('says that messages get through, where a goal allows no drop', () => {
    const { allowed } = inGoal(['partition'])
    for (const options of [{ allowed }, { allowed: { ...ALL_MOVES, preferred: allowed } }])
      expect(cutEntries(0.75, options)).toMatchObject({
        detail: '2 messages still get through',
        marked: [],
        interventions: [{ kind: 'Partition' }],
      })
  })
})

describe('a timer', () => {
  test('runs out when its preview says, and its arc stays where it was released', () => {
    const turned = createCluster([crash(1)]).turn(2, 0.2)
    expect(turned).toMatchObject({ text: 'Times out in 60 ms', detail: undefined })
    const { setup, arcOf } = turned.after()
    expect(arcOf(2)).toBeCloseTo(0.2)
    expect(turned.after().turn(2, arcOf(4)).text).toContain('with S4')
    expect([59, 60].map((ms) => playTo(NOW_MS + ms, setup).frame.servers[1]?.role)).toEqual([
      'follower',
      'candidate',
    ])
  })

  test.for([2, 3, 4, 5])('of S%i loses time as its arc shrinks, while the other arcs stand still', (id) => {
    const { turn, arcOf, frame, scene } = createCluster([crash(1)])
    const turns = [0.2, 0.4, 0.6].map((amount) => turn(id, arcOf(id) - amount))
    const dues = [frame, ...turns.map(({ after }) => after().frame)].map(
      ({ servers }) => servers[id - 1]?.electionDue ?? 0,
    )
    expect(dues).toEqual(dues.toSorted((a, b) => b - a))
    const listOtherArcs = ({ servers }: typeof scene) =>
      servers.toSpliced(id - 1, 1).map(({ timers }) => timers)
    expect(listOtherArcs(turn(id, 0.3).preview())).toEqual(listOtherArcs(scene))
  })

  test('turned to about the place of another splits the vote', () => {
    const second = createCluster([crash(1)], { servers: 3 })
      .turn(2, 0.2)
      .after()
      .turn(3, 0.225)
    expect(second.text).toBe('Times out in 60 ms, with S2')
    const { servers } = playTo(NOW_MS + 100, second.after().setup).frame
    expect(servers.slice(1)).toMatchObject([
      { role: 'candidate', votedFor: 2 },
      { role: 'candidate', votedFor: 3 },
    ])
  })

  test('is not reset by the leader of an older term', () => {
    const turned = createCluster([], { edits: [{ kind: 'TimeOut', server: 2 }] }).turn(2, 0.2)
    expect(turned).toMatchObject({ text: 'Times out in 60 ms', detail: 'Unless S2’s election ends first' })
  })

  test('warns of a crashed leader’s last heartbeat, also if it only reaches the timer that is tied', () => {
    const first = createCluster([], { edits: [cut(1, 3), heartbeat(1), crash(1)] }).turn(2, 0.2)
    const detail = 'But S1’s message will reset S2’s timer first'
    expect(first).toMatchObject({ detail })
    expect(first.after().turn(3, 0.2)).toMatchObject({ text: 'Times out in 60 ms, with S2', detail })
  })

  test('warns of an election that another server has started, or will start first', () => {
    const started = createCluster([crash(1)], { edits: [{ kind: 'TimeOut', server: 3 }] })
    for (const { turn } of [
      started,
      createCluster([crash(1)])
        .turn(3, 0.1)
        .after(),
    ])
      expect(turn(2, 0.3).detail).toBe('Unless S2 hears from S3 first')
  })

  test('stops at both ends of the dial, and is let go far from it', () => {
    const { turn, at } = createCluster()
    expect(turn(2, -0.2).interventions).toEqual([{ kind: 'TimeOut', server: 2 }])
    expect(turn(2, 1.2)).toMatchObject({
      text: 'Times out in 300 ms',
      detail: 'Unless S2 hears from S1 first',
    })
    expect(turn(2, 0.5, at(5)).interventions).toEqual([])
  })

  test('turns with a drag along the rim, while one across it moves the server', () => {
    const { drag, onRim, at } = createCluster()
    const start = onRim(2, 0.3)
    const kinds = [onRim(2, 0.25), lerpPoint(at(2), start, 1.5)].map(
      (to) => drag({ ...server(2), kind: 'rim' }, [start, to]).kind,
    )
    expect(kinds).toEqual(['timer', 'server'])
  })

  test('is taken by a mouse on the rim, by a finger at its end, and only while it runs', () => {
    const { grip, onRim, arcOf, at } = createCluster([pause(3)])
    expect([1, 2, 3].map((id) => grip(onRim(id, 0.3), server(id)))).toEqual(['server', 'rim', 'server'])
    const touched = [onRim(2, arcOf(2)), onRim(2, 0.3), at(2)].map((point) => grip(point, server(2), true))
    expect(touched).toEqual(['timer', 'server', 'server'])
  })
})

describe('a message', () => {
  function grabEntry(options = {}) {
    const cluster = createCluster([put()], options)
    const { flight, box } = cluster.scene.messages.find((one) => one.flight.message.to === 3) as SceneMessage
    const pull = (to: Point) => cluster.drag({ kind: 'message', message: flight.id }, [centerOf(box), to])
    return { ...cluster, flight, pull, start: centerOf(box) }
  }

  test('is delivered at its recipient, delayed at its sender, and dropped off its link', () => {
    const { pull, at, flight } = grabEntry()
    const results = [3, 1, 5].map((id) => {
      const { text, after } = pull(at(id))
      const { servers, inFlightMessages } = after().frame
      return [
        text,
        servers[2]?.lastIndex,
        inFlightMessages.find(({ serial }) => serial === flight.serial)?.arrivesAt,
      ]
    })
    expect(results).toEqual([
      ['Deliver to S3 now', 1, undefined],
      ['Delay by 150 ms', 0, flight.arrivesAt + millis(150)],
      ['Drop the message', 0, undefined],
    ])
  })

  test('is dropped just outside the lane that its preview draws', () => {
    const { pull, at, start } = grabEntry()
    const along = directionTo(at(1), at(3))
    const held = pull(start)
    const reach = held.kind === 'message' ? held.lane.width / 2 : NaN
    const texts = [reach - 2, reach + 2].map(
      (px) => pull(moveBy(start, { x: along.y, y: -along.x }, px)).text,
    )
    expect(texts).toEqual([null, 'Drop the message'])
  })

  test('looks held until it arrives, unlike the others on its link', () => {
    const { pull, at, flight } = grabEntry()
    const { setup } = pull(at(1)).after()
    const listHeld = (ms: number) =>
      buildRingScene(playTo(ms, setup), { width: 700, height: 500 }).messages.flatMap((one) =>
        one.isHeld ? one.flight.id : [],
      )
    expect([64, 66, 115, 219, 221].map(listHeld)).toEqual([[], [flight.id], [flight.id], [flight.id], []])
  })

  test('is taken by a finger on it, even if the browser gives that touch to a server', () => {
    const { grip, start } = grabEntry()
    expect(grip(start, server(3), true)).toBe('message')
  })

  test('that is routine takes a direct hit, so that a stroke can start beside it', () => {
    const { scene, grip } = createCluster([heartbeat(1)])
    const { flight, box } = scene.messages.find(({ isRoutine }) => isRoutine) as SceneMessage
    const { x, y } = centerOf(box)
    const grips = [0, 15].map((offset) => grip({ x: x + offset, y }, { kind: 'message', message: flight.id }))
    expect(grips).toEqual(['message', 'stroke'])
  })

  test('goes back from partway along its link, and from outside the pane', () => {
    const { pull, at, start } = grabEntry()
    for (const to of [lerpPoint(start, at(3), 0.3), { x: 800, y: 200 }])
      expect(pull(to).interventions).toEqual([])
  })

  test('warns that its recipient is down', () => {
    const { pull, at } = grabEntry({ edits: [crash(3)] })
    expect(pull(at(3)).detail).toBe('S3 is down.')
  })

  test('that is held just as it is due waits short of its recipient', () => {
    const setup = shortRun({ servers: 5 }, ELECT_S1, [50, put()], [70, hold(1, 3, 3)])
    const [early, late] = [200, 900].map((ms) => {
      const { messages, layout } = buildRingScene(playTo(ms, setup), { width: 700, height: 500 })
      const { box } = messages.find(({ isHeld }) => isHeld) ?? expect.unreachable()
      return { box, gap: distanceToBox(getNodePosition(layout, 3), box) / layout.radius }
    })
    expect(late).toEqual(early)
    expect(early?.gap).toBeGreaterThan(1.5)
  })

  test('that is held can be delivered or dropped, but not delayed', () => {
    const { pull, at } = grabEntry({ edits: [hold(1, 3, 3)] })
    expect([3, 1, 5].map((id) => pull(at(id)).interventions[0]?.kind)).toEqual(['Deliver', undefined, 'Drop'])
  })

  test('is not dropped in a goal that only allows delivering', () => {
    const { pull, at } = grabEntry(inGoal(['deliver']))
    expect([3, 1, 5].map((id) => pull(at(id)).interventions.length)).toEqual([1, 0, 0])
  })
})

test('on a slide, a mouse that dwells beside a server or a message still only points', () => {
  const { context, scene, at, onRim, arcOf } = createCluster([put()])
  const dwell = (point: Point, target: PictureTarget) =>
    findGrip(context, {
      at: point,
      target,
      selected: target,
      mode: 'presenting',
      isTouch: false,
      hasDwelt: true,
    })?.kind
  const nearRim = [1.05, 0.95].map((radii) => lerpPoint(at(2), onRim(2, 0.3), radii))
  expect([...nearRim, onRim(2, arcOf(2))].map((point) => dwell(point, server(2)))).toEqual([
    undefined,
    'server',
    'timer',
  ])
  const { flight, box } = scene.messages[0] as SceneMessage
  const grips = [3, -3].map((px) =>
    dwell({ ...centerOf(box), y: box.y + box.height + px }, { kind: 'message', message: flight.id }),
  )
  expect(grips).toEqual([undefined, 'message'])
})

describe('in a goal', () => {
  test('nothing is offered that its controls lack', () => {
    const { grip, onRim, beside } = createCluster([], inGoal(['crash']))
    expect([grip(onRim(2, 0.3), server(2)), grip(beside(1, 2), null)]).toEqual([undefined, undefined])
  })

  test('a stroke makes the move of the button that has its effect, and no other', () => {
    const { stroke, beside } = createCluster([], inGoal([], SPLIT))
    expect(stroke(beside(5, 1), beside(2, 3)).interventions).toEqual([SPLIT])
    expect(stroke(beside(1, 2), beside(3, 4))).toMatchObject({
      text: 'Not available here',
      interventions: [],
    })
  })

  test('on a slide, a gesture makes the move that counts', () => {
    const { move, emptySideOf } = createCluster([], {
      allowed: { ...ALL_MOVES, preferred: inGoal(['partition']).allowed },
    })
    expect(move(2, emptySideOf(2)).interventions).toEqual([partitionNetwork([1, 3, 4, 5], [2])])
  })

  test('a timer that may only expire must be turned to zero', () => {
    const { turn } = createCluster([], inGoal(['time-out']))
    expect([0.3, 0].map((to) => turn(2, to).interventions)).toEqual([[], [{ kind: 'TimeOut', server: 2 }]])
  })
})
