import type { LogIndex, ServerId, Term } from '../../../core/base/ids.ts'
import type { SafetyViolation } from '../../../core/check/properties.ts'
import type { RaftFact } from '../../../core/raft/model/facts.ts'

/** A violation of Raft's rules, attributed to a server and a line of the trace. */
export interface TraceProblem {
  /** The line number, starting at 1. */
  readonly line: number
  readonly server: ServerId
  readonly what: TraceRuleViolation
  /** True if a missing line could explain the problem, so that it is not reported as a bug. */
  readonly isInconclusive?: boolean
}

/** The last entry of a log. */
interface Last {
  readonly index: LogIndex
  readonly term: Term
}

type Of<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>

/**
 * The kind and details of a rule violation. Where present, `fact` is what the built-in Raft did in the same
 * state.
 */
export type TraceRuleViolation =
  | { readonly kind: 'VotedAgainstRule'; readonly fact: Of<'VoteRefused'> }
  | { readonly kind: 'AcceptedAgainstRule'; readonly fact: Of<'AppendRefused'> }
  /** The follower acknowledged AppendEntries without storing this entry. */
  | {
      readonly kind: 'EntryMissing'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly term: Term
    }
  /** The follower kept entries that follow a conflict. */
  | { readonly kind: 'ConflictKept'; readonly fact: Of<'EntriesErased'> }
  /** The follower removed entries that did not conflict with the request. */
  | {
      readonly kind: 'ErasedWithoutConflict'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
    }
  | { readonly kind: 'CommittedErased'; readonly index: LogIndex; readonly commitIndex: LogIndex }
  /** The follower advanced its commitIndex beyond `allowed`. */
  | {
      readonly kind: 'CommittedTooMuch'
      readonly leader: ServerId
      readonly commitIndex: LogIndex
      readonly allowed: LogIndex
      readonly leaderCommit: LogIndex
    }
  | { readonly kind: 'CommittedByCounting'; readonly fact: Of<'CommitHeld'> }
  /** The server became leader without a majority. `voters` lists all servers that may have voted for it. */
  | {
      readonly kind: 'ElectedByMinority'
      readonly term: Term
      readonly voters: readonly ServerId[]
      readonly servers: number
    }
  | {
      readonly kind: 'CommittedByMinority'
      readonly index: LogIndex
      readonly holders: readonly ServerId[]
      readonly servers: number
    }
  /** The server granted a vote without storing it in votedFor. */
  | {
      readonly kind: 'VoteNotKept'
      readonly candidate: ServerId
      readonly term: Term
      readonly votedFor: ServerId | null
    }
  | { readonly kind: 'TermNotRaised'; readonly term: Term }
  /** The leader adopted a higher term without stepping down. */
  | { readonly kind: 'KeptLeading'; readonly was: Term; readonly term: Term }
  | {
      readonly kind: 'AddedForOtherTerm'
      readonly index: LogIndex
      readonly entryTerm: Term
      readonly term: Term
    }
  /** The last entry in a RequestVote does not match the candidate's log. */
  | { readonly kind: 'ClaimedOtherLog'; readonly to: ServerId; readonly claimed: Last; readonly mine: Last }
  /** An AppendEntries request contains or follows an entry that is not in the leader's log. */
  | {
      readonly kind: 'SentOtherEntry'
      readonly to: ServerId
      readonly index: LogIndex
      readonly mine: Term | null
      readonly theirs: Term
    }
  | {
      readonly kind: 'AnnouncedTooMuch'
      readonly to: ServerId
      readonly leaderCommit: LogIndex
      readonly commitIndex: LogIndex
    }
  /** The server restarted without an entry that it had acknowledged. */
  | {
      readonly kind: 'EntryForgotten'
      readonly index: LogIndex
      readonly term: Term
      readonly leader: ServerId
    }
  | { readonly kind: 'StaleSnapshotInstalled'; readonly fact: Of<'SnapshotIgnored'> }
  /** The server kept entries after a snapshot whose last entry conflicts with its log. */
  | {
      readonly kind: 'KeptAfterSnapshot'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly mine: Term
      readonly theirs: Term
    }
  | { readonly kind: 'SnapshotAgainstRule'; readonly fact: Of<'SnapshotRefused'> }
  /** The server installed a snapshot with the wrong lastIncludedTerm. */
  | {
      readonly kind: 'SnapshotOfOtherTerm'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly mine: Term
      readonly theirs: Term
    }
  /** The server's snapshot includes entries beyond its commitIndex. */
  | { readonly kind: 'SnapshotTooLong'; readonly index: LogIndex; readonly commitIndex: LogIndex }
  | { readonly kind: 'HigherTermIgnored'; readonly fact: Of<'TermAdopted'> }
  | { readonly kind: 'AppliedEarly'; readonly index: LogIndex; readonly commitIndex: LogIndex }
  | { readonly kind: 'AppliedOutOfOrder'; readonly index: LogIndex; readonly before: LogIndex }
  | {
      readonly kind: 'AppliedDifferently'
      readonly index: LogIndex
      readonly mine: string
      readonly other: ServerId
      readonly theirs: string
    }
  /** The simulator's safety checker found a violation in the reconstructed cluster. */
  | { readonly kind: 'PromiseBroken'; readonly violation: SafetyViolation }
