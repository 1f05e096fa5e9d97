import type { Level } from '#analysis/story/beat.ts'
import { micros, millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'

/** How long a run is played after the end of its script. */
const AFTERMATH = millis(600)

export interface PlayedRun {
  readonly playback: HeadlessPlayback
  /** The beats after the first playing. Those of `playback` grow if a test seeks farther. */
  readonly beats: PlaybackSchedule['beats']
}

const playedRuns = new WeakMap<SimulationConfig, Partial<Record<Level, PlayedRun>>>()

/**
 * Plays a run until shortly after its script. The same `setup` object is played once for all the test files of a
 * worker, whose oracles then seek in it.
 */
export function getPlayedRun(setup: SimulationConfig, level: Level): PlayedRun {
  const byLevel = playedRuns.get(setup) ?? {}
  playedRuns.set(setup, byLevel)
  byLevel[level] ??= play(setup, level)
  return byLevel[level]
}

function play(setup: SimulationConfig, level: Level): PlayedRun {
  const window = { first: 'head', columns: 64 } as const
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }, { level, window })
  playback.frameAt({ kind: 'time', at: micros((setup.script.at(-1)?.at ?? 0) + AFTERMATH) })
  return { playback, beats: [...playback.schedule.beats] }
}
