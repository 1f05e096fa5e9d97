import { type TraceEvent, type TraceServerState, UNKNOWN_SERVER_STATE } from '../event.ts'
import { isLeaderRequest, type RecordedEntryId, type TraceMessage } from '../parsed-line.ts'
import { countCommonEntries, lastCoveredIndex, listNamedEntries, outcomeOf } from './logs.ts'

/** How many earlier requests can explain a change in a format that logs state only after a batch of messages. */
const MAX_BATCH_SIZE = 32
/** How far to search for the lines that belong to one handler. This keeps checking linear. */
const MAX_HANDLER_LINES = 500
const MAX_PENDING_REQUESTS = 250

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
  readonly keptLength: number
  /** For a received request, the step that carries its reply, which can be this one. */
  replyStep: TraceStep | null = null
  /** For a line that carries a reply, the step that received the request, which can be this one. */
  answers: TraceStep | null = null
  /** Before this line: the highest term that the server has revealed in a message. */
  announcedTerm = 0
  /** Before this line: the last entry of its log that the server has acknowledged, and in which term. */
  acknowledged: { readonly index: number; readonly term: number | null } | null = null
  /** Before this line: the last entry of the latest request that it accepted. Its log is at least that recent. */
  acceptedEntry: RecordedEntryId | null = null
  /** Before this line: the last step at which the server started or heard from a current leader. */
  leaderContact: TraceStep | null = null
  /** The fields that a missing line may have changed and that no line has stated since. */
  private readonly staleFields: readonly (keyof TraceServerState)[]

  constructor(event: TraceEvent, place: number, previous: TraceStep | null, followsGap: boolean) {
    this.event = event
    this.place = place
    this.previous = previous
    this.followsGap = followsGap
    const stale = followsGap
      ? (Object.keys(event.after) as (keyof TraceServerState)[])
      : previous?.staleFields
    this.staleFields = stale?.length ? stale.filter((field) => !event.stated.includes(field)) : NO_FIELDS
    const unknown = this.staleFields.map((field) => [field, null])
    this.after = unknown.length === 0 ? event.after : { ...event.after, ...Object.fromEntries(unknown) }
    this.before = followsGap || previous === null ? UNKNOWN_SERVER_STATE : previous.after
    const [old, now] = [this.before.log, this.after.log]
    this.keptLength = old && now ? countCommonEntries(old, now) : Number.POSITIVE_INFINITY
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
    return message === null
      ? null
      : 'last' in message
        ? message.last
        : 'prev' in message
          ? message.prev
          : null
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
    return this.event.early ? null : true
  }

  /** Whether the message is from the server's current term, or may be. */
  get isInOwnTerm(): boolean {
    return this.term === null || this.messageTerm === null || this.messageTerm === this.term
  }

  /** Whether the server stays in its term after receiving a message with a higher one. */
  get ignoresTerm(): boolean {
    const offered = this.received?.term ?? 0
    if (this.term === null || offered <= this.term || (this.event.early && this.next === null)) return false
    return offered > (this.settled.term ?? offered)
  }

  /** The step that shows how this request was decided. That is its reply's if this one shows no outcome. */
  get decision(): TraceStep {
    const { event, before, after, replyStep } = this
    const changesLater = before === after && replyStep?.after !== after
    return event.early || after.term === null || changesLater ? (replyStep ?? this) : this
  }

  /** Whether the server granted or accepted the request. Without a reply, a changed state can still show it. */
  get accepted(): boolean | null {
    const outcome = outcomeOf(this.replyStep?.sent ?? null)
    if (outcome !== null || this.event.early) return outcome
    const { before, after, received } = this
    if (received?.kind === 'RequestVote')
      return (after.vote === this.peer && before.vote !== null && before.vote !== after.vote) || null
    if (received?.kind === 'InstallSnapshot')
      return (
        (after.snapshot === received.last?.index && (before.snapshot ?? after.snapshot) !== after.snapshot) ||
        null
      )
    const hasNewEntries = after.log !== null && Math.max(this.keptLength, after.log.base) < after.log.length
    return (before.role === 'follower' && hasNewEntries) || null
  }

  /** The index up to which the reply to this request acknowledges entries, or 0. It is `Infinity` if unknown. */
  get coveredIndex(): number {
    const reply = this.replyStep?.sent
    if (!isLeaderRequest(this.received) || this.accepted === false) return 0
    const covered = lastCoveredIndex(this.received)
    return Math.min(covered, (reply?.kind === 'AppendEntriesReply' ? reply.match : null) ?? covered)
  }

  /** The state once this line's handler has finished. Its effects can show on the lines that follow. */
  get settled(): TraceServerState {
    let step: TraceStep = this
    for (
      let i = 0;
      i < MAX_HANDLER_LINES && step.next && !step.next.followsGap && !step.next.event.starts;
      i++
    ) {
      const { kind, early } = step.next.event
      if (kind === 'recv' && early) return step.next.after
      if (kind !== 'state' && kind !== 'send' && kind !== 'apply') break
      step = step.next
    }
    return step.after
  }

  /** The steps with an AppendEntries or InstallSnapshot request that could have caused this line's changes. */
  get causes(): TraceStep[] {
    const { early, kind } = this.event
    if (!early && kind === 'recv') return isLeaderRequest(this.received) ? [this] : []
    // A `state` line can be written inside a handler, and so before the handler's own line, or after it.
    const neighbors = [
      ...this.findReceipts('previous', early ? MAX_BATCH_SIZE : 1),
      ...this.findReceipts('next', early ? 0 : 1),
    ]
    return (kind === 'recv' ? [this, ...neighbors] : neighbors).filter(({ received }) =>
      isLeaderRequest(received),
    )
  }

  /** Returns up to `count` of the server's nearest steps that receive a message. */
  findReceipts(direction: 'previous' | 'next', count: number): TraceStep[] {
    const found: TraceStep[] = []
    let step = this[direction]
    for (
      let i = 0;
      step !== null && found.length < count && i < MAX_HANDLER_LINES;
      i++, step = step[direction]
    )
      if (step.received !== null) found.push(step)
    return found
  }
}

