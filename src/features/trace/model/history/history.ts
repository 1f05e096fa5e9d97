import { countLeadingMatches } from '#core/base/count-while.ts'
import type { TraceEvent, TraceRun } from '../events/event.ts'
import { computeCausalOrder } from '../order/causal-order.ts'
import { pairSendsWithReceives, type SendReceivePairing } from '../order/message-pairing.ts'
import { ServerClocks } from './clocks.ts'
import { recordCommitments } from './commitments.ts'
import { findGaps } from './gaps.ts'
import { inferHabits, type ProgramHabits } from './habits.ts'
import { BEYOND_LOG, findTerm, UNKNOWN_ENTRY_TERM } from './logs.ts'
import { findLateServers, membershipSeemsToChange } from './membership.ts'
import { pairRequestsWithReplies } from './replies.ts'
import { TraceStep } from './step.ts'
import { type TermHistory, TermRecords } from './terms.ts'

/** A run's steps in causal order, indexed for the questions that rules ask. */
export class TraceHistory {
  readonly steps: TraceStep[]
  readonly servers: readonly number[]
  readonly habits: ProgramHabits
  /** Each server's last step. */
  readonly lastSteps: (TraceStep | undefined)[] = []
  /** The kinds of events and messages that occur, such as `apply`, `recv RequestVote` and `send PreVote`. */
  readonly recordedKinds = new Set<string>()
  /** For each index, the term of the entry that was first committed there, and the step that showed it. */
  readonly committed = new Map<number, { readonly term: number; readonly step: TraceStep }>()
  /** The indexes that any server applies. */
  readonly appliedIndexes = new Set<number>()
  /** The servers that are assumed to be voters, but may have joined during the run. */
  readonly lateServers: ReadonlySet<number>
  /** Whether the file or its timestamps order the lines of different servers. */
  readonly hasOrder: boolean
  readonly hasTimestamps: boolean
  /** Whether some message was received more often than it was sent. */
  readonly hasDuplicates: boolean
  /** Whether some handler wrote its line only after its reply had arrived. */
  readonly hasLateLines: boolean
  private readonly clocks: ServerClocks
  private readonly terms: TermRecords
  /** The voters if the run records no configurations and seems to keep them, and otherwise `null`. */
  private readonly fixedVoters: readonly number[] | null

  constructor({ events, servers, recordsMembers }: TraceRun) {
    const pairing = pairSendsWithReceives(events)
    const steps = createSteps(events, pairing)
    pairRequestsWithReplies(steps)
    recordCommitments(steps)
    this.steps = steps
    this.servers = servers
    this.habits = inferHabits(steps)
    this.terms = new TermRecords(steps, this.habits)
    for (const step of steps) {
      this.lastSteps[step.node] = step
      this.recordKinds(step)
      this.appliedIndexes.add(step.appliedIndex)
      this.recordCommittedEntries(step)
    }

    const hasFixedVoters = !recordsMembers && !membershipSeemsToChange(events)
    this.fixedVoters = hasFixedVoters ? servers : null
    this.lateServers = hasFixedVoters ? findLateServers(steps) : new Set()

    this.clocks = new ServerClocks({ events, servers }, pairing, steps, this.terms)
    this.hasOrder = this.clocks.hasOrder
    this.hasTimestamps = this.clocks.hasTimestamps
    this.hasDuplicates = hasDuplicatedMessage(pairing)
    this.hasLateLines = this.clocks.isInOrder && !this.hasDuplicates && hasReceiptAboveItsSend(pairing)
    this.recordHeardMatches(findSendingSteps(events, pairing, steps))
  }

  /** Returns what a server did in a term. The record is empty if the trace shows nothing. */
  inTerm(node: number | null, term: number | null): Readonly<TermHistory> {
    return this.terms.get(node, term)
  }

  /** Returns the voters in the configuration of a step's server, or `null` if they are unknown. */
  votersAt({ before, after }: TraceStep): readonly number[] | null {
    // An election is decided before the new leader can change the configuration.
    const isElected = before.role !== 'leader' && after.role === 'leader'
    return (isElected ? before.members : null) ?? after.members ?? this.fixedVoters
  }

  /** Whether the server may have led a term that no line shows. The only voter needs no messages for that. */
  mayHaveLedUnseen(step: TraceStep): boolean {
    const skipsTerm = (step.term ?? 0) > (step.oldTerm ?? 0) + 1
    return skipsTerm && this.isOnlyVoter(step)
  }

  /** Whether the only voter leads a new term at a step. No line needs to show a restart or election before it. */
  electsItself(step: TraceStep): boolean {
    const { role, term, oldTerm } = step
    const entersNewTerm = oldTerm !== null && (term ?? 0) > oldTerm
    return role === 'leader' && entersNewTerm && this.isOnlyVoter(step)
  }

