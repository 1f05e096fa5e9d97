import type { ServerId, Term } from '#core/base/ids.ts'
import type { LogBoardServer } from '../logs/board.ts'

/** A server in a practice question. Unlike on the log board, its term and vote are always given. */
export interface PracticeServer extends LogBoardServer {
  readonly currentTerm: Term
  readonly votedFor: ServerId | 'nobody'
}

/** Every server of a cluster, S1 first. */
export type PracticeCluster = readonly PracticeServer[]

/** Returns the server with the given ID, which must be in the cluster. */
export const getPracticeServer = (cluster: PracticeCluster, id: ServerId): PracticeServer =>
  cluster[id - 1] as PracticeServer

/**
 * An answer to a practice question, as plain JSON. Its meaning depends on the kind of question:
 * - `vote`: `[1]` if the vote is granted, and `[0]` if not.
 * - `append`: 1 for success or 0 for failure, followed by the term of each entry in the resulting log.
 * - `commit`: the leader's new commitIndex.
 * - `winners`: the IDs of the servers that can win, in any order.
 */
export type PracticeAnswer = readonly number[]

interface Question<Kind, Situation> {
  readonly kind: Kind
  /** The case that the question teaches. It gives the answer away, so do not show it. */
  readonly situation: Situation
  /** The cluster just before the deciding event. A correct cluster can reach this state. */
  readonly cluster: PracticeCluster
  readonly solution: PracticeAnswer
}

/** The cases of the RequestVote rules. The last five compare the candidate's log with the voter's. */
export type VoteSituation =
  | 'olderTerm'
  | 'alreadyVoted'
  | 'repeatedRequest'
  | 'longerButOlder'
  | 'shorter'
  | 'equal'
  | 'longer'
  | 'shorterButNewer'

/** Asks whether `voter` grants the RequestVote that `candidate` sent in its current term. */
export interface VoteQuestion extends Question<'vote', VoteSituation> {
  readonly candidate: ServerId
  readonly voter: ServerId
}

/** The cases of the AppendEntries rules. The follower rejects the request in the first three. */
export type AppendSituation =
  'olderTerm' | 'missingEntry' | 'termMismatch' | 'heartbeat' | 'staleDuplicate' | 'conflict' | 'newEntries'

/** Asks how `follower` replies to an AppendEntries request from `leader`, and what its log is afterward. */
export interface AppendQuestion extends Question<'append', AppendSituation> {
  readonly leader: ServerId
  readonly follower: ServerId
  readonly request: {
    readonly term: Term
    readonly prevLogIndex: number
    readonly prevLogTerm: number
    /** The term of each entry. */
    readonly entries: readonly Term[]
  }
  /** The cluster when the leader was about to send its first request. */
  readonly start: PracticeCluster
}

/** The cases of the commit rule. The commitIndex stays unchanged in the first two. */
export type CommitSituation = 'olderTerm' | 'minority' | 'wholeLog' | 'partOfLog' | 'withOlderEntries'

/** Asks for the commitIndex of `leader` after it handles a successful reply from `follower`. */
export interface CommitQuestion extends Question<'commit', CommitSituation> {
  readonly leader: ServerId
  readonly follower: ServerId
  /** The leader's commitIndex before the reply. */
  readonly commitIndex: number
  /** Each server's matchIndex, including the reply. The leader's own is the length of its log. */
  readonly matchIndex: readonly number[]
  /** The cluster when the leader was about to send its first request. */
  readonly start: PracticeCluster
}

/** The cases of the election restriction (§5.4.1). `noShortcut` takes both the last terms and the lengths to solve. */
export type WinnersSituation = 'longestLoses' | 'outdatedWins' | 'equalLogs' | 'serverDown' | 'noShortcut'

/** Asks which servers would win if they started the next election. */
export type WinnersQuestion = Question<'winners', WinnersSituation>

/** A generated question together with its solution. */
export type PracticeQuestion = VoteQuestion | AppendQuestion | CommitQuestion | WinnersQuestion
