import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackPosition } from '../schedule/playback-position.ts'
import { type Pacing, PlaybackSchedule } from '../schedule/schedule.ts'
import { createPlaybackMoment, type PlaybackMoment } from './moment.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'

/** A viewing time in milliseconds, and the schedule in which it counts. */
export interface ViewingTime {
  readonly schedule: PlaybackSchedule
  readonly ms: number
}

interface ClockOptions {
  /** Whether any schedule has stages at present. */
  hasStages(): boolean
  /** Returns the pacing that playback has at present. */
  choosePacing(): Pacing
}

/**
 * Keeps a run's playback schedules up to date with its records, and tracks the displayed viewing time. The frame alone
 * does not determine that time, because it stays the same throughout a hold and all the stages of an event.
 */
export class ViewingClock {
  /** The displayed viewing time, or `null` to take it from the frame, whose last event is then complete. */
  displayed: ViewingTime | null = null
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly options: ClockOptions
  /** The schedules that have been asked for, each with the version of the records that it has read. */
  private readonly schedules = new Map<
    Pacing,
    { readonly schedule: PlaybackSchedule; version: number | null }
  >()
  /** What those schedules were built from. */
  private source: readonly unknown[] = []
  private followedServer: number | null = null

  constructor(state: StoreApi<RunState>, records: RunRecordsCache, options: ClockOptions) {
    this.state = state
    this.records = records
    this.options = options
  }

  /** The schedule that playback goes by at present. */
  get schedule(): PlaybackSchedule {
    return this.getSchedule(this.options.choosePacing())
  }

  /** Returns a schedule of the records received so far. It is replaced when records are, as after an edit. */
  getSchedule(pacing: Pacing): PlaybackSchedule {
    const { scenario } = this.state.getState()
    const { truncationCount, version } = this.records
    const hasStages = this.options.hasStages()
    const source = [scenario.script, truncationCount, hasStages]
    if (source.some((value, i) => value !== this.source[i])) this.schedules.clear()
    this.source = source
    const selected = pacing === 'stepping' ? this.followedServer : null
    const entry = this.schedules.get(pacing) ?? {
      schedule: new PlaybackSchedule(scenario, { pacing, selected, hasStages }),
      version: null,
    }
    this.schedules.set(pacing, entry)
    if (entry.version !== version) entry.schedule.extend(this.records)
    entry.version = version
    return entry.schedule
  }

  /** Makes the step buttons follow a server through its stages, or with `null`, the one with the most to repair. */
  followServer(server: number | null): void {
    if (server !== this.followedServer) this.schedules.delete('stepping')
    this.followedServer = server
  }

  /** Returns the displayed viewing time in a schedule, given the displayed frame and simulated time (µs). */
  getTime(frame: Frame, now: number, schedule = this.schedule): number {
    const { displayed } = this
    if (displayed === null) return schedule.viewingTimeOf({ at: now, eventCount: frame.eventCount })
    return convertViewingTime(displayed, schedule)
  }

  /** Returns the position that playback has reached, or `null` if the displayed one came from a seek. */
  getPosition(): PlaybackPosition | null {
    if (this.displayed === null) return null
    const { schedule } = this
    return schedule.positionAt(convertViewingTime(this.displayed, schedule))
  }

  getMoment(frame: Frame, now: number): PlaybackMoment {
    const { schedule, records } = this
    return createPlaybackMoment({
      frame,
      now,
      viewingMs: this.getTime(frame, now, schedule),
      records,
      schedule,
    })
  }
}

/** Returns the viewing time at which another schedule of the same run shows the same position. */
export function convertViewingTime({ schedule, ms }: ViewingTime, target: PlaybackSchedule): number {
  if (schedule === target) return ms
  const position = schedule.positionAt(ms)
  return dequal(target.positionAt(ms), position) ? ms : target.viewingTimeOf(position)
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
  const comparedNow = compared?.clock.schedule.positionAt(compared.from + stepMs).at ?? Infinity
  const to = stepUpTo(schedule, from, stepMs, Math.min(limit, comparedNow + SHARED_CLOCK_MARGIN_MICROS))
  if (compared !== null) {
    const other = compared.clock.schedule
    compared.clock.displayed = {
      schedule: other,
      ms: stepUpTo(other, compared.from, stepMs, schedule.positionAt(to).at),
    }
  }
  return to
}

function stepUpTo(schedule: PlaybackSchedule, from: number, stepMs: number, limit: number): number {
  if (schedule.positionAt(from + stepMs).at <= limit) return from + stepMs
  return Math.max(from, schedule.viewingTimeOf({ at: limit }))
}
