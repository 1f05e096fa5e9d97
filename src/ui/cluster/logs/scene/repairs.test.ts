import { expect, test } from 'vitest'

import { buildScenario } from '#core/scenario/build-scenario.ts'
import {
  expireElectionTimer,
  initialDiskState,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { boxesOverlap } from '../../scene/geometry.ts'
import { buildRunScene, libraryRun, playRun, watchScenes } from '../testing/logs-runs.ts'
import type { LogsScene } from './logs-scene.ts'

const readCheck = ({ check }: LogsScene) =>
  check && [check.server, check.index, check.leaderTerm, check.followerTerm]

const readErased = ({ erasures }: LogsScene, id: number) =>
  erasures
    .find(({ server }) => server === id)
    ?.shapes.flatMap((shape) => (shape.kind === 'entry' && shape.look === 'erased' ? [shape] : [])) ?? null

test('Figure 7 follows the follower with the most to repair back to the last shared entry (§5.3)', () => {
  const run = libraryRun('figure-7')
  expect(watchScenes(run, readCheck).slice(0, 3)).toEqual([
    [7, 10, 6, 3],
    [7, 6, 5, 2],
    [7, 3, 1, 1],
  ])
  expect(watchScenes(run, (scene) => readErased(scene, 7)?.map(({ term }) => term) ?? null)).toEqual([
    [2, 2, 2, 3, 3, 3, 3, 3],
  ])
})

test('the selected server is followed instead, here one whose log is merely short', () => {
  expect(watchScenes(libraryRun('figure-7'), readCheck, { selected: 3 }).slice(0, 2)).toEqual([
    [3, 10, 6, null],
    [3, 4, 4, 4],
  ])
})

test.for([
  { width: 390, height: 230 },
  { width: 480, height: 260 },
  { width: 590, height: 520, minFontSize: 20 },
])('all of Figure 7 fits into $width × $height', { tags: 'slow' }, (size) => {
  expect(
    watchScenes(
      libraryRun('figure-7'),
      ({ columns }) => columns.firstVisibleIndex === 1 && columns.lastVisibleIndex >= 12,
      size,
    ),
  ).toEqual([true])
})

test('Figure 8 shows an entry from an earlier term past the majority line, but not committed (§5.4.2)', {
  tags: 'slow',
}, () => {
  const held = watchScenes(libraryRun('figure-8-overwritten'), ({ tallies, rows }) => {
    const count = tallies.find(({ status }) => status === 'held')
    return count
      ? [count.index, count.tallies[0]?.granted, rows[count.leader - 1]?.cells[count.index - 1]?.look]
      : null
  })
  expect(held).toContainEqual([2, 3, 'stored'])
})

test('Figure 8 says when a commit takes an earlier entry with it', { tags: 'slow' }, () => {
  const commits = watchScenes(
    libraryRun('figure-8'),
    ({ tallies }) => tallies.find(({ commitsEarlier }) => commitsEarlier)?.index ?? null,
  )
  expect(commits).toEqual([3])
})

test('a commit that only the crashed leader knew of is explained, unless a trace lacks the commitIndex', () => {
  const run = libraryRun('old-tail')
  const indexes = new Set<number>()
  for (const moment of playRun(run, 1000)) {
    const { forgottenCommit } = buildRunScene(run, moment)
    if (forgottenCommit === null) continue
    indexes.add(forgottenCommit.index)
    expect(buildRunScene(run, moment, { hasOpenQuestion: true }).forgottenCommit).toBeNull()
    const servers = moment.frame.servers.map((server) => ({ ...server, unrecorded: ['commit' as const] }))
    expect(buildRunScene(run, { ...moment, frame: { ...moment.frame, servers } }).forgottenCommit).toBeNull()
  }
  expect([...indexes]).toEqual([1])
})

test('the key explains an entry that is not on disk only while there is one', { tags: 'slow' }, () => {
  const states = watchScenes(libraryRun('unwritten'), ({ rows, titles }) => [
    rows.some(({ cells }) => cells.some(({ look }) => look === 'unwritten')),
    titles.some((shape) => shape.kind === 'rect' && shape.style === 'unwritten'),
  ])
  expect(states).toContainEqual([true, true])
  expect(states.filter(([isDrawn, isExplained]) => isDrawn !== isExplained)).toEqual([])
})

test('a write to the minority never crosses the line, and stays visible in both logs that lose it', () => {
  const run = libraryRun('minority-leader')
  const counts = watchScenes(
    run,
    ({ tallies }) =>
      tallies.find(({ leader, index }) => leader === 1 && index > 1)?.tallies[0]?.granted ?? null,
  )
  expect(counts).toEqual([1, 2])
  const labels = watchScenes(run, (scene) => [1, 2].map((id) => readErased(scene, id)?.[0]?.label))
  expect(labels).toContainEqual(['x←2', 'x←2'])
})

test('a follower above its leader gets the request from below, and its erased entries leave upward', () => {
  const initial = ['12', '13', '13'].map((terms) => initialDiskState(3, null, terms))
  const script = [scriptItemAtMs(1, expireElectionTimer(3))]
  const run = {
    name: '',
    scenario: buildScenario({
      name: '',
      seed: 1,
      servers: 3,
      initial,
      script,
    }),
  }
  const sides = watchScenes(run, (scene) => {
    const probe = scene.check?.shapes.find((shape) => shape.kind === 'entry' && shape.look === 'probe')
    const erased = readErased(scene, 1)?.[0]
    const { y = 0 } = scene.rows[0]?.nameBox ?? {}
    return probe?.kind === 'entry' && erased ? [probe.box.y > y, erased.box.y <= y] : null
  })
  expect(sides).toEqual([[true, true]])
})

test('with reduced motion, the picture changes only at events and when marks expire', {
  tags: 'slow',
}, () => {
  const run = libraryRun('figure-7')
  const read = ({ rows, request }: LogsScene) => [rows.map(({ nameBox }) => nameBox), request?.shapes]
  const countChangesBetweenEvents = (reducedMotion: boolean) => {
    const pictures = new Map<number, Set<string>>()
    for (const moment of playRun(run, 50)) {
      const seen = pictures.get(moment.frame.eventCount) ?? new Set()
      pictures.set(
        moment.frame.eventCount,
        seen.add(JSON.stringify(read(buildRunScene(run, moment, { reducedMotion })))),
      )
    }
    return Math.max(...[...pictures.values()].map(({ size }) => size - 1))
  }
  expect(countChangesBetweenEvents(true)).toBeLessThanOrEqual(1)
  expect(countChangesBetweenEvents(false)).toBeGreaterThan(5)
})

test('a repair keeps every row readable, with its commands', () => {
  const rows = watchScenes(libraryRun('minority-leader'), (scene) =>
    scene.rows.map(({ nameBox, opacity, cells }) => ({
      height: nameBox.height,
      isPlain: opacity === 1 && cells.every(({ hasLabel }) => hasLabel),
    })),
  ).flat()
  const heights = rows.map(({ height }) => height)
  expect(Math.min(...heights)).toBeGreaterThan(0.9 * Math.max(...heights))
  expect(rows.filter(({ isPlain }) => !isPlain)).toEqual([])
})

test('a repair that ended while another had the focus is not shown afterwards', () => {
  const servers = watchScenes(libraryRun('figure-7'), ({ check }) => check?.server ?? null)
  expect(servers).toEqual([7, 5])
})

test('the two terms that conflict are compared before the entries go, and explain why they went (§5.3)', () => {
  const read = ({ request, erasures }: LogsScene) => {
    const shapes = request?.shapes ?? erasures.find(({ server }) => server === 7)?.shapes ?? []
    const label = shapes.find((shape) => shape.kind === 'text' && ['warning', 'loss'].includes(shape.style))
    const outline = shapes.find((shape) => shape.kind === 'rect' && shape.style !== 'envelope')
    const entry = shapes.find((shape) => shape.kind === 'entry' && shape.index === 4)
    if (label?.kind !== 'text' || entry?.kind !== 'entry') return null
    return { text: label.text, isOutlined: outline?.kind === 'rect' && boxesOverlap(entry.box, outline.box) }
  }
  expect(watchScenes(libraryRun('figure-7'), read, { width: 1400 }).slice(0, 2)).toEqual([
    { text: 'S1 has term 4 at index 4, not 2', isOutlined: true },
    { text: 'erased from S7: S1 has term 4 at index 4, not 2', isOutlined: false },
  ])
})
