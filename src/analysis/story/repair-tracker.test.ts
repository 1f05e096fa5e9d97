import { expect, test } from 'vitest'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { StoryOptions } from './beat.ts'
import { RepairTracker } from './repair-tracker.ts'
import { chooseFollower } from './repairs.ts'

const byFollower =
  (kind: string, defaults: object = {}) =>
  (server: number, details: object = {}) => ({ kind, server, leader: 1, ...defaults, ...details })
const rejects = byFollower('AppendRefused', { why: { kind: 'LogTooShort', prevLogIndex: 3 } })
const deletes = byFollower('EntriesErased')
const copies = byFollower('EntriesAppended', { first: 2, last: 3, catchUp: 'complete' })
const learns = byFollower('CommitLearned', { first: 3, last: 3 })
const adopts = byFollower('TermAdopted', { role: 'follower' })
const installs = byFollower('SnapshotInstalled', { lastIncludedIndex: 1 })
const crashes = byFollower('ServerCrashed')

const requestTo = (to: number, missing: number, conflicting = 0) =>
  ({ from: 1, to, event: 0, gap: { missing, conflicting }, significantTransitTime: 1 }) as MessageRecord

interface Setup {
  readonly sent?: MessageRecord[]
}

/** Reads events, each given by its facts. Returns what the last one is to its repair. */
function read(events: object[][], { sent = [] }: Setup = {}) {
  const tracker = new RepairTracker()
  tracker.readEvent([], sent)
  return events
    .map((facts, event) =>
      tracker.readEvent(
        facts.map((fact) => ({ fact, event, cause: 0 }) as FactRecord),
        [],
      ),
    )
    .at(-1)
}

test.for<[string, object[][], string | undefined]>([
  [
    'a conflict at index 1',
    [[adopts(2), deletes(2), copies(2, { first: 1 }), learns(2)]],
    'request delete copy apply',
  ],
  ['a deposed leader’s rejection', [[adopts(2, { role: 'leader' }), rejects(2)]], 'request stepDown reject'],
  ['a second rejection', [[rejects(2)], [rejects(2)]], 'reject'],
  ['the leader’s retry', [[rejects(2)], [{ kind: 'NextBackedUp', server: 1, follower: 2 }]], 'backUp'],
  ['the first batch', [[rejects(2)], [copies(2)]], 'match copy'],
  ['a later batch', [[rejects(2)], [copies(2, { catchUp: 'partial' })], [copies(2)]], 'copy'],
  ['an unforeseen conflict', [[rejects(2)], [deletes(2), copies(2)]], 'match delete copy'],
  ['a rejection after a crash', [[rejects(2)], [crashes(2)], [rejects(2)]], 'request reject'],
  [
    'a rejection after a pause',
    [[rejects(2)], [{ kind: 'ServerPaused', server: 2 }], [rejects(2)]],
    'request reject',
  ],
  ['the entries after a snapshot', [[rejects(2)], [installs(2)], [copies(2)]], 'match copy'],
  ['a commit that is learned again after a crash', [[copies(2)], [crashes(2)], [learns(2)]], undefined],
  ['the commit of the copied entries', [[copies(2)], [learns(2)]], 'apply'],
  ['a rejection that the leader ignores', [[rejects(2, { staleMatchIndex: 3 })]], ''],
  ['a later commit', [[copies(2)], [learns(2, { last: 4 })]], undefined],
  ['a stale request', [[rejects(2, { why: { kind: 'StaleTerm' } })]], undefined],
  ['ordinary replication', [[copies(2, { catchUp: undefined })]], undefined],
])('the stages of %s', ([, events, expected]) => {
  expect(
    read(events)
      ?.stages.map(({ stage }) => stage)
      .join(' '),
  ).toBe(expected)
})

test.for<[string, object[], boolean]>([
  ['S3’s joins its round', [copies(2, { catchUp: 'partial' }), rejects(3)], false],
  ['S3’s follows its end', [copies(2), rejects(3)], true],
  ['its crash ends the round', [crashes(2), rejects(3)], true],
  ['another crash does not', [crashes(5), rejects(3)], false],
  ['an election ends the round', [{ kind: 'BecameLeader' }, rejects(3)], true],
  ['a server that restarts joins the round', [{ kind: 'ServerRestarted' }, rejects(3)], false],
])('once S2’s repair has begun, %s', ([, facts, isNewRound]) => {
  expect(read([rejects(2), ...facts].map((fact) => [fact]))?.repair.round.repairs).toHaveLength(
    isNewRound ? 1 : 2,
  )
})

const SENT = [requestTo(2, 1), requestTo(3, 2, 1), requestTo(5, 2, 2)]

test.for<[string, StoryOptions, object[], number]>([
  ['the first to delete', { unit: 'stage', selected: null }, [deletes(3), deletes(5)], 3],
  ['the largest, if none deletes', { unit: 'stage', selected: null }, [], 5],
  ['the largest, in whole events', { unit: 'event', selected: null }, [deletes(3)], 5],
  ['the selected one', { unit: 'stage', selected: 2 }, [deletes(3)], 2],
])('of several followers, the story follows %s', ([, options, later, follower]) => {
  const events = [rejects(2), rejects(5), rejects(3), ...later].map((fact) => [fact])
  const { repair } = read(events, { sent: SENT }) ?? expect.unreachable()
  expect(chooseFollower(repair.round, options)).toBe(follower)
})

test('a repair is known to delete from its first rejection on', () => {
  expect([2, 3].map((server) => read([[rejects(server)]], { sent: SENT })?.repair.deletes)).toEqual([
    false,
    true,
  ])
})

test('a repair that was due belongs to the round, however late it begins', () => {
  expect(
    read(
      [
        [deletes(3), copies(3)],
        [deletes(5), copies(5)],
      ],
      { sent: SENT },
    )?.repair.round.repairs,
  ).toHaveLength(2)
})

test('a repair that only a later fault makes possible has a round of its own', () => {
  expect(
    read([[deletes(3), copies(3)], [{ kind: 'Healed' }], [deletes(5), copies(5)]], { sent: SENT })?.repair
      .round.repairs,
  ).toHaveLength(1)
})

test('in a trace, only its request shows that an append is a catch-up', () => {
  expect(read([[copies(2, { catchUp: undefined })]], { sent: SENT })?.repair.status).toBe('complete')
})
