// What a caption may promise, and what it says about a server without a quorum.

import { expect, test } from 'vitest'
import { COMMIT_BEFORE_LONGER_LOG_WINS, LEADER_THAT_CANNOT_HEAR } from '#analysis/causes/testing/cases.ts'
import { cursorAt } from '#analysis/story/cursor.ts'
import { CAPTION_UPDATES } from '#content/narration/facts/caption-updates.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  cutLink,
  expireElectionTimer,
  scriptItemAtMs,
  setClockRate,
} from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { changeSettingsIntervention } from '#core/simulation/testing/intervention-builders.ts'
import { inOrder, sourceText } from '#dev/testing/source-text.ts'
import { PROGRAM, TRACE } from '#engine/client/run/capabilities.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { buildCaptionText } from './caption-text.ts'
import { findCaptionSubject } from './subject/caption-subject.ts'

function captionAt(scenario: Scenario, ms: number, source?: Parameters<typeof buildCaptionText>[2]) {
  const playback = new HeadlessPlayback(scenario, { unit: 'event' })
  playback.frameAt({ kind: 'time', at: millis(ms + 100) })
  const { schedule } = playback
  const moment = playback.momentAt(schedule.viewingTimeOf(cursorAt(millis(ms))))
  const subject = findCaptionSubject(moment) ?? expect.unreachable()
  return buildCaptionText(subject, moment, source)
}

/** Returns the run in which S2 commits at 80 ms, with `settings` as its only unsafe ones. */
const commitWith = (settings: Partial<Settings>): Scenario => ({
  ...COMMIT_BEFORE_LONGER_LOG_WINS,
  settings: { ...COMMIT_BEFORE_LONGER_LOG_WINS.settings, compareLengthOnly: false, ...settings },
})
const PROMISE = formatClaim(CAPTION_UPDATES.entriesAreNeverLost)
const NO_PROMISE = formatClaim(CAPTION_UPDATES.guaranteeExcludesUnsafeSettings)

test('correct Raft promises that committed entries are never lost, but a program or a trace does not', () => {
  expect(captionAt(commitWith({}), 81).detail).toBe(PROMISE)
  expect(captionAt(commitWith({}), 81, { capabilities: PROGRAM }).detail).toBe('')
  expect(captionAt(commitWith({}), 81, { capabilities: TRACE }).detail).toBe('')
})

test.for<Partial<Settings>>([
  { compareLengthOnly: true },
  { voteTwice: true },
  { forgetVote: true },
  { membership: 'jump' },
  { changeAfterOwnEntry: false },
])('a commit promises nothing with %o', (settings) => {
  expect(captionAt(commitWith(settings), 81).detail).toBe(NO_PROMISE)
})

test.for(['voteWithoutComparing', 'replyBeforeFsync'] as const)(
  'a commit promises nothing after %s was on for a while',
  (key) => {
    const scenario = commitWith({})
    const changes = [true, false].map((isOn, i) =>
      scriptItemAtMs(40 + i, changeSettingsIntervention({ [key]: isOn })),
    )
    const script = [...scenario.script, ...changes].sort((a, b) => a.at - b.at)
    expect(captionAt({ ...scenario, script }, 81).detail).toBe(NO_PROMISE)
  },
)

test('a leader that hears no follower is not said to be unable to reach them', () => {
  expect(captionAt(LEADER_THAT_CANNOT_HEAR, 1500)).toMatchObject({
    headline: sourceText('statusOneWay', { server: 'S3' }),
    detail: expect.stringMatching(
      inOrder(
        sourceText('onlyReaches', { server: 'S3', peers: 'S1 and S2', count: 2 }),
        sourceText('healToRejoin', { servers: 'S3' }),
      ),
    ),
    isCutOff: true,
  })
})

test('a leader whose links are cut in opposite directions is said to reach one follower and to hear the other', () => {
  // S2's clock is so slow that it does not time out.
  const faults = [cutLink(1, 3), cutLink(3, 2)].map((act) => scriptItemAtMs(260, act))
  const script = [
    scriptItemAtMs(0, setClockRate(2, 10)),
    scriptItemAtMs(1, expireElectionTimer(3)),
    ...faults,
  ]
  const detail = [1500, 2700]
    .map((ms) => captionAt({ ...LEADER_THAT_CANNOT_HEAR, script }, ms).detail)
    .join(' ')
  expect(detail).toContain(sourceText('onlyReaches', { server: 'S3', peers: 'S1', count: 1 }))
  expect(detail).toContain(sourceText('onlyHears', { server: 'S3', peers: 'S2', count: 1 }))
})
