import type { ServerId, Term } from '#core/base/ids.ts'
import type { LogBoardServer } from '../logs/board.ts'

/** A server in a practice question. Unlike in the log editor, its term and vote are always given. */
export interface PracticeServer extends LogBoardServer {
  readonly currentTerm: Term
  readonly votedFor: ServerId | 'nobody'
}

/** Every server of a cluster, S1 first. */
export type PracticeCluster = readonly PracticeServer[]

/** Returns the server with the given ID, which must be in the cluster. */
export const getPracticeServer = (cluster: PracticeCluster, id: ServerId): PracticeServer =>
  cluster[id - 1] as PracticeServer

interface Case<Kind, Situation> {
  readonly kind: Kind
  /** The branch of Raft's rules that the question exercises. It gives the answer away, so do not show it. */
  readonly situation: Situation
  /** The cluster just before the deciding event. A correct cluster can reach this state. */
  readonly cluster: PracticeCluster
}

/** The situations of the RequestVote rules. The last five compare the candidate's log with the voter's. */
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
export interface VoteCase extends Case<'vote', VoteSituation> {
  readonly candidate: ServerId
  readonly voter: ServerId
}

/** The situations of the AppendEntries rules. The follower rejects the request in the first three. */
export type AppendSituation =
  'olderTerm' | 'missingEntry' | 'termMismatch' | 'heartbeat' | 'staleDuplicate' | 'conflict' | 'newEntries'

/** Asks what `follower` does with an AppendEntries request from `leader`. */
export interface AppendCase extends Case<'append', AppendSituation> {
  readonly leader: ServerId
  readonly follower: ServerId
  /** The request has `entryCount` entries, which follow this index. */
  readonly prevLogIndex: number
  readonly entryCount: number
  /** The cluster when the leader was about to send its first request. */
  readonly start: PracticeCluster
}

/** The situations of the commit rule. The commitIndex stays unchanged in the first two. */
export type CommitSituation = 'olderTerm' | 'minority' | 'wholeLog' | 'partOfLog' | 'withOlderEntries'

/** Asks for the commitIndex of `leader` after it handles a successful reply from `follower`. */
export interface CommitCase extends Case<'commit', CommitSituation> {
  readonly leader: ServerId
  readonly follower: ServerId
  /** Each server's matchIndex, including the reply. The leader's own is the length of its log. */
  readonly matchIndex: readonly number[]
  /** The cluster when the leader was about to send its first request. */
  readonly start: PracticeCluster
}

/**
 * The situations of the election restriction (§5.4.1).
 * - `longestLoses`: a server with the longest log cannot win.
 * - `outdatedWins`: a server can win although another log ends in a later term.
 * - `equalLogs`: a winner needs the vote of a server whose log equals its own.
 * - `serverDown`: a server loses for lack of the vote of a server that is down.
 * - `noShortcut`: neither the last terms nor the lengths of the logs are enough to find the winners.
 */
export type WinnersSituation = 'longestLoses' | 'outdatedWins' | 'equalLogs' | 'serverDown' | 'noShortcut'

/** Asks which servers would win if they started the next election. */
export type WinnersCase = Case<'winners', WinnersSituation>

/**
 * What the generator draws for a practice question: a cluster, and usually a message to ask about. A case has no
 * answer, because the Raft core supplies that.
 */
export type PracticeCase = VoteCase | AppendCase | CommitCase | WinnersCase
