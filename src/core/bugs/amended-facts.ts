// Keeps captions true while a deliberate bug is turned on.
//
// Captions are written from facts. The core assumes that the algorithm is correct, so a bug can make a fact misleading.
// The bug then amends the fact: it adds or changes fields, for example to say that a vote was granted only because a
// check was skipped.

import type { LogIndex, ServerId } from '../base/ids.ts'
import type { ReadMethod } from '../raft/model/client-facts.ts'
import type { CandidacyReason, ComparedLogs, VoteRefusalReason } from '../raft/model/election-facts.ts'
import type { RaftFact } from '../raft/model/facts.ts'
import type { Role, Server } from '../raft/model/server.ts'

/** The bugs that let a server grant a vote that it should refuse. */
export type VotingBugId =
  'voteTwice' | 'voteWithoutComparing' | 'compareLengthOnly' | 'ignoreSnapshotBoundary'

/**
 * Why a server refused a vote. `LogShorter` comes from the bug `compareLengthOnly`: the candidate's log is more
 * up-to-date than the voter's, but shorter.
 */
export type AmendedRefusalReason = VoteRefusalReason | ({ readonly kind: 'LogShorter' } & ComparedLogs)

/** How a server served a read that may be stale. */
export type UnsafeReadMethod =
  /** A leader answered without confirming that it still leads. */
  | { readonly kind: 'local' }
  /** A follower answered without asking the leader for a readIndex. */
  | { readonly kind: 'stale' }
  /** A follower answered before it had applied the entry at `readIndex`. */
  | { readonly kind: 'early'; readonly readIndex: LogIndex }

/** For each kind of fact, the fields that a bug can add or widen. */
interface Amendments {
  BecameCandidate: {
    /**
     * `FewPreVotes`: the server won the pre-vote with only a minority. `StaleTransfer`: the server obeyed a TimeoutNow
     * from an older term.
     */
    why: CandidacyReason | 'FewPreVotes' | 'StaleTransfer'
    /** The candidate did not increment its term. */
    keepsTerm?: true
  }
  /** `role` is the role that the server gave up, or `null` if a leader adopted the term and went on leading. */
  TermAdopted: { role: Role | null }
  /** A trace may not show from whom the leader still heard. */
  SteppedDown: {
    why:
      | { readonly kind: 'NoQuorum'; readonly heard: readonly ServerId[] | null }
      | { readonly kind: 'Removed' }
  }
  /** The bugs that the vote depended on. */
  VoteGranted: { bugs?: readonly VotingBugId[] }
  PreVoteGranted: { bugs?: readonly VotingBugId[] }
  VoteRefused: { why: AmendedRefusalReason }
  PreVoteRefused: { why: AmendedRefusalReason }
  /**
   * The follower already had the request's entries. `erasedRest`: it deleted all entries after them. `appendedAgain`:
   * it appended them a second time.
   */
  EntriesKnown: { erasedRest?: true; appendedAgain?: true }
  /** `onMinority`: the leader committed an entry that no majority stores. */
  Committed: { onMinority?: true }
  /** The leader held back an entry from an earlier term (§5.4.2). `Minority`: no majority stores the entry. */
  CommitHeld: { storedBy?: 'Majorities' | 'Minority' }
  /** `isUnverified`: the follower committed entries that may differ from the leader's. */
  CommitLearned: { isUnverified?: true }
  /** The server did not load all of the snapshot's state. */
  SnapshotInstalled: { partial?: true }
  /** `laterTerm`: the ignored reply had a higher term, which the server should have adopted. */
  SnapshotReplyIgnored: { laterTerm?: true }
  /** `Minority`: the leader will accept a minority's confirmation that it still leads. */
  ReadStarted: { askedOf?: 'Majorities' | 'Minority' }
  ReadAnswered: { method: ReadMethod | UnsafeReadMethod }
  /** The leader skipped the confirmation of its leadership. */
  ReadIndexGranted: { unconfirmed?: true }
}

/** Replaces the fields of a fact with those that `Amendments` has for its kind, if any. */
type Amend<Fact extends RaftFact> = Fact extends { kind: keyof Amendments }
  ? Omit<Fact, keyof Amendments[Fact['kind']]> & Readonly<Amendments[Fact['kind']]>
  : Fact

/** A fact from the core, perhaps amended by a bug. */
export type AmendedFact = Amend<RaftFact>

/**
 * Returns a fact as it is, or a corrected copy.
 * @param isBugTriggered Whether the bug has been triggered while handling the current input.
 */
export type FactAmender = (fact: AmendedFact, isBugTriggered: boolean, server: Server) => AmendedFact

/** Returns an amender that sets `fields` on the facts of one kind, once the bug has been triggered by the input. */
export function afterBug<Kind extends keyof Amendments>(
  kind: Kind,
  fields: Partial<Amendments[Kind]>,
): FactAmender {
  const changes: object = fields
  return (fact, isBugTriggered) => (isBugTriggered && fact.kind === kind ? { ...fact, ...changes } : fact)
}

/** Returns an amender that adds `bug` to the `bugs` of a vote or pre-vote that the bug let through. */
export const blameGrantOn =
  (bug: VotingBugId): FactAmender =>
  (fact, isBugTriggered) => {
    const isGrant = fact.kind === 'VoteGranted' || fact.kind === 'PreVoteGranted'
    return isBugTriggered && isGrant ? { ...fact, bugs: [bug, ...(fact.bugs ?? [])] } : fact
  }
