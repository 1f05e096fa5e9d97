import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { PlaybackSchedule, type Telling } from '../schedule/schedule.ts'
import { createPlaybackMoment, type PlaybackMoment } from './moment.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'

/** A viewing time in milliseconds, and the schedule in which it counts. */
export interface ViewingTime {
  readonly schedule: PlaybackSchedule
  readonly ms: number
}

/**
 * Keeps a run's schedules, one for each `Telling`, up to date with the worker's records of it, and tracks the displayed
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
  private readonly chooseTelling: () => Telling
  /** The schedules that have been asked for. */
  private schedules: PlaybackSchedule[] = []
  /** The records' `truncationCount` when the schedules were begun. */
  private truncationCount = 0

  constructor(state: StoreApi<RunState>, records: RunRecordsCache, chooseTelling: () => Telling) {
    this.state = state
    this.records = records
    this.chooseTelling = chooseTelling
  }

  /** The schedule that playback uses at present. */
  get schedule(): PlaybackSchedule {
    return this.getSchedule(this.chooseTelling())
  }

  /** Returns the schedule of a telling, extended with the latest records. After an edit, it builds a new schedule. */
  getSchedule(telling: Telling): PlaybackSchedule {
    const { truncationCount, storySource } = this.records
    // A story can only grow. `truncationCount` rises when records that it may have read are discarded.
    if (truncationCount !== this.truncationCount) this.schedules = []
    this.truncationCount = truncationCount
    const ofSameStory = this.schedules.filter(
      ({ telling: { unit, selected } }) => unit === telling.unit && selected === telling.selected,
    )
    let schedule = ofSameStory.find((other) => other.telling.level === telling.level)
    if (schedule === undefined) {
      schedule = new PlaybackSchedule(this.state.getState().scenario.settings, telling, ofSameStory[0]?.story)
      this.schedules.push(schedule)
    }
    schedule.extend(storySource)
    return schedule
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
