// Examples of what a caption must not leave out.

import { expect, test } from 'vitest'
import { cursorAt } from '#analysis/story/cursor.ts'
import { CAPTION_UPDATES } from '#content/narration/facts/caption-updates.ts'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  crash,
  ELECT_S1,
  put,
  restart,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { buildCaptionText, chooseCaption } from '../caption-text.ts'
import { findCaptionSubject } from '../subject/caption-subject.ts'
import { RARE_CAPTION_SCENARIOS } from '../testing/rare-caption-scenarios.ts'

function captionAt(setup: SimulationConfig, ms: number, unit: 'event' | 'stage' = 'event') {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }, { unit })
  // As after rewinding, the future is known, and must make no difference.
  playback.frameAt({ kind: 'time', at: millis(ms + 500) })
  const { schedule } = playback
  const moment = playback.momentAt(schedule.viewingTimeOf(cursorAt(millis(ms))))
  const subject = findCaptionSubject(moment) ?? expect.unreachable()
  return { ...buildCaptionText(subject, moment), claims: chooseCaption(subject, moment).claims }
}

const send = (server: number, value: number): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: String(value) },
  once: true,
})
const hurry = (from: number, to: number): Act => ({ kind: 'Deliver', message: { from, to, n: 1, copy: 0 } })
const ISOLATE_S1: Act = { kind: 'Isolate', server: 1 }

test('a restarted follower catches up, but an ordinary append is not called that', () => {
  const run = shortRun(
    {},
    ELECT_S1,
    [100, crash(1)],
    [150, timeOut(2)],
    [200, send(2, 1), send(2, 2)],
    [400, restart(1)],
  )
  expect(captionAt(run, 221).headline).not.toMatch(sourcePattern('catchesUp'))
  expect(captionAt(run, 421).headline).toBe(
    sourceText('catchesUp', { server: 'S1', entries: 'entries 1–2', leader: 'S2' }),
  )
})

test('in a contested election, the headline stays with the first vote and the detail adds the rival', () => {
  const run = shortRun(
    { servers: 5 },
    [1, timeOut(2), timeOut(5)],
    [
      2,
      { kind: 'Delay', message: { from: 2, to: 4, n: 1, copy: 0 }, by: millis(50) },
      { kind: 'Delay', message: { from: 5, to: 4, n: 1, copy: 0 }, by: millis(50) },
      hurry(2, 3),
    ],
    [3, hurry(5, 1)],
  )
  expect(captionAt(run, 4)).toMatchObject({
    headline: sourceText('votesFor', { server: 'S3', candidate: 'S2' }),
    detail: sourceText('votesFor', { server: 'S1', candidate: 'S5' }),
  })
})

test.for([16, 30, 100, 175])('a tie is still named at %i ms, with its tally', (ms) => {
  const { script } = shortRun({}, [0, timeOut(4), timeOut(5), hurry(4, 3)])
  expect(captionAt({ ...FRESH_SCENARIO, seed: 31, servers: 6, script }, ms + 0.9)).toMatchObject({
    headline: sourceText('voteIsSplit', { servers: 'S4 and S5', tallies: '3 to 3' }),
    detail: sourceText('votesNeeded', { needed: 4 }),
  })
})

test.for([
  ['the client', shortRun({}, ELECT_S1, [100, put()], [111, crash(1)], [200, timeOut(2)])],
  [
    'the user',
    shortRun({}, ELECT_S1, [100, send(1, 1)], [111, crash(1)], [200, timeOut(2)], [350, send(2, 1)]),
  ],
] as const)('a retry by %s is named as a duplicate, and again at rest', ([, run]) => {
  for (const ms of [381, 1500])
    expect(captionAt(run, ms)).toMatchObject({
      headline: sourceText('isCommittedTwice', { command: 'x←1', copyCount: 2 }),
      detail: sourceText('duplicateLacksSession'),
      lesson: 'carried-out-twice',
    })
})

test('a duplicate is not named ahead of time, and does not hide a command that commits with it', () => {
  const run = shortRun(
    {},
    ELECT_S1,
    [100, send(1, 1), send(1, 2)],
    [111, crash(1)],
    [200, timeOut(2)],
    [1600, send(2, 1)],
  )
  const listIdsAt = (ms: number) => captionAt(run, ms).claims.map(({ id }) => id)
  expect(listIdsAt(1200)[0]).toBe<ClaimId>('cannotCommitYet')
  expect(listIdsAt(1631)).toEqual(expect.arrayContaining<ClaimId>(['commandsAreCommitted', 'committedAgain']))
})

test('a commit mentions fsync while any server has unflushed writes', () => {
  const flushFirst: Act = { kind: 'Change', settings: { replyBeforeFsync: false } }
  const run = shortRun(
    { settings: { replyBeforeFsync: true } },
    ELECT_S1,
    [100, crash(3), send(1, 1)],
    [125, flushFirst],
  )
  expect(captionAt(run, 131).claims.at(-1)?.id).toBe<ClaimId>('guaranteeAssumesFsync')
})

test('once a retry is committed, the command is not called lost or uncommitted', () => {
  const run = shortRun(
    {},
    ELECT_S1,
    [50, ISOLATE_S1, send(1, 1), timeOut(2)],
    [100, send(2, 1)],
    [1600, { kind: 'Heal' }],
  )
  expect(captionAt(run, 1500).detail).toContain(
    sourceText('copyOfCommand', { command: 'x←1', index: 1, term: 1 }),
  )
  expect(captionAt(run, 1700).detail).toContain(sourceText('attemptIsLost', { client: 'C1', command: 'x←1' }))
})

