// The core describes what it does on the assumption that every procedure is correct. Where a bug makes that description
// false, the bug amends the fact, so that the captions stay true.

import type { LogIndex } from '../base/ids.ts'
import type { ReadMethod } from '../raft/model/client-facts.ts'
import type { CandidacyReason, ComparedLogs, VoteRefusalReason } from '../raft/model/election-facts.ts'
import type { RaftFact } from '../raft/model/facts.ts'
import type { Role, Server } from '../raft/model/server.ts'

/** The bugs that let a server grant a vote that it should refuse. */
export type VotingBugId =
  'voteTwice' | 'voteWithoutComparing' | 'compareLengthOnly' | 'ignoreSnapshotBoundary'

/** Why a server refused a vote. `LogShorter`: `compareLengthOnly` refused a more up-to-date log that is shorter. */
export type AmendedRefusalReason = VoteRefusalReason | ({ readonly kind: 'LogShorter' } & ComparedLogs)

/**
 * How a server served a read that may be stale: a leader without asking anyone (`local`), or a follower without a
 * readIndex (`stale`) or before it had applied that entry (`early`).
 */
export type UnsafeReadMethod =
  | { readonly kind: 'local' }
  | { readonly kind: 'stale' }
  | { readonly kind: 'early'; readonly readIndex: LogIndex }

/** For each kind of fact, the fields that a bug can add or widen. */
interface Amendments {
  BecameCandidate: {
    /** `FewPreVotes`: a minority won it the pre-vote. `StaleTransfer`: it obeyed a TimeoutNow from an older term. */
    why: CandidacyReason | 'FewPreVotes' | 'StaleTransfer'
    /** The term is that of the previous election. */
    keepsTerm?: true
  }
  /** `role` is the one that the server gave up, or `null` for a leader that did not. */
  TermAdopted: { role: Role | null }
  /** `broke` lists the bugs that the vote depended on. */
  VoteGranted: { broke?: readonly VotingBugId[] }
  PreVoteGranted: { broke?: readonly VotingBugId[] }
  VoteRefused: { why: AmendedRefusalReason }
  PreVoteRefused: { why: AmendedRefusalReason }
  /** The follower erased the entries after those in the request, or appended those a second time. */
  EntriesKnown: { erasedRest?: true; appendedAgain?: true }
  Committed: { onMinority?: true }
  CommitHeld: { storedBy?: 'Majorities' | 'Minority' }
  /** Some of the entries may differ from the leader's. */
  CommitLearned: { isUnverified?: true }
  /** The server did not load all of the snapshot's state. */
  SnapshotInstalled: { partial?: true }
  SnapshotReplyIgnored: { laterTerm?: true }
  ReadStarted: { askedOf?: 'Majorities' | 'Minority' }
  ReadAnswered: { way: ReadMethod | UnsafeReadMethod }
  /** The leader skipped the confirmation of its leadership. */
  ReadIndexGranted: { unconfirmed?: true }
}

type Amend<Fact extends RaftFact> = Fact extends { kind: keyof Amendments }
  ? Omit<Fact, keyof Amendments[Fact['kind']]> & Readonly<Amendments[Fact['kind']]>
  : Fact

/** A fact from the core, perhaps amended by a bug. */
export type AmendedFact = Amend<RaftFact>

/**
 * Returns a fact as it is, or a corrected copy.
 * @param isReported Whether the bug has been triggered while handling the current input.
 */
export type FactAmender = (fact: AmendedFact, isReported: boolean, server: Server) => AmendedFact

/** Returns an amender that sets `fields` on the facts of one kind that follow the bug. */
export function afterBug<Kind extends keyof Amendments>(
  kind: Kind,
  fields: Partial<Amendments[Kind]>,
): FactAmender {
  const changes: object = fields
  return (fact, isReported) => (isReported && fact.kind === kind ? { ...fact, ...changes } : fact)
}

/** Returns an amender that names a bug in the vote or pre-vote that it made the server grant. */
export const blameGrantOn =
  (bug: VotingBugId): FactAmender =>
  (fact, isReported) =>
    isReported && (fact.kind === 'VoteGranted' || fact.kind === 'PreVoteGranted')
      ? { ...fact, broke: [bug, ...(fact.broke ?? [])] }
      : fact
