// What the generator draws at random: a cluster, and a message to ask about. The Raft core supplies the answer.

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

interface Case<Kind, Situation> {
  readonly kind: Kind
  /** What the question teaches. It gives the answer away, so do not show it. */
  readonly situation: Situation
  /** The cluster just before the deciding event. A correct cluster can reach this state. */
  readonly cluster: PracticeCluster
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
export interface VoteCase extends Case<'vote', VoteSituation> {
  readonly candidate: ServerId
  readonly voter: ServerId
}

/** The cases of the AppendEntries rules. The follower rejects the request in the first three. */
export type AppendSituation =
  'olderTerm' | 'missingEntry' | 'termMismatch' | 'heartbeat' | 'staleDuplicate' | 'conflict' | 'newEntries'

/** Asks what `follower` does with an AppendEntries request from `leader`. */
export interface AppendCase extends Case<'append', AppendSituation> {
  readonly leader: ServerId
  readonly follower: ServerId
  readonly prevLogIndex: number
  readonly entryCount: number
  /** The cluster when the leader was about to send its first request. */
  readonly start: PracticeCluster
}

/** The cases of the commit rule. The commitIndex stays unchanged in the first two. */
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

/** The cases of the election restriction (§5.4.1). `noShortcut` takes both the last terms and the lengths to solve. */
export type WinnersSituation = 'longestLoses' | 'outdatedWins' | 'equalLogs' | 'serverDown' | 'noShortcut'

/** Asks which servers would win if they started the next election. */
export type WinnersCase = Case<'winners', WinnersSituation>

/** The subject of a practice question of any kind. */
export type PracticeCase = VoteCase | AppendCase | CommitCase | WinnersCase
