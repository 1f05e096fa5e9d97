// Indexes a traced run of a Raft cluster by server and term: who voted for whom, what each leader's log was, and how
// far the followers had matched it. The checker's rules that compare servers look their evidence up here. The records
// point to transitions: lines of the trace, each with the server's state before and after.

import type { Log } from '#core/raft/model/log.ts'
import { isLeaderRequest, isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { ProgramHabits } from './habits.ts'
import { lastEntryOf } from './logs.ts'
import type { TraceStep } from './step.ts'

/** What one server did in one term. Where a map is keyed by sender, `null` holds the messages that name none. */
export class TermHistory {
  /** The server's transitions that show it in this term. */
  readonly steps: TraceStep[] = []
  /** Whether some of its lines from this term may be missing. */
  hasGap = false
  hasLed = false
  /** The server's log as leader: the last version before each compaction, and then the final one. */
  readonly leaderLogs: Log[] = []
  /** The highest commitIndex that it can have had, which is `Infinity` if some line does not show commitIndex. */
  highestCommit = 0
  /** Whether it deleted entries while it led, so that `leaderLogs` may differ from the logs that it had earlier. */
  hasRewrittenLog = false
  /** The first transition that shows its vote for each candidate. An empty votedFor is filed under `NO_VOTE`. */
  readonly votes = new Map<number, TraceStep>()
  /** The first transition at which it received each server's vote, or a reply that may be one. */
  readonly grants = new Map<number | null, TraceStep>()
  /** The transitions at which it received each follower's replies. */
  readonly replies = new Map<number | null, TraceStep[]>()
  /** Parallel to `replies`: the highest index that the follower can have acknowledged by each of those replies. */
  readonly heardMatches = new Map<number | null, number[]>()
  /** The index up to which its log may have matched the leader's, at each transition that raised that index. */
  readonly matches: { readonly step: TraceStep; readonly index: number }[] = []
  /** The index up to which its log may have matched the leader's, at each of its replies to the leader. */
  readonly matchAtReplies: number[] = []
}

const NO_HISTORY = new TermHistory()
/** Messages whose term is unknown are filed under this one. */
const UNKNOWN_TERM = -1
/** A corrupt term must not make a gap span millions of terms. */
const MAX_TERMS_IN_GAP = 100

/** The history of every server in every term of a run. */
export class TermRecords {
  private readonly byServer: Map<number, TermHistory>[] = []
  private readonly habits: ProgramHabits

  /** `steps` are in causal order, with their requests and replies paired. */
  constructor(steps: readonly TraceStep[], habits: ProgramHabits) {
    this.habits = habits
    for (const step of steps) {
      if (step.followsGap) this.recordGap(step)
      this.recordState(step)
      this.recordMatchShownByLog(step)
      if (step.received !== null) this.recordReceived(step, step.received)
      if (step.sent !== null) this.recordSent(step, step.sent)
    }
  }

  /** Returns what a server did in a term. The record is empty if the trace shows nothing. */
  get(node: number | null, term: number | null): Readonly<TermHistory> {
    if (node === null) return NO_HISTORY
    return this.byServer[node]?.get(term ?? UNKNOWN_TERM) ?? NO_HISTORY
  }

  /** Lists the records of all servers, each with its term. */
  list(): [term: number, history: TermHistory][] {
    return this.byServer.flatMap((terms) => [...terms])
  }

  private getOrCreate({ node }: TraceStep, term: number): TermHistory {
    this.byServer[node] ??= new Map()
    const history = this.byServer[node].get(term) ?? new TermHistory()
    this.byServer[node].set(term, history)
    return history
  }

  /**
   * Marks the terms from which lines may be missing before a transition: all between those on either side of the gap.
   */
  private recordGap(step: TraceStep): void {
    const termBefore = step.previous?.event.after.term ?? 0
    const termAfter = step.event.after.term ?? step.messageTerm ?? termBefore
    const lowerTerm = Math.min(termBefore, termAfter)
    const firstTerm = Math.max(lowerTerm, termAfter - MAX_TERMS_IN_GAP)
    for (let term = firstTerm; term <= termAfter; term++) this.getOrCreate(step, term).hasGap = true
  }

  private recordState(step: TraceStep): void {
    const { term, vote, role, log, commit } = step
    if (term === null) return
    const history = this.getOrCreate(step, term)
    history.steps.push(step)
    history.highestCommit = Math.max(history.highestCommit, commit ?? Number.POSITIVE_INFINITY)
    if (vote !== null) this.recordVote(step, term, vote)
    if (role !== 'leader') return

    history.hasLed = true
    if (log === null) return
    const supersedesLastVersion = history.leaderLogs.at(-1)?.base === log.base
    if (supersedesLastVersion) history.leaderLogs.pop()
    history.leaderLogs.push(log)
    const deletesEntries = step.unchangedLength < (step.oldLog?.length ?? 0)
    if (step.oldRole === 'leader' && deletesEntries) history.hasRewrittenLog = true
  }

  /**
   * Records that the server's whole log matches the log of the leader that created its last entry. By Log Matching, a
   * log that ends with an entry of some term is a prefix of the log of that term's leader.
   */
  private recordMatchShownByLog(step: TraceStep): void {
    const { log, before, after } = step
    if (log !== null && before !== after) this.recordMatch(step, lastEntryOf(log).term, log.length)
  }

  private recordReceived(step: TraceStep, message: TraceMessage): void {
    const { peer } = step
    const term = this.termOfReceived(step, message)
    const { grants, replies } = this.getOrCreate(step, term)
    if (message.kind === 'RequestVote' && mayGrantVote(step)) this.recordVote(step, term, peer)
    if (isLeaderRequest(message)) this.recordMatch(step, term, step.coveredIndex)
    if (mayBeGrant(message) && !grants.has(peer)) grants.set(peer, step)
    if (isFollowerReply(message)) {
      const fromPeer = replies.get(peer) ?? []
      fromPeer.push(step)
      replies.set(peer, fromPeer)
    }
  }

  /**
   * Returns the term to file a received message under. That is the message's own, except for a reply in a program whose
   * replies can carry an outdated term. Such a reply is filed under the receiver's term.
   */
  private termOfReceived(step: TraceStep, message: TraceMessage): number {
    const hasExactTerm = this.habits.hasExactReplyTerms || !isReplyMessage(message)
    const messageTerm = hasExactTerm ? message.term : null
    return messageTerm ?? step.term ?? UNKNOWN_TERM
  }

  /** Records a vote or a follower's reply that the server sends, under the term of the request that it answers. */
  private recordSent(step: TraceStep, message: TraceMessage): void {
    const term = (step.requestStep ?? step).messageTerm ?? step.term ?? UNKNOWN_TERM
    const { matches, matchAtReplies } = this.getOrCreate(step, term)
    if (mayBeGrant(message)) this.recordVote(step, term, step.peer)
    if (isFollowerReply(message)) matchAtReplies.push(matches.at(-1)?.index ?? 0)
  }

  private recordVote(step: TraceStep, term: number, candidate: number | null): void {
    const { votes } = this.getOrCreate(step, term)
    if (candidate !== null && !votes.has(candidate)) votes.set(candidate, step)
  }

  private recordMatch(step: TraceStep, term: number, index: number): void {
    const { matches } = this.getOrCreate(step, term)
    if (index > (matches.at(-1)?.index ?? 0)) matches.push({ step, index })
  }
}

/** Whether the server granted a RequestVote, or may have because the trace shows neither the outcome nor votedFor. */
const mayGrantVote = ({ accepted, vote }: TraceStep): boolean =>
  accepted === true || (accepted === null && vote === null)

const mayBeGrant = (message: TraceMessage): boolean =>
  message.kind === 'RequestVoteReply' && message.granted !== false

const isFollowerReply = ({ kind }: TraceMessage): boolean =>
  kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply'
