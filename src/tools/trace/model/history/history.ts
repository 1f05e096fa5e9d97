import { countLeadingMatches } from '#core/base/count-while.ts'
import type { TraceEvent, TraceRun } from '../events/event.ts'
import { computeCausalOrder } from '../order/causal-order.ts'
import { pairSendsWithReceives, type SendReceivePairing } from '../order/message-pairing.ts'
import { ServerClocks } from './clocks.ts'
import { recordServerCommitments } from './commitments.ts'
import { createGapTest } from './gaps.ts'
import { inferHabits, type ProgramHabits } from './habits.ts'
import { BEYOND_LOG, findTerm, UNKNOWN_ENTRY_TERM } from './logs.ts'
import { findLateServers, membershipSeemsToChange } from './membership.ts'
import { pairRequestsWithReplies } from './replies.ts'
import { type TermHistory, TermRecords } from './terms.ts'
import { TraceTransition } from './transition.ts'

/**
 * A run's transitions, and what can be inferred from all of them together, so that a rule can look beyond the line that
 * it checks.
 */
export class TraceHistory {
  /** In causal order. */
  readonly transitions: TraceTransition[]
  readonly servers: readonly number[]
  readonly habits: ProgramHabits
  /** Each server's last transition, indexed by server. A server that wrote no line has none. */
  readonly lastTransitions: (TraceTransition | undefined)[] = []
  /** The kinds of events and messages that occur, such as `apply`, `recv RequestVote` and `send PreVote`. */
  readonly recordedKinds = new Set<string>()
  /** For each index, the term of the entry that was first committed there, and the transition that showed it. */
  readonly committed = new Map<number, { readonly term: number; readonly transition: TraceTransition }>()
  /** The indexes that any server applies. */
  readonly appliedIndexes = new Set<number>()
  /** The servers that first start after a commit. They are assumed to be voters, but may have joined only then. */
  readonly lateServers: ReadonlySet<number>
  /** Whether different servers' lines can be ordered at all, by their places in the file or by their timestamps. */
  readonly hasOrder: boolean
  readonly hasTimestamps: boolean
  /** Whether some message was received more often than it was sent. */
  readonly hasDuplicates: boolean
  /** Whether some message shows as received before it shows as sent, because its sender wrote the line late. */
  readonly hasDelayedSendLines: boolean
  private readonly clocks: ServerClocks
  private readonly terms: TermRecords
  /** All servers, if the run records no configurations and its membership seems not to change. Otherwise `null`. */
  private readonly fixedVoters: readonly number[] | null

  constructor({ events, servers, recordsMembers }: TraceRun) {
    const pairing = pairSendsWithReceives(events)
    const transitions = createTransitions(events, pairing)
    pairRequestsWithReplies(transitions)
    recordServerCommitments(transitions)
    this.transitions = transitions
    this.servers = servers
    this.habits = inferHabits(transitions)
    this.terms = new TermRecords(transitions, this.habits)
    for (const transition of transitions) {
      this.lastTransitions[transition.node] = transition
      this.recordKinds(transition)
      this.appliedIndexes.add(transition.appliedIndex)
      this.recordCommittedEntries(transition)
    }

    const hasFixedVoters = !recordsMembers && !membershipSeemsToChange(events)
    this.fixedVoters = hasFixedVoters ? servers : null
    this.lateServers = hasFixedVoters ? findLateServers(transitions) : new Set()

    this.clocks = new ServerClocks({ events, servers }, pairing, transitions, this.terms)
    this.hasOrder = this.clocks.hasOrder
    this.hasTimestamps = this.clocks.hasTimestamps
    this.hasDuplicates = hasDuplicatedMessage(pairing)
    // Look for delayed lines only if the file is in the order of writing, and no message was duplicated.
    const canCompareLineOrder = this.clocks.isInterleaved && !this.hasDuplicates
    this.hasDelayedSendLines = canCompareLineOrder && logsReceiptBeforeSend(pairing)
    this.recordAcknowledgedIndexes(findSendingTransitions(events, pairing, transitions))
  }

