import { expect, test } from 'vitest'
import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { findHighlightTargetsForFact, findMostImportantFact } from './fact-highlights.ts'

const base = { server: 3, rule: '§5.2', term: 4 } as const
const became = {
  ...base,
  kind: 'BecameCandidate',
  isRepeat: false,
  waited: 150_000,
  why: 'TimedOut',
} as const
const elected = { ...base, kind: 'BecameLeader', voters: [3], servers: 1 } as const
const noOp = { ...base, kind: 'NoOpAppended', index: 1 } as const
const voted = { ...base, kind: 'VoteGranted', candidate: 5, isRepeat: false } as const
const applied = { ...base, kind: 'Applied', first: 1, last: 1 } as const
const deposed = {
  ...base,
  kind: 'TermAdopted',
  role: 'leader',
  oldTerm: 3,
  from: 5,
  message: 'AppendEntries',
} as const
const erased = {
  ...base,
  kind: 'EntriesErased',
  leader: 5,
  first: 2,
  last: 3,
  ownTerm: 1,
  leaderTerm: 4,
} as const
const broke = { ...base, kind: 'BugTriggered', bug: 'countMinority' } as const

test.for<[string, readonly Unbranded<Fact>[], string | undefined]>([
  ['an election outweighs the no-op that follows', [elected, noOp], 'BecameLeader'],
  ['an election outweighs the candidacy before it', [became, elected, noOp], 'BecameLeader'],
  ['a bug outweighs the election it decides', [broke, elected], 'BugTriggered'],
  ['erased entries outweigh the new term that came with them', [deposed, erased], 'EntriesErased'],
  ['the first of equally important facts wins', [voted, became], 'VoteGranted'],
  ['a notable fact outweighs a routine one', [applied, noOp], 'NoOpAppended'],
  ['an event without facts has none', [], undefined],
])('%s', ([, facts, kind]) => {
  expect(findMostImportantFact(facts as Fact[])?.kind).toBe(kind)
})

const indexChange = { server: 3, rule: '§5.3', follower: 5 } as const

test.for<[Unbranded<Fact>, number[]]>([
  [{ ...indexChange, kind: 'MatchAdvanced', from: 0, to: 2 }, [3, 5]],
  [{ ...indexChange, kind: 'NextBackedUp', from: 2, to: 1, why: 'OneByOne', conflictTerm: null }, [3, 5]],
  [{ kind: 'LinkCut', from: 1, to: 2 }, [1, 2]],
  [{ kind: 'MessageHeld', from: 11, to: 2, message: 'ClientRequest' }, [2]],
])('`from` and `to` are highlighted only if they are servers: %j', ([fact, servers]) => {
  expect(findHighlightTargetsForFact(fact as Fact)).toEqual(
    servers.map((server) => ({ kind: 'server', server })),
  )
})
