import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  crash,
  ELECT_S1,
  put,
  restart,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { NO_SUBJECT } from '../../common/subject.ts'
import { listStageNotes, PANES } from '../testing/logs-runs.ts'
import { findProblemsAtRest } from '../testing/scene-problems.ts'
import { isInView } from './columns.ts'
import { buildLogsScene } from './logs-scene.ts'

/** Lists the moments of Auto speed between two simulated times, in ms. */
function watch(setup: SimulationConfig, from: number, to: number, stepMs = 1000): PlaybackMoment[] {
  const playback = new HeadlessPlayback(
    { ...DEFAULT_SCENARIO, ...setup },
    { window: { first: 'head', columns: 99 } },
  )
  const [startMs, endMs] = [from, to].map((ms) => {
    const { eventCount } = playback.frameAt({ kind: 'time', at: millis(ms) })
    return playback.schedule.viewingTimeOf({ at: millis(ms), eventCount })
  }) as [number, number]
  return range(startMs, endMs, stepMs).map((ms) => playback.momentAt(ms))
}

const SPLIT: Act = {
  kind: 'Partition',
  groups: [
    [1, 2],
    [3, 4, 5],
  ],
}

const restartUnderLoad = (...later: Step[]) =>
  shortRun({ settings: { clientRate: 20 } }, ELECT_S1, [30, crash(3)], [3525, restart(3)], ...later)

test.for(['laptop', 'phone'] as const)('the logs scroll along with a long catch-up on a %s', (pane) => {
  const ends = watch(restartUnderLoad(), 3525, 3800, 100).flatMap((moment) => {
    const end = moment.frame.servers[2]?.lastIndex ?? 0
    return isInView(buildLogsScene(moment, PANES[pane]).columns, end) ? end : []
  })
  expect(ends).toEqual(expect.arrayContaining([10, 20, 30, 40, 50]))
})

test('the logs return to the newest entries if the follower crashes again', () => {
  const [moment] = watch(restartUnderLoad([3610, crash(3)]), 3700, 3710) as [PlaybackMoment]
  const { scrollOffset, maxScrollOffset } = buildLogsScene(moment, PANES.laptop).columns
  expect(moment.frame.servers[2]?.lastIndex).toBeLessThan(50)
  expect(scrollOffset).toBe(maxScrollOffset)
})

test('a pause leaves nothing half faded, even where changes have no hold', () => {
  const problems = watch(restartUnderLoad(), 3525, 3900, 300)
    .filter(({ transition }) => transition === 1)
    .map((moment) => buildLogsScene(moment, { ...PANES.laptop, isPaused: true }))
    .flatMap((scene) => findProblemsAtRest(scene, NO_SUBJECT))
  expect(problems).toEqual([])
})

test('the notes of a repair give many entries as a range', () => {
  const setup = shortRun(
    { servers: 5 },
    ELECT_S1,
    [50, SPLIT, ...range(15).map(() => put(1))],
    [100, timeOut(3)],
    [150, ...range(20).map(() => put(3))],
    [300, { kind: 'Heal' }],
  )
  const notes = watch(setup, 300, 400).flatMap((moment) =>
    listStageNotes(buildLogsScene(moment, PANES.laptop)),
  )
  expect(notes).toContainEqual(expect.stringContaining('entries 1–10 from S3'))
  expect(notes).toContainEqual(expect.stringContaining('entries 1–15 replaced by S3’s'))
})

/** Lists the labels of the old leader's tally, once S3 leads the majority and has been sent a write. */
function listOldLeadersLabels(splitAt: number, [from, to]: [number, number]): Set<string> {
  const setup = shortRun(
    { servers: 5 },
    ELECT_S1,
    [40, put(1)],
    [splitAt, SPLIT],
    [100, timeOut(3)],
    [150, put(3)],
  )
  const shapes = watch(setup, from, to)
    .flatMap((moment) => buildLogsScene(moment, PANES.laptop).tallies)
    .flatMap(({ leader, shapes }) => (leader === 1 ? shapes : []))
  return new Set(shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])))
}

test('an old leader’s tally says whose it is, also beside the new leader’s', () => {
  const labels = [...listOldLeadersLabels(45, [150, 179])]
  expect(labels).toContain('S1: x←1')
  expect(labels.filter((label) => !label.includes('S1'))).toEqual([])
})

test('an old leader’s tally goes once the new leader has committed that entry', () => {
  expect(listOldLeadersLabels(55, [150, 179]).size).toBeGreaterThan(0)
  expect(listOldLeadersLabels(55, [181, 300])).toEqual(new Set())
})
