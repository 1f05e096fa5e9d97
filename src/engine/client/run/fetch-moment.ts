import type { LogWindow } from '../../protocol/protocol.ts'
import { createPlaybackMoment, type PlaybackMoment } from '../playback/moment.ts'
import { isFrameAt, toSeekPosition } from '../schedule/frame-position.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import type { Run } from './run.ts'

/**
 * Fetches everything that is needed to draw the picture `viewingMs` into playback, without displaying it.
 * Resolves to `null` if a request fails or the scenario is edited in the meantime.
 * @param getSchedule Returns the schedule in which `viewingMs` counts, extended with the latest records.
 * @param previous The result of an earlier call with the same window, whose frame is reused if it still applies.
 */
export async function fetchMoment(
  run: Run,
  viewingMs: number,
  getSchedule: () => PlaybackSchedule,
  window: LogWindow,
  previous?: PlaybackMoment,
): Promise<PlaybackMoment | null> {
  let frame = previous?.wholeFrame ?? null
  // The schedule maps `viewingMs` to a position, but only guesses beyond the records that it has. Each frame brings
  // more records, which can reveal a pause on the way. Fetch until the frame matches the schedule's position.
  for (;;) {
    const { records } = run
    const schedule = getSchedule()
    const position = schedule.positionAt(viewingMs)
    if (frame !== null && isFrameAt(frame, position)) {
      // Simulated time stops once the run has ended.
      const now = frame.end === null ? position.at : frame.end.at
      return createPlaybackMoment({ frame, now, viewingMs, records, schedule })
    }
    frame = await run.frameAt(toSeekPosition(position), window)
    if (frame === null) return null
  }
}
