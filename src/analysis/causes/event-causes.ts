// Answers the user's question "Why did this happen?" with a chain of links that leads back from an event, ideally to an
// intervention (an outside action, such as a crash) or a setting. From each event, the chain goes on to one of these:
// 1. The origin of the state that decided the event's outcome, such as the partition that left a log behind.
// 2. For a timeout, whatever kept heartbeats or votes from arriving in time.
// 3. Otherwise, the event that triggered it, such as the sending of the message that arrived.

import type { NodeId, ServerId } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import { findViolationAtEvent } from '../queries/safety.ts'
import { type CausalEvent, type CausalSubject, replayEvent } from './causal-events.ts'
import { findHarmlessFaults } from './harmless-faults.ts'
import { findMissingQuorumCauses, findStateCauses } from './state-causes.ts'
import type { StateCause } from './state-origins.ts'
import { findTimeoutCauseOrigin, type TimeoutCause } from './timeout-causes.ts'
import { explainTimeout, type TimeoutExplanation } from './timeouts.ts'
import { findViolationCause } from './violation-causes.ts'

/** A chain needs a limit because, under load, each batch of entries is caused by the reply to the previous batch. */
const MAX_CHAIN_LENGTH = 60

/**
 * Returns the event with the given index and its causes, newest first, followed by any contributing faults. The last
 * link has an `origin` unless the chain was cut short or ends at a routine event. Changes the history's position.
 */
export function findEventCauses(history: SimulationHistory<unknown>, event: number): CausalEvent[] {
  const chain: CausalEvent[] = []
  // Faults that the chain depends on without passing through them. Each list of links ends in one such fault.
  const contributing: CausalEvent[][] = []
  // If the previous link was the arrival of a message, the node that received it.
  let recipient: NodeId | null = null
  let next = event
  while (next !== NO_EVENT && chain.length < MAX_CHAIN_LENGTH) {
    const executed = replayEvent(history, next)
    if (executed === null) break
    chain.push(linkToEvent(history, omitRequestsToOthers(executed, recipient)))

    // 1. Follow the state that decided the outcome, if there is one.
    const state = findStateCauses(history, executed, recipient)
    recipient = 'flight' in executed.what ? executed.what.flight.message.to : null
    const stateLinks = state.causes.map((cause) => linksToStateCause(history, cause))
    if (state.next !== null) {
      chain.push(...stateLinks.flat())
      next = state.next
      continue
    }
    contributing.push(...stateLinks)

    // 2. and 3. Follow a timeout's causes, or else the trigger. Each search moves the history, so seek back in between.
    history.seek(executed.event + 1)
    const explanation = explainTimeout(history, executed)
    contributing.push(...linksToRefusals(history, explanation), ...linksToOtherFaults(history, explanation))
    history.seek(executed.event + 1)
    next =
      explanation === null
        ? findDirectCause(history, executed)
        : appendTimeoutCauses(history, chain, explanation, executed.cause)
  }
  appendUnlistedFaults(chain, contributing)
  return chain
}

/** Appends the links that lead to each contributing fault, unless the chain already has that fault. */
function appendUnlistedFaults(chain: CausalEvent[], contributing: readonly (readonly CausalEvent[])[]): void {
  for (const links of contributing) {
    const fault = links.at(-1)
    const isListed = chain.some(({ event, origin }) => event === fault?.event && origin === fault.origin)
    if (!isListed) chain.push(...links)
  }
}

/**
 * Like `findEventCauses`, but if the event violates safety because a server or a message was edited by hand, the causes
 * include that edit, even if its effect reached the event only through other servers.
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
 * Explains why a leader or a candidate lacks a quorum after an event: returns every fault that blocks it, latest first.
 * If there is none, explains the event instead. Changes the history's position.
 */
export function findQuorumCauses(history: SafetyCheckedSimulationHistory, event: number): CausalEvent[] {
  const links = findMissingQuorumCauses(history, event).flatMap((cause) => linksToStateCause(history, cause))
  return links.length > 0 ? links : findCheckedEventCauses(history, event)
}

/**
 * When several network links failed in the same way, a timeout's cause names one of them and lists the rest in
 * `others`. Finds the interventions behind those others.
 */
