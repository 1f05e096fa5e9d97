// @module-tag long/verdicts

import { expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { cutLink, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback, playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  distanceBetween,
  distanceToBox,
  lerp,
} from '../../common/geometry.ts'
import { getChipsBox } from '../layout/chips.ts'
import { getCrownBox } from '../layout/glyph-metrics.ts'
import { computeRingLayout, getNodePosition } from '../layout/ring-layout.ts'
import { createRandomScenario, getLibraryScenario, stepThrough } from '../testing/ring-runs.ts'
import { findMessageAtPoint, listFrontMessages } from './messages.ts'
import { buildRingScene, type RingOptions } from './ring-scene.ts'
import { areServersMoving, type RingScene } from './shapes.ts'

const inChinese = await importInChinese(() => import('./ring-scene.ts'))

const SERVER_COUNTS = splitByTestSize([5, 3, 9], 3)
const LAPTOP = { width: 620, height: 480 }
const PANES = {
  laptop: LAPTOP,
  phone: { width: 390, height: 300 },
  '200 % zoom of a laptop': { width: 306, height: 270 },
  '200 % zoom of a desktop': { width: 431, height: 383 },
  debugger: { width: 440, height: 400, showsLogs: true },
  'what-if on a laptop': { width: 683, height: 170 },
  'what-if in a narrow window': { width: 450, height: 170 },
  projector: { width: 688, height: 478, minFontSize: 20 },
  'reduced motion': { ...LAPTOP, reducedMotion: true },
}

/** Returns about the size that a browser gives to "Safe", or to that and "1 bug added" below it. */
function measureChips(count: 1 | 2, { width, minFontSize = width < 400 ? 11 : 12 }: RingOptions) {
  return {
    width: (count === 1 ? 5.6 : width < 400 ? 7.6 : 9.6) * minFontSize,
    height: count * 2.2 * minFontSize,
  }
}

/** Lists what is cut off, covers a server, or overlaps something else, and the tallies that found no room. */
function findDefects(scene: RingScene): string[] {
  // While the network splits or heals, servers pass each other with their fading labels.
  if (areServersMoving(scene)) return []
  const { layout, servers, clients, sides, decisions, messages, linkLabels } = scene
  const placed = [
    ...[...servers, ...clients].map(({ status }) => status),
    ...sides.map((side) => side.placed),
    ...linkLabels,
  ]
  const labels = [
    ...placed,
    ...decisions,
    ...messages.filter(({ mayBeCovered }) => !mayBeCovered),
    ...clients,
  ]
  const boxes = labels.flatMap((item) =>
    item === null ? [] : { name: JSON.stringify(item.label), ...item.box },
  )
  const fixed = [
    ...layout.servers.flatMap((at, i) => (servers[i]?.crown ? getCrownBox(at, layout.radius) : [])),
    ...layout.sites.map(({ label }) => boxAround(label, label)),
  ]
  const isInside = ({ x, y, width, height }: Box) =>
    x >= 0 && y >= 0 && x + width <= layout.width && y + height <= layout.height
  return [
    ...boxes.filter((box) => !isInside(box)).map(({ name }) => `cut off: ${name}`),
    ...boxes
      .filter((box) => layout.servers.some((at) => distanceToBox(at, box) < layout.radius))
      .map(({ name }) => `on a server: ${name}`),
    ...boxes
      .filter((box) => [...boxes, ...fixed].some((other) => other !== box && boxesOverlap(box, other)))
      .map(({ name }) => `overlaps: ${name}`),
    ...servers
      .filter(({ disc, status }) => disc.role === 'candidate' && status === null && layout.sites.length === 0)
      .map(({ disc }) => `no tally: ${disc.id}`),
  ]
}

function expectNoDefects(moments: Iterable<PlaybackMoment>, run: string): void {
  for (const moment of moments)
    for (const [name, pane] of Object.entries(PANES))
      for (const build of [buildRingScene, inChinese.buildRingScene])
        expect(findDefects(build(moment, pane)), `${name}, ${run}, ${moment.now} µs`).toEqual([])
}

test('no label of a partition with two leaders overlaps or is cut off, in either language', () => {
  const moments = playMoments(getLibraryScenario('minority-leader'), { stepMs: 13_000, until: millis(900) })
  expectNoDefects(moments, 'minority-leader')
})

test('nor does one on a phone while members join and leave', { tags: 'slow' }, async () => {
  const chips = { width: 146, height: 37 }
  const scenario = await loadReportedRun('members-on-a-phone')
  for (const moment of playMoments(scenario, { stepMs: 1500, until: scenario.view.at }))
    for (const height of [145, 246])
      for (const build of [buildRingScene, inChinese.buildRingScene])
        expect(findDefects(build(moment, { width: 390, height, chips })), `${moment.now} µs`).toEqual([])
})

test.for([3, 5, 9])('nor does one in random runs of %i servers', { tags: 'slow' }, (servers) => {
  const options = { stepMs: byTestSize({ full: 930, long: 430 }), until: millis(900) }
  for (let seed = servers; seed < servers + byTestSize({ full: 1, long: 40 }); seed++)
    expectNoDefects(playMoments(createRandomScenario(seed, servers), options), `seed ${seed}`)
})

test.for(SERVER_COUNTS)(
  'the latencies of %i servers stand on their links and overlap nothing',
  { tags: 'sized' },
  (servers) => {
    const ids = Array.from({ length: servers }, (_, i) => serverId(i + 1))
    const latencyOf = (from: number, to: number) => (from === 1 && to === 2 ? 7 : 5 * (from + to))
    const script = ids
      .flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })))
      .map(({ from, to }, skip) => {
        const latency = millis(latencyOf(from, to))
        const settings = { latencyMin: latency, latencyMax: latency, loss: 0, duplicate: 0, reorder: 0 }
        return { at: millis(0), skip, act: { kind: 'SetLink', from, to, settings } } as const
      })
    const labeled = new Set<string>()
    for (const moment of playMoments(
      { ...DEFAULT_SCENARIO, servers, script },
      { stepMs: 1900, until: millis(400) },
    ))
      for (const [name, pane] of Object.entries(PANES)) {
        const scene = buildRingScene(moment, pane)
        expect(findDefects(scene), name).toEqual([])
        if (moment.frame.linkOverrides.length < script.length) continue
        for (const { ends, label, box } of scene.linkLabels) {
          const [a, b] = ends
          const [from, to] = [getNodePosition(scene.layout, a), getNodePosition(scene.layout, b)]
          const center = centerOf(box)
          expect(distanceBetween(from, center) + distanceBetween(center, to)).toBeCloseTo(
            distanceBetween(from, to),
          )
          expect(label.rows.flat().map((part) => part.kind === 'text' && part.text)).toEqual(
            b === 2 ? ['S1→S2 7 ms', 'S2→S1 15 ms'] : [`${latencyOf(a, b)} ms`],
          )
          if (pane === LAPTOP) labeled.add(ends.join())
        }
      }
    // The short links between neighbors on a ring of nine have little room.
    expect(labeled.size).toBeGreaterThanOrEqual(servers === 9 ? 27 : script.length / 2)
  },
)

