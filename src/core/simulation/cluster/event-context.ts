import type { ClientId, LogIndex, Micros, ServerId, Term } from '../../base/ids.ts'
import type { ServerInput } from '../../raft/handle-input.ts'
import type { RaftContext } from '../../raft/model/effects.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { RuleReporter } from '../../raft/model/rules.ts'
import type { Fact, MessageLossReason } from '../model/facts.ts'
import type { ScriptItem, SimulationConfig } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'
import type { Client, ClientContext } from './clients.ts'
import type { Host } from './host.ts'
import type { InFlightMessage, Network } from './network.ts'

/**
 * The part of the simulation (`World`) that event handlers may use. It offers no way to advance or rewind
 * time.
 */
export interface SimulationEventContext {
  readonly setup: SimulationConfig
  readonly now: Micros
  readonly event: number
  readonly seed: number
  readonly committed: LogIndex
  readonly committedTerms: readonly { readonly index: LogIndex; readonly term: Term }[]
  readonly acked: ReadonlyMap<string, LogIndex>
  readonly hosts: readonly Host[]
  readonly network: Network
  readonly observer: SimulationObserver | null
  settings: Settings
  ids(): readonly ServerId[]
  hostOf(id: ServerId): Host | undefined
  ensureServer(id: ServerId): void
  client(id: ClientId): Client
  forClient(): ClientContext
  forServer(host: Host): RaftContext
  skipToTerm(term: Term): void
  afterEdit(host: Host): void
  fact(fact: Fact): void
  send(message: Message): void
  run(host: Host, input: ServerInput): void
  arrive(flight: InFlightMessage): void
  lose(flight: InFlightMessage, reason: MessageLossReason): void
}

/** What triggered a simulation event: a message, a timer, a disk, a client or an intervention (`Act`). */
export type SimulationEventTrigger =
  | { readonly kind: 'Arrival'; readonly flight: InFlightMessage }
  | { readonly kind: 'Loss'; readonly flight: InFlightMessage }
  | { readonly kind: 'Timer'; readonly server: ServerId }
  /** A disk write has finished. */
  | { readonly kind: 'Disk'; readonly server: ServerId }
  | { readonly kind: 'Client'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly item: ScriptItem }

/** Receives the events, facts and messages of a running `World`, which keeps no record of them itself. */
export interface SimulationObserver {
  /** Called when an event begins. `cause` is the index of the event that led to it, or -1 if there is none. */
  event?(index: number, at: Micros, cause: number, trigger: SimulationEventTrigger): void
  fact?(fact: Fact): void
  /** Called before a server handles an input. Returns the reporter for the rules that it evaluates. */
  input?(server: ServerId, input: ServerInput): RuleReporter
  sent?(flight: InFlightMessage): void
  /** Called when a message is delivered or lost. `lost` is the reason, or `null` if it was delivered. */
  ended?(flight: InFlightMessage, lost: MessageLossReason | null): void
  /** Called when an intervention may have changed the arrival time or outcome of in-flight messages. */
  redirected?(): void
}

/** Records when and why a run stopped permanently. */
export interface RunHalt {
  readonly at: Micros
  /** The index of the run's last event. */
  readonly event: number
  readonly fact: Fact
}
