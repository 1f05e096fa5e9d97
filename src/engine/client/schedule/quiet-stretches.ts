import { countLeadingMatches } from '#core/base/count-while.ts'
import { MAX_READING_MS } from './reading-time.ts'
import type { PlaybackSchedule } from './schedule.ts'

/** After a key event's caption, normal speed lasts this long, for a caption about what is still unsettled. */
const STATUS_READING_MS = 4000
/** Normal speed resumes this long before the next key event, so that a timer is seen running out. */
const BEFORE_NEXT_MS = 1200
/** Fast-forwarding is at least this many times as fast as normal speed. */
const MIN_SPEEDUP = 4
/** Most of what is left of a quiet stretch passes in this much real time, however long it is. */
const SKIP_MS = 250

/**
 * Returns how far to advance from `fromMs`, where normal speed would advance by `elapsedMs`, while a shared link plays
 * up to its position. Stretches without a key event are fast-forwarded. Key events and the time to read their captions
 * play at normal speed, as does the approach to the destination `endMs`. All values are in milliseconds of viewing
 * time.
 */
export function measureHurriedAdvance(
  schedule: PlaybackSchedule,
  { fromMs, endMs }: { readonly fromMs: number; readonly endMs: number },
  elapsedMs: number,
): number {
  const groups = schedule.keyEventGroups
  const begunCount = countLeadingMatches(groups, ({ viewingMs }) => viewingMs <= fromMs)
  const latest = groups[begunCount - 1]
  const captionedAtMs = latest ? schedule.viewingTimeOfLastStage(latest.facts.at(-1) ?? latest) : 0
  const isStillReading = fromMs < captionedAtMs + MAX_READING_MS + STATUS_READING_MS
  if (isStillReading) return elapsedMs

  const nextKeyEventMs = groups[begunCount]?.viewingMs ?? Infinity
  const skippableMs = Math.min(endMs, nextKeyEventMs) - BEFORE_NEXT_MS - fromMs
  const speedup = Math.max(MIN_SPEEDUP, skippableMs / SKIP_MS)
  const hurriedMs = Math.min(skippableMs, elapsedMs * speedup)
  return Math.max(elapsedMs, hurriedMs)
}
