import { expect, test } from 'vitest'
import { type FactSketch, recordOf } from '../../worker/testing/examples.ts'
import { KeyEventGrouper, ROUND_MS } from './key-event-groups.ts'
import { findKeyEventCategory } from './key-event-topics.ts'

const LATE_MS = ROUND_MS + 1
const COMMIT: FactSketch = { kind: 'Committed' }
const COMMITS = [COMMIT, COMMIT, COMMIT]
const WIN: FactSketch = { kind: 'BecameLeader' }
const vote = (term: number): FactSketch => ({ kind: 'VoteGranted', term })
const candidacy = (term: number): FactSketch => ({ kind: 'BecameCandidate', term })
const refusal = (kind = 'LogBehind'): FactSketch => ({ kind: 'VoteRefused', term: 1, why: { kind } })

function place(grouper: KeyEventGrouper, fact: FactSketch, ms: number) {
  const facts = [recordOf(fact)]
  const category = findKeyEventCategory(facts) ?? expect.unreachable()
  if (grouper.join(category, facts, ms)) return 'joins'
  return grouper.start(category, facts, ms) ? 'starts' : 'skipped'
}

test.for<[event: string, playing: string, stepping: string, gapMs: number, facts: FactSketch[]]>([
  ['a commit in the same round', 'joins', 'joins', ROUND_MS, [COMMIT, COMMIT]],
  ['a third commit', 'starts', 'starts', LATE_MS, COMMITS],
  ['a fourth commit', 'skipped', 'starts', LATE_MS, [...COMMITS, COMMIT]],
  ['a commit of the user’s', 'starts', 'starts', LATE_MS, [...COMMITS, { ...COMMIT, commands: [] }]],
  ['a commit after a fault', 'starts', 'starts', LATE_MS, [...COMMITS, { kind: 'Healed' }, COMMIT]],
  ['a late vote', 'joins', 'starts', LATE_MS, [vote(1), WIN, vote(1)]],
  ['a vote after a fault', 'starts', 'starts', 0, [vote(1), { kind: 'Healed' }, vote(1)]],
  ['a vote in another term', 'starts', 'starts', 0, [vote(1), vote(2)]],
  ['a late refusal', 'joins', 'joins', LATE_MS, [refusal(), refusal()]],
  ['a refusal for another reason', 'starts', 'starts', 0, [refusal(), refusal('AlreadyVoted')]],
  ['a refusal after a split', 'joins', 'joins', 0, [{ kind: 'VoteSplit', term: 1 }, refusal()]],
  ['a rival after a vote', 'starts', 'starts', 0, [candidacy(1), vote(1), candidacy(1)]],
  ['a fifth election', 'skipped', 'starts', 0, [1, 2, 3, 4, 5].map(candidacy)],
  ['an election for a term that was counted', 'starts', 'starts', 0, [1, 2, 3, 4, 2, 4].map(candidacy)],
  ['the end of an election that was shown', 'starts', 'starts', LATE_MS, [WIN, WIN, WIN, WIN]],
])('the group of %s: %s in playback, %s when stepping', ([, playing, stepping, gapMs, facts]) => {
  const results = [false, true].map((isStepping) => {
    const grouper = new KeyEventGrouper({ isStepping })
    return facts.map((fact, i) => place(grouper, fact, i * gapMs)).at(-1)
  })
  expect(results).toEqual([playing, stepping])
})

test('a second of idle time makes commits worth showing again', () => {
  const grouper = new KeyEventGrouper({ isStepping: false })
  const results = [0, 0, 0, 999, 1000].map((idleMs, i) => {
    grouper.resetAfterIdle(idleMs)
    return place(grouper, COMMIT, i * LATE_MS)
  })
  expect(results.slice(3)).toEqual(['skipped', 'starts'])
})

test.for<[FactSketch, string, object]>([
  [{ kind: 'TermAdopted', role: 'candidate' }, 'concession', { role: 'follower' }],
  [{ kind: 'EntriesAppended', catchUp: 'complete' }, 'catchUp', { catchUp: 'partial' }],
  [{ kind: 'EntriesKnown', erasedRest: true }, 'erasure', { erasedRest: undefined }],
  [{ kind: 'SnapshotSent', offset: 0 }, 'snapshotSent', { offset: 1 }],
  [{ kind: 'ClientSent', attempt: 1 }, 'request', { attempt: 2 }],
  [{ kind: 'MessageDuplicated', byHand: true }, 'messageFault', { byHand: false }],
])('%j has the topic %s, but is routine with %j', ([fact, topic, routine]) => {
  expect(findKeyEventCategory([recordOf(fact)])?.topic).toBe(topic)
  expect(findKeyEventCategory([recordOf({ ...fact, ...routine })])).toBeNull()
})
