// @module-tag long/logs

import { describe, expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize, pairByTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import { initialDiskState } from '#core/simulation/model/script-builders.ts'
import type { Telling } from '#engine/client/schedule/telling.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import {
  buildRunScene,
  growingRun,
  libraryRun,
  PAGE_LOG_WINDOW,
  PANES,
  playRun,
} from '../testing/logs-runs.ts'
import { buildLogsScene, createLogsSceneBuilder, type LogsScene, listShapeGroups } from './logs-scene.ts'
import type { LogsSceneOptions } from './options.ts'

const UNITS: readonly Telling['unit'][] = ['stage', 'event']

describe('between two frames, no entry jumps or vanishes', () => {
  /** In CSS pixels at 40 frames per second. It is less than a column, but allows for a quick scroll. */
  const MAX_STEP = 40
  const ids = [
    'unwritten',
    'figure-7',
    'figure-8',
    'minority-leader',
    'figure-8-overwritten',
    'old-tail',
    'long-absent',
    'long-absent-snapshot',
  ]
  const cases = [
    ...pairByTestSize(ids, UNITS).map(([name, unit]) => ({ name, unit, plan: 'no plan', options: {} })),
    ...UNITS.flatMap((unit) => [
      { name: 'minority-leader', unit, plan: 'a plan that it outgrows', options: { plannedLength: 1 } },
      { name: 'long-absent', unit, plan: 'a plan that it outgrows', options: { plannedLength: 3 } },
    ]),
  ]
  test.for(cases)('$name with $plan, $unit', { tags: 'slow' }, ({ name: id, options, unit }) => {
    const run = libraryRun(id)
    const problems: string[] = []
    let before: ReturnType<typeof locateEntries> = new Map()
    for (const moment of playRun(run, 25, unit)) {
      const scene = buildRunScene(run, moment, options)
      const after = locateEntries(scene)
      for (const [name, { box, index, server, opacity }] of before) {
        const next = after.get(name)?.box
        const isCompacted = index <= (scene.rows[server - 1]?.server.snapshot?.lastCompactedIndex ?? 0)
        const isAtEdge = index <= scene.columns.firstVisibleIndex || index >= scene.columns.lastVisibleIndex
        if (
          next === undefined
            ? opacity > 0.2 && !isCompacted && !isAtEdge
            : Math.hypot(next.x - box.x, next.y - box.y) > MAX_STEP
        )
          problems.push(`${name} ${next ? 'jumps' : 'vanishes'} at event ${moment.frame.eventCount}`)
      }
      before = after
    }
    expect(problems.slice(0, 5)).toEqual([])
  })
})

/** Finds each server's entries, whether they are in its log or have been erased from it. */
function locateEntries({ rows, losses, stageMarks }: LogsScene) {
  const struckInPlace = rows.flatMap(({ server, nameBox }) =>
    stageMarks.flatMap((shape) =>
      shape.kind === 'entry' && shape.look !== 'expected' && shape.box.y === nameBox.y
        ? [{ ...shape, server: server.id }]
        : [],
    ),
  )
  const all = [
    ...struckInPlace,
    ...losses.flatMap(({ server, shapes }) =>
      shapes.flatMap((shape) =>
        shape.kind === 'entry' && shape.look === 'erased' ? [{ ...shape, server }] : [],
      ),
    ),
    ...rows.flatMap(({ server, cells }) =>
      cells.map((cell) => ({ ...cell, ...cell.entry, server: server.id })),
    ),
  ]
  return new Map(all.map((one) => [`S${one.server}[${one.index}] of term ${one.term}`, one]))
}

test.for(splitByTestSize(['figure-7', 'figure-8', 'minority-leader'], 3).map(libraryRun))(
  'scrubbing back through $name equals playing it',
  { tags: 'sized' },
  (run) => {
    const stepMs = 1730
    const played = [...mapLazily(playRun(run, stepMs), (moment) => describeScene(buildRunScene(run, moment)))]
    const playback = new HeadlessPlayback(run.scenario, { window: PAGE_LOG_WINDOW, unit: 'event' })
    for (let step = played.length - 1; step >= 0; step--)
      expect(describeScene(buildRunScene(run, playback.momentAt(step * stepMs)))).toEqual(played[step])
  },
)

/** A moment refers to records that later moments change, so use each before asking for the next. */
function* mapLazily<T, U>(items: Iterable<T>, convert: (item: T) => U): Generator<U> {
  for (const item of items) yield convert(item)
}

const describeScene = (scene: LogsScene) => JSON.stringify([scene.rows, listShapeGroups(scene)])

test.for(
  byTestSize({
    quick: [{ run: growingRun(1, 3), minReused: 0.3 }],
    full: [
      { run: libraryRun('minority-leader'), minReused: 0.5 },
      { run: libraryRun('long-absent-snapshot'), minReused: 0.5 },
      // Here, some repair is moving most of the time.
      { run: libraryRun('figure-7'), minReused: 0.3 },
    ],
  }),
)(
  'a scene of $run.name is reused for $minReused of the frames, and only if a new one would equal it',
  { tags: 'sized' },
  ({ run, minReused }) => {
    const buildMemoized = createLogsSceneBuilder()
    const scenes: LogsScene[] = []
    for (const moment of playRun(run, 70)) {
      const scene = buildMemoized(moment, { ...PANES.laptop })
      if (scene === scenes.at(-1))
        expect(describeScene(scene)).toBe(describeScene(buildLogsScene(moment, PANES.laptop)))
      scenes.push(scene)
    }
    expect(1 - new Set(scenes).size / scenes.length).toBeGreaterThan(minReused)
  },
)

/** Builds the first scene of servers that all start with the same log. */
function buildFirstScene(servers: number, terms: string, options: Partial<LogsSceneOptions>) {
  const initial = Array.from({ length: servers }, () => initialDiskState(1, null, terms))
  const view = { at: millis(0), skip: null, selection: null }
  const scenario = buildScenario({ name: '', seed: 1, servers, initial, script: [], view })
  return buildRunScene({ name: '', scenario }, new HeadlessPlayback(scenario).momentAt(0), options)
}

test.for([
  [1, '1'],
  [3, '111'],
] as const)(
  '%i logs that stay as short as %s are enlarged and centered, without empty columns',
  ([servers, terms]) => {
    const pane = { width: 570, height: 540 }
    const ordinary = buildFirstScene(servers, terms, pane)
    const { fontSize, columns, indexes } = buildFirstScene(servers, terms, {
      ...pane,
      plannedLength: terms.length,
    })
    expect(fontSize).toBeGreaterThan(1.25 * ordinary.fontSize)
    expect(indexes).toHaveLength(terms.length)
    expect(pane.width - (columns.stateMachines?.x ?? 0) - (columns.stateMachines?.width ?? 0)).toBeCloseTo(
      columns.start,
    )
  },
)

test('above the timeline on a laptop, five rows keep room for a line of text', () => {
  const { rows, minFontSize } = buildFirstScene(5, '111', PANES.timeline)
  expect(Math.min(...rows.flatMap(({ cells }) => cells.map(({ box }) => box.height)))).toBeGreaterThan(
    minFontSize + 3,
  )
})
