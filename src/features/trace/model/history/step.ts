import { type TraceEvent, type TraceServerState, UNKNOWN_SERVER_STATE } from '../events/event.ts'
import { isLeaderRequest, type RecordedEntryId, type TraceMessage } from '../events/parsed-line.ts'
import { countCommonEntries, lastCoveredIndex, outcomeOf } from './logs.ts'

/** How many earlier requests can explain a change in a format that logs state only after a batch of messages. */
const MAX_BATCH_SIZE = 32
/** How far to search for the lines that belong to one handler. This keeps checking linear. */
const MAX_HANDLER_LINES = 500

type StateField = keyof TraceServerState
const ALL_FIELDS = Object.keys(UNKNOWN_SERVER_STATE) as readonly StateField[]
const NO_FIELDS: readonly StateField[] = []

/**
 * One event as the rules see it. Unlike the event's own states, `before` and `after` hold only what is certain
 * despite missing lines. The getters are the evidence that a rule can ask for, with `null` for unknown.
 */
export class TraceStep {
  readonly event: TraceEvent
  /** The position in the run's causal order. */
  readonly place: number
  /** The same server's neighboring steps. */
  readonly previous: TraceStep | null
  next: TraceStep | null = null
  readonly followsGap: boolean
  readonly before: TraceServerState
  readonly after: TraceServerState
  /** The number of leading entries that the line leaves alone, or `Infinity` if either log is unknown. */
  readonly unchangedLength: number
  /** For a received request, the step that carries its reply, which can be this one. */
  replyStep: TraceStep | null = null
  /** For a line that carries a reply, the step that received the request, which can be this one. */
  requestStep: TraceStep | null = null
  /** Before this line: the highest term that the server has revealed in a message. */
  announcedTerm = 0
  /** Before this line: the last entry of its log that the server has acknowledged, and in which term. */
  acknowledged: { readonly index: number; readonly term: number | null } | null = null
  /** Before this line: the last entry of the latest request that it accepted. Its log is at least that recent. */
  acceptedEntry: RecordedEntryId | null = null
  /** Before this line: the last step at which the server started or heard from a current leader. */
  lastLeaderContact: TraceStep | null = null
  /** The fields that a missing line may have changed and that no line has stated since. */
  private readonly staleFields: readonly StateField[]

  constructor(event: TraceEvent, place: number, previous: TraceStep | null, followsGap: boolean) {
    this.event = event
    this.place = place
    this.previous = previous
    this.followsGap = followsGap
    const staleBefore = followsGap ? ALL_FIELDS : (previous?.staleFields ?? NO_FIELDS)
    this.staleFields =
      staleBefore.length === 0 ? NO_FIELDS : staleBefore.filter((field) => !event.stated.includes(field))
    this.after = forgetFields(event.after, this.staleFields)
    this.before = followsGap || previous === null ? UNKNOWN_SERVER_STATE : previous.after
    const [old, now] = [this.before.log, this.after.log]
    this.unchangedLength = old && now ? countCommonEntries(old, now) : Number.POSITIVE_INFINITY
    if (previous !== null) previous.next = this
  }

  get node() {
    return this.event.node
  }
  get peer() {
    return this.event.peer < 0 ? null : this.event.peer
  }
  get term(): number | null {
    return this.after.term
  }
  get vote() {
    return this.after.vote
  }
  get role() {
    return this.after.role
  }
  get commit(): number | null {
    return this.after.commit
  }
  get log() {
    return this.after.log
  }
  get oldTerm(): number | null {
    return this.before.term
  }
  get oldRole() {
    return this.before.role
  }
  get oldCommit(): number | null {
    return this.before.commit
  }
  get oldLog() {
    return this.before.log
  }
  get messageTerm() {
    return this.event.message?.term ?? null
  }

  /** The entry that a request refers to: the candidate's last, the snapshot's last, or the one at prevLogIndex. */
  get entryId() {
    const { message } = this.event
    if (message === null) return null
    if ('last' in message) return message.last
    return 'prev' in message ? message.prev : null
  }

  get entries() {
    return this.event.message?.kind === 'AppendEntries' ? this.event.message.entries : null
  }

  get leaderCommit() {
    return this.event.message?.kind === 'AppendEntries' ? this.event.message.leaderCommit : null
  }

  /** The message that this line receives, if any. */
  get received(): TraceMessage | null {
    return this.event.kind === 'recv' ? this.event.message : null
  }

  /** The message that this line sends, which may be the reply to the one it receives. */
  get sent(): TraceMessage | null {
    return this.event.kind === 'send' ? this.event.message : this.event.reply
  }

  /** The server that sent this line's message. */
  get sender(): number | null {
    return this.event.kind === 'recv' ? this.peer : this.node
  }

  /** The candidate for which this line's message votes, which is the server itself in a RequestVote. */
  get sentVote(): number | null {
    const { sent } = this
    if (sent?.kind === 'RequestVote') return this.node
    return sent?.kind === 'RequestVoteReply' && sent.granted ? this.peer : null
  }

