import { dequal } from 'dequal'
import type { Log, LogEntry } from '#core/raft/model/log.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { World } from '#core/simulation/world.ts'
import { entriesOf } from '../../ring/testing/oracle-run.ts'

/** A request that reached a server, with the term that the server's log had at its prevLogIndex. */
interface ReceivedRequest {
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly ownTerm: number | null
}

/** Simulates a run a second time and learns what happened by comparing logs, without reading any fact. */
export class LogOracle {
  readonly world: World
  /** By server, the entries that last left the end of its log and that no snapshot covers. */
  readonly erased = new Map<number, readonly LogEntry[]>()
  /** By server, the AppendEntries requests that have reached it. */
  readonly received = new Map<number, ReceivedRequest[]>()
  /** The number of events up to the last erasure, and whose it was. */
  lastErasure: { readonly eventCount: number; readonly server: number } | null = null

  constructor(scenario: Scenario) {
    this.world = new World(scenario)
  }

  advanceTo(eventCount: number): void {
    const { world } = this
    while (world.eventCount < eventCount) {
      const before = world.hosts.map(({ server }) => ({ ...server.log, buffer: entriesOf(server.log) }))
      const flights = world.network.inFlight.all().slice()
      world.advance()
      const remaining = new Set(world.network.inFlight.all().map(({ serial }) => serial))
      for (const flight of flights) if (!remaining.has(flight.serial)) this.noteArrival(flight, before)
      for (const [i, log] of before.entries()) this.noteErasure(i + 1, log)
    }
  }

  private noteArrival({ message }: InFlightMessage, logs: readonly Log[]): void {
    const log = logs[message.to - 1]
    if (message.kind !== 'AppendEntries' || log === undefined) return
    const { prevLogIndex, prevLogTerm, to } = message
    const ownTerm =
      prevLogIndex === log.lastCompactedIndex
        ? log.lastCompactedTerm
        : (log.buffer[prevLogIndex - log.lastCompactedIndex - 1]?.term ?? null)
    this.received.set(to, [...(this.received.get(to) ?? []), { prevLogIndex, prevLogTerm, ownTerm }])
  }

  private noteErasure(server: number, before: Log): void {
    const log = this.world.hosts[server - 1]?.server.log
    if (log === undefined) return
    const kept = entriesOf(log)
    const erased = before.buffer.filter(
      (entry) =>
        entry.index > log.lastCompactedIndex &&
        !dequal(kept[entry.index - log.lastCompactedIndex - 1], entry),
    )
    if (erased.length === 0) return
    this.erased.set(server, erased)
    this.lastErasure = { eventCount: this.world.eventCount, server }
  }
}