  /** Returns what a server did in a term. The record is empty if the trace shows nothing. */
  inTerm(node: number | null, term: number | null): Readonly<TermHistory> {
    return this.terms.get(node, term)
  }

  /** Returns the voters in the configuration of a transition's server, or `null` if they are unknown. */
  votersAt({ before, after }: TraceTransition): readonly number[] | null {
    // Judge an election by the old configuration, because it is decided before the new leader can change that.
    const isElected = before.role !== 'leader' && after.role === 'leader'
    if (isElected && before.members !== null) return before.members
    return after.members ?? this.fixedVoters
  }

  /**
   * Whether a transition skips a term that its server may have led. A cluster's only voter wins without any messages,
   * so no line has to show that term.
   */
  mayHaveLedUnseen(transition: TraceTransition): boolean {
    const skipsTerm = (transition.term ?? 0) > (transition.oldTerm ?? 0) + 1
    return skipsTerm && this.isOnlyVoter(transition)
  }

  /**
   * Whether a cluster's only voter enters a new term as its leader at a transition. The trace need not show the
   * election, or a restart before it.
   */
  electsItself(transition: TraceTransition): boolean {
    const { role, term, oldTerm } = transition
    const entersNewTerm = oldTerm !== null && (term ?? 0) > oldTerm
    return role === 'leader' && entersNewTerm && this.isOnlyVoter(transition)
  }

  /**
   * Returns the term of the entry at `index` in the log that `leader` had while it led `term`. Returns
   * `UNKNOWN_ENTRY_TERM` if the trace does not show the entry, and `BEYOND_LOG` if the leader's final log is shorter.
   * Both are below 1, so neither can be mistaken for a real term.
   */
  findLeaderTerm(leader: number | null, term: number | null, index: number): number {
    const logs = this.inTerm(leader, term).leaderLogs
    // Use the latest version of the log that had not been compacted past `index`.
    const usableCount = countLeadingMatches(logs, ({ lastCompactedIndex }) => lastCompactedIndex <= index)
    const log = logs[usableCount - 1]
    if (log === undefined) return UNKNOWN_ENTRY_TERM
    const isFinalLog = log === logs.at(-1)
    if (isFinalLog && index > log.length) return BEYOND_LOG
    return findTerm(log, index)
  }

  /**
   * Returns how far the log of `node` matched the log of the leader of `term` at the time of `transition`, or 0 if
   * nothing shows a match. This is an upper bound: each line of `node` counts that may have come before `transition`.
   */
  findMatch(node: number, term: number, transition: TraceTransition): number {
    const { matchIncreases } = this.inTerm(node, term)
    const earlierCount = countLeadingMatches(matchIncreases, (increase) =>
      this.mayPrecede(increase.transition, transition),
    )
    return matchIncreases[earlierCount - 1]?.index ?? 0
  }

  /** Whether `first` can have happened before `second`, given what is known about the servers' clocks. */
  mayPrecede(first: TraceTransition, second: TraceTransition): boolean {
    return this.clocks.mayPrecede(first, second)
  }

  private isOnlyVoter(transition: TraceTransition): boolean {
    const voters = this.votersAt(transition)
    return voters?.length === 1 && voters[0] === transition.node
  }

  private recordKinds({ event, received, sent }: TraceTransition): void {
    this.recordedKinds.add(event.kind)
    if (received !== null) this.recordedKinds.add(`recv ${received.kind}`)
    if (sent !== null) this.recordedKinds.add(`send ${sent.kind}`)
  }

  /** Records the entries that a transition is the first to show as committed. */
  private recordCommittedEntries(transition: TraceTransition): void {
    const { log, commit } = transition
    // A line that changes nothing keeps the same state object.
    const isStateUnchanged = transition.before === transition.after
    if (log === null || isStateUnchanged) return
    // The log keeps the term of its last compacted entry, but none before it.
    const lowestIndex = Math.max(1, log.lastCompactedIndex)
    const highestIndex = Math.min(commit ?? 0, log.length)
    // Go down from commitIndex until reaching the entries that an earlier line showed as committed.
    for (let index = highestIndex; index >= lowestIndex; index--) {
      if (this.committed.has(index)) break
      this.committed.set(index, { term: findTerm(log, index), transition })
    }
  }

