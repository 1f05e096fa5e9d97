import type { LogIndex, Micros, Term } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { termAt } from '#core/raft/model/log.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { recordMessage } from '#core/simulation/history/message-significance.ts'
import {
  hasRunAllEventsBefore,
  type StoredPosition,
  toRunPosition,
} from '#core/simulation/history/position.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { listViolations } from '../queries/safety.ts'
import { spendEvents } from './event-budget.ts'
import { isWriteAcknowledgment } from './occurrences.ts'

/** The entry of a write that a client was told had succeeded, and the term of the server that said so. */
interface AcknowledgedWrite {
  readonly index: LogIndex
  readonly entryTerm: Term
  readonly term: Term
}

/** When a message was sent, and when it is due to arrive or be lost. */
export interface MessageTimes {
  readonly sentAt: Micros
  readonly dueAt: Micros
}

/**
 * A simulation that checks safety and remembers as much of its past as `ClusterConditions` ask about, such as whether
 * an acknowledged write was lost.
 */
export class WatchedRun {
  readonly world: World
  /** The facts since the start, or since the last call of `forgetFacts`. */
  facts: Fact[] = []
  /** The safety properties violated so far, in that order. */
  readonly violations = new Set<string>()
  readonly termsWithLeader = new Set<Term>()
  readonly acknowledgedWrites: AcknowledgedWrite[] = []
  /** The messages other than routine heartbeats, in the order sent. */
  readonly significantMessages: MessageTimes[] = []
  /** Whether the simulation has halted or a fatal violation has occurred. The app plays no further then. */
  hasEnded = false
  private readonly checker: RunChecker
  /** The write that each successful reply to a client reports, by the message's serial number. */
  private readonly writesByReply = new Map<number, AcknowledgedWrite>()
  /**
   * The write in the message that has just arrived or been lost, if that message is a successful reply. The world
   * reports a reply's arrival (`ended`) just before the fact that the client was answered, so `onFact` finds it here.
   */
  private writeInLatestMessage: AcknowledgedWrite | undefined

  constructor(setup: SimulationConfig) {
    this.world = new World(setup)
    this.checker = new RunChecker(this.world)
    this.noteLeaders()
    this.world.observer = {
      sent: (flight) => this.onSent(flight),
      ended: ({ serial }) => {
        this.writeInLatestMessage = this.writesByReply.get(serial)
      },
      fact: (fact) => this.onFact(fact),
    }
  }

  /**
   * Executes the next event. Returns false if there is none.
   * @throws EventBudgetError if the caller has limited the number of events (see event-budget.ts) and they are used up.
   */
  advance(): boolean {
    spendEvents(1)
    if (!this.world.advance()) return false
    const fatal = this.checker.afterEvent(this.world)
    if (fatal !== null) this.violations.add(fatal.kind)
    const nonFatalViolations = listViolations(this.checker.findings)
    for (const { kind } of nonFatalViolations) this.violations.add(kind)
    if (fatal !== null || this.world.halted !== null) this.hasEnded = true
    this.noteLeaders()
    return true
  }

  /** Runs up to a position, and calls `afterEvent` after each event on the way. */
  advanceTo(position: StoredPosition, afterEvent?: () => void): this {
    const target = toRunPosition(position)
    while (!hasRunAllEventsBefore(this.world, target) && this.advance()) afterEvent?.()
    return this
  }

  /** Makes the conditions that count occurrences start from zero. */
  forgetFacts(): void {
    this.facts = []
  }

  private noteLeaders(): void {
    for (const { up, server } of this.world.hosts)
      if (up && server.role === 'leader') this.termsWithLeader.add(server.currentTerm)
  }

  private onSent(flight: InFlightMessage): void {
    const { sentAt, endsAt } = flight
    // `recordMessage` only builds a summary. Its `significantTransitTime` is absent for routine heartbeats.
    const summary = recordMessage(flight, this.world)
    const isSignificant = summary.significantTransitTime !== undefined
    if (isSignificant) this.significantMessages.push({ sentAt, dueAt: endsAt })
    this.noteWriteReply(flight)
  }

  /** If a message tells a client that its write succeeded, remembers the log entry that it refers to. */
  private noteWriteReply({ message, serial }: InFlightMessage): void {
    if (message.kind !== 'ClientReply' || message.result?.kind !== 'Done') return
    const server = this.world.hostOf(message.from)?.server
    // `upTo` is the index that the server had applied or committed when it answered.
    const index = message.upTo
    // The entry's term cannot be read if the index is compacted or past the end of the log.
    if (server === undefined || index < server.log.lastCompactedIndex || index > server.log.length) return
    this.writesByReply.set(serial, { index, entryTerm: termAt(server.log, index), term: server.currentTerm })
  }

  private onFact(fact: Fact): void {
    this.facts.push(fact)
    if (isWriteAcknowledgment(fact) && this.writeInLatestMessage !== undefined)
      this.acknowledgedWrites.push(this.writeInLatestMessage)
  }
}
