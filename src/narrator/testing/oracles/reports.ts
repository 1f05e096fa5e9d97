import type { ReportClaimId } from '#content/narration/facts/claim-ids.ts'
import { BUG_IDS, type BugId } from '#core/bugs/bugs.ts'
import type { InvariantViolation } from '#core/raft/model/facts.ts'
import type { BrokenAssumption, Fact } from '#core/simulation/model/facts.ts'
import type { Oracle, OracleResult } from '../evidence.ts'

/**
 * Oracles that compare a sentence with the fact itself, because a run offers no evidence for it: a server says which
 * rule it broke or what it would have done, the simulator stops short of the case, or the run reaches a limit that no
 * quick test can. That these facts are true is tested where they are emitted.
 */
export const REPORT_ORACLES: Readonly<Record<ReportClaimId, Oracle<Fact>>> = {
  ...(Object.fromEntries(
    BUG_IDS.map((rule) => [rule, (fact: Fact) => fact.kind === 'BugTriggered' && fact.bug === rule]),
  ) as Record<BugId, Oracle<Fact>>),
  twoLeaders: violation('TwoLeaders', ({ term, other }) => ({ term, other })),
  commitMovesBack: violation('CommitMovesBack', ({ from, to }) => ({ from, to })),
  acknowledgedPastLog: violation('AcknowledgedPastLog', ({ follower, acknowledged, lastIndex }) => ({
    follower,
    index: acknowledged,
    lastIndex,
  })),
  erasesCommitted: violation('ErasesCommitted', ({ index, leader }) => ({ index, leader })),
  erasedCommitIndex: violation('ErasesCommitted', ({ commitIndex }) => ({ index: commitIndex })),
  contradiction: violation('Contradiction', ({ assumed }) => ({ assertion: assumed })),
  haltedAfterEdit: haltAfter('UnsafeEdit'),
  haltedAfterDataLoss: haltAfter('DataLoss'),
  haltedAfterForcing: haltAfter('ForcedConfiguration'),
  transferNeedsLeader: (fact) => fact.kind === 'TransferRefused' && fact.why === 'NotLeader',
  timeoutNowReachedLeader: (fact) => fact.kind === 'TimeoutNowIgnored' && fact.why === 'Leader',
  runStopped: ({ kind }) => kind === 'TooManyMessages' || kind === 'TooLong',
  tooManyMessages: (fact) => fact.kind === 'TooManyMessages' && { limit: fact.limit },
  runIsTooLong: ({ kind }) => kind === 'TooLong',
  tooManyEvents: limit('events'),
  tooManyEntries: limit('entries'),
  tooManyCommands: limit('commands'),
  tooManyTerms: limit('terms'),
}

function violation<Kind extends InvariantViolation['kind']>(
  kind: Kind,
  describe: (what: Extract<InvariantViolation, { kind: Kind }>) => OracleResult,
): Oracle<Fact> {
  return (fact) =>
    fact.kind === 'Impossible' &&
    fact.invariant.kind === kind &&
    describe(fact.invariant as Extract<InvariantViolation, { kind: Kind }>)
}

function haltAfter(assumption: BrokenAssumption): Oracle<Fact> {
  return (fact) => fact.kind === 'Impossible' && fact.brokenAssumption === assumption
}

function limit(what: Extract<Fact, { kind: 'TooLong' }>['what']): Oracle<Fact> {
  return (fact) => fact.kind === 'TooLong' && fact.what === what && { limit: fact.limit }
}