  /** The index of the entry that this line applies, or 0. */
  get appliedIndex(): number {
    return this.event.kind === 'apply' ? Math.max(0, this.event.index ?? 0) : 0
  }

  /** `true` if lines show the state after their event. etcd and CCF log a message before they handle it. */
  get isAfterHandling(): true | null {
    return this.event.isLoggedBeforeHandling ? null : true
  }

  /** Whether the message is from the server's current term, or may be. */
  get isInOwnTerm(): boolean {
    return this.term === null || this.messageTerm === null || this.messageTerm === this.term
  }

  /** Whether the server stays in its term after receiving a message with a higher one. */
  get ignoresTerm(): boolean {
    const offered = this.received?.term ?? 0
    if (this.term === null || offered <= this.term) return false
    const endsBeforeHandling = this.event.isLoggedBeforeHandling && this.next === null
    if (endsBeforeHandling) return false
    return offered > (this.stateAfterHandler.term ?? offered)
  }

  /** The step that shows how this request was decided. That is its reply's if this one shows no outcome. */
  get decidingStep(): TraceStep {
    const { event, before, after, replyStep } = this
    const changesLater = before === after && replyStep?.after !== after
    const showsNoOutcome = event.isLoggedBeforeHandling || after.term === null || changesLater
    return showsNoOutcome ? (replyStep ?? this) : this
  }

  /** Whether the server granted or accepted the request. Without a reply, a changed state can still show it. */
  get accepted(): boolean | null {
    const outcome = outcomeOf(this.replyStep?.sent ?? null)
    if (outcome !== null || this.event.isLoggedBeforeHandling) return outcome
    return stateShowsAcceptance(this) ? true : null
  }

  /** The index up to which the reply to this request acknowledges entries, or 0. It is `Infinity` if unknown. */
  get coveredIndex(): number {
    const reply = this.replyStep?.sent
    if (!isLeaderRequest(this.received) || this.accepted === false) return 0
    const covered = lastCoveredIndex(this.received)
    const statedMatch = reply?.kind === 'AppendEntriesReply' ? reply.match : null
    return Math.min(covered, statedMatch ?? covered)
  }

  /** The state once this line's handler has finished. Its effects can show on the lines that follow. */
  get stateAfterHandler(): TraceServerState {
    let step: TraceStep = this
    for (let lines = 0; lines < MAX_HANDLER_LINES; lines++) {
      const { next } = step
      if (next === null || next.followsGap || next.event.starts) break
      const { kind, isLoggedBeforeHandling } = next.event
      if (kind === 'recv' && isLoggedBeforeHandling) return next.after
      if (kind !== 'state' && kind !== 'send' && kind !== 'apply') break
      step = next
    }
    return step.after
  }

  /** The steps with an AppendEntries or InstallSnapshot request that could have caused this line's changes. */
  get possibleCauses(): TraceStep[] {
    const { isLoggedBeforeHandling, kind } = this.event
    if (!isLoggedBeforeHandling && kind === 'recv') return isLeaderRequest(this.received) ? [this] : []
    // A `state` line can be written inside a handler, and so before the handler's own line, or after it.
    const neighbors = [
      ...this.findReceipts('previous', isLoggedBeforeHandling ? MAX_BATCH_SIZE : 1),
      ...this.findReceipts('next', isLoggedBeforeHandling ? 0 : 1),
    ]
    return (kind === 'recv' ? [this, ...neighbors] : neighbors).filter(({ received }) =>
      isLeaderRequest(received),
    )
  }

  /** Returns up to `count` of the server's nearest steps that receive a message. */
  findReceipts(direction: 'previous' | 'next', count: number): TraceStep[] {
    const found: TraceStep[] = []
    let step = this[direction]
    for (let lines = 0; lines < MAX_HANDLER_LINES && step !== null && found.length < count; lines++) {
      if (step.received !== null) found.push(step)
      step = step[direction]
    }
    return found
  }
}

/** Returns `state` with the given fields unknown, or `state` itself if there are none. */
function forgetFields(state: TraceServerState, fields: readonly StateField[]): TraceServerState {
  if (fields.length === 0) return state
  return { ...state, ...Object.fromEntries(fields.map((field) => [field, null])) }
}

/** Whether a step changes the server's state in a way that only accepting the received request explains. */
function stateShowsAcceptance({ before, after, received, peer, unchangedLength }: TraceStep): boolean {
  if (received?.kind === 'RequestVote') {
    const changesVote = before.vote !== null && before.vote !== after.vote
    return changesVote && after.vote === peer
  }
  if (received?.kind === 'InstallSnapshot') {
    const changesSnapshot = before.snapshot !== null && before.snapshot !== after.snapshot
    return changesSnapshot && after.snapshot === received.last?.index
  }
  const hasNewEntries = after.log !== null && Math.max(unchangedLength, after.log.base) < after.log.length
  return before.role === 'follower' && hasNewEntries
}
