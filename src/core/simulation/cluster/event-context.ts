// The interfaces of the simulation's event loop, the class `World`: what the code that handles an event may use, and
// what an observer is notified of.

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

/** The part of the simulation (`World`) that event handlers may use. It offers no way to advance or rewind time. */
export interface SimulationEventContext {
  readonly setup: SimulationConfig
  readonly now: Micros
  /** The index of the current event. */
  readonly event: number
  readonly seed: number
  /** The highest index that is committed, whichever server knows it. */
  readonly highestCommitIndex: LogIndex
  /** The first committed entry of each term, in log order. */
  readonly committedTerms: readonly { readonly index: LogIndex; readonly term: Term }[]
  /** For each key, the log index of the last write acknowledged to a client. */
  readonly ackedIndexByKey: ReadonlyMap<string, LogIndex>
  /** The machines that the servers run on, in order of server ID. */
  readonly hosts: readonly Host[]
  readonly network: Network
  readonly observer: SimulationObserver | null
  settings: Settings
  /** Returns the IDs of all servers in ascending order. */
  ids(): readonly ServerId[]
  hostOf(id: ServerId): Host | undefined
  /** Creates any missing servers up to the given ID. */
  ensureServer(id: ServerId): void
  client(id: ClientId): Client
  /** Returns the context in which a client can act during the current event. */
  forClient(): ClientContext
  /** Returns the context in which the Raft core can be called for this host's server. */
  forServer(host: Host): RaftContext
  /** Call when the user sets a term by hand, so that the skipped terms do not count toward the run's limit on terms. */
  skipToTerm(term: Term): void
  /** Call after overwriting a server's state. Updates `highestCommitIndex` and reschedules the host's timers. */
  afterEdit(host: Host): void
  /** Reports a fact to the observer. */
  fact(fact: Fact): void
  /** Hands a message to the network, unless it must wait for its sender's disk. */
  send(message: Message): void
  /** Has a host's server handle one input, such as a message or a timeout. */
  run(host: Host, input: ServerInput): void
  /** Delivers a message that has been taken out of the network. */
  arrive(flight: InFlightMessage): void
  /** Reports the loss of a message that has been taken out of the network. */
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
  /** Called when an event begins. `cause` is the index of the event that led to it, or `NO_EVENT`. */
  event?(index: number, at: Micros, cause: number, trigger: SimulationEventTrigger): void
  fact?(fact: Fact): void
  /** Called before a server handles an input. Returns the reporter for the rules that it evaluates. */
  input?(server: ServerId, input: ServerInput): RuleReporter
  /** Called when a message enters the network, and again for each duplicate of it. */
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
  /** The reason: a violated invariant or an exceeded limit. */
  readonly fact: Fact
}
