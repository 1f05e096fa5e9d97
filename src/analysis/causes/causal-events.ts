// The events behind another event or a violation, as data. The page puts them into words, so that the simulation
// worker starts without the narration.

import type { Micros, ServerId } from '#core/base/ids.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { findEventsExplainingViolation } from '../search/conflicting-events.ts'
import type { FoundViolation } from '../search/counterexample.ts'
import { findHarmlessFaults } from './harmless-faults.ts'
import type { StateCause } from './state-origins.ts'
import type { TimeoutCause, TimeoutCauseOrigin } from './timeout-causes.ts'
import { isHarmless } from './violation-causes.ts'

/** One link in a chain of causes, with its position in the run. */
export interface CausalEvent {
  readonly event: number
  readonly at: Micros
  /** The event's 1-based position among the events that share the timestamp `at`. */
  readonly skip: number
  readonly subject: CausalSubject
  /** Whether the event deserves a step, whatever happened in it. */
  readonly isMilestone: boolean
  /** Set if nothing within the run caused this. A setting and the start of the run have the event index -1. */
  readonly origin?: 'intervention' | 'setting' | 'start'
}

/** What there is to say about a `CausalEvent`: all of its facts, the most important ones, or a reason. */
export type CausalSubject =
  | { readonly kind: 'facts'; readonly facts: readonly Fact[] }
  | ({ readonly kind: 'summary' } & Pick<ExecutedEvent, 'facts' | 'what'>)
  | { readonly kind: 'state'; readonly cause: StateCause }
  | { readonly kind: 'timeout'; readonly cause: TimeoutCause; readonly server: ServerId }
  | { readonly kind: 'origin'; readonly origin: Exclude<TimeoutCauseOrigin, { kind: 'event' }> }

/** Returns `event` and its chain of causes, oldest first. Leaves `history` positioned just after `event`. */
export function findCausalChain(history: SimulationHistory<unknown>, event: number): CausalEvent[] {
  const chain: CausalEvent[] = []
  for (let at = event; at >= 0; ) {
    const executed = replayEvent(history, at)
    if (executed === null) break
    chain.push(toCausalEvent(executed, history.world.eventCountNow))
    at = executed.cause
  }
  history.seek(event + 1)
  return chain.reverse()
}

/**
 * Returns the events that explain a safety violation, oldest first: the interventions, the related earlier
 * events and their causes, and the violation itself. Seeks `history` to just after the violation.
 */
export function findEventsBehindViolation(
  history: SimulationHistory<unknown>,
  finding: FoundViolation,
): CausalEvent[] {
  history.seek(finding.event + 1)
  history.record(finding.event)
  const harmless = findHarmlessFaults(history.world.setup, finding)
  const facts = history.recording.facts.filter((record) => !isHarmless(record, harmless))
  const anchors = [finding.event, ...findEventsExplainingViolation(facts, finding)]
  const found = new Map<number, CausalEvent>()
  for (const anchor of anchors) {
    for (const link of findCausalChain(history, anchor)) found.set(link.event, link)
    const last = found.get(anchor)
    if (last !== undefined) found.set(anchor, { ...last, isMilestone: true })
  }
  for (const event of history.interventionEvents) {
    if (event > finding.event || found.has(event)) continue
    const executed = replayEvent(history, event)
    if (executed !== null) found.set(event, toCausalEvent(executed, history.world.eventCountNow))
  }
  history.seek(finding.event + 1)
  return [...found.values()].sort((a, b) => a.event - b.event)
}

/** Seeks to just after an event and returns it, or returns `null` if the run ends before it. */
export function replayEvent(history: SimulationHistory<unknown>, event: number): ExecutedEvent | null {
  history.seek(event + 1)
  return history.lastEvent?.event === event ? history.lastEvent : null
}

function toCausalEvent({ event, at, facts, what }: ExecutedEvent, skip: number): CausalEvent {
  return { event, at, skip, subject: { kind: 'facts', facts }, isMilestone: what.kind === 'Act' }
}
