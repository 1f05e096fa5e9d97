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

/** A simulation that checks safety and remembers as much of its past as `ClusterConditions` ask about. */
export class WatchedRun {
  readonly world: World
  /** The facts since the start, or since the last call of `forgetFacts`. */
  facts: Fact[] = []
  /** The safety properties violated so far, in that order. */
  readonly violations = new Set<string>()
  readonly termsWithLeader = new Set<Term>()
  readonly acknowledgedWrites: AcknowledgedWrite[] = []
  /** When each message that is more than a routine heartbeat was sent, and when it is due, in µs. */
  readonly significantMessages: { readonly sentAt: Micros; readonly at: Micros }[] = []
  /** Whether the simulation has halted or a fatal violation has occurred. The app plays no further then. */
  hasEnded = false
  private readonly checker: RunChecker
  /** The entries that replies in flight report as written, by the message's serial number. */
  private readonly replies = new Map<number, AcknowledgedWrite>()
  private arrivedReply: AcknowledgedWrite | undefined

  constructor(setup: SimulationConfig) {
    this.world = new World(setup)
    this.checker = new RunChecker(this.world)
    this.noteLeaders()
    this.world.observer = {
      sent: (flight) => this.onSent(flight),
      ended: ({ serial }) => {
        this.arrivedReply = this.replies.get(serial)
      },
      fact: (fact) => this.onFact(fact),
    }
  }

  /** Executes the next event. False if there is none. */
  advance(): boolean {
    spendEvents(1)
    if (!this.world.advance()) return false
    const fatal = this.checker.afterEvent(this.world)
    for (const { kind } of [...(fatal === null ? [] : [fatal]), ...listViolations(this.checker.notes)])
      this.violations.add(kind)
    if (fatal !== null || this.world.halted !== null) this.hasEnded = true
    this.noteLeaders()
    return true
  }

  /** Runs up to a time. `skip` limits how many events at that exact time run (`null` for all). */
  advanceTo({ at, skip }: StoredPosition, afterEvent?: () => void): this {
    while (!hasRunAllEventsBefore(this.world, toRunPosition({ at, skip })) && this.advance()) afterEvent?.()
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
    const { message, sentAt, at, serial } = flight
    if (recordMessage(flight, this.world).significantTransitTime !== undefined)
      this.significantMessages.push({ sentAt, at })
    if (message.kind !== 'ClientReply' || message.result?.kind !== 'Done') return
    const server = this.world.hostOf(message.from)?.server
    const index = message.upTo
    if (server === undefined || index < server.log.base || index > server.log.length) return
    this.replies.set(serial, { index, entryTerm: termAt(server.log, index), term: server.currentTerm })
  }

  private onFact(fact: Fact): void {
    this.facts.push(fact)
    if (isWriteAcknowledgment(fact) && this.arrivedReply !== undefined)
      this.acknowledgedWrites.push(this.arrivedReply)
  }
}