test('a command whose retry went astray is still known to be committed', () => {
  const run = shortRun(
    { settings: { noOp: true } },
    ELECT_S1,
    [100, send(1, 1)],
    [111, crash(1)],
    [130, send(1, 1), timeOut(2)],
    [300, restart(1)],
  )
  expect(captionAt(run, 2000).claims[0]?.id).toBe<ClaimId>('committedWithoutReply')
})

test('an equal command that follows the reply is no duplicate', () => {
  const run = shortRun({}, ELECT_S1, [100, send(1, 1)], [200, send(1, 1)])
  expect(captionAt(run, 231).headline).toBe(sourceText('commandIsCommitted', { command: 'x←1' }))
})

test('three quick commands share their sentences', () => {
  const run = shortRun({}, ELECT_S1, [100, send(1, 1), send(1, 2), send(1, 3)])
  const values = { commands: 'x←1, x←2 and x←3', server: 'S1' }
  expect(captionAt(run, 101).headline).toBe(sourceText('commandsWereSent', { ...values, client: 'C1' }))
  expect(captionAt(run, 111).headline).toBe(sourceText('commandsWereAppended', values))
  expect(captionAt(run, 131).headline).toBe(sourceText('commandsAreCommitted', { commands: values.commands }))
})

test('one message that deposes a leader, erases its entries and loses them is told in that order', () => {
  const restoreLink: Act = { kind: 'Mend', from: 2, to: 1 }
  const run = shortRun(
    {},
    ELECT_S1,
    [50, ISOLATE_S1, send(1, 1), send(1, 2), timeOut(2)],
    [100, send(2, 3)],
    [200, restoreLink],
  )
  const { headline, detail } = captionAt(run, 260)
  expect(headline).toBe(sourceText('stepsDownForHigherTerm', { server: 'S1', term: 2, sender: 'S2' }))
  expect(detail).toMatch(
    inOrder('S1', 'x←1 and x←2', 'S2', sourceText('commandsWereLost', { commands: 'x←1 and x←2' })),
  )
})

test('a commit is still told if the user acts at that very moment', () => {
  const { script, ...setup } = shortRun({}, ELECT_S1, [100, send(1, 1)], [130, crash(1)])
  const run = {
    ...setup,
    script: script.map((item) => (item.act.kind === 'Crash' ? { ...item, skip: 1 } : item)),
  }
  expect(captionAt(run, 131, 'stage').detail).toBe(sourceText('commandIsCommitted', { command: 'x←1' }))
})

test('a stray entry is explained at rest', () => {
  const run = shortRun({}, ELECT_S1, [50, ISOLATE_S1, send(1, 1), timeOut(2)], [200, { kind: 'Heal' }])
  expect(captionAt(run, 1200).claims).toMatchObject([
    { id: 'strayCommands' satisfies ClaimId, values: { leader: 2, servers: [1], count: 1 } },
    { id: null },
    { id: 'nextCommandReplaces' satisfies ClaimId },
  ])
})

test('a server that is down and cut off needs more than a restart', () => {
  const run = shortRun({}, ELECT_S1, [50, ISOLATE_S1, crash(1), timeOut(2)], [100, send(2, 1)])
  expect(captionAt(run, 2000).claims.at(-1)).toMatchObject({
    id: 'healAndRestart' satisfies ClaimId,
    values: { servers: [1] },
  })
})

test('steady load is summarized, but a command of the user’s is still followed to its commit', () => {
  const run = shortRun({ settings: { clientRate: 20 } }, ELECT_S1, [2025, send(1, 77)])
  for (const ms of [1500, 1725, 1910]) expect(captionAt(run, ms).claims[0]?.id).toBe<ClaimId>('workload')
  expect(captionAt(run, 2056).headline).toBe(sourceText('commandIsCommitted', { command: 'x←77' }))
})

const GESTURES = RARE_CAPTION_SCENARIOS['gestures keep a cut elsewhere'] ?? expect.unreachable()

test.for<[number, object[]]>([
  [50, [{ id: 'isPartitioned' }, { id: 'sideIsCutOff', values: { servers: [1, 2] } }]],
  [60, [{ id: 'isPartitioned' }, { id: 'sideIsCutOff', values: { servers: [1] } }]],
  [70, [{ id: 'partitionEnded' }]],
  [80, [{ id: 'timersWereEdited', values: { servers: [2, 3] } }, CAPTION_UPDATES.heartbeatsStillReset]],
])('the edits at %d ms are told by their result', ([ms, claims]) => {
  expect(captionAt(GESTURES, ms).claims).toMatchObject(claims)
})

test('cuts and restorations of one instant share a rest, and playback holds only after the last', () => {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...GESTURES }, { level: 'detail' })
  playback.frameAt({ kind: 'time', at: millis(65) })
  const [group = expect.unreachable(), ...others] = playback.schedule.beats.filter(
    ({ at }) => at === millis(60),
  )
  expect(others).toEqual([])
  expect(playback.schedule.positionAt(group.viewingMs)).toMatchObject({
    eventCount: group.event + 6,
    transition: 0,
  })
})
