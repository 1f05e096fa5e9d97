// The rules of Raft, as a server reports them while it runs. Each time the server evaluates one, it reports the rule's
// ID, whether the rule took effect, and the values involved. The Algorithm panel shows these evaluations.

import type { ClientId, LogIndex, Micros, ServerId, Term } from '../../base/ids.ts'
import type { Configuration } from './configuration.ts'
import type { EntryId } from './log.ts'
import type { Role } from './server.ts'

/**
 * The rules that a server reports, each with the values that it compared or wrote. Fields named after a
 * variable in Figure 2 hold its value before the rule ran, unless their comment says otherwise.
 */
export interface RuleValues {
  // Figure 2, "AppendEntries RPC"
  'appendEntries.term': TermComparison
  /** `ownTerm` is the term of the entry at `prevLogIndex`, or `null` if that is missing or compacted. */
  'appendEntries.prevLog': {
    prevLogIndex: LogIndex
    prevLogTerm: Term
    ownTerm: Term | null
    lastIndex: LogIndex
  }
  /**
   * `ownTerm` is the term of the first erased entry. `leaderTerm` is the term of the request's entry at the same index,
   * or `null` if it has none.
   */
  'appendEntries.truncate': { erased: (IndexRange & { ownTerm: Term; leaderTerm: Term | null }) | null }
  'appendEntries.append': { entryCount: number; appended: IndexRange | null }
  /** `to` is min(leaderCommit, lastNewIndex), which becomes commitIndex if it is higher. */
  'appendEntries.commit': {
    leaderCommit: LogIndex
    lastNewIndex: LogIndex
    commitIndex: LogIndex
    to: LogIndex
  }

  // Figure 2, "RequestVote RPC". A PreVote request goes through the first three as well.
  'requestVote.term': TermComparison
  /** `rival` is the other candidate that has this server's vote in the request's term, if any. */
  'requestVote.votedFor': { term: Term; candidateId: ServerId; rival: ServerId | null }
  'requestVote.upToDate': { own: EntryId; candidate: EntryId }
  'requestVote.grant': { candidateId: ServerId; isRepeated: boolean }

  // Figure 2, "All Servers"
  /** `to` is the new lastApplied. */
  'server.apply': { commitIndex: LogIndex; lastApplied: LogIndex; to: LogIndex }
  'server.higherTerm': TermComparison & { role: Role }
  /** `isSynced` is `false` if an unsafe setting lets the server go on before the write has reached its disk. */
  'server.persist': { term: Term; lastIndex: LogIndex; isSynced: boolean }
  /** `restored` differs from `stored` only if a deliberate bug makes the server forget its term or vote. */
  'server.restart': { stored: TermAndVote; restored: TermAndVote; lastIndex: LogIndex }
  'server.retry': { peer: ServerId }
  'server.staleReply': { peer: ServerId; requestTerm: Term; currentTerm: Term; role: Role }

  // Figure 2, "Followers"
  /** `timeout` is `null` if the server may not start elections, and so runs no timer. */
  'follower.resetTimer': { peer: ServerId; cause: 'leader' | 'vote'; timeout: Micros | null }
  'follower.timeout': ElectionTimeout
  'follower.redirect': { leaderId: ServerId | null }

  // Figure 2, "Candidates"
  /** `to` is the new term, and `votedFor` is the new value. */
  'candidate.start': {
    currentTerm: Term
    to: Term
    votedFor: ServerId | null
  }
  'candidate.majority': QuorumCount
  'candidate.yield': TermComparison & { leaderId: ServerId }
  'candidate.timeout': ElectionTimeout

  // Figure 2, "Leaders"
  /** `nextIndex` is the new value for every follower. */
  'leader.initialize': { nextIndex: LogIndex }
  'leader.heartbeat': { peers: readonly ServerId[] }
  'leader.append': EntryId
  /** `sentThrough` is the index of the last entry in the request. */
  'leader.send': { peer: ServerId; nextIndex: LogIndex; lastIndex: LogIndex; sentThrough: LogIndex }
  /** The reply says that the logs match up to index `acknowledged`. `nextIndex` is the new value. */
  'leader.success': { peer: ServerId; matchIndex: LogIndex; acknowledged: LogIndex; nextIndex: LogIndex }
  /** `rejectedIndex` is the prevLogIndex that the follower rejected, and `to` is the new nextIndex. */
  'leader.backUp': { peer: ServerId; rejectedIndex: LogIndex; to: LogIndex }
  /** `index` is the paper's N: the highest index that a quorum stores. `holders` are the voters that store it. */
  'leader.commit': { index: LogIndex; commitIndex: LogIndex; holders: readonly ServerId[] }
  /** Takes effect when the entry at `index` cannot be committed because it is from an earlier term (§5.4.2). */
  'leader.ownTerm': { index: LogIndex; entryTerm: Term; currentTerm: Term }
  'leader.noOp': EntryId

