import type { StoreApi } from 'zustand/vanilla'
import type { Frame } from '../../protocol/protocol.ts'
import type { SchedulePoint } from '../schedule/schedule.ts'
import { PlaybackSchedule } from '../schedule/schedule.ts'
import { createPlaybackMoment, type PlaybackMoment } from './moment.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'

/**
 * Keeps a run's playback schedule up to date with its records, and tracks the displayed viewing time. The position
 * alone does not determine that time, because it stays the same throughout a hold.
 */
export class ViewingClock {
  /** The displayed viewing time in milliseconds, or `null` to take it from the position, with no transition. */
  displayedMs: number | null = null
  /** The viewing time that playback or a seek is fetching a frame for, if any. */
  requestedMs: number | null = null
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private current: PlaybackSchedule
  private version = 0
  private truncationCount = 0

  constructor(state: StoreApi<RunState>, records: RunRecordsCache) {
    this.state = state
    this.records = records
    this.current = new PlaybackSchedule(state.getState().scenario.settings)
  }

  /** The schedule of the records received so far. It is replaced when records are, as after an edit. */
  get schedule(): PlaybackSchedule {
    const { records } = this
    if (records.truncationCount !== this.truncationCount) this.rebuild()
    else if (records.version !== this.version) this.current.extend(records)
    this.version = records.version
    this.truncationCount = records.truncationCount
    return this.current
  }

  /** Returns the displayed viewing time, given the displayed frame and simulated time (µs). */
  getTime(frame: Frame, now: number): number {
    const { schedule } = this
    return this.displayedMs ?? schedule.viewingTimeOf({ at: now, eventCount: frame.eventCount })
  }

  /** Returns the point of the schedule that playback has reached, or `null` if the position came from a seek. */
  getPoint(): SchedulePoint | null {
    const { schedule, displayedMs } = this
    return displayedMs === null ? null : schedule.pointAt(displayedMs)
  }

  getMoment(frame: Frame, now: number): PlaybackMoment {
    const { schedule, records } = this
    const viewingMs = this.getTime(frame, now)
    const point = schedule.pointAt(viewingMs)
    const transition = point.eventCount === frame.eventCount ? point.transition : 1
    return createPlaybackMoment({ frame, now, transition, viewingMs, records, schedule })
  }

  private rebuild(): void {
    const { scenario, frame } = this.state.getState()
    const previous = this.current
    this.current = new PlaybackSchedule(scenario.settings)
    this.current.extend(this.records)
    if (frame === null) return
    // In a long run, the new records may cover another part of it, which shifts all later viewing times.
    const last = { event: frame.eventCount - 1, at: frame.at }
    const shift = this.current.viewingTimeOfEvent(last) - previous.viewingTimeOfEvent(last)
    if (shift === 0) return
    this.displayedMs = null
    this.requestedMs = null
  }
}

/** Keeps rounding from leaving a shared clock just short of an event that the compared run holds at. */
const SHARED_CLOCK_MARGIN_MICROS = 0.01

interface ViewingStep {
  readonly stepMs: number
  /** The simulated time that the step must not pass, in µs. */
  readonly limit: number
  /** The clock and viewing time of a run that shares the simulated time. It is advanced too. */
  readonly compared: { readonly clock: ViewingClock; readonly from: number } | null
}

/** Returns the viewing time after one step of playback. Two compared runs go at the pace of the slower one. */
export function stepViewingTime(
  { schedule, from }: { readonly schedule: PlaybackSchedule; readonly from: number },
  { stepMs, limit, compared }: ViewingStep,
): number {
  const comparedNow = compared?.clock.schedule.pointAt(compared.from + stepMs).now ?? Infinity
  const to = stepUpTo(schedule, from, stepMs, Math.min(limit, comparedNow + SHARED_CLOCK_MARGIN_MICROS))
  if (compared !== null)
    compared.clock.displayedMs = stepUpTo(
      compared.clock.schedule,
      compared.from,
      stepMs,
      schedule.pointAt(to).now,
    )
  return to
}

function stepUpTo(schedule: PlaybackSchedule, from: number, stepMs: number, limit: number): number {
  if (schedule.pointAt(from + stepMs).now <= limit) return from + stepMs
  return Math.max(from, schedule.viewingTimeOf({ at: limit }))
}
