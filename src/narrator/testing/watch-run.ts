import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { type CaptionSample, readCaption } from './story/viewer.ts'

/** Plays a run at Auto speed for `viewingMs`, and returns its caption every `stepMs`. */
export function watchRun(
  setup: SimulationConfig,
  { viewingMs = 90_000, stepMs = 200 } = {},
): CaptionSample[] {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup })
  return Array.from({ length: viewingMs / stepMs }, (_, i) => {
    const moment = playback.momentAt(i * stepMs)
    return {
      atMs: i * stepMs,
      durationMs: stepMs,
      eventCount: moment.frame.eventCount,
      stage: moment.position.stage,
      claims: readCaption(moment),
      isInterrupted: false,
    }
  })
}
