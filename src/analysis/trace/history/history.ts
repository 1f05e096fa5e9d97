import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { TraceEvent, TraceRun } from '../event.ts'
import { computeCausalOrder } from '../order/causal-order.ts'
import { pairSendsWithReceives, type SendReceivePairing } from '../order/message-pairing.ts'
import { isLeaderRequest, type TraceMessage } from '../parsed-line.ts'
import { inferHabits, type ProgramHabits } from './habits.ts'
import { findTerm, lastEntryOf, termsDiffer } from './logs.ts'
import { findLateServers, membershipSeemsToChange } from './membership.ts'
import { pairRequestsWithReplies, recordCommitments, TraceStep } from './step.ts'

/** What one server did in one term. */
class TermHistory {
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
/** This many messages that were received but never sent show that lines are lost throughout the run. */
const MIN_PROOFS_OF_LOSS = 3
/** A corrupt term must not make a gap span millions of terms. */
const MAX_TERMS_IN_GAP = 100

/** A run's steps in causal order, indexed for the questions that rules ask. */
export class RunHistory {
  readonly steps: TraceStep[] = []
  readonly servers: readonly number[]
  readonly habits: ProgramHabits
  /** Each server's last step. */
  readonly lastSteps: (TraceStep | undefined)[] = []
  /** The kinds of events and messages that occur, such as `apply`, `recv RequestVote` and `send PreVote`. */
  readonly kinds = new Set<string>()
  /** For each index, the term of the entry that was first committed there, and the step that showed it. */
  readonly committed = new Map<number, { readonly term: number; readonly step: TraceStep }>()
  /** The servers that are assumed to be voters, but may have joined during the run. */
  readonly lateServers: ReadonlySet<number>
  /** Whether the file or its timestamps order the lines of different servers. */
  readonly hasOrder: boolean
  /** Whether some message was received more often than it was sent. */
  readonly hasDuplicates: boolean
  /** Whether some handler wrote its line only after its reply had arrived. */
  readonly hasLateLines: boolean
  /** Whether the servers' lines are interleaved in the order in which they were written. */
  private readonly isInOrder: boolean
  /** Upper bounds on how far one server's clock is ahead of another's, or `null` if the order is consistent. */
  private readonly clockLeads: ReadonlyMap<string, number> | null
  private readonly terms: Map<number, TermHistory>[] = []
  /** The voters if the run records no configurations and seems to keep them, and otherwise `null`. */
  private readonly fixedVoters: readonly number[] | null

  constructor({ events, servers, recordsMembers }: TraceRun) {
    const { steps, lastSteps } = this
    const pairing = pairSendsWithReceives(events)
    const followsGap = findGaps(events, pairing)
    for (const place of computeCausalOrder(events, pairing)) {
      const event = events[place] as TraceEvent
      const step = new TraceStep(event, steps.length, lastSteps[event.node] ?? null, followsGap(event))
      steps.push(step)
      lastSteps[event.node] = step
    }
    pairRequestsWithReplies(steps)
    recordCommitments(steps)
    this.servers = servers
    this.habits = inferHabits(steps)
    for (const step of steps) {
      this.recordState(step)
      this.recordMessages(step)
    }
    const isFixed = !recordsMembers && !membershipSeemsToChange(events)
    this.fixedVoters = isFixed ? servers : null
    this.lateServers = isFixed ? findLateServers(steps) : new Set()
    // One more is allowed, since a killed server may have sent a reply without writing its line.
    this.hasDuplicates = pairing.equals.some(
      ({ sent, received }) => sent.length > 0 && received.length > sent.length + Number(sent.length > 1),
    )
    const switches = events.filter(({ node }, i) => i > 0 && node !== events[i - 1]?.node).length
    this.isInOrder = pairing.isInOrder && switches >= servers.length
    this.hasOrder = this.isInOrder || servers.length === 1 || events.some(({ at }) => at !== events[0]?.at)
    const arrivesEarly = pairing.equals.some(({ sent, received }) =>
      received.some((place, i) => place < (sent[i] ?? 0)),
    )
    this.hasLateLines = this.isInOrder && !this.hasDuplicates && arrivesEarly
    this.clockLeads = this.measureClockLeads(events, pairing)
    this.recordHeardMatches(events, pairing)
  }