test('scrubbing to a position gives the same scene as playing to it', { tags: 'slow' }, () => {
  const scenario = createRandomScenario(2, 5)
  const stepMs = 770
  const played = Array.from(playMoments(scenario, { stepMs, until: millis(800) }), (moment) =>
    buildRingScene(moment, LAPTOP),
  )
  const scrubbed = new HeadlessPlayback(scenario)
  expect(played.some(({ decisions }) => decisions.length > 0)).toBe(true)
  for (const [i, scene] of [...played.entries()].reverse())
    expect(buildRingScene(scrubbed.momentAt(i * stepMs), LAPTOP)).toEqual(scene)
})

test.for(SERVER_COUNTS)(
  'the tally of each of %i servers lies across none of its links and under no chip',
  { tags: 'sized' },
  (servers) => {
    for (const id of Array.from({ length: servers }, (_, i) => serverId(i + 1))) {
      const script = [{ at: millis(1), skip: 0, act: { kind: 'TimeOut', server: id } }] as const
      const [moment] = stepThrough({ ...DEFAULT_SCENARIO, servers, script }, 1)
      for (const [name, pane] of Object.entries(PANES)) {
        const chips = measureChips(1, pane)
        const scene = buildRingScene(moment ?? expect.unreachable(), { ...pane, chips })
        const { box, label } = scene.servers[id - 1]?.status ?? expect.unreachable()
        const from = getNodePosition(scene.layout, id)
        const crossed = scene.layout.servers.filter((to) =>
          Array.from({ length: 100 }, (_, i) => ({
            x: lerp(from.x, to.x, i / 100),
            y: lerp(from.y, to.y, i / 100),
          })).some((point) => distanceToBox(point, box) === 0),
        )
        expect(label.rows.flat().map(({ kind }) => kind)).toContain('tally')
        expect
          .soft(boxesOverlap(box, getChipsBox(scene.layout, chips)), `chip on S${id}, ${name}`)
          .toBe(false)
        expect.soft(crossed, `S${id}, ${name}`).toEqual([])
      }
    }
  },
)

