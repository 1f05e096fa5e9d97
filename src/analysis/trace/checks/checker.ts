import type { SafetyPropertyId } from '../../../core/check/properties.ts'
import { SafetyChecker } from '../../../core/check/safety-checker.ts'
import type { TraceEvent } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import { AppliedEntryChecker } from './applied.ts'
import { computeCausalOrder } from './causal-order.ts'
import { checkLeaderCommit } from './commits.ts'
import { checkCommittedEntriesRetained } from './committed-entries.ts'
import type { TraceCheckContext } from './context.ts'
import { createInconclusivePredicate } from './inconclusive.ts'
import { MajorityChecker } from './majorities.ts'
import { pairSendsWithReceives, type SendReceivePairing } from './message-pairing.ts'
import { countMissingTraceLines } from './missing-lines.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId, RecordedCluster } from './recorded-cluster.ts'
import { RpcReplyChecker } from './replies.ts'
import { RoleTransitionChecker } from './role-transitions.ts'
import { RpcArgumentChecker } from './rpc-arguments.ts'
import { splitTraceIntoRuns } from './runs.ts'
import { checkLogCompaction } from './snapshots.ts'
import { TermAdoptionChecker } from './terms.ts'

/** Checks a trace against Raft's rules and safety properties. Returns all problems in chronological order. */
export function findTraceProblems(recording: ParsedTrace): TraceProblem[] {
  const judging = findTraceProblemsIncrementally(recording)
  for (;;) {
    const { done, value } = judging.next()
    if (done) return value
  }
}

/** Like `findTraceProblems`, but yields every 1,000 events so that the caller can stay responsive. */
export function* findTraceProblemsIncrementally(recording: ParsedTrace): Generator<void, TraceProblem[]> {
  const problems: TraceProblem[] = []
  for (const events of splitTraceIntoRuns(recording.events))
    problems.push(...(yield* new TraceChecker({ ...recording, events }).run()))
  return problems
}

const PART = 1000

class TraceChecker {
  private readonly recording: ParsedTrace
  private readonly cluster: RecordedCluster
  private readonly pairs: SendReceivePairing
  private readonly answers: RpcReplyChecker
  /** For each event, the index of the same server's next event, or -1. */
  private readonly following: Int32Array
  private readonly terms = new TermAdoptionChecker()
  private readonly offices: RoleTransitionChecker
  private readonly claims = new RpcArgumentChecker()
  private readonly applied: AppliedEntryChecker
  /** `null` if the trace may omit votes or entries. */
  private readonly majorities: MajorityChecker | null
  private readonly problems: TraceProblem[] = []
  /** `null` after the first safety violation, since later ones would be meaningless. */
  private watch: SafetyChecker | null

  constructor(read: ParsedTrace) {
    const pairs = pairsIn(read.events)
    // A single unmatched message may be a logged but incorrect line rather than a gap.
    const recording = { ...read, hasGaps: read.hasGaps || pairs.lostLines > 1 }
    this.recording = recording
    this.cluster = new RecordedCluster(recording)
    this.pairs = pairs
    this.following = followingIn(recording.events)
    this.offices = new RoleTransitionChecker(this.pairs)
    this.answers = new RpcReplyChecker(recording)
    this.applied = new AppliedEntryChecker(recording, pairs)
    this.majorities = isWhole(recording) ? new MajorityChecker(recording, this.pairs) : null
    this.watch = new SafetyChecker(this.cluster)
  }

  *run(): Generator<void, TraceProblem[]> {
    const { events } = this.recording
    const order = computeCausalOrder(events, this.pairs)
    for (const [i, place] of order.entries()) {
      this.see(events[place] as TraceEvent, place)
      if (i % PART === PART - 1) yield
    }
    this.problems.push(...this.answers.end())
    // Some problems are detected after the fact, so sort them into causal order.
    const when = new Map(this.problems.map(({ line }) => [line, 0]))
    order.forEach((place, i) => {
      const { line } = events[place] as TraceEvent
      if (when.has(line)) when.set(line, i)
    })
    const isInconclusive = createInconclusivePredicate(this.recording, this.pairs)
    return this.problems
      .map((problem) => (isInconclusive(problem) ? { ...problem, isInconclusive: true } : problem))
      .sort((a, b) => (when.get(a.line) ?? 0) - (when.get(b.line) ?? 0))
  }

  private see(recorded: TraceEvent, place: number): void {
    const { cluster } = this
    cluster.events++
    const restarts = this.isRestart(recorded, this.following[place])
    // After an unlogged restart, the server's previous state is unknown.
    const isUnseen = restarts && !recorded.starts
    const event = isUnseen ? { ...recorded, before: recorded.after, starts: true } : recorded
    const moment: TraceCheckContext = { cluster, event, logs: this.recording.logs }
    const ignored = this.terms.judge(moment, () => this.requestOf(place))
    const claim = this.claims.judge(event)
    for (const found of [ignored, claim]) if (found !== null) this.problems.push(found)
    this.problems.push(...this.offices.judge(moment))
    this.problems.push(...this.applied.judge(event, restarts))
    this.problems.push(...this.answers.judge(moment, this.pairs.senders[place] === -1))
    this.report(event, this.majorities?.judge(moment) ?? null)
    if (event.kind === 'crash') return
    if (restarts) this.restart(event)
    else if (event.before !== event.after) {
      this.report(event, checkLeaderCommit(moment))
      this.report(event, checkCommittedEntriesRetained(event))
      if (this.recording.knowsCommit) this.report(event, checkLogCompaction(event))
    }
    cluster.show(event)
    this.notePromises(event, this.pairs.senders[place] === -1)
    this.watchFor(event)
  }

