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
  /** Whether events may be shown in stages at present. If not, no schedule has any. */
  hasStages(): boolean
  /** Returns the pacing that playback has at present. */
  choosePacing(): Pacing
}

/**
 * Keeps a run's schedules, one for each `Pacing`, up to date with the worker's records of it, and tracks the displayed
 * viewing time. The displayed frame does not determine that time, because one frame stays on screen throughout all the
 * stages of its last event.
 */
export class ViewingClock {
  /**
   * The displayed viewing time. It is `null` after a seek, until playback resumes. The time is then derived from the
   * displayed frame, with its last event fully animated.
   */
  displayed: ViewingTime | null = null
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly options: ClockOptions
  /** The schedules that have been asked for, each with the version of the records that it has read. */
  private readonly schedules = new Map<
    Pacing,
    { readonly schedule: PlaybackSchedule; version: number | null }
  >()
  /** The values that the schedules were built from. If any of them changes, the schedules are discarded. */
  private dependencies: readonly unknown[] = []
  private selectedServer: number | null = null

  constructor(state: StoreApi<RunState>, records: RunRecordsCache, options: ClockOptions) {
    this.state = state
    this.records = records
    this.options = options
  }

  /** The schedule that playback uses at present. */
  get schedule(): PlaybackSchedule {
    return this.getSchedule(this.options.choosePacing())
  }

  /** Returns the schedule for a pacing, extended with the latest records. After an edit, it builds a new schedule. */
  getSchedule(pacing: Pacing): PlaybackSchedule {
    const { scenario } = this.state.getState()
    const { truncationCount, version } = this.records
    const hasStages = this.options.hasStages()
    // A schedule can only grow. `truncationCount` rises when records that it may have read are discarded.
    const dependencies = [scenario.script, truncationCount, hasStages]
    if (dependencies.some((value, i) => value !== this.dependencies[i])) this.schedules.clear()
    this.dependencies = dependencies
    const selected = pacing === 'stepping' ? this.selectedServer : null
    const entry = this.schedules.get(pacing) ?? {
      schedule: new PlaybackSchedule(scenario, { pacing, selected, hasStages }),
      version: null,
    }
    this.schedules.set(pacing, entry)
    if (entry.version !== version) entry.schedule.extend(this.records)
    entry.version = version
    return entry.schedule
  }

  /** Chooses the server whose stages are shown while stepping. `null` chooses the one whose log needs most repair. */
  followServer(server: number | null): void {
    if (server !== this.selectedServer) this.schedules.delete('stepping')
    this.selectedServer = server
  }

  /** Displays the same time as the clock of another run with the same records. */
  copyFrom(other: ViewingClock): void {
    this.displayed = other.displayed
    this.followServer(other.selectedServer)
  }

  /** Returns the displayed viewing time in a schedule, given the displayed frame and simulated time (µs). */
  getTime(frame: Frame, now: number, schedule = this.schedule): number {
    const { displayed } = this
    if (displayed === null) return schedule.viewingTimeOf({ at: now, eventCount: frame.eventCount })
    return convertViewingTime(displayed, schedule)
  }

  /** Returns the position (simulated time, event count and stage) at `displayed`, or `null` if that is `null`. */
  getPosition(): PlaybackPosition | null {
    if (this.displayed === null) return null
    const { schedule } = this
    return schedule.positionAt(convertViewingTime(this.displayed, schedule))
  }

  /** Returns everything that is needed to draw the displayed frame at the simulated time `now` (µs). */
  getMoment(frame: Frame, now: number): PlaybackMoment {
    const { schedule, records } = this
    return createPlaybackMoment({
      frame,
      now,
      viewingMs: this.getTime(frame, now, schedule),
      records,
      schedule,
      isStepping: this.state.getState().stepping !== null,
    })
  }
}

/** Returns the viewing time at which another schedule of the same run shows the same position. */
export function convertViewingTime({ schedule, ms }: ViewingTime, target: PlaybackSchedule): number {
  if (schedule === target) return ms
  const position = schedule.positionAt(ms)
  // Simulated time stands still while an event is animated, so the whole animation has one position, and
  // `viewingTimeOf` returns its end. To avoid that jump, keep `ms` if both schedules show the same thing then.
  return dequal(target.positionAt(ms), position) ? ms : target.viewingTimeOf(position)
}