test('nothing that happens in a run moves a server, except a partition', { tags: 'slow' }, () => {
  const moments = playMoments(getLibraryScenario('minority-leader'), { stepMs: 900, until: millis(1200) })
  const layouts = new Set(
    Array.from(moments, (moment) => buildRingScene(moment, { ...LAPTOP, reducedMotion: true }).layout),
  )
  expect(Array.from(layouts, ({ sides }) => sides.length)).toEqual([0, 2])
})

test('a message changes its label only a few times on its way', { tags: 'slow' }, () => {
  const widths = new Map<number, number[]>()
  for (const moment of playMoments(getLibraryScenario('split-vote'), { stepMs: 33, until: millis(500) }))
    for (const { flight, box } of buildRingScene(moment, LAPTOP).messages) {
      const earlier = widths.get(flight.serial) ?? []
      if (earlier.at(-1) !== box.width) widths.set(flight.serial, [...earlier, box.width])
    }
  expect(Math.max(...Array.from(widths.values(), ({ length }) => length))).toBeLessThanOrEqual(5)
})

test('a click on a label picks its message, or a mark that is drawn over it', () => {
  const moments = playMoments(getLibraryScenario('split-vote'), { stepMs: 500, until: millis(200) })
  const scenes = Array.from(moments, (moment) => buildRingScene(moment, LAPTOP).messages)
  const clicks = scenes.flatMap((messages) =>
    messages
      .filter(({ mayBeCovered }) => !mayBeCovered)
      .map((labeled) => {
        const point = { ...centerOf(labeled.box), x: labeled.box.x + 1 }
        const mark = messages.find(({ isRaised, box }) => isRaised && distanceToBox(point, box) === 0)
        return findMessageAtPoint(messages, point, 16) === (mark ?? labeled).flight
      }),
  )
  expect(new Set(clicks)).toEqual(new Set([true]))
})

test('under heavy load, messages are dots', { tags: 'slow' }, () => {
  const settings = { ...DEFAULT_SCENARIO.settings, clientRate: 1000, pipeline: 16 }
  const playback = new HeadlessPlayback({ ...DEFAULT_SCENARIO, servers: 9, settings })
  playback.frameAt({ kind: 'time', at: millis(700) })
  const { messages } = buildRingScene(
    playback.momentAt(playback.schedule.viewingTimeOf(cursorAt(millis(600)))),
    LAPTOP,
  )
  expect(messages.length).toBeGreaterThan(32)
  expect(messages.filter(({ label }) => label !== null)).toEqual([])
})

