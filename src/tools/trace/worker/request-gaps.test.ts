import { expect, test } from 'vitest'
import { findRecordedEpisodes } from '#analysis/episodes/testing/recorded-episodes.ts'
import { millis } from '#core/base/ids.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { crash, ELECT_S1, put, restart, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'
import { TraceParser } from '../model/parsing/parser.ts'
import { TraceReplay } from '../model/replay/replay.ts'
import { TraceWriter } from '../model/writing/trace-writer.ts'
import { TraceTimelineCache } from './replay-records.ts'

function readAsTrace(setup: SimulationConfig) {
  const [world, parser] = [new World(setup), new TraceParser()]
  const writer = new TraceWriter(world, (line) => parser.write(`${JSON.stringify(line)}\n`))
  world.observer = writer
  advanceWorldTo(world, millis(300))
  writer.end()
  const records = new TraceTimelineCache(new TraceReplay(parser.end()), 0)
  records.fillAround(0, () => false)
  return {
    gaps: records.messages
      .flatMap(({ to, gap }) => (gap ? `S${to} +${gap.missing} -${gap.conflicting}` : []))
      .sort(),
    repairs: findRecordedEpisodes(records, setup.settings, 'event').flatMap((episode) =>
      'followers' in episode ? episode.kind : [],
    ),
  }
}

test('a rejected request and its retry both have the gap', () => {
  expect(readAsTrace(shortRun({ logs: ['13', '122', '1'] }, ELECT_S1))).toEqual({
    gaps: ['S2 +1 -2', 'S2 +1 -2', 'S3 +1 -0', 'S3 +1 -0'],
    repairs: ['repair'],
  })
})

test('an entry that a follower has missed makes a catch-up, and a new one does not', () => {
  const run = shortRun({ servers: 3 }, ELECT_S1, [50, crash(2), put()], [120, restart(2)], [220, put()])
  expect(readAsTrace(run)).toEqual({ gaps: ['S2 +1 -0'], repairs: ['catchUp'] })
})