  /** Returns what a server did in a term. The record is empty if the trace shows nothing. */
  of(node: number | null, term: number | null): Readonly<TermHistory> {
    return this.terms[node ?? -1]?.get(term ?? -1) ?? NO_HISTORY
  }

  /** Returns the voters in the configuration of a step's server, or `null` if they are unknown. */
  votersAt({ before, after }: TraceStep): readonly number[] | null {
    // An election is decided before the new leader can change the configuration.
    const isElected = before.role !== 'leader' && after.role === 'leader'
    return (isElected ? before.members : null) ?? after.members ?? this.fixedVoters
  }

  /** Whether the server may have led a term that no line shows. The only voter needs no messages for that. */
  mayHaveLedUnseen(step: TraceStep): boolean {
    const { node, term, oldTerm } = step
    return (term ?? 0) > (oldTerm ?? 0) + 1 && this.votersAt(step)?.join() === `${node}`
  }

  /** Whether the only voter leads a new term at a step. No line needs to show a restart or election before it. */
  electsItself(step: TraceStep): boolean {
    const { node, role, term, oldTerm } = step
    return (
      role === 'leader' &&
      oldTerm !== null &&
      (term ?? 0) > oldTerm &&
      this.votersAt(step)?.join() === `${node}`
    )
  }

  /** Returns the term of the entry at `index` in a leader's log: 0 if it is unknown, and -1 if there is none. */
  findLeaderTerm(leader: number | null, term: number | null, index: number): number {
    const logs = this.of(leader, term).leaderLogs
    const log = logs[countLeadingMatches(logs, ({ base }) => base <= index) - 1]
    if (log === undefined) return 0
    return index > log.length && log === logs.at(-1) ? -1 : findTerm(log, index)
  }

  /** Returns how far a server's log can have matched that of the leader of `term` by the time of `step`. */
  findMatch(node: number, term: number, step: TraceStep): number {
    const { matches } = this.of(node, term)
    return matches[countLeadingMatches(matches, (match) => this.mayPrecede(match.step, step)) - 1]?.index ?? 0
  }

  /** Whether another step, in a term below `beforeTerm`, may have committed this entry by the time of `step`. */
  isCommitted(index: number, term: number, step: TraceStep, beforeTerm = Number.POSITIVE_INFINITY): boolean {
    const first = this.committed.get(index)
    if (first === undefined || first.step === step || termsDiffer(first.term, term)) return false
    return (first.step.term ?? 0) < beforeTerm && this.mayPrecede(first.step, step)
  }

  /** Whether step `a` can have happened before step `b`, given what is known about the servers' clocks. */
  mayPrecede(a: TraceStep, b: TraceStep): boolean {
    if (a.place <= b.place || a.node === b.node) return a.place <= b.place
    if (this.clockLeads === null) return !this.isInOrder && a.event.at <= b.event.at
    return a.event.at - (this.clockLeads.get(`${a.node} ${b.node}`) ?? Number.POSITIVE_INFINITY) <= b.event.at
  }

  private open({ node }: TraceStep, term: number): TermHistory {
    this.terms[node] ??= new Map()
    const history = this.terms[node].get(term) ?? new TermHistory()
    this.terms[node].set(term, history)
    return history
  }

