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
  /** It answered that it has the leader's entries, but lacks this one. */
  | {
      readonly kind: 'EntryMissing'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly term: Term
    }
  /** It kept entries that follow a conflict. */
  | { readonly kind: 'ConflictKept'; readonly fact: Of<'EntriesErased'> }
  /** It erased entries that nothing in the request conflicts with. */
  | {
      readonly kind: 'ErasedWithoutConflict'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
    }
  | { readonly kind: 'CommittedErased'; readonly index: LogIndex; readonly commitIndex: LogIndex }
  /** A follower may know only that entries up to `allowed` are committed. */
  | {
      readonly kind: 'CommittedTooMuch'
      readonly leader: ServerId
      readonly commitIndex: LogIndex
      readonly allowed: LogIndex
      readonly leaderCommit: LogIndex
    }
  | { readonly kind: 'CommittedByCounting'; readonly fact: Of<'CommitHeld'> }
  /** `voters` and `holders` are all servers that voted for it, or have the entry. */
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
  /** Its vote was for this candidate, but it keeps another one, or none. */
  | {
      readonly kind: 'VoteNotKept'
      readonly candidate: ServerId
      readonly term: Term
      readonly votedFor: ServerId | null
    }
  | { readonly kind: 'TermNotRaised'; readonly term: Term }
  /** It went on as the leader in a term that another server had begun. */
  | { readonly kind: 'KeptLeading'; readonly was: Term; readonly term: Term }
  | {
      readonly kind: 'AddedForOtherTerm'
      readonly index: LogIndex
      readonly entryTerm: Term
      readonly term: Term
    }
  /** A candidate named another last entry than its own. */
  | { readonly kind: 'ClaimedOtherLog'; readonly to: ServerId; readonly claimed: Last; readonly mine: Last }
  /** A leader sent an entry, or named the one before, that is not in its log. `mine` is its own entry there. */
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
  /** It started without an entry that it had told the leader that it stores. */
  | {
      readonly kind: 'EntryForgotten'
      readonly index: LogIndex
      readonly term: Term
      readonly leader: ServerId
    }
  | { readonly kind: 'StaleSnapshotInstalled'; readonly fact: Of<'SnapshotIgnored'> }
  /** It kept entries after the snapshot's last one, which its own log had in another term. */
  | {
      readonly kind: 'KeptAfterSnapshot'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly mine: Term
      readonly theirs: Term
    }
  | { readonly kind: 'SnapshotAgainstRule'; readonly fact: Of<'SnapshotRefused'> }
  /** It installed a snapshot, but took its last entry for one of another term. */
  | {
      readonly kind: 'SnapshotOfOtherTerm'
      readonly leader: ServerId
      readonly index: LogIndex
      readonly mine: Term
      readonly theirs: Term
    }
  /** Its snapshot holds entries that it did not know to be committed. */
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
  /** A promise of Raft is broken, as the judges of a simulated run see it. */
  | { readonly kind: 'PromiseBroken'; readonly violation: SafetyViolation }
