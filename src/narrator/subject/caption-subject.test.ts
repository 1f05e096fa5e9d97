import { expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  type Act,
  crash,
  cut,
  disk,
  ELECT_S1,
  put,
  shortRun,
} from '#core/simulation/testing/short-scripts.ts'
import { createPlaybackMoment } from '#engine/client/playback/moment.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { isolate } from '#engine/worker/testing/examples.ts'
import { chooseCaption } from '../caption-text.ts'
import { findCaptionSubject } from './caption-subject.ts'

/** Returns the caption's claim IDs 15 ms after S1's cluster meets `acts`, as if its events were `ageMs` old. */
function readCaption(acts: Act[], ageMs: number, stepping: 'beat' | 'stuck' | null, source = {}) {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...shortRun({}, ELECT_S1, [50, ...acts]) })
  const { schedule, records } = playback
  playback.frameAt({ kind: 'time', at: millis(65) })
  const shown = playback.momentAt(schedule.viewingTimeOf(cursorAt(millis(65))))
  const viewingMs = (shown.beat?.viewingMs ?? 0) + ageMs
  const { frame, now } = shown
  const moment = createPlaybackMoment({ frame, now, viewingMs, records, schedule, stepping, isAtRest: true })
  const subject = findCaptionSubject(moment) ?? expect.unreachable()
  return chooseCaption(subject, moment, source).claims.map(({ id }) => id)
}

const TWO_FAULTS = [cut(2, 3), disk(2, 5)]

test.for<[string, ClaimId, Parameters<typeof readCaption>]>([
  ['an event lasts six seconds', 'isDown', [[crash(2)], 5999, null]],
  ['the status follows', 'serversStopped', [[crash(2)], 6001, null]],
  ['a trace has no status', 'isDown', [[crash(2)], 6001, null, { capabilities: TRACE }]],
  ['stepping keeps the event', 'isDown', [[crash(2)], 6001, 'beat']],
  ['a status has a turn of seven seconds', 'cannotHear', [TWO_FAULTS, 12_999, null]],
  ['the next one follows', 'diskIsSlow', [TWO_FAULTS, 13_001, null]],
  ['the first one returns', 'cannotHear', [TWO_FAULTS, 20_001, null]],
  ['a stuck cluster is explained at once', 'tooFewUp', [[crash(1), crash(2)], 0, 'stuck']],
  ['so is a stuck write', 'writeIsStuck', [[isolate(1), put()], 0, 'stuck']],
])('%s: %s', ([, id, situation]) => {
  expect(readCaption(...situation)).toContain(id)
})

test('a caption stays past six seconds if the status could not be read before the next', () => {
  const playback = new HeadlessPlayback({
    ...FRESH_SCENARIO,
    ...shortRun({}, ELECT_S1, [50, crash(2)], [1000, crash(3)]),
  })
  playback.frameAt({ kind: 'time', at: millis(1000) })
  const [first, next] = playback.schedule.beats.filter(({ topic }) => topic === 'serverFault')
  expect((next?.viewingMs ?? 0) - (first?.viewingMs ?? 0)).toBeGreaterThan(6000)
  expect(first?.endMs).toBe(next?.viewingMs)
})
