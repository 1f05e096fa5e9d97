import type { NodeId } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { findViolationAtEvent } from '../queries/safety.ts'
import { type CausalEvent, type CausalSubject, replayEvent } from './causal-events.ts'
import { findHarmlessFaults } from './harmless-faults.ts'
import { findMissingQuorumCauses, findStateCauses } from './state-causes.ts'
import type { StateCause } from './state-origins.ts'
import { findTimeoutCauseOrigin } from './timeout-causes.ts'
import { explainTimeout, type TimeoutExplanation } from './timeouts.ts'
import { findViolationCause } from './violation-causes.ts'

/** Under load, each batch of entries is caused by the reply to the previous one, almost without end. */
const MAX_CHAIN_LENGTH = 60

/**
 * Answers "Why?" for an event: returns the event and its causes, newest first. The cause of an election timeout
 * is whatever kept heartbeats or votes from arriving in time. An event that depends on a server's state, such as a
 * rejection, leads to where that state came from. The last link has an `origin` unless the
 * chain was cut short or ends at a routine event. Changes the history's position.
 */
export function findEventCauses(history: SimulationHistory<unknown>, event: number): CausalEvent[] {
  const chain: CausalEvent[] = []
  // Faults that the chain depends on without passing through them.
  const contributing: CausalEvent[][] = []
  let recipient: NodeId | null = null
  for (let next = event; next >= 0 && chain.length < MAX_CHAIN_LENGTH; ) {
    const executed = replayEvent(history, next)
    if (executed === null) break
    chain.push(linkToEvent(history, omitRequestsToOthers(executed, recipient)))
    const state = findStateCauses(history, executed, recipient)
    recipient = 'flight' in executed.what ? executed.what.flight.message.to : null
    const links = state.causes.map((cause) => linksToStateCause(history, cause))
    if (state.next === null) contributing.push(...links)
    else {
      chain.push(...links.flat())
      next = state.next
      continue
    }
    history.seek(executed.event + 1)
    const explanation = explainTimeout(history, executed)
    contributing.push(...linksToRefusals(history, explanation), ...linksToOtherFaults(history, explanation))
    history.seek(executed.event + 1)
    next =
      explanation === null
        ? findDirectCause(history, executed)
        : appendTimeoutCauses(history, chain, explanation, executed.cause)
  }
  for (const links of contributing) {
    const fault = links.at(-1)
    const isListed = chain.some(({ event, origin }) => event === fault?.event && origin === fault.origin)
    if (!isListed) chain.push(...links)
  }
  return chain
}

/**
 * Like `findEventCauses`, but if the event violates safety because of an unsafe edit, the causes include that edit,
 * even if its effect reached the event only through other servers.
 */
export function findCheckedEventCauses(
  history: SafetyCheckedSimulationHistory,
  event: number,
): CausalEvent[] {
  const chain = findEventCauses(history, event)
  const violation = findViolationAtEvent(history, event)
  if (violation === null) return chain
  const facts = history.recording.facts.filter((record) => record.event <= event)
  const harmless = findHarmlessFaults(history.world.setup, { ...violation, violation })
  const cause = findViolationCause(facts, violation, history.notes, harmless)
  if (cause?.kind !== 'UnsafeEdit' || chain.some((link) => link.event === cause.record.event)) return chain
  const edit = replayEvent(history, cause.record.event)
  return edit === null ? chain : [...chain, linkToEvent(history, edit)]
}

/**
 * Answers "Why?" for a leader or a candidate that lacks a quorum after an event: returns every fault in its way, latest
 * first. If there is none, explains the event instead. Changes the history's position.
 */
export function findQuorumCauses(history: SafetyCheckedSimulationHistory, event: number): CausalEvent[] {
  const links = findMissingQuorumCauses(history, event).flatMap((cause) => linksToStateCause(history, cause))
  return links.length > 0 ? links : findCheckedEventCauses(history, event)
}

/** Finds the interventions behind the lost messages for which a timeout's cause gives only one example. */
function linksToOtherFaults(
  history: SimulationHistory<unknown>,
  explanation: TimeoutExplanation | null,
): CausalEvent[][] {
  const others =
    explanation?.timeoutCauses.flatMap((cause) => ('others' in cause && cause.others) || []) ?? []
  return others.flatMap((cause) => {
    const origin = findTimeoutCauseOrigin(history, cause, -1)
    const fault = origin.kind === 'event' ? replayEvent(history, origin.event) : null
    return fault?.what.kind === 'Act' ? [[linkToEvent(history, fault)]] : []
  })
}

