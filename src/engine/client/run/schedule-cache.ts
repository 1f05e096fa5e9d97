// An edit replaces the end of a run's records, which the story has already read. Reading the whole run again would make
// each click slower than the last. So each edit leaves a checkpoint shortly before it, and the next one goes on from there.

import { dequal } from 'dequal'
import { HORIZON_EVENTS } from '#analysis/story/look-ahead.ts'
import { Story } from '#analysis/story/story.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { RunRecordsCache } from '../playback/record-cache.ts'
import { PlaybackSchedule } from '../schedule/schedule.ts'
import type { Telling } from '../schedule/telling.ts'

/** A story, and the schedules that share it. */
interface TimedStory {
  readonly story: Story
  schedules: PlaybackSchedule[]
  /** The records' `truncation` when the schedules were begun. */
  readonly truncation: RunRecordsCache['truncation']
  /** `null` once the records that it has read have changed. */
  checkpoint: Checkpoint | null
}

/** A story and its schedules when they had read `eventCount` events. */
interface Checkpoint {
  readonly eventCount: number
  readonly schedules: readonly PlaybackSchedule[]
  restoreStory(): void
}

/** Keeps a run's schedules, one for each telling that has been asked for, up to date with its records. */
export class ScheduleCache {
  private readonly records: RunRecordsCache
  /** By their `StoryOptions`. */
  private readonly stories = new Map<string, TimedStory>()

  constructor(records: RunRecordsCache) {
    this.records = records
  }

  /** Returns the schedule of a telling. After an edit, that is a new one, and `settings` are those it starts with. */
  get(telling: Telling, settings: Settings): PlaybackSchedule {
    this.dropOutdatedCheckpoints()
    const key = `${telling.unit} ${telling.selected}`
    let timed = this.stories.get(key)
    if (timed?.truncation !== this.records.truncation) {
      timed = this.resume(timed, telling, settings)
      this.stories.set(key, timed)
    }
    let schedule = findSchedule(timed.schedules, telling)
    if (schedule === undefined) {
      schedule = new PlaybackSchedule(settings, telling, timed.story)
      // Each wait has a schedule of its own, so only the latest is kept.
      if (telling.outlined) timed.schedules = timed.schedules.filter((other) => !other.telling.outlined)
      timed.schedules.push(schedule)
    }
    schedule.extend(this.records.storySource)
    return schedule
  }

  private dropOutdatedCheckpoints(): void {
    const event = this.records.takeFirstRewrittenEvent()
    for (const timed of this.stories.values())
      if (timed.checkpoint !== null && event <= timed.checkpoint.eventCount) timed.checkpoint = null
  }

  /** Brings a story and its schedules from their checkpoint, or else from the start, to a new checkpoint. */
  private resume(outdated: TimedStory | undefined, telling: Telling, settings: Settings): TimedStory {
    const { truncation, storySource } = this.records
    const previous = outdated?.checkpoint
    previous?.restoreStory()
    const story = previous ? outdated.story : new Story(settings, telling)
    // The next edit may also change what becomes of the messages that are in flight, so leave some distance.
    const eventCount = Math.max(truncation.event - HORIZON_EVENTS, previous?.eventCount ?? -Infinity)
    const tellings = outdated?.schedules.map((schedule) => schedule.telling) ?? [telling]
    const schedules = tellings.map(
      (each) => findSchedule(previous?.schedules ?? [], each) ?? new PlaybackSchedule(settings, each, story),
    )
    for (const schedule of schedules) schedule.extend({ ...storySource, knownEventCount: eventCount })
    return {
      story,
      schedules: schedules.map((schedule) => schedule.copy()),
      truncation,
      checkpoint: { eventCount, schedules, restoreStory: story.checkpoint() },
    }
  }
}

const findSchedule = (schedules: readonly PlaybackSchedule[], telling: Telling) =>
  schedules.find((schedule) => dequal(schedule.telling, telling))