  /**
   * Records, for each reply that a leader received, the highest index that the follower can have acknowledged to it so
   * far. This is a separate pass because it needs the clocks, which are derived from the finished term records.
   */
  private recordAcknowledgedIndexes(sendingTransitions: ReadonlyMap<TraceEvent, TraceTransition>): void {
    for (const [term, { replies, acknowledgedIndexes }] of this.terms.list())
      for (const [follower, receipts] of replies) {
        let highest = 0
        const indexes = receipts.map((receipt) => {
          // If the line that sent the reply is unknown, use the arrival instead: the reply was sent no later than that.
          const latestSend = sendingTransitions.get(receipt.event) ?? receipt
          highest = Math.max(highest, this.findAcknowledgedIndex(receipt, term, latestSend))
          return highest
        })
        acknowledgedIndexes.set(follower, indexes)
      }
  }

  /**
   * Returns the highest index that a received AppendEntries reply can acknowledge, or 0 for a refusal or another
   * message. The reply was sent by the time of `latestSend`, so it acknowledges no more than the follower had then.
   */
  private findAcknowledgedIndex(
    { received, peer }: TraceTransition,
    term: number,
    latestSend: TraceTransition,
  ): number {
    if (peer === null || received?.kind !== 'AppendEntriesReply' || received.success === false) return 0
    const match = this.findMatch(peer, term, latestSend)
    return Math.min(match, received.match ?? match)
  }
}

/** Returns a transition for each event, in causal order and linked to the same server's neighboring transitions. */
function createTransitions(events: readonly TraceEvent[], pairing: SendReceivePairing): TraceTransition[] {
  const followsGap = createGapTest(events, pairing)
  const transitions: TraceTransition[] = []
  const latest: (TraceTransition | undefined)[] = []
  for (const position of computeCausalOrder(events, pairing)) {
    const event = events[position] as TraceEvent
    const transition = new TraceTransition(
      event,
      transitions.length,
      latest[event.node] ?? null,
      followsGap(event),
    )
    transitions.push(transition)
    latest[event.node] = transition
  }
  return transitions
}

/**
 * Maps each event that receives a message to the transition that sent the message. Only messages with an `id` are
 * included, since the pairing of others is a guess.
 */
function findSendingTransitions(
  events: readonly TraceEvent[],
  { senders }: SendReceivePairing,
  transitions: readonly TraceTransition[],
): Map<TraceEvent, TraceTransition> {
  const transitionsWithId = new Map(
    transitions.filter(({ event }) => event.id !== null).map((transition) => [transition.event, transition]),
  )
  const sendingTransitions = new Map<TraceEvent, TraceTransition>()
  for (const [position, event] of events.entries()) {
    if (event.id === null) continue
    const sendPosition = senders[position] as number
    const sendEvent = events[sendPosition]
    if (sendEvent === undefined) continue
    const send = transitionsWithId.get(sendEvent)
    if (send !== undefined) sendingTransitions.set(event, send)
  }
  return sendingTransitions
}

/** Whether some message was received more often than it was sent. */
function hasDuplicatedMessage({ identicalMessages }: SendReceivePairing): boolean {
  return identicalMessages.some(({ sendEvents, receiveEvents }) => {
    // Allow one extra receipt of a repeated message: its sender may have been killed before it logged the last copy.
    const unloggedSends = sendEvents.length > 1 ? 1 : 0
    return sendEvents.length > 0 && receiveEvents.length > sendEvents.length + unloggedSends
  })
}

/** Whether the file shows the nth receipt of some message on an earlier line than its nth send. */
function logsReceiptBeforeSend({ identicalMessages }: SendReceivePairing): boolean {
  return identicalMessages.some(({ sendEvents, receiveEvents }) =>
    receiveEvents.some((receiptPosition, n) => {
      const sendPosition = sendEvents[n]
      return sendPosition !== undefined && receiptPosition < sendPosition
    }),
  )
}
