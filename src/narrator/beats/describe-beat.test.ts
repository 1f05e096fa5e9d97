import { expect, test } from 'vitest'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { isElectionStage } from '#core/scenario/stages.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { type Act, crash, disk, ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { changeSettings, frameOfRun, frameUnderS1, isolate } from '#engine/worker/testing/examples.ts'
import { chooseCaption } from '../caption-text.ts'
import { findCaptionSubject } from '../subject/caption-subject.ts'
import { describeStuckWrite } from './commands.ts'

/** Returns the claims at the rests of the stages up to `ms`, as their IDs and values. */
function listStageClaims(setup: SimulationConfig, ms: number) {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }, { level: 'detail' })
  playback.frameAt({ kind: 'time', at: millis(ms) })
  const { schedule } = playback
  const stages = schedule.beats.filter(
    ({ stage, at }) => stage !== undefined && !isElectionStage(stage) && at <= millis(ms),
  )
  return stages.flatMap(({ rest }) => {
    const moment = playback.momentAt(schedule.viewingTimeOf(rest))
    const subject = findCaptionSubject(moment)
    return chooseCaption(subject ?? expect.unreachable(), moment).claims.map(({ id, values }) => ({
      ...values,
      id,
    }))
  })
}

test('a command is sent, stored, committed by a count of its copies, and applied', () => {
  const claims = listStageClaims(shortRun({}, ELECT_S1, [50, put()]), 140)
  expect(claims.slice(2)).toMatchObject([
    { id: 'asksAllToStore', leader: 1, length: 1, contents: { commands: [{ key: 'x' }] } },
    { id: 'sentEntryNeedsMajority' },
    { id: 'storeAndReply', servers: [2, 3], count: 2 },
    { id: 'cannotApplyYet' },
    { id: 'committedByCount', copyCount: 2, total: 3 },
    { id: 'serversApply', servers: [1] },
    { id: 'neverLost' },
    { id: 'carriesLeaderCommit', leader: 1 },
    { id: 'serversApply', servers: [2, 3] },
  ])
})

test('a conflicting log is rejected, matched, cut back and copied', () => {
  expect(listStageClaims(shortRun({ logs: ['13', '122', '13'] }, ELECT_S1), 70)).toMatchObject([
    { id: 'leaderSendsHeartbeat', server: 2, leader: 1 },
    { id: 'isInLeadersTerm', server: 2 },
    { id: 'failsCheck', server: 2, leader: 1 },
    { id: 'expectsOtherTerm', index: 2, term: 2, leaderTerm: 3 },
    { id: 'lowersNextIndex', server: 2, leader: 1, from: 3, to: 2 },
    { id: 'shareEntry', index: 1, term: 1 },
    { id: 'logsAgree', index: 1 },
    { id: 'deletesConflict', server: 2, index: 2, length: 2 },
    { id: 'neverCommitted' },
    { id: 'copiesAndCatchesUp', contents: { first: 2, last: 2 } },
  ])
})

test.for<[said: ClaimId, unsaid: ClaimId, logs: string[], acts: Act[]]>([
  ['leaderLacksMajority', 'sentEntryNeedsMajority', ['', '', ''], [isolate(1), put()]],
  ['writeBeforeReplying', 'storeAndReply', ['', '', ''], [disk(2, 50), disk(3, 50), put()]],
  ['committedByOwnEntry', 'committedByCount', ['1', '1', '1'], [put()]],
  ['expectsMissingEntry', 'logsAgree', ['1', '', '1'], []],
  ['passesCheck', 'logsAgree', ['13', '12', '13'], [changeSettings({ voteTwice: true })]],
  ['deletesConflict', 'neverCommitted', ['13', '12', '13'], [changeSettings({ voteTwice: true })]],
])('the stages say %s and not %s, with the logs %j and %j', ([said, unsaid, logs, acts]) => {
  const ids = listStageClaims(shortRun({ logs }, ELECT_S1, [50, ...acts]), 90).map(({ id }) => id)
  expect(ids).toContain(said)
  expect(ids).not.toContain(unsaid)
})

test('stuck writes that have different numbers of copies get no count', () => {
  const run = shortRun({ servers: 5 }, ELECT_S1, [50, crash(3), crash(4), crash(5), put()], [90, put()])
  const listIds = (ms: number) => describeStuckWrite(serverId(1), frameOfRun(run, ms), 1)?.map(({ id }) => id)
  expect(listIds(102)).toEqual(['writeIsStuck', 'serversAreStopped'])
  expect(listIds(130)).toEqual(['writeIsStuck', 'tooFewCopies', 'serversAreStopped'])
})

test('a stuck write counts the copies of the leader and of the followers that it reaches', () => {
  const frame = frameOfRun(shortRun({ servers: 5 }, ELECT_S1, [50, crash(3), crash(4), crash(5), put()]), 90)
  expect(describeStuckWrite(serverId(1), frame)).toMatchObject([
    { id: 'writeIsStuck' },
    { id: 'tooFewCopies', values: { copyCount: 2, needed: 3 } },
    { id: 'serversAreStopped', values: { servers: [3, 4, 5], state: 'down' } },
  ])
  expect(describeStuckWrite(serverId(1), frameUnderS1([put()], 10))).toBeNull()
})