  // §7 and Figure 13
  /** The range holds the newly covered entries. `retained` counts the covered entries that stay in the log. */
  'snapshot.take': IndexRange & { retained: number }
  'snapshot.send': { peer: ServerId; nextIndex: LogIndex; lastIncludedIndex: LogIndex; offset: number }
  'snapshot.resume': { peer: ServerId; lastIncludedIndex: LogIndex }
  'installSnapshot.term': TermComparison
  'installSnapshot.stale': { lastIncludedIndex: LogIndex; commitIndex: LogIndex }
  /** `received` counts the contiguous bytes, including this chunk if it could be stored. */
  'installSnapshot.chunk': { offset: number; received: number; total: number }
  'installSnapshot.keepLog': { lastIncluded: EntryId; ownTerm: Term | null }
  'installSnapshot.discardLog': { entryCount: number }
  'installSnapshot.load': { lastIncludedIndex: LogIndex }

  // Thesis §9.6
  'preVote.start': { currentTerm: Term; proposedTerm: Term }
  'preVote.leaderContact': LeaderContact
  'preVote.grant': { candidateId: ServerId; proposedTerm: Term }
  'preVote.majority': QuorumCount

  // Thesis §6.2 and §4.2.3
  'checkQuorum.stepDown': QuorumCount
  'checkQuorum.disregard': LeaderContact

  // Thesis §3.10
  'transfer.start': { target: ServerId; refusal: 'NotLeader' | 'Itself' | 'NotAVoter' | 'UnderWay' | null }
  'transfer.rejectCommand': { target: ServerId }
  'transfer.timeoutNow': { target: ServerId; matchIndex: LogIndex; lastIndex: LogIndex }
  'transfer.elect': TermComparison & { refusal: 'StaleTerm' | 'Leader' | 'Learner' | 'NotAMember' | null }
  'transfer.abort': { target: ServerId }

  // §6 and Thesis §4
  'membership.oneChange': { configurationIndex: LogIndex; commitIndex: LogIndex; isCatchingUp: boolean }
  'membership.ownEntry': CommittedTerm
  /** Members change one at a time (`single`), by joint consensus (`joint`), or unsafely all at once (`jump`). */
  'membership.overlap': { changedCount: number; method: 'single' | 'joint' | 'jump' }
  'membership.catchUp': { learners: readonly ServerId[]; lastIndex: LogIndex }
  'membership.promote': { learners: readonly ServerId[]; took: Micros; limit: Micros }
  'membership.abort': { learners: readonly ServerId[] }
  /**
   * `needed` is the matchIndex that the learner must reach. `isResponsive` says whether it replied within the minimum
   * election timeout.
   */
  'membership.promoteLearner': {
    peer: ServerId
    matchIndex: LogIndex
    needed: LogIndex
    isResponsive: boolean
  }
  /** An operator forces a configuration on the server. `to` is the server's new term. */
  'membership.force': { voters: readonly ServerId[]; currentTerm: Term; to: Term }
  'membership.adopt': { index: LogIndex; configuration: Configuration }
  'membership.leaveJoint': { index: LogIndex; commitIndex: LogIndex }
  'membership.stepDown': { index: LogIndex; commitIndex: LogIndex }

  // Thesis §6.3
  'session.open': { client: ClientId; index: LogIndex; evictedCount: number }
  /** `isClosed` means that the client has stopped waiting for the command, which may never have been applied. */
  'session.duplicate': SessionCommand & { isClosed: boolean }
  'session.expired': SessionCommand

