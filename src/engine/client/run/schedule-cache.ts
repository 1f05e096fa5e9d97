import { dequal } from 'dequal'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { RunRecordsCache } from '../playback/record-cache.ts'
import { PlaybackSchedule } from '../schedule/schedule.ts'
import type { Telling } from '../schedule/telling.ts'

/** Keeps a run's schedules, one for each telling that has been asked for, up to date with its records. */
export class ScheduleCache {
  private readonly records: RunRecordsCache
  private schedules: PlaybackSchedule[] = []
  /** The records' `truncationCount` when the schedules were begun. */
  private truncationCount = 0

  constructor(records: RunRecordsCache) {
    this.records = records
  }

  /** Returns the schedule of a telling. After an edit, that is a new one, and `settings` are those it starts with. */
  get(telling: Telling, settings: Settings): PlaybackSchedule {
    const { truncationCount, storySource } = this.records
    // A story can only grow. `truncationCount` rises when records that it may have read are discarded.
    if (truncationCount !== this.truncationCount) this.schedules = []
    this.truncationCount = truncationCount
    const ofSameStory = this.schedules.filter(
      ({ telling: { unit, selected } }) => unit === telling.unit && selected === telling.selected,
    )
    let schedule = ofSameStory.find((other) => dequal(other.telling, telling))
    if (schedule === undefined) {
      schedule = new PlaybackSchedule(settings, telling, ofSameStory[0]?.story)
      // Each wait has a schedule of its own, so only the latest is kept.
      if (telling.outlined) this.schedules = this.schedules.filter((other) => !other.telling.outlined)
      this.schedules.push(schedule)
    }
    schedule.extend(storySource)
    return schedule
  }
}