  /** Returns the request that a received reply belongs to, if the sender logged both on one line. */
  private requestOf(place: number): TraceMessage | null {
    const sender = this.recording.events[this.pairs.senders[place] ?? -1]
    return sender?.kind === 'recv' ? sender.message : null
  }

  /** Whether the event follows a restart. Unlogged restarts are inferred from state that has regressed. */
  private isRestart(event: TraceEvent, next: number | undefined): boolean {
    const { node, starts, before, after, message } = event
    if (starts || after.term < before.term || after.log.base < before.log.base) return true
    const { events, hasGaps } = this.recording
    if (after.role === 'leader' && after.term === before.term && !hasGaps) return false
    const isByLeader = message?.kind === 'AppendEntries' || message?.kind === 'InstallSnapshot'
    if (!isByLeader && after.log.length < before.log.length) return true
    const installs = message?.kind === 'InstallSnapshot' && message.last?.index === after.log.base
    if (after.commit < before.commit) {
      // A restarted server reapplies its log, and may have lost a snapshot that was not yet durable.
      const isAnew =
        after.commit === 0 || after.commit === after.log.base || this.applied.isAgain(events[next ?? -1])
      if (hasGaps || (isAnew && !installs)) return true
    }
    const isOtherVote = before.vote.to !== null && after.vote.to !== before.vote.to
    return after.term === before.term && isOtherVote && this.cluster.mayForgetVote(node, before)
  }

  /** Shows the safety checker a crash, so that it permits the loss of state that was never sent to a peer. */
  private restart(event: TraceEvent): void {
    const host = this.cluster.hostOf(event.node)
    host.up = false
    this.cluster.show(event)
    this.watchFor(event)
    host.up = true
  }

  private watchFor(event: TraceEvent): void {
    const { watch, cluster } = this
    if (watch === null) return
    const violation = watch.afterEvent(cluster)
    for (const noted of watch.notes)
      if (SEEN_IN_TRACES.has(noted.kind)) this.report(event, { kind: 'PromiseBroken', violation: noted })
    if (violation === null) return
    this.report(event, { kind: 'PromiseBroken', violation })
    this.watch = null
  }

  /** Marks terms and votes as durable once they appear in a message (Raft Figure 2, "Persistent state"). */
  private notePromises({ kind, node, peer, message, reply, after }: TraceEvent, isUnsent: boolean): void {
    const { cluster, pairs } = this
    // The startup state comes from disk.
    if (kind === 'start') cluster.promise(node, after.term, cluster.voteOf(node, after))
    if (message === null || peer < 0) return
    if (kind === 'send') promise(cluster, node, peer, message)
    // Without a send line, only the file order shows when the message was sent.
    if (kind === 'recv' && isUnsent && pairs.isOrderSure) promise(cluster, peer, node, message)
    if (reply !== null) promise(cluster, node, peer, reply)
  }

  private report({ line, node }: TraceEvent, what: TraceRuleViolation | null): void {
    if (what !== null) this.problems.push({ line, server: nodeIndexToServerId(node), what })
  }
}

/** Pairs sends with receives, and adds other evidence of missing lines to the result. */
function pairsIn(events: readonly TraceEvent[]): SendReceivePairing {
  const pairs = pairSendsWithReceives(events)
  const lost = countMissingTraceLines(events)
  return { ...pairs, lostLines: pairs.lostLines + lost, isComplete: pairs.isComplete && lost === 0 }
}

function followingIn(events: readonly TraceEvent[]): Int32Array {
  const following = new Int32Array(events.length).fill(-1)
  const last: number[] = []
  events.forEach(({ node }, place) => {
    following[last[node] ?? -1] = place
    last[node] = place
  })
  return following
}

const isWhole = ({ hasGaps, events }: ParsedTrace): boolean => !hasGaps && !events.some(({ early }) => early)

function promise(cluster: RecordedCluster, from: number, to: number, said: TraceMessage): void {
  const { kind, term } = said
  if (kind === 'RequestVote') cluster.promise(from, term, nodeIndexToServerId(from))
  else if (kind === 'RequestVoteReply')
    cluster.promise(from, term, said.granted ? nodeIndexToServerId(to) : null)
  else if (kind === 'AppendEntriesReply') cluster.promise(from, term, null)
}

/** The additional invariants that a trace can verify. Traces omit disk state and most client activity. */
const SEEN_IN_TRACES: ReadonlySet<SafetyPropertyId> = new Set(['TermsRise', 'OneVote', 'IndexOrder'])
