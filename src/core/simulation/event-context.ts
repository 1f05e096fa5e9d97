import type { ClientId, LogIndex, Micros, ServerId } from '../base/ids.ts'
import type { Message } from '../raft/messages.ts'
import type { ServerInput } from '../raft/step.ts'
import type { Client, ClientContext } from './clients.ts'
import type { Fact, MessageLossReason } from './facts.ts'
import type { InFlightMessage } from './flight.ts'
import type { Host } from './host.ts'
import type { Network } from './network.ts'
import type { Settings } from './settings.ts'
import type { SimulationObserver } from './trace.ts'

/** The part of `World` that code may use while it handles an event. It cannot advance or rewind time. */
export interface EventContext {
  readonly now: Micros
  readonly event: number
  readonly seed: number
  readonly committed: LogIndex
  readonly hosts: readonly Host[]
  readonly network: Network
  readonly observer: SimulationObserver | null
  settings: Settings
  ids(): readonly ServerId[]
  hostOf(id: ServerId): Host | undefined
  ensureServer(id: ServerId): void
  client(id: ClientId): Client
  forClient(): ClientContext
  fact(fact: Fact): void
  send(message: Message): void
  run(host: Host, input: ServerInput): void
  arrive(flight: InFlightMessage): void
  lose(flight: InFlightMessage, why: MessageLossReason): void
}