function linksToOtherFaults(
  history: SimulationHistory<unknown>,
  explanation: TimeoutExplanation | null,
): CausalEvent[][] {
  if (explanation === null) return []
  const others = explanation.timeoutCauses.flatMap((cause) => ('others' in cause ? (cause.others ?? []) : []))
  return others.flatMap((cause) => {
    const origin = findTimeoutCauseOrigin(history, cause, NO_EVENT)
    const fault = origin.kind === 'event' ? replayEvent(history, origin.event) : null
    return fault !== null && isIntervention(fault) ? [[linkToEvent(history, fault)]] : []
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

/** Returns a link for a state and one for the intervention behind it. Omits the first if the second describes both. */
function linksToStateCause(history: SimulationHistory<unknown>, cause: StateCause): CausalEvent[] {
  const isDescribedByOrigin =
    cause.kind === 'LostEntry' || cause.kind === 'MessageFault' || cause.kind === 'Edit'
  const state = isDescribedByOrigin ? [] : [linkToReason(history, cause.event, { kind: 'state', cause })]
  const origin = cause.origin === NO_EVENT ? null : replayEvent(history, cause.origin)
  return origin === null ? state : [...state, linkToEvent(history, origin)]
}

/**
 * Returns the index of the event that triggered `executed`. For a heartbeat, returns the leader's election instead: a
 * heartbeat is sent because the server is leader, not because it sent the previous heartbeat.
 */
function findDirectCause(history: SimulationHistory<unknown>, executed: ExecutedEvent): number {
  const { what, facts, event, cause } = executed
  if (what.kind !== 'Timer' || !facts.some(({ kind }) => kind === 'HeartbeatsSent')) return cause
  const term = history.world.hostOf(what.server)?.server.currentTerm
  const elected = history.findEventThatMadeTrue(event, (hosts) => {
    const server = hosts[what.server - 1]?.server
    return server?.role === 'leader' && server.currentTerm === term
  })
  // The chain must move backward, so the cause is at the latest the previous event.
  return Math.min(elected, event - 1)
}

/**
 * Appends the links for all of a timeout's causes. The chain goes on only from the last one, which is the main cause.
 * Returns the index of the event at which it goes on, or `NO_EVENT` if it ends here.
 */
function appendTimeoutCauses(
  history: SimulationHistory<unknown>,
  chain: CausalEvent[],
  { server, timeoutCauses }: TimeoutExplanation,
  timerSetBy: number,
): number {
  let next = NO_EVENT
  for (const timeoutCause of timeoutCauses)
    next = appendTimeoutCause(history, chain, timeoutCause, server, timerSetBy)
  return next
}

/**
 * Appends a link for a timeout's cause and one for the intervention or setting behind it, and returns `NO_EVENT`. If
 * the cause comes from an ordinary event instead, appends only the first link and returns that event's index.
 */
function appendTimeoutCause(
  history: SimulationHistory<unknown>,
  chain: CausalEvent[],
  cause: TimeoutCause,
  server: ServerId,
  timerSetBy: number,
): number {
  const origin = findTimeoutCauseOrigin(history, cause, timerSetBy)
  const link = linkToReason(history, cause.event, { kind: 'timeout', cause, server })
  if (origin.kind !== 'event') {
    const originLink = linkToReason(history, NO_EVENT, { kind: 'origin', origin })
    chain.push(link, { ...originLink, origin: origin.kind === 'start' ? 'start' : 'setting' })
    return NO_EVENT
  }

  const originEvent = replayEvent(history, origin.event)
  if (originEvent === null || !isIntervention(originEvent)) {
    chain.push(link)
    return originEvent?.event ?? NO_EVENT
  }

  // A cause such as "the leader crashed" is the intervention itself, which then needs no link of its own. `NoLeader` is
  // only positioned at the event that set the timer, and does not describe that event.
  const isInterventionItself = originEvent.event === cause.event && cause.kind !== 'NoLeader'
  if (isInterventionItself) chain.push({ ...link, origin: 'intervention' })
  else chain.push(link, linkToEvent(history, originEvent))
  return NO_EVENT
}

const isIntervention = ({ what }: ExecutedEvent): boolean => what.kind === 'Act'

/**
 * One event can send requests to several servers, but the chain came through only one. Drops the facts (the records of
 * what the event did) about requests to servers other than `recipient`, unless that would leave no facts.
 */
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

/** Returns a link that is positioned at an event, but describes a state, a timeout's cause or a setting. */
function linkToReason(
  history: SimulationHistory<unknown>,
  event: number,
  subject: CausalSubject,
): CausalEvent {
  history.seek(event + 1)
  const { now: at, eventCountNow: skip } = history.world
  return { event, at, skip, subject, isMilestone: true }
}