/** Finds the faults that left a candidate's log behind, if it timed out because voters refused it. */
function linksToRefusals(
  history: SimulationHistory<unknown>,
  explanation: TimeoutExplanation | null,
): CausalEvent[][] {
  const refused = explanation?.timeoutCauses.find(({ kind }) => kind === 'Refused')
  const refusal = refused === undefined ? null : replayEvent(history, refused.event)
  if (refusal === null) return []
  return findStateCauses(history, refusal).causes.map((cause) => linksToStateCause(history, cause))
}

/** Returns a link about the state, unless its origin says it all, and a link for the intervention behind it. */
function linksToStateCause(history: SimulationHistory<unknown>, cause: StateCause): CausalEvent[] {
  const isToldByOrigin = cause.kind === 'LostEntry' || cause.kind === 'MessageFault' || cause.kind === 'Edit'
  const state = isToldByOrigin ? [] : [linkToReason(history, cause.event, { kind: 'state', cause })]
  const origin = cause.origin < 0 ? null : replayEvent(history, cause.origin)
  return origin === null ? state : [...state, linkToEvent(history, origin)]
}

/** A heartbeat is sent because the server is leader, not because it sent the previous heartbeat. */
function findDirectCause(history: SimulationHistory<unknown>, executed: ExecutedEvent): number {
  const { what, facts, event, cause } = executed
  if (what.kind !== 'Timer' || !facts.some(({ kind }) => kind === 'HeartbeatsSent')) return cause
  const term = history.world.hostOf(what.server)?.server.currentTerm
  const elected = history.findEventThatMadeTrue(event, (hosts) => {
    const server = hosts[what.server - 1]?.server
    return server?.role === 'leader' && server.currentTerm === term
  })
  return Math.min(elected, event - 1)
}

/** Appends each cause and its origin. Returns the index of the event at which the chain goes on, or -1. */
function appendTimeoutCauses(
  history: SimulationHistory<unknown>,
  chain: CausalEvent[],
  { server, timeoutCauses }: TimeoutExplanation,
  timerSetBy: number,
): number {
  let next = -1
  for (const timeoutCause of timeoutCauses) {
    const origin = findTimeoutCauseOrigin(history, timeoutCause, timerSetBy)
    const link = linkToReason(history, timeoutCause.event, { kind: 'timeout', cause: timeoutCause, server })
    const cause = origin.kind === 'event' ? replayEvent(history, origin.event) : null
    const isIntervention = cause?.what.kind === 'Act'
    // These causes are the intervention itself, which needs no second link.
    if (isIntervention && cause.event === timeoutCause.event && timeoutCause.kind !== 'NoLeader') {
      chain.push({ ...link, origin: 'intervention' })
      next = -1
      continue
    }
    chain.push(link)
    if (isIntervention) chain.push(linkToEvent(history, cause))
    else if (origin.kind !== 'event') {
      const kind = origin.kind === 'start' ? 'start' : 'setting'
      chain.push({ ...linkToReason(history, -1, { kind: 'origin', origin }), origin: kind })
    }
    next = cause === null || isIntervention ? -1 : cause.event
  }
  return next
}

/** One event can send requests to several servers. Keeps only the one that the chain of causes came through. */
function omitRequestsToOthers(executed: ExecutedEvent, recipient: NodeId | null): ExecutedEvent {
  const facts = executed.facts.filter((fact) => {
    if (fact.kind === 'HeartbeatsSent') return fact.to.some((id) => id === recipient)
    const isRequest =
      fact.kind === 'VoteRetried' || fact.kind === 'EntriesSent' || fact.kind === 'SnapshotSent'
    return !isRequest || fact.to === recipient
  })
  return recipient === null || facts.length === 0 ? executed : { ...executed, facts }
}

/** Returns the link for the event that the history has just replayed. */
function linkToEvent(
  { world }: SimulationHistory<unknown>,
  { event, at, facts, what }: ExecutedEvent,
): CausalEvent {
  const link = { event, at, skip: world.eventCountNow, isMilestone: true }
  return {
    ...link,
    subject: { kind: 'summary', facts, what },
    ...(what.kind === 'Act' && { origin: 'intervention' }),
  }
}

function linkToReason(
  history: SimulationHistory<unknown>,
  event: number,
  subject: CausalSubject,
): CausalEvent {
  history.seek(event + 1)
  const { now: at, eventCountNow: skip } = history.world
  return { event, at, skip, subject, isMilestone: true }
}
