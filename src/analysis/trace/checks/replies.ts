import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import { AcknowledgedEntryTracker } from './acknowledged.ts'
import { checkAcceptedAppend, checkLogTruncation } from './appends.ts'
import { checkFollowerCommit } from './commits.ts'
import type { TraceCheckContext } from './context.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId } from './recorded-cluster.ts'
import { lastAppendedIndex, PendingRequestTracker, type RpcReplyCheck } from './requests.ts'
import { checkInstallSnapshot } from './snapshots.ts'
import { UnloggedVoteChecker } from './unlogged-votes.ts'
import { checkGrantedVote, checkVoteRecorded } from './votes.ts'

/** Checks how servers handle RPC requests: both their replies and the resulting state changes. */
export class RpcReplyChecker {
  private readonly names: readonly string[]
  private readonly hasGaps: boolean
  private readonly requests = new PendingRequestTracker()
  private readonly acknowledged = new AcknowledgedEntryTracker()
  private readonly unseenVotes = new UnloggedVoteChecker()
  /** The request that the last separately logged reply appears to accept, keyed by follower and leader. */
  private readonly accepted = new Map<string, TraceMessage>()

  constructor({ names, hasGaps }: ParsedTrace) {
    this.names = names
    this.hasGaps = hasGaps
  }

  /** Checks one event. The flag is true if no line records the sending of its message. */
  judge(moment: TraceCheckContext, isUnsent: boolean): TraceProblem[] {
    const { kind, peer, message, line, node, starts, before, after } = moment.event
    const forgotten = starts ? this.acknowledged.start(moment.event) : null
    if (forgotten !== null) return [{ line, server: nodeIndexToServerId(node), what: forgotten }]
    // A term decreases only after a restart, which leaves the state in which the server replied unknown.
    if (message === null || peer < 0 || after.term < before.term) return []
    if (isUnsent && kind === 'recv' && !this.hasGaps) this.unseenVotes.arrive(moment.event, message)
    // If lines are missing, a separately logged reply cannot be matched to its request.
    const isJudged = kind === 'send' && !this.hasGaps
    const findings = isJudged ? [this.judgeSent(moment, message), checkVoteRecorded(moment, message)] : []
    if (kind === 'recv') findings.push(...this.judgeReceived(moment, message))
    return findings.flatMap((what) =>
      what === null ? [] : [{ line, server: nodeIndexToServerId(node), what }],
    )
  }

  /** Returns the problems that can be determined only at the end of the trace. */
  end(): TraceProblem[] {
    return this.unseenVotes.judge()
  }

  private judgeSent(moment: TraceCheckContext, answer: TraceMessage): TraceRuleViolation | null {
    if (answer.kind !== 'AppendEntriesReply' || answer.success)
      return this.requests.judgeAnswer(moment, answer, this.judgeAnswer)
    this.requests.refuse(moment, answer, judgeAnswer)
    this.accepted.delete(`${moment.event.node} ${moment.event.peer}`)
    return null
  }

  private judgeReceived(moment: TraceCheckContext, message: TraceMessage): (TraceRuleViolation | null)[] {
    const { event } = moment
    const { reply, before, after, early } = event
    const answer = reply ?? (early ? null : this.answerIn(event, message))
    // The previous line may be missing, so also try the log from after this event.
    const states = after.log === before.log ? [before] : [before, { ...before, log: after.log }]
    if (moment.cluster.mayForgetVote(event.node, before))
      states.push({ ...before, vote: { to: null, isSure: true } })
    const erasing =
      message.kind === 'AppendEntries' && !early
        ? checkLogTruncation(moment, message, this.acknowledged, this.hasGaps)
        : null
    const finding = answer === null ? null : judgeAnswer(moment, message, answer, states)
    if (reply === null && finding === null) this.requests.add(event, message)
    if (reply === null) this.unseenVotes.ask(moment, message)
    if (reply !== null && finding === null) this.noteAccepted(moment, message, reply)
    if (message.kind === 'InstallSnapshot')
      return [finding, checkInstallSnapshot(moment, message, this.acknowledged)]
    if (message.kind !== 'AppendEntries') return [finding, checkVoteRecorded(moment, reply)]
    const allowed = this.requests.allowedCommit(event, message)
    if (early) return [finding]
    // Missing lines may have carried a higher leaderCommit.
    return this.hasGaps
      ? [finding, erasing]
      : [finding, erasing, checkFollowerCommit(moment, message, allowed)]
  }

  private readonly judgeAnswer: RpcReplyCheck = (moment, request, answer, states) => {
    const finding = judgeAnswer(moment, request, answer, states)
    if (finding !== null) return finding
    // A missing request line can cause a mismatch, so record an acknowledgment only after the next reply.
    if (request.kind !== 'AppendEntries') return null
    const { node, peer, after } = moment.event
    const before = this.accepted.get(`${node} ${peer}`)
    if (before !== undefined && before.term === request.term) this.noteAccepted(moment, before, answer)
    const least = this.requests.least(moment.event, request)
    if (lastAppendedIndex(least) <= after.log.length) this.accepted.set(`${node} ${peer}`, least)
    else this.accepted.delete(`${node} ${peer}`)
    return null
  }

  private noteAccepted({ event }: TraceCheckContext, request: TraceMessage, answer: TraceMessage): void {
    if (request.kind === 'AppendEntries' && answer.kind === 'AppendEntriesReply' && answer.success)
      this.acknowledged.add(event, request)
  }

  /** Infers a granted vote or an accepted append from the state change, when the line has no reply. */
  private answerIn({ before, after, peer }: TraceEvent, request: TraceMessage): TraceMessage | null {
    const { term } = after
    if (request.term !== term || before === after) return null
    const { to, isSure } = after.vote
    const isNew = before.term < term || before.vote.to !== to
    if (request.kind === 'RequestVote' && isSure && isNew && to === this.names[peer])
      return { kind: 'RequestVoteReply', term, granted: true }
    if (request.kind === 'AppendEntries' && hasNewEntries(request, before, after))
      return { kind: 'AppendEntriesReply', term, success: true }
    return null
  }
}

/** Checks granted votes and accepted appends. Rejecting a request is always safe. */
function judgeAnswer(
  moment: TraceCheckContext,
  request: TraceMessage,
  answer: TraceMessage,
  states: readonly TraceServerState[],
): TraceRuleViolation | null {
  if (request.kind === 'RequestVote' && answer.kind === 'RequestVoteReply' && answer.granted)
    return checkGrantedVote(moment, request, states)
  if (request.kind === 'AppendEntries' && answer.kind === 'AppendEntriesReply' && answer.success)
    return checkAcceptedAppend(moment, request, states)
  return null
}

function hasNewEntries(
  { prev, entries }: TraceMessage & { kind: 'AppendEntries' },
  before: TraceServerState,
  after: TraceServerState,
): boolean {
  const last = entries.at(-1)
  const index = (prev?.index ?? 0) + entries.length
  if (last === undefined || before.log === after.log) return false
  return logMatchesAt(after.log, index, last.term) && !logMatchesAt(before.log, index, last.term)
}
