import type { Log } from '#core/raft/model/log.ts'
import { isLeaderRequest, isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { ProgramHabits } from './habits.ts'
import { lastEntryOf } from './logs.ts'
import type { TraceTransition } from './transition.ts'

/** What one server did in one term. Where a map is keyed by sender, `null` holds the messages that name none. */
export class TermHistory {
  /** The transitions after which the server is known to be in this term. */
  readonly transitions: TraceTransition[] = []
  /** Whether some of its lines from this term may be missing. */
  mayLackLines = false
  hasLed = false
  /** The server's log as leader: the last version before each compaction, and then the final one. */
  readonly leaderLogs: Log[] = []
  /** The highest commitIndex that it can have had, which is `Infinity` if some line does not show commitIndex. */
  highestCommit = 0
  /** Whether it deleted entries while it led, so that `leaderLogs` may differ from the logs that it had earlier. */
  hasRewrittenLog = false
  /**
   * The first transition that shows its vote for each candidate. A votedFor that is known to be empty has the key
   * `NO_VOTE` (see event.ts). A votedFor that the trace does not show is not recorded.
   */
  readonly votes = new Map<number, TraceTransition>()

  // What it received as a candidate or leader, by sender.

  /** The first transition at which it received each server's vote, or a reply that may be one. */
  readonly grants = new Map<number | null, TraceTransition>()
  /** The transitions at which it received each follower's replies. */
  readonly replies = new Map<number | null, TraceTransition[]>()
  /**
   * For each of those `replies`, an upper bound on the index that the follower had acknowledged by then. `TraceHistory`
   * fills this in later, once it has compared the servers' clocks.
   */
  readonly acknowledgedIndexes = new Map<number | null, number[]>()

  // What it did as a follower. Its "match" is an upper bound on the index up to which its log matched the leader's.

  /** Each transition that raised its match, with the new match. */
  readonly matchIncreases: { readonly transition: TraceTransition; readonly index: number }[] = []
  /** Its match at each reply that it sent to the leader. */
  readonly matchAtReplies: number[] = []
}

const NO_HISTORY = new TermHistory()
/** Messages whose term is unknown are filed under this one. */
const UNKNOWN_TERM = -1
/** A corrupt term must not make a gap span millions of terms. */
const MAX_TERMS_IN_GAP = 100

/** The history of every server in every term of a run. The rules that compare servers look their evidence up here. */
export class TermRecords {
  private readonly byServer: Map<number, TermHistory>[] = []
  /** Whether the traced program always puts an up-to-date term in its replies. */
  private readonly hasExactReplyTerms: boolean

  /** `transitions` are in causal order, with their requests and replies paired. */
  constructor(transitions: readonly TraceTransition[], habits: ProgramHabits) {
    this.hasExactReplyTerms = habits.hasExactReplyTerms
    for (const transition of transitions) {
      if (transition.followsGap) this.recordGap(transition)
      this.recordState(transition)
      this.recordMatchShownByLog(transition)
      if (transition.received !== null) this.recordReceived(transition, transition.received)
      if (transition.sent !== null) this.recordSent(transition, transition.sent)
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

  private getOrCreate({ node }: TraceTransition, term: number): TermHistory {
    this.byServer[node] ??= new Map()
    const history = this.byServer[node].get(term) ?? new TermHistory()
    this.byServer[node].set(term, history)
    return history
  }

  /** Marks each term that the lines missing before a transition may be from, up to the term that it shows. */
  private recordGap(transition: TraceTransition): void {
    const termBefore = transition.previous?.event.after.term ?? 0
    const termAfter = transition.event.after.term ?? transition.messageTerm ?? termBefore
    const lowerTerm = Math.min(termBefore, termAfter)
    const firstTerm = Math.max(lowerTerm, termAfter - MAX_TERMS_IN_GAP)
    for (let term = firstTerm; term <= termAfter; term++)
      this.getOrCreate(transition, term).mayLackLines = true
  }

  private recordState(transition: TraceTransition): void {
    const { term, vote, role, log, commit } = transition // Each is `null` if the trace does not show it.
    if (term === null) return
    const history = this.getOrCreate(transition, term)
    history.transitions.push(transition)
    history.highestCommit = Math.max(history.highestCommit, commit ?? Number.POSITIVE_INFINITY)
    if (vote !== null) this.recordVote(transition, term, vote)
    if (role !== 'leader') return

    history.hasLed = true
    if (log === null) return
    const supersedesLastVersion = history.leaderLogs.at(-1)?.lastCompactedIndex === log.lastCompactedIndex
    if (supersedesLastVersion) history.leaderLogs.pop()
    history.leaderLogs.push(log)
    const { oldLog, unchangedLength } = transition
    const deletesEntries = unchangedLength < (oldLog?.length ?? 0)
    if (transition.oldRole === 'leader' && deletesEntries) history.hasRewrittenLog = true
  }

  /**
   * Records that the server's whole log matches the log of the leader that created its last entry. By Log Matching, a
   * log that ends with an entry of some term is a prefix of the log of that term's leader.
   */
  private recordMatchShownByLog(transition: TraceTransition): void {
    const { log } = transition
    // A line that changes nothing keeps the same state object.
    const changesState = transition.before !== transition.after
    if (log !== null && changesState) this.recordMatch(transition, lastEntryOf(log).term, log.length)
  }

  private recordReceived(transition: TraceTransition, message: TraceMessage): void {
    const { peer } = transition
    const term = this.termOfReceived(transition, message)
    const { grants, replies } = this.getOrCreate(transition, term)
    if (message.kind === 'RequestVote' && mayGrantVote(transition)) this.recordVote(transition, term, peer)
    // Accepting a leader's request makes the logs match up to `lastAcknowledged`, which is 0 if the server refuses.
    if (isLeaderRequest(message)) this.recordMatch(transition, term, transition.lastAcknowledged)
    if (mayBeGrant(message) && !grants.has(peer)) grants.set(peer, transition)
    if (isFollowerReply(message)) {
      const fromPeer = replies.get(peer) ?? []
      fromPeer.push(transition)
      replies.set(peer, fromPeer)
    }
  }

  /**
   * Returns the term to file a received message under. That is the message's own, except for a reply in a program whose
   * replies can carry an outdated term. Such a reply is filed under the receiver's term.
   */
  private termOfReceived(transition: TraceTransition, message: TraceMessage): number {
    const hasExactTerm = this.hasExactReplyTerms || !isReplyMessage(message)
    const messageTerm = hasExactTerm ? message.term : null
    return messageTerm ?? transition.term ?? UNKNOWN_TERM
  }

  /** Records a vote or a follower's reply that the server sends, under the term of the request that it answers. */
  private recordSent(transition: TraceTransition, message: TraceMessage): void {
    const term = termOfSent(transition)
    const { matchIncreases, matchAtReplies } = this.getOrCreate(transition, term)
    if (mayBeGrant(message)) this.recordVote(transition, term, transition.peer)
    if (isFollowerReply(message)) matchAtReplies.push(matchIncreases.at(-1)?.index ?? 0)
  }

  private recordVote(transition: TraceTransition, term: number, candidate: number | null): void {
    const { votes } = this.getOrCreate(transition, term)
    if (candidate !== null && !votes.has(candidate)) votes.set(candidate, transition)
  }

  private recordMatch(transition: TraceTransition, term: number, index: number): void {
    const { matchIncreases } = this.getOrCreate(transition, term)
    if (index > (matchIncreases.at(-1)?.index ?? 0)) matchIncreases.push({ transition, index })
  }
}

/** Returns the term to file a sent message under: that of the request it answers, or else its own, or the sender's. */
function termOfSent(transition: TraceTransition): number {
  const { messageTerm } = transition.requestTransition ?? transition
  if (messageTerm !== null) return messageTerm
  return transition.term ?? UNKNOWN_TERM
}

/** Whether the server granted a RequestVote, or may have because the trace shows neither the outcome nor votedFor. */
const mayGrantVote = ({ accepted, vote }: TraceTransition): boolean =>
  accepted === true || (accepted === null && vote === null)

const mayBeGrant = (message: TraceMessage): boolean =>
  message.kind === 'RequestVoteReply' && message.granted !== false

const isFollowerReply = ({ kind }: TraceMessage): boolean =>
  kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply'