test('the way ahead of a message ends at the cut that will stop it', () => {
  const moments = playMoments(getLibraryScenario('minority-leader'), { stepMs: 400, until: millis(700) })
  const shares = Array.from(moments, (moment) => buildRingScene(moment, LAPTOP)).flatMap(
    ({ layout, messages }) =>
      messages.flatMap(({ flight: { lossReason, id }, trail }) => {
        const [start, [wall]] = [getNodePosition(layout, id.from), layout.walls]
        return lossReason === 'Cut' && trail && wall
          ? (trail.ahead.end.x - start.x) / (wall.a.x - start.x)
          : []
      }),
  )
  expect(shares.length).toBeGreaterThan(0)
  expect(Math.max(...shares)).toBeLessThan(1.01)
})

test('of two messages that cover each other, one is a shape and fades, unless a vote passes over a label', () => {
  const moments = playMoments(getLibraryScenario('split-vote'), { stepMs: 200, until: millis(200) })
  const prominences = Array.from(moments, (moment) =>
    buildRingScene(moment, LAPTOP).messages.filter(({ label }) => label !== null),
  ).flatMap((messages) =>
    messages.flatMap((a) =>
      messages
        .filter((b) => b !== a && distanceToBox(centerOf(a.box), b.box) === 0)
        .filter((b) => !(a.isRaised && !b.mayBeCovered) && !(b.isRaised && !a.mayBeCovered))
        .map((b) => Math.min(a.prominence, b.prominence)),
    ),
  )
  expect(prominences.length).toBeGreaterThan(0)
  expect(Math.max(...prominences)).toBeLessThan(0.25)
})

test('on a phone, a vote of the first election does not cover the words of its voter’s label', () => {
  const gaps: number[] = []
  for (const moment of playMoments(FRESH_SCENARIO, { stepMs: 200, until: millis(250) }))
    for (const height of [246, 300]) {
      const { messages, servers } = buildRingScene(moment, { width: 390, height })
      for (const { flight, box } of messages) {
        const label = servers[flight.message.from - 1]?.status?.box
        if (flight.message.kind === 'RequestVoteReply' && label !== undefined)
          gaps.push(distanceToBox(centerOf(box), label) - box.height / 2)
      }
    }
  expect(gaps.length).toBeGreaterThan(20)
  // A vote may overlap the label’s rounded end, which is 5 px wide.
  expect(Math.min(...gaps)).toBeGreaterThan(-5)
})

test('the label of another message does not hide a vote', { tags: 'slow' }, () => {
  const prominences: number[] = []
  const moments = (['event', 'stage'] as const).flatMap((unit) => [
    ...playMoments(getLibraryScenario('split-vote'), { stepMs: 100, until: millis(500), unit }),
  ])
  for (const moment of moments)
    for (const pane of [LAPTOP, PANES.phone]) {
      const { messages } = buildRingScene(moment, pane)
      const front = listFrontMessages(messages)
      for (const vote of messages.filter(({ flight }) => flight.message.kind === 'RequestVoteReply')) {
        const center = centerOf(vote.box)
        const card = messages.find(
          (one) => one !== vote && !one.mayBeCovered && distanceToBox(center, one.box) === 0,
        )
        if (card === undefined) continue
        expect(front.slice(0, front.indexOf(card))).toContain(vote)
        expect(findMessageAtPoint(messages, center, 16)).not.toBe(card.flight)
        prominences.push(vote.prominence)
      }
    }
  expect(Math.max(...prominences)).toBe(1)
})

test('a message stopped by a partition leaves a mark, but a routine heartbeat does not', () => {
  const moments = playMoments(getLibraryScenario('minority-leader'), { stepMs: 400, until: millis(700) })
  const losses = Array.from(moments, (moment) => buildRingScene(moment, LAPTOP).losses).flat()
  expect(new Set(losses.map(({ record }) => record.routine))).toEqual(new Set([false]))
})

test('a new server appears only once the others have made room', () => {
  const moments = playMoments(getLibraryScenario('replace-two-joint'), { stepMs: 60, until: millis(300) })
  let appearing = 0
  for (const moment of moments) {
    if (!moment.frame.lastEvent?.facts.some(({ kind }) => kind === 'ServerAdded')) continue
    const { layout, servers } = buildRingScene(moment, LAPTOP)
    const shown = layout.servers.filter((_, i) => servers[i]?.opacity !== 0)
    const gaps = shown.flatMap((a, i) => shown.slice(i + 1).map((b) => distanceBetween(a, b)))
    expect(Math.min(...gaps)).toBeGreaterThan(2 * layout.radius)
    if (moment.transition < 1) appearing++
  }
  expect(appearing).toBeGreaterThan(0)
})