  // Thesis §6.4
  'read.ownEntry': CommittedTerm
  'read.lease': { remaining: Micros }
  'read.start': { readIndex: LogIndex }
  /** `quorum` is `null` for an unsafe local read, which asks no other server. */
  'read.confirm': { quorum: QuorumCount | null }
  /** `leaderId` is `null` for a stale read, which asks no one. */
  'read.askLeader': { leaderId: ServerId | null }
  'read.followerAnswer': { readIndex: LogIndex; lastApplied: LogIndex }

  // Thesis §10.2.2
  'batch.collect': { first: LogIndex; delay: Micros }
  'batch.send': IndexRange
  'pipeline.mode': { peer: ServerId; mode: 'probe' | 'replicate' }
  'pipeline.limit': { peer: ServerId; inFlight: number }
}

/** Identifies a rule: one statement of Figure 2 or of an extension, such as "Reply false if term < currentTerm". */
export type RuleId = keyof RuleValues

type Figure2Section = 'appendEntries' | 'requestVote' | 'server' | 'follower' | 'candidate' | 'leader'
/** Identifies a rule of basic Raft, which Figure 2 summarizes. */
export type BasicRuleId = Extract<RuleId, `${Figure2Section}.${string}`>
/** Identifies a rule of an extension, such as snapshots, reads or membership changes. */
export type ExtensionRuleId = Exclude<RuleId, BasicRuleId>

/**
 * The outcome of evaluating a rule: it took `effect`, its condition was false (`none`), or a deliberate bug did
 * something that the rule forbids (`broken`). For a rule such as "Reply false if…", the effect is the rejection.
 */
export type RuleOutcome = 'effect' | 'none' | 'broken'

/** One evaluation of a rule, with the values that it used. This is a union with one member for each rule. */
export type RuleEvaluation<Id extends RuleId = RuleId> = {
  [Rule in Id]: {
    readonly rule: Rule
    readonly outcome: RuleOutcome
    readonly values: RuleValues[Rule]
    /** For the outcome `broken`, the key of the setting that is responsible. */
    readonly brokenBy?: string
  }
}[Id]

/** The arguments of `RuleReporter.report`. */
type RuleReport = Parameters<RuleReporter['report']>

/** Creates the evaluation that a call of `RuleReporter.report` describes. */
export const toRuleEvaluation = (...[rule, tookEffect, values, brokenBy]: RuleReport): RuleEvaluation =>
  (brokenBy === undefined
    ? { rule, outcome: tookEffect ? 'effect' : 'none', values }
    : { rule, outcome: 'broken', values, brokenBy }) as RuleEvaluation

/** Receives the rules that a server evaluates, in order. */
export interface RuleReporter {
  /** @param brokenBy Makes the outcome `broken`, whatever `tookEffect` is. The algorithm itself never passes it. */
  report<Id extends RuleId>(rule: Id, tookEffect: boolean, values: RuleValues[Id], brokenBy?: string): void
}

/** A message's term and the receiver's. */
export interface TermComparison {
  term: Term
  currentTerm: Term
}

/** Log indexes from `first` through `last`. */
interface IndexRange {
  first: LogIndex
  last: LogIndex
}

interface TermAndVote {
  currentTerm: Term
  votedFor: ServerId | null
}

/**
 * An expired election timer. `isForced` means that the user fired it. `obstacle` is what keeps the server from
 * starting an election, or `null` if nothing does. `LeaseMayBeValid` means that a leader may still be answering reads
 * under its lease, so electing another now could make those reads stale (Thesis §6.4.1).
 */
export interface ElectionTimeout {
  waited: Micros
  isForced: boolean
  obstacle: 'NoConfiguration' | 'NotAMember' | 'Learner' | 'LeaseMayBeValid' | null
}

/** The voters that agree, and how many must. Joint consensus has two `sets`: the old voters, then the new. */
export interface QuorumCount {
  agreed: readonly ServerId[]
  sets: readonly { count: number; needed: number }[]
}

/** How long ago a server heard from a leader (`null` if it never has), and the minimum election timeout. */
export interface LeaderContact {
  isLeader: boolean
  elapsed: Micros | null
  limit: Micros
}

/** The term of the entry at commitIndex, and the leader's term. */
export interface CommittedTerm {
  commitIndex: LogIndex
  entryTerm: Term
  currentTerm: Term
}

interface SessionCommand {
  client: ClientId
  serial: number
  index: LogIndex
}
