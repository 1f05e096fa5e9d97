import type { LogIndex, Micros, ServerId, Term } from '../base/ids.ts'
import type { MessageKind } from './messages.ts'
import type { Role } from './server.ts'
import type { BreakableRule } from './settings.ts'

/** A log entry's index and term. */
export interface EntryId {
  readonly index: LogIndex
  readonly term: Term
}

/** For how long; `null` in the trace of another program, which does not say. */
type Waited = Micros | null

export type ElectionFact =
  | {
      readonly kind: 'BecameCandidate'
      readonly term: Term
      readonly again: boolean
      readonly waited: Waited
      readonly why: CandidacyReason
    }
  | { readonly kind: 'LeaderHasNoElectionTimer'; readonly term: Term }
  | { readonly kind: 'VoteRetried'; readonly to: ServerId; readonly term: Term }
  | {
      readonly kind: 'VoteGranted'
      readonly candidate: ServerId
      readonly term: Term
      readonly again: boolean
      /** The rules that this vote broke. */
      readonly broke?: readonly BreakableRule[]
    }
  | {
      readonly kind: 'VoteRefused'
      readonly candidate: ServerId
      readonly term: Term
      readonly why: VoteRefusal
    }
  | ({ readonly kind: 'VoteCounted'; readonly voter: ServerId; readonly term: Term } & VoteTally)
  /** A candidate's own vote counts once it is on its disk. */
  | ({ readonly kind: 'OwnVoteWritten'; readonly term: Term } & VoteTally)
  | { readonly kind: 'VoteDenied'; readonly voter: ServerId; readonly term: Term }
  | {
      readonly kind: 'VoteReplyIgnored'
      readonly voter: ServerId
      readonly granted: boolean
      readonly why: 'OldElection' | 'NotCandidate' | 'CountedBefore'
    }
  | {
      readonly kind: 'BecameLeader'
      readonly term: Term
      readonly voters: readonly ServerId[]
      readonly servers: number
    }
  | {
      readonly kind: 'TermAdopted'
      readonly was: Term
      readonly term: Term
      readonly role: Role
      readonly from: ServerId
      readonly message: MessageKind
    }
  | { readonly kind: 'YieldedToLeader'; readonly leader: ServerId; readonly term: Term }

/**
 * `Forced`: the user made it time out. `PreVotes`: a majority would vote for it (D 9.6). `FewPreVotes`: fewer, with
 * `countMinority`. `Transfer`: its leader told it to (D 3.10).
 */
export type CandidacyReason = 'TimedOut' | 'Forced' | 'PreVotes' | 'FewPreVotes' | 'Transfer'

/** The votes so far and the votes needed; in joint consensus, also those of C-new (§6). */
export interface VoteTally {
  readonly votes: number
  readonly needed: number
  readonly joint: { readonly votes: number; readonly needed: number } | null
}

/** D 9.6. `term` is the term of the election that would follow. */
export type PreVoteFact =
  | {
      readonly kind: 'PreVoteStarted'
      readonly term: Term
      readonly again: boolean
      readonly waited: Waited
      readonly forced: boolean
    }
  | {
      readonly kind: 'PreVoteGranted'
      readonly candidate: ServerId
      readonly term: Term
      /** The rules that such a vote would break. */
      readonly broke?: readonly BreakableRule[]
    }
  | {
      readonly kind: 'PreVoteRefused'
      readonly candidate: ServerId
      readonly term: Term
      readonly why: VoteRefusal
    }
  | ({ readonly kind: 'PreVoteCounted'; readonly voter: ServerId; readonly term: Term } & VoteTally)
  | { readonly kind: 'PreVoteDenied'; readonly voter: ServerId; readonly term: Term }

/** Why a leader steps down by itself, and why a server starts no election. */
export type EligibilityFact =
  | {
      readonly kind: 'SteppedDown'
      readonly term: Term
      readonly why:
        | { readonly kind: 'NoQuorum'; readonly heard: readonly ServerId[] }
        | { readonly kind: 'Removed' }
    }
  | { readonly kind: 'NotStanding'; readonly why: 'NoConfiguration' | 'NotAMember' | 'Lends' }

export type VoteRefusal =
  /** It heard from a leader recently (D 4.2.3, D 9.6); `leader` is `null` if it no longer knows which. */
  | { readonly kind: 'HearsLeader'; readonly leader: ServerId | null }
  | { readonly kind: 'StaleTerm'; readonly mine: Term }
  | { readonly kind: 'AlreadyVoted'; readonly votedFor: ServerId }
  | { readonly kind: 'LogBehind'; readonly mine: EntryId; readonly theirs: EntryId }