  private recordState(step: TraceStep): void {
    const { event, term, vote, role, log, commit } = step
    if (step.followsGap) {
      const from = step.previous?.event.after.term ?? 0
      const to = event.after.term ?? step.messageTerm ?? from
      for (let of = Math.max(Math.min(from, to), to - MAX_TERMS_IN_GAP); of <= to; of++)
        this.open(step, of).hasGap = true
    }
    if (term !== null) {
      const history = this.open(step, term)
      history.steps.push(step)
      history.hasLed ||= role === 'leader'
      history.highestCommit = Math.max(history.highestCommit, commit ?? Number.POSITIVE_INFINITY)
      if (vote !== null) this.recordVote(step, term, vote)
      if (log !== null && role === 'leader') {
        if (history.leaderLogs.at(-1)?.base === log.base) history.leaderLogs.pop()
        history.leaderLogs.push(log)
        history.hasRewrittenLog ||= step.oldRole === 'leader' && step.keptLength < (step.oldLog?.length ?? 0)
      }
    }
    if (log === null || step.before === step.after) return
    // A log that ends with an entry of some term is a prefix of that term's leader's log.
    this.recordMatch(step, lastEntryOf(log).term, log.length)
    let index = Math.min(commit ?? 0, log.length)
    for (; index >= Math.max(1, log.base) && !this.committed.has(index); index--)
      this.committed.set(index, { term: findTerm(log, index), step })
  }

  private recordMessages(step: TraceStep): void {
    const { event, received, sent, peer, term } = step
    this.kinds.add(event.kind)
    if (received !== null) {
      this.kinds.add(`recv ${received.kind}`)
      const isExact = this.habits.hasExactReplyTerms || !received.kind.endsWith('Reply')
      const of = (isExact ? (received.term ?? term) : term) ?? -1
      if (received.kind === 'RequestVote' && (step.accepted ?? step.vote === null))
        this.recordVote(step, of, peer)
      if (isLeaderRequest(received)) this.recordMatch(step, of, step.coveredIndex)
      const { grants, replies } = this.open(step, of)
      if (received.kind === 'RequestVoteReply' && received.granted !== false && !grants.has(peer))
        grants.set(peer, step)
      if (isFollowerReply(received) && !replies.get(peer)?.push(step)) replies.set(peer, [step])
    }
    if (sent === null) return
    this.kinds.add(`send ${sent.kind}`)
    const of = (step.answers ?? step).messageTerm ?? term ?? -1
    if (sent.kind === 'RequestVoteReply' && sent.granted !== false) this.recordVote(step, of, peer)
    const { matches, matchAtReplies } = this.open(step, of)
    if (isFollowerReply(sent)) matchAtReplies.push(matches.at(-1)?.index ?? 0)
  }

  private recordVote(step: TraceStep, term: number, candidate: number | null): void {
    const { votes } = this.open(step, term)
    if (candidate !== null && !votes.has(candidate)) votes.set(candidate, step)
  }

  private recordMatch(step: TraceStep, term: number, index: number): void {
    const { matches } = this.open(step, term)
    if (index > (matches.at(-1)?.index ?? 0)) matches.push({ step, index })
  }

  /** A reply acknowledges no more than its sender had when it was sent, which an `id` tells exactly. */
  private recordHeardMatches(events: readonly TraceEvent[], { senders }: SendReceivePairing): void {
    const withIds = new Map(
      this.steps.filter(({ event }) => event.id !== null).map((step) => [step.event, step]),
    )
    const sources = new Map<TraceEvent, TraceStep | undefined>()
    events.forEach((event, place) => {
      if (event.id !== null) sources.set(event, withIds.get(events[senders[place] as number] as TraceEvent))
    })
    for (const [term, { replies, heardMatches }] of this.terms.flatMap((terms) => [...terms]))
      for (const [follower, steps] of replies) {
        let highest = 0
        const matches = steps.map((step) => {
          const { received } = step
          if (received?.kind !== 'AppendEntriesReply' || received.success === false) return highest
          const match = this.findMatch(follower ?? -1, term, sources.get(step.event) ?? step)
          highest = Math.max(highest, Math.min(match, received.match ?? match))
          return highest
        })
        heardMatches.set(follower, matches)
      }
  }

