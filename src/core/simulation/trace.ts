import type { ClientId, Micros, ServerId } from '../base/ids.ts'
import type { Fact } from './facts.ts'
import type { InFlightMessage } from './flight.ts'
import type { ScriptItem } from './script.ts'

/** What kind of thing an event is. */
export type EventTrigger =
  | { readonly kind: 'Arrival'; readonly flight: InFlightMessage }
  | { readonly kind: 'Loss'; readonly flight: InFlightMessage }
  | { readonly kind: 'Timer'; readonly server: ServerId }
  /** A write is done. */
  | { readonly kind: 'Disk'; readonly server: ServerId }
  | { readonly kind: 'Client'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly item: ScriptItem }

/** Watches a run. Without a trace, nothing of the run is recorded. */
export interface SimulationObserver {
  /** An event begins. `cause` is the event that led to it; −1 for the start of the run. */
  event(index: number, at: Micros, cause: number, what: EventTrigger): void
  fact(fact: Fact): void
  sent(flight: InFlightMessage): void
  /** A message is no longer in flight. */
  ended(flight: InFlightMessage, how: 'arrived' | 'lost'): void
  /** What is on its way was changed by hand: places and times may differ. */
  redirected(): void
}

/** Why a run stopped for good. */
export interface RunHalt {
  readonly at: Micros
  /** The event in which it happened. */
  readonly event: number
  readonly fact: Fact
}
