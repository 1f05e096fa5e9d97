import type { Micros, ServerId, Term } from '../../base/ids.ts'
import type { EntryId } from './log.ts'
import type { MessageKind } from './messages.ts'
import type { Role } from './server.ts'

/** The last entries that a voter compared (§5.4.1). */
export interface ComparedLogs {
  readonly voterLast: EntryId
  readonly candidateLast: EntryId
}

/** Time since the election timer was reset. `null` in imported traces, which do not record it. */
type TimeWaited = Micros | null

/** What a server can report about elections and term changes (§5.1, §5.2). */
export type ElectionFact =
  /** `isRepeat` means that the server was already a candidate, in an election that it did not win. */
  | {
      readonly kind: 'BecameCandidate'
      readonly term: Term
      readonly isRepeat: boolean
      readonly waited: TimeWaited
      readonly why: CandidacyReason
    }
  /** The user tried to fire a leader's election timer. */
  | { readonly kind: 'LeaderHasNoElectionTimer'; readonly term: Term }
  /** The server resent an unanswered request for a vote or pre-vote. */
  | { readonly kind: 'VoteRetried'; readonly to: ServerId; readonly term: Term }
  /** `isRepeat` means that the voter had already voted for this candidate in this term. */
  | {
      readonly kind: 'VoteGranted'
      readonly candidate: ServerId
      readonly term: Term
      readonly isRepeat: boolean
      /** Absent if an imported trace does not show both logs. */
      readonly logs?: ComparedLogs
    }
  /** The voter refused its vote. The candidate's side of this is `VoteDenied`. */
  | {
      readonly kind: 'VoteRefused'
      readonly candidate: ServerId
      readonly term: Term
      readonly why: VoteRefusalReason
    }
  | ({ readonly kind: 'VoteCounted'; readonly voter: ServerId; readonly term: Term } & VoteTally)
  /** The candidate's vote for itself has reached its disk and now counts. */
  | ({ readonly kind: 'OwnVoteWritten'; readonly term: Term } & VoteTally)
  /** The candidate received a refusal. */
  | { readonly kind: 'VoteDenied'; readonly voter: ServerId; readonly term: Term }
  | {
      readonly kind: 'VoteReplyIgnored'
      readonly voter: ServerId
      readonly granted: boolean
      readonly why: IgnoredVoteReason
      /** Set for a vote in an election that the server has already won. */
      readonly isSurplus?: true
    }
  /** `voters` are the servers that voted for the winner, and `servers` is how many have a vote. */
  | {
      readonly kind: 'BecameLeader'
      readonly term: Term
      readonly voters: readonly ServerId[]
      readonly servers: number
    }
  /** The server saw a higher term in a message. `oldTerm` and `role` are its term and role before that. */
  | {
      readonly kind: 'TermAdopted'
      readonly oldTerm: Term
      readonly term: Term
      readonly role: Role
      readonly from: ServerId
      readonly message: MessageKind
    }
  /** A candidate or pre-candidate heard from the leader of its term and became a follower. */
  | { readonly kind: 'YieldedToLeader'; readonly leader: ServerId; readonly term: Term }

/** The section that a fact cites in its `rule` field if it is about a pre-vote, as opposed to a real election. */
export const PRE_VOTE_RULE = 'Thesis §9.6'

/**
 * Why a server became a candidate:
 * - `TimedOut`: its election timer ran out.
 * - `Forced`: the user fired its election timer.
 * - `PreVotes`: it won a pre-vote (Thesis §9.6).
 * - `Transfer`: the leader sent TimeoutNow (Thesis §3.10).
 */
export type CandidacyReason = 'TimedOut' | 'Forced' | 'PreVotes' | 'Transfer'

/**
 * Why a server ignored the reply to a request for a vote or pre-vote:
 * - `OldElection`, `LaterElection`: the reply does not belong to the election of the server's current term.
 * - `NotCandidate`: the server is no longer a candidate in that election, for example because it has won.
 * - `PreVoteOver`: the server is no longer asking for pre-votes in the term that the reply is for.
 * - `CountedBefore`: the server already has this voter's answer.
 */
export type IgnoredVoteReason =
  'OldElection' | 'LaterElection' | 'NotCandidate' | 'PreVoteOver' | 'CountedBefore'

/**
 * How many votes a candidate has and needs. In joint consensus (§6), `votes` and `needed` count the old voters, and
 * `joint` counts the new ones.
 */
export interface VoteTally {
  readonly votes: number
  readonly needed: number
  readonly joint: { readonly votes: number; readonly needed: number } | null
}

/** What a server can report about the PreVote phase (Thesis §9.6). `term` is the proposed term of the election. */
export type PreVoteFact =
  | {
      readonly kind: 'PreVoteStarted'
      readonly term: Term
      readonly isRepeat: boolean
      readonly waited: TimeWaited
      readonly forced: boolean
    }
  | {
      readonly kind: 'PreVoteGranted'
      readonly candidate: ServerId
      readonly term: Term
      readonly logs?: ComparedLogs
    }
  | {
      readonly kind: 'PreVoteRefused'
      readonly candidate: ServerId
      readonly term: Term
      readonly why: VoteRefusalReason
    }
  | ({ readonly kind: 'PreVoteCounted'; readonly voter: ServerId; readonly term: Term } & VoteTally)
  | { readonly kind: 'PreVoteDenied'; readonly voter: ServerId; readonly term: Term }

/** Reports that a leader stepped down on its own, or that a server may not start an election. */
export type LeaderEligibilityFact =
  /** The leader lost contact with a majority (`heard` lists the voters that still replied), or is no longer a voter. */
  | {
      readonly kind: 'SteppedDown'
      readonly term: Term
      readonly why:
        | { readonly kind: 'NoQuorum'; readonly heard: readonly ServerId[] }
        | { readonly kind: 'Removed' }
    }
  | {
      readonly kind: 'ElectionNotStarted'
      readonly why: 'NoConfiguration' | 'NotAMember' | 'Learner' | 'LeaseMayBeValid'
    }

/** Why a server refused a vote or pre-vote. */
export type VoteRefusalReason =
  /** The voter heard from a leader recently (Thesis §4.2.3, Thesis §9.6). `leader` is `null` if unknown. */
  | { readonly kind: 'HearsLeader'; readonly leader: ServerId | null }
  | { readonly kind: 'StaleTerm'; readonly ownTerm: Term }
  | { readonly kind: 'AlreadyVoted'; readonly votedFor: ServerId }
  | ({ readonly kind: 'LogBehind' } & ComparedLogs)
