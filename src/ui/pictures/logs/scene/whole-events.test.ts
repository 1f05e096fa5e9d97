// @module-tag long/logs

import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer } from '#core/simulation/model/script-builders.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { Random } from '../../ring/testing/oracle-run.ts'
import {
  buildRunScene,
  libraryRun,
  listMoments,
  listStageNotes,
  type NamedRun,
  PAGE_LOG_WINDOW,
} from '../testing/logs-runs.ts'

const SLOW_NETWORK = {
  latencyMin: millis(100),
  latencyMax: millis(200),
  heartbeatInterval: millis(13),
  rpcTimeout: millis(800),
  clientTimeout: millis(3000),
}

/** Returns a run with a steady workload and no faults. Odd seeds have many heartbeats in flight at once. */
function loadedRun(seed: number): NamedRun {
  const random = new Random(seed)
  const settings = {
    ...DEFAULT_SCENARIO.settings,
    ...(seed % 2 === 1 ? SLOW_NETWORK : {}),
    electionTimeoutMin: millis(1000),
    electionTimeoutMax: millis(2000),
    clientRate: random.pick([20, 50]),
    maxEntries: random.pick([2, DEFAULT_SCENARIO.settings.maxEntries]),
    pipeline: seed % 4 < 2 ? 0 : 4,
  }
  const servers = random.pick([3, 5, 9])
  return { name: `seed ${seed}`, scenario: { ...DEFAULT_SCENARIO, seed, servers, settings } }
}

const SEEDS = Array.from({ length: byTestSize({ full: 8, long: 40 }) }, (_, i) => 100 * FUZZ_SEED + i)

test.for(SEEDS.map(loadedRun))(
  'load alone shows no repair and moves no row: $name',
  { tags: 'slow' },
  (run) => {
    const playback = new HeadlessPlayback(run.scenario, { window: PAGE_LOG_WINDOW, unit: 'event' })
    const end = playback.frameAt({ kind: 'time', at: millis(4000) })
    const duration = playback.schedule.viewingTimeOfEvent({
      event: end.eventCount - 1,
      at: end.lastEvent?.at ?? 0,
    })
    const scenes = Array.from({ length: 60 }, (_, i) =>
      buildRunScene(run, playback.momentAt((i * duration) / 60)),
    )
    expect(scenes.at(-1)?.rows[0]?.server.lastIndex).toBeGreaterThan(1)
    expect(scenes.filter(({ followed }) => followed !== null).length).toBe(0)
    const boxes = scenes.map(({ rows }) => rows.map(({ nameBox }) => nameBox))
    expect(boxes).toEqual(boxes.map(() => boxes[0]))
  },
)

test.for(['long-absent', 'long-absent-snapshot'].map(libraryRun))(
  'a server that returns is followed for every batch that it missed: $name',
  { tags: 'slow' },
  (run) => {
    const unfollowed: number[] = []
    let lastIndex = Infinity
    let batches = 0
    for (const moment of listMoments(run)) {
      const { followed, rows } = buildRunScene(run, moment)
      const server = rows.at(-1)?.server
      if (server !== undefined && server.lastIndex > lastIndex + 1) {
        batches++
        if (followed !== server.id) unfollowed.push(server.lastIndex)
      }
      lastIndex = server?.lastIndex ?? 0
    }
    expect(batches).toBeGreaterThan(0)
    expect(unfollowed).toEqual([])
  },
)

test('a crash in a paused run does not bring back the marks of a finished repair', async () => {
  const scenario = await loadReportedRun('minority-while-playing')
  const run = new Run(scenario)
  run.player.pause()
  run.start(createDirectPort)
  await run.player.settled()
  addIntervention(run, crashServer(1))
  await run.player.settled()
  const moment = run.player.getMoment() ?? expect.unreachable()
  expect(moment.frame.servers[0]?.state).toBe('down')
  expect(listStageNotes(buildRunScene({ name: '', scenario }, moment))).toEqual([])
  run.close()
})