const NO_FIELDS: readonly never[] = []

/** Links requests with the replies on later `send` lines, where that is unambiguous. */
export function pairRequestsWithReplies(steps: readonly TraceStep[]): void {
  const isReplyLine = ({ event, sent }: TraceStep) =>
    event.kind === 'send' && sent?.kind.endsWith('Reply') === true
  const latest: (TraceStep | undefined)[] = []
  // If every reply directly follows a matching request, an unanswered request does not cause confusion.
  const repliesAtOnce = steps.every((step) => {
    const request = latest[step.node]
    if (step.received !== null || isReplyLine(step)) latest[step.node] = step
    if (step.event.reply !== null) return false
    return (
      !isReplyLine(step) ||
      (request?.peer === step.peer &&
        `${request?.received?.kind}Reply` === step.sent?.kind &&
        !predates(step, request))
    )
  })
  const pending: Map<string, { requests: TraceStep[]; isAmbiguous: boolean }>[] = []
  for (const step of steps) {
    const { node, peer, received, sent, event } = step
    if (event.starts || step.followsGap) pending[node]?.clear()
    if (event.reply !== null) step.answers = step.replyStep = step
    const isRequest = received !== null && !received.kind.endsWith('Reply') && event.reply === null
    if (!isRequest && !isReplyLine(step)) continue
    pending[node] ??= new Map()
    const key = `${peer} ${isRequest ? `${received.kind}Reply` : sent?.kind}`
    const queue = pending[node].get(key) ?? { requests: [], isAmbiguous: false }
    pending[node].set(key, queue)
    const { requests } = queue
    if (isRequest) {
      queue.isAmbiguous = requests.length > 0
      if (requests.push(step) > MAX_PENDING_REQUESTS) requests.shift()
      continue
    }
    const match = sent?.kind === 'AppendEntriesReply' ? sent.match : null
    let request = repliesAtOnce || !queue.isAmbiguous ? requests.at(-1) : undefined
    if (sent?.rpc !== undefined) request = requests.findLast((other) => other.received?.rpc === sent.rpc)
    else if (match !== null && !repliesAtOnce)
      request = requests.findLast((other) => other.coveredIndex === match && other.messageTerm === sent?.term)
    requests.splice(Math.max(0, requests.indexOf(request as TraceStep)), 1)
    if (request === undefined) continue
    request.replyStep = step
    step.answers = request
  }
}

/**
 * Whether a reply was built before a request arrived. A handler's reply has the server's old term or the
 * request's, or 0 if the program leaves it unset.
 */
function predates({ messageTerm: replyTerm }: TraceStep, { oldTerm, messageTerm }: TraceStep): boolean {
  return replyTerm !== null && replyTerm > 0 && replyTerm < Math.min(oldTerm ?? 0, messageTerm ?? 0)
}

/** Fills in what each server had revealed, acknowledged and heard before each of its steps. */
export function recordCommitments(steps: readonly TraceStep[]): void {
  for (const step of steps) {
    const { next, sent, received, messageTerm, event, log } = step
    if (next === null) continue
    const revealsTerm = sent !== null && !sent.kind.startsWith('PreVote') && sent.kind !== 'Other'
    // After a term has gone back, counting starts again, so that one loss is reported once.
    const known = Math.min(step.announcedTerm, step.term ?? step.announcedTerm)
    next.announcedTerm = Math.max(known, (revealsTerm && sent.term) || 0)
    const isFromLeader = isLeaderRequest(received) && (messageTerm ?? 0) >= (step.term ?? 0)
    next.leaderContact = isFromLeader || event.starts ? step : step.leaderContact
    const request = step.answers ?? step
    const isCurrent = outcomeOf(sent) === true && request.messageTerm === (step.term ?? request.messageTerm)
    const index = isCurrent && Number.isFinite(request.coveredIndex) ? request.coveredIndex : 0
    const isAccepted = isCurrent && isLeaderRequest(request.received)
    const entry =
      isAccepted && log === null
        ? listNamedEntries(request.received).find((named) => named.index === index)
        : undefined
    if (!next.followsGap) next.acceptedEntry = isAccepted ? (entry ?? null) : step.acceptedEntry
    const old = step.followsGap ? null : step.acknowledged
    const kept = old && old.index > step.keptLength ? { ...old, index: step.keptLength } : old
    next.acknowledged =
      index > (kept?.index ?? 0)
        ? { index: Math.min(index, log?.length ?? index), term: request.messageTerm }
        : kept
  }
}
