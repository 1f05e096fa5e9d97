import type { ClientId, Micros, ServerId } from '../base/ids.ts'
import type { Fact } from './facts.ts'
import type { InFlightMessage } from './flight.ts'
import type { ScriptItem } from './script.ts'

/** What triggered a simulation event: a message, a timer, a disk, a client or an intervention (`Act`). */
export type EventTrigger =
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
  event(index: number, at: Micros, cause: number, what: EventTrigger): void
  fact(fact: Fact): void
  sent(flight: InFlightMessage): void
  /** Called when a message is delivered or lost. */
  ended(flight: InFlightMessage, how: 'arrived' | 'lost'): void
  /** Called when an intervention may have changed the arrival time or outcome of in-flight messages. */
  redirected(): void
}

/** Records when and why a run stopped permanently. */
export interface RunHalt {
  readonly at: Micros
  /** The index of the run's last event. */
  readonly event: number
  readonly fact: Fact
}
