import { countLeadingMatches } from '#core/base/count-while.ts'
import { MAX_READING_MS, STATUS_READING_MS } from './reading-time.ts'
import type { PlaybackSchedule } from './schedule.ts'

/** Normal speed resumes this long before the next beat, so that a timer is seen running out. */
const BEFORE_NEXT_MS = 1200
/** Fast-forwarding is at least this many times as fast as normal speed. */
const MIN_SPEEDUP = 4
/** Most of what is left of a quiet stretch passes in this much real time, however long it is. */
const SKIP_MS = 250

/**
 * Returns how far to advance from `fromMs`, where normal speed would advance by `elapsedMs`, while a shared link plays
 * up to its position. Stretches without a beat are fast-forwarded. Beats and the time to read their captions
 * play at normal speed, as does the approach to the destination `endMs`. All values are in milliseconds of viewing
 * time.
 */
export function measureHurriedAdvance(
  schedule: PlaybackSchedule,
  { fromMs, endMs }: { readonly fromMs: number; readonly endMs: number },
  elapsedMs: number,
): number {
  const { beats } = schedule
  const begunCount = countLeadingMatches(beats, ({ startMs }) => startMs <= fromMs)
  const lastCaptionMs = beats[begunCount - 1]?.viewingMs ?? 0
  const isStillReading = fromMs < lastCaptionMs + MAX_READING_MS + STATUS_READING_MS
  if (isStillReading) return elapsedMs
  const quietUntilMs = Math.min(endMs, beats[begunCount]?.startMs ?? Infinity)
  const skippableMs = quietUntilMs - BEFORE_NEXT_MS - fromMs
  const speedup = Math.max(MIN_SPEEDUP, skippableMs / SKIP_MS)
  const hurriedMs = Math.min(skippableMs, elapsedMs * speedup)
  return Math.max(elapsedMs, hurriedMs)
}