  /**
   * A request is received no earlier than it can have been sent, which bounds the receiver's clock. It cannot be
   * sent before its sender reaches the request's term, or before its last entry is proposed.
   */
  private measureClockLeads(events: readonly TraceEvent[], { equals }: SendReceivePairing) {
    const tick = (place = -1) => (this.isInOrder && place >= 0 ? place : (events[place]?.at ?? Number.NaN))
    let isSkewed = equals.some(({ sent, received }) => tick(sent[0]) > tick(received[0]))
    // Only a server's paired messages can show that its clock is not ahead.
    const verified = new Set(
      equals.map(({ sent, received }) => received.length > 0 && events[sent[0] ?? -1]?.node),
    )
    isSkewed ||= this.steps.some(
      ({ received, peer }) => received?.kind === 'AppendEntriesReply' && peer !== null && !verified.has(peer),
    )
    const firstSends = new Map(
      equals.map(({ sent, received }) => [events[received[0] ?? -1], events[sent[0] ?? -1]?.at]),
    )
    const proposals = this.steps.filter(({ event }) => event.kind === 'propose')
    const proposedAt = new Map(proposals.map(({ term, log, event }) => [`${term} ${log?.length}`, event.at]))
    const leads = new Map<string, number>()
    for (const step of this.steps) {
      const { node, peer, event, received, messageTerm } = step
      if (received === null || (received.kind !== 'RequestVote' && !isLeaderRequest(received))) continue
      const [first] = this.of(peer, messageTerm).steps
      const began = (first?.event.kind === 'timeout' ? first : first?.previous)?.event.at
      const times = [began, firstSends.get(event), proposedAt.get(`${messageTerm} ${step.coveredIndex}`)]
      const lead = event.at - Math.max(...times.filter((time) => time !== undefined))
      leads.set(`${node} ${peer}`, Math.min(lead, leads.get(`${node} ${peer}`) ?? lead))
      isSkewed ||= lead < 0
    }
    return isSkewed ? leads : null
  }
}

const isFollowerReply = ({ kind }: TraceMessage): boolean =>
  kind === 'AppendEntriesReply' || kind === 'InstallSnapshotReply'

/**
 * Returns a test for whether lines may be missing before an event. A message that was received but never sent
 * proves that its sender lost a line in that term, provided that the sender logs such messages at all.
 */
function findGaps(
  events: readonly TraceEvent[],
  { equals }: SendReceivePairing,
): (event: TraceEvent) => boolean {
  const classOf = (node: number, message: TraceMessage | null) => {
    const isHeartbeat = message?.kind === 'AppendEntries' && message.entries?.length === 0
    return message && `${node} ${message.kind} ${isHeartbeat}`
  }
  const logged = new Set(
    events.map(({ kind, node, message, reply }) => classOf(node, kind === 'send' ? message : reply)),
  )
  // A reply to an unknown peer cannot be paired.
  if (events.some(({ peer, reply }) => reply !== null && peer < 0)) logged.clear()
  const ends = new Map(events.map(({ node, at }) => [node, at]))
  const proofs = equals.flatMap(({ sent, received }) => {
    const { peer, message, early, at } = events[received[0] ?? 0] as TraceEvent
    if (sent.length > 0 || early || !message?.term || message.kind === 'Other') return []
    return logged.has(classOf(peer, message)) && at <= (ends.get(peer) ?? 0)
      ? [`${peer} ${message.term}`]
      : []
  })
  if (proofs.length >= Math.max(MIN_PROOFS_OF_LOSS, equals.length / 500)) return () => true
  const lossy = new Set(proofs)
  return ({ followsGap, node, before, after }) =>
    followsGap ||
    (lossy.size > 0 && (lossy.has(`${node} ${before.term}`) || lossy.has(`${node} ${after.term}`)))
}
