// Indexes a run by server and term: who voted for whom, what each leader's log was, and how far the followers
// had matched it. Rules that compare servers look their evidence up here.

import type { Log } from '#core/raft/model/log.ts'
import { isLeaderRequest, isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { ProgramHabits } from './habits.ts'
import { lastEntryOf } from './logs.ts'
import type { TraceStep } from './step.ts'

/** What one server did in one term. */
export class TermHistory {
  /** Its steps in this term, as far as they show the term. */
  readonly steps: TraceStep[] = []
  /** Whether some of its lines from this term may be missing. */
  hasGap = false
  hasLed = false
  /** Its log as leader: the last version before each compaction. */
  readonly leaderLogs: Log[] = []
  highestCommit = 0
  /** Whether it deleted entries while it led, so that `leaderLogs` may not be what it had earlier. */
  hasRewrittenLog = false
  /** The first step that shows its vote for each candidate. */
  readonly votes = new Map<number, TraceStep>()
  /** The first step at which it received each server's vote. */
  readonly grants = new Map<number | null, TraceStep>()
  /** The steps at which it received each follower's replies. */
  readonly replies = new Map<number | null, TraceStep[]>()
  /** For each follower, how far the replies up to each of those steps can have acknowledged the log. */
  readonly heardMatches = new Map<number | null, number[]>()
  /** How far its log may have matched the leader's, after each step that can have extended the match. */
  readonly matches: { readonly step: TraceStep; readonly index: number }[] = []
  /** The same index at each of its replies to the leader. */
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

  private open({ node }: TraceStep, term: number): TermHistory {
    this.byServer[node] ??= new Map()
    const history = this.byServer[node].get(term) ?? new TermHistory()
    this.byServer[node].set(term, history)
    return history
  }

  /** The missing lines can be from any term between those of the lines around the gap. */
  private recordGap(step: TraceStep): void {
    const termBefore = step.previous?.event.after.term ?? 0
    const termAfter = step.event.after.term ?? step.messageTerm ?? termBefore
    const first = Math.max(Math.min(termBefore, termAfter), termAfter - MAX_TERMS_IN_GAP)
    for (let term = first; term <= termAfter; term++) this.open(step, term).hasGap = true
  }

  private recordState(step: TraceStep): void {
    const { term, vote, role, log, commit } = step
    if (term === null) return
    const history = this.open(step, term)
    history.steps.push(step)
    history.highestCommit = Math.max(history.highestCommit, commit ?? Number.POSITIVE_INFINITY)
    if (vote !== null) this.recordVote(step, term, vote)
    if (role !== 'leader') return

    history.hasLed = true
    if (log === null) return
    if (history.leaderLogs.at(-1)?.base === log.base) history.leaderLogs.pop()
    history.leaderLogs.push(log)
    const deletesEntries = step.unchangedLength < (step.oldLog?.length ?? 0)
    if (step.oldRole === 'leader' && deletesEntries) history.hasRewrittenLog = true
  }

  /** A log that ends with an entry of some term is a prefix of the log of that term's leader. */
  private recordMatchShownByLog(step: TraceStep): void {
    const { log, before, after } = step
    if (log !== null && before !== after) this.recordMatch(step, lastEntryOf(log).term, log.length)
  }

  private recordReceived(step: TraceStep, message: TraceMessage): void {
    const { peer } = step
    const term = this.termOfReceived(step, message)
    const { grants, replies } = this.open(step, term)
    if (message.kind === 'RequestVote' && mayGrantVote(step)) this.recordVote(step, term, peer)
    if (isLeaderRequest(message)) this.recordMatch(step, term, step.coveredIndex)
    if (mayBeGrant(message) && !grants.has(peer)) grants.set(peer, step)
    if (isFollowerReply(message)) {
      const fromPeer = replies.get(peer) ?? []
      fromPeer.push(step)
      replies.set(peer, fromPeer)
    }
  }

  /** A reply counts for the receiver's term if the program's replies may carry an outdated one. */
  private termOfReceived(step: TraceStep, message: TraceMessage): number {
    const hasExactTerm = this.habits.hasExactReplyTerms || !isReplyMessage(message)
    const messageTerm = hasExactTerm ? message.term : null
    return messageTerm ?? step.term ?? UNKNOWN_TERM
  }

  /** A reply counts for the term of its request. */
  private recordSent(step: TraceStep, message: TraceMessage): void {
    const term = (step.requestStep ?? step).messageTerm ?? step.term ?? UNKNOWN_TERM
    const { matches, matchAtReplies } = this.open(step, term)
    if (mayBeGrant(message)) this.recordVote(step, term, step.peer)
    if (isFollowerReply(message)) matchAtReplies.push(matches.at(-1)?.index ?? 0)
  }

  private recordVote(step: TraceStep, term: number, candidate: number | null): void {
    const { votes } = this.open(step, term)
    if (candidate !== null && !votes.has(candidate)) votes.set(candidate, step)
  }

  private recordMatch(step: TraceStep, term: number, index: number): void {
    const { matches } = this.open(step, term)
    if (index > (matches.at(-1)?.index ?? 0)) matches.push({ step, index })
  }
}

/** A RequestVote with no visible outcome may have been granted, if the trace does not show votedFor either. */
const mayGrantVote = ({ accepted, vote }: TraceStep): boolean => accepted ?? vote === null

const mayBeGrant = (message: TraceMessage): boolean =>
  message.kind === 'RequestVoteReply' && message.granted !== false

const isFollowerReply = ({ kind }: TraceMessage): boolean =>
  kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply'