  /** Returns the term of the entry at `index` in a leader's log, or else `UNKNOWN_ENTRY_TERM` or `BEYOND_LOG`. */
  findLeaderTerm(leader: number | null, term: number | null, index: number): number {
    const logs = this.inTerm(leader, term).leaderLogs
    const log = logs[countLeadingMatches(logs, ({ base }) => base <= index) - 1]
    if (log === undefined) return UNKNOWN_ENTRY_TERM
    return index > log.length && log === logs.at(-1) ? BEYOND_LOG : findTerm(log, index)
  }

  /** Returns how far a server's log can have matched that of the leader of `term` by the time of `step`. */
  findMatch(node: number, term: number, step: TraceStep): number {
    const { matches } = this.inTerm(node, term)
    const earlierMatches = countLeadingMatches(matches, (match) => this.mayPrecede(match.step, step))
    return matches[earlierMatches - 1]?.index ?? 0
  }

  /** Whether step `a` can have happened before step `b`, given what is known about the servers' clocks. */
  mayPrecede(a: TraceStep, b: TraceStep): boolean {
    return this.clocks.mayPrecede(a, b)
  }

  private isOnlyVoter(step: TraceStep): boolean {
    const voters = this.votersAt(step)
    return voters?.length === 1 && voters[0] === step.node
  }

  private recordKinds({ event, received, sent }: TraceStep): void {
    this.recordedKinds.add(event.kind)
    if (received !== null) this.recordedKinds.add(`recv ${received.kind}`)
    if (sent !== null) this.recordedKinds.add(`send ${sent.kind}`)
  }

  /** Records the entries that a step is the first to show as committed. */
  private recordCommittedEntries(step: TraceStep): void {
    const { log, commit, before, after } = step
    if (log === null || before === after) return
    const lowest = Math.max(1, log.base)
    const highest = Math.min(commit ?? 0, log.length)
    for (let index = highest; index >= lowest && !this.committed.has(index); index--)
      this.committed.set(index, { term: findTerm(log, index), step })
  }

  /** Fills in `heardMatches` of each term's record, which needs the clocks and so the finished records. */
  private recordHeardMatches(sendingSteps: ReadonlyMap<TraceEvent, TraceStep>): void {
    for (const [term, { replies, heardMatches }] of this.terms.list())
      for (const [follower, receipts] of replies) {
        let highest = 0
        const matches = receipts.map((receipt) => {
          const sentBy = sendingSteps.get(receipt.event) ?? receipt
          highest = Math.max(highest, this.findAcknowledgedIndex(receipt, term, sentBy))
          return highest
        })
        heardMatches.set(follower, matches)
      }
  }

  /** A reply acknowledges no more than its sender had at `sentBy`, the latest step at which it can have been sent. */
  private findAcknowledgedIndex({ received, peer }: TraceStep, term: number, sentBy: TraceStep): number {
    if (peer === null || received?.kind !== 'AppendEntriesReply' || received.success === false) return 0
    const match = this.findMatch(peer, term, sentBy)
    return Math.min(match, received.match ?? match)
  }
}

/** Returns a step for each event, in causal order and linked to the same server's neighboring steps. */
function createSteps(events: readonly TraceEvent[], pairing: SendReceivePairing): TraceStep[] {
  const followsGap = findGaps(events, pairing)
  const steps: TraceStep[] = []
  const latest: (TraceStep | undefined)[] = []
  for (const position of computeCausalOrder(events, pairing)) {
    const event = events[position] as TraceEvent
    const step = new TraceStep(event, steps.length, latest[event.node] ?? null, followsGap(event))
    steps.push(step)
    latest[event.node] = step
  }
  return steps
}

/** Returns the step that sent each received message, where an `id` tells it exactly. */
function findSendingSteps(
  events: readonly TraceEvent[],
  { senders }: SendReceivePairing,
  steps: readonly TraceStep[],
): Map<TraceEvent, TraceStep> {
  const stepsWithId = new Map(
    steps.filter(({ event }) => event.id !== null).map((step) => [step.event, step]),
  )
  const sendingSteps = new Map<TraceEvent, TraceStep>()
  for (const [position, event] of events.entries()) {
    if (event.id === null) continue
    const send = stepsWithId.get(events[senders[position] as number] as TraceEvent)
    if (send !== undefined) sendingSteps.set(event, send)
  }
  return sendingSteps
}

function hasDuplicatedMessage({ equals }: SendReceivePairing): boolean {
  return equals.some(({ sent, received }) => {
    // A killed server may have sent one more of a repeated reply without writing its line.
    const unloggedSends = sent.length > 1 ? 1 : 0
    return sent.length > 0 && received.length > sent.length + unloggedSends
  })
}

/** Whether the file shows the nth receipt of some message on an earlier line than its nth send. */
function hasReceiptAboveItsSend({ equals }: SendReceivePairing): boolean {
  return equals.some(({ sent, received }) => received.some((position, i) => position < (sent[i] ?? 0)))
}
