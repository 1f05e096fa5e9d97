import { expect, test } from 'vitest'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import { canAffectOutline, outlineRun } from './run-outline.ts'

/** Has only the fields that an outline reads. Unless it has an `at`, it happens after the previous fact. */
const fact = (kind: FactKind, fields = {}) => ({ kind, server: 1, term: 1, ...fields })
const refusal = (kind: string) => fact('VoteRefused', { candidate: 2, why: { kind } })
const commit = (fields = {}) => fact('Committed', { last: 2, earlier: 0, ...fields })
const catchUp = (server: number) => fact('EntriesAppended', { server, leader: 1, catchUp: 'complete' })
const cut = (to: number, at: number) => fact('LinkCut', { from: 1, to, at })
const noOp = fact('NoOpAppended', { index: 2 })

// The last column lists the indexes of the facts that each step tells.
test.for([
  ['a lost election', [fact('BecameCandidate'), fact('BecameLeader', { term: 2 })], '0 1'],
  ['a refusal after another vote', [refusal('AlreadyVoted')], ''],
  ['a refusal of the winner', [refusal('LogBehind'), fact('BecameLeader', { server: 2 })], '1'],
  ['a refusal of a loser', [refusal('LogBehind'), fact('BecameLeader')], '0 1'],
  ['the commit of only a no-op', [noOp, commit()], ''],
  ['a no-op that commits earlier entries', [noOp, commit({ earlier: 1 })], '1'],
  ['a commit of committed entries', [commit({ committedBefore: 2 })], ''],
  ['commits around a fault', [commit(), commit(), fact('Healed'), commit()], '0 2 3'],
  ['a commit of the user’s command', [commit(), commit({ commands: [] })], '0 1'],
  ['held commits', [fact('CommitHeld', { alreadyCommitted: true }), fact('CommitHeld')], '1'],
  ['redirections', [2, null].map((leader) => fact('CommandRedirected', { leader })), '1'],
  ['the workload', [fact('CommandAppended', { client: WORKLOAD_CLIENT_ID })], ''],
  ['catch-ups', [catchUp(2), commit(), catchUp(3), commit(), catchUp(2)], '0 1 2'],
  ['cut links', [cut(2, 5), cut(3, 5), cut(4, 6)], '0,1 2'],
] as const)('the steps for %s', ([, facts, expected]) => {
  const records = facts.map((fact, event) => ({ fact, event, at: 'at' in fact ? fact.at : event }))
  const steps = outlineRun((records as unknown as FactRecord[]).filter(canAffectOutline))
  const events = steps.map((items) => items.flatMap((item) => item.facts.map(({ event }) => event)))
  expect(events.join(' ')).toBe(expected)
})