test.for(SERVER_COUNTS)(
  'below two chips, each of %i candidates still has a tally',
  { tags: 'sized' },
  (servers) => {
    for (const id of Array.from({ length: servers }, (_, i) => serverId(i + 1))) {
      const script = [{ at: millis(1), skip: 0, act: { kind: 'TimeOut', server: id } }] as const
      const [moment = expect.unreachable()] = stepThrough({ ...DEFAULT_SCENARIO, servers, script }, 1)
      for (const [name, pane] of Object.entries(PANES))
        expect
          .soft(findDefects(buildRingScene(moment, { ...pane, chips: measureChips(2, pane) })), name)
          .toEqual([])
    }
  },
)

test.for([1, 2, 3, 4, 5, 6, 7, 8, 9])('the chips cover none of %i servers or their crowns', (count) => {
  for (const [name, pane] of Object.entries({ ...PANES, 'lesson on a phone': { width: 360, height: 200 } })) {
    const chips = measureChips(2, pane)
    const box = getChipsBox(pane, chips)
    const { servers, radius } = computeRingLayout(count, { minFontSize: 11, ...pane, chips })
    const covered = servers.filter(
      (at) => distanceToBox(at, box) < radius || boxesOverlap(getCrownBox(at, radius), box),
    )
    expect.soft(covered, name).toEqual([])
  }
})

test('chips that cover nothing do not move the servers', () => {
  const pane = { ...LAPTOP, minFontSize: 11 }
  expect(computeRingLayout(5, { ...pane, chips: measureChips(2, pane) })).toEqual(computeRingLayout(5, pane))
})

test('no label lies under the chips', { tags: 'slow' }, () => {
  const chips = measureChips(2, LAPTOP)
  const moments = Array.from(stepThrough(getLibraryScenario('replace-two-joint'), 250))
  const listCovered = (options: RingOptions) =>
    moments.flatMap((moment) => {
      const { layout, servers, decisions } = buildRingScene(moment, options)
      const labels = [...decisions, ...servers.flatMap(({ status }) => status ?? [])]
      return labels.filter(({ box }) => boxesOverlap(box, getChipsBox(layout, chips)))
    })
  expect(listCovered(LAPTOP)).not.toEqual([])
  expect(listCovered({ ...LAPTOP, chips })).toEqual([])
})

test('a message that is lost at a one-way cut leaves a cross', () => {
  const script = [
    scriptItemAtMs(1, cutLink(1, 2)),
    scriptItemAtMs(2, { kind: 'TimeOut', server: serverId(1) }),
  ]
  const moments = playMoments({ ...DEFAULT_SCENARIO, script }, { stepMs: 300, until: millis(30) })
  const losses = Array.from(moments, (moment) => buildRingScene(moment, LAPTOP).losses).flat()
  expect(new Set(losses.map(({ record }) => `${record.from}→${record.to}`))).toEqual(new Set(['1→2']))
})

test('a message that is dropped halfway leaves a cross, although its link is not cut', () => {
  const settings = { ...DEFAULT_SCENARIO.settings, latencyMin: millis(10), latencyMax: millis(10) }
  const script = [
    scriptItemAtMs(1, { kind: 'TimeOut', server: serverId(1) }),
    scriptItemAtMs(6, { kind: 'Drop', message: { from: serverId(1), to: serverId(2), n: 1, copy: 0 } }),
  ]
  const moment = [...stepThrough({ ...DEFAULT_SCENARIO, settings, script }, 2)].at(-1) ?? expect.unreachable()
  expect(buildRingScene(moment, LAPTOP).losses).toMatchObject([
    { record: { lossReason: 'Dropped', place: 500_000 } },
  ])
})
