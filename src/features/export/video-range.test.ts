import { expect, test } from 'vitest'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import {
  getDefaultVideoRange,
  getEpisodeRange,
  getVideoDurationSeconds,
  getViewingTimeInVideo,
  getWholeRunRange,
  type VideoRange,
  validateVideoRange,
} from './video-range.ts'

const scenario = findLibraryEntry('figure-7')?.scenario as Scenario
const playback = new HeadlessPlayback(scenario, { level: 'detail' })
playback.frameAt({ kind: 'time', at: millis(1500) })
const { schedule, records } = playback
const AUTO = { autoRate: 1 } as const

/** Lists the moments of a video with 20 frames per second. */
const film = (range: VideoRange) =>
  Array.from({ length: Math.round(20 * getVideoDurationSeconds(range, schedule)) }, (_, i) =>
    playback.momentAt(getViewingTimeInVideo(range, schedule, i / 20)),
  )

test('the video of an episode shows all of it, and each erasure in motion', () => {
  const repair = findEpisodes(schedule.story, records.messages).find(({ kind }) => kind === 'repair')
  if (repair === undefined) throw new Error('Figure 7 has no repair')
  const moments = film({ ...getEpisodeRange(repair, repair.end.at, schedule), ...AUTO })
  expect(moments[0]?.frame.eventCount).toBeLessThanOrEqual(repair.start.event)
  expect(moments.at(-1)?.frame.eventCount).toBeGreaterThan(repair.end.event)
  expect(moments.at(-1)?.transition).toBe(1)
  const erasures = records.facts.filter(
    ({ fact, event }) => fact.kind === 'EntriesErased' && event <= repair.end.event,
  )
  expect(erasures).not.toEqual([])
  for (const { event } of erasures)
    expect(
      moments.filter(({ frame, transition }) => frame.eventCount === event + 1 && transition < 1).length,
    ).toBeGreaterThan(5)
})

test('the video of an episode leaves time to read each caption, including the last', () => {
  for (const episode of findEpisodes(schedule.story, records.messages)) {
    const shown = film({ ...getEpisodeRange(episode, episode.end.at, schedule), ...AUTO }).map(
      ({ position }) => schedule.findBeat(position),
    )
    const groups = schedule.beats.filter(
      ({ event }) => event >= episode.start.event && event <= episode.end.event,
    )
    expect(groups).not.toEqual([])
    for (const group of groups) {
      const frameCount = shown.filter((other) => other === group).length
      expect((frameCount + 1) / 20).toBeGreaterThanOrEqual((group.readMs - group.viewingMs) / 1000)
    }
  }
})

test('the video of the whole run goes from the start through the last beat, wherever the playhead is', () => {
  for (const now of [0, millis(1500)]) {
    const moments = film({ ...getWholeRunRange(scenario, schedule, now), autoRate: 4 })
    expect([moments[0]?.frame.eventCount, moments.at(-1)?.beat]).toEqual([0, schedule.beats.at(-1)])
  }
})

test('the whole run includes what has not been played yet: the first election, or the last step', () => {
  const unplayed = new HeadlessPlayback(FRESH_SCENARIO).schedule
  expect(getWholeRunRange(FRESH_SCENARIO, unplayed, millis(20)).to).toBe(millis(650))
  const lesson = findLibraryEntry('split-vote')?.scenario as Scenario
  expect(getWholeRunRange(lesson, unplayed, 0).to).toBeGreaterThan(lesson.steps.at(-1)?.at ?? Infinity)
})

test('a multiple of Auto scales the duration, apart from the final second', () => {
  const range = { from: 0, to: millis(1500), ...AUTO }
  expect(getVideoDurationSeconds({ ...range, autoRate: 2 }, schedule) - 1).toBeCloseTo(
    (getVideoDurationSeconds(range, schedule) - 1) / 2,
  )
})

test.each([0, 300, 1000])('the default range at %i ms is valid, and begins or ends there', (ms) => {
  const range = getDefaultVideoRange(new Run(scenario).state.getState(), schedule, millis(ms))
  expect(validateVideoRange(range, schedule)).toBeNull()
  expect([range.from, range.to]).toContain(millis(ms))
})

test.each([
  { from: 5, to: 5 },
  { from: Number.NaN, to: 5 },
  { from: 0, to: 1e12 },
])('$from to $to µs is refused', (times) => {
  expect(validateVideoRange({ ...times, ...AUTO }, schedule)).not.toBeNull()
})

test.each([-1, Number.NaN])('a start of %d µs is blamed on the start time', (from) => {
  expect(validateVideoRange({ from, to: 5, ...AUTO }, schedule)).toMatch(/^Enter a start time/)
})
