import { findStateCauses, type StateCause } from '#analysis/causes/state-causes.ts'
import { findTimeoutCauseOrigin } from '#analysis/causes/timeout-causes.ts'
import { explainTimeout, type TimeoutExplanation } from '#analysis/causes/timeouts.ts'
import type { NodeId } from '#core/base/ids.ts'
import type { SimulationHistory } from '#core/simulation/history.ts'
import type { ExecutedEvent } from '#core/simulation/notable-events.ts'
import { describeEventWithoutFacts } from '../narration/facts/describe-fact.ts'
import type { EventSentence } from '../narration/sentence.ts'
import { describeStateCause } from '../narration/state-causes.ts'
import { describeOrigin, describeTimeoutCause } from '../narration/timeout-causes.ts'
import { buildEventCaption, type CaptionedEvent, replayEvent } from './captions.ts'

/** Under load, each batch of entries is caused by the reply to the previous one, almost without end. */
const MAX_CHAIN_LENGTH = 60

/**
 * Answers "Why?" for an event: returns the event and its causes, newest first. The cause of an election timeout
 * is whatever kept heartbeats or votes from arriving in time. An event that depends on a server's state, such as a
 * rejection, leads to where that state came from. The last caption has an `origin` unless the
 * chain was cut short or ends at a routine event. Changes the history's position.
 */
export function buildEventCauses<Verdict>(
  history: SimulationHistory<Verdict>,
  event: number,
): CaptionedEvent[] {
  const chain: CaptionedEvent[] = []
  // Faults that the chain depends on without passing through them.
  const contributing: CaptionedEvent[][] = []
  let recipient: NodeId | null = null
  for (let next = event; next >= 0 && chain.length < MAX_CHAIN_LENGTH; ) {
    const executed = replayEvent(history, next)
    if (executed === null) break
    chain.push(captionEvent(history, executed))
    const state = findStateCauses(history, executed, recipient)
    recipient = 'flight' in executed.what ? executed.what.flight.message.to : null
    const captions = state.causes.map((cause) => captionStateCause(history, cause))
    if (state.next === null) contributing.push(...captions)
    else {
      chain.push(...captions.flat())
      next = state.next
      continue
    }
    history.seek(executed.event + 1)
    const explanation = explainTimeout(history, executed)
    contributing.push(...captionRefusals(history, explanation))
    history.seek(executed.event + 1)
    next =
      explanation === null
        ? findDirectCause(history, executed)
        : appendTimeoutCauses(history, chain, explanation, executed.cause)
  }
  for (const captions of contributing) {
    const fault = captions.at(-1)
    const isListed = chain.some(({ event, origin }) => event === fault?.event && origin === fault.origin)
    if (!isListed) chain.push(...captions)
  }
  return chain
}

/** Captions the faults that left a candidate's log behind, if it timed out because voters refused it. */
function captionRefusals<Verdict>(
  history: SimulationHistory<Verdict>,
  explanation: TimeoutExplanation | null,
): CaptionedEvent[][] {
  const refused = explanation?.timeoutCauses.find(({ kind }) => kind === 'Refused')
  const refusal = refused === undefined ? null : replayEvent(history, refused.event)
  if (refusal === null) return []
  return findStateCauses(history, refusal).causes.map((cause) => captionStateCause(history, cause))
}

/** Returns a line about the state, unless its origin says it all, and a line for the intervention behind it. */
function captionStateCause<Verdict>(
  history: SimulationHistory<Verdict>,
  cause: StateCause,
): CaptionedEvent[] {
  const text = describeStateCause(cause)
  const state = text === null ? [] : [captionText(history, cause.event, text)]
  const origin = cause.origin < 0 ? null : replayEvent(history, cause.origin)
  return origin === null ? state : [...state, captionEvent(history, origin)]
}

/** A heartbeat is sent because the server is leader, not because it sent the previous heartbeat. */
function findDirectCause<Verdict>(history: SimulationHistory<Verdict>, executed: ExecutedEvent): number {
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
function appendTimeoutCauses<Verdict>(
  history: SimulationHistory<Verdict>,
  chain: CaptionedEvent[],
  { server, timeoutCauses }: TimeoutExplanation,
  timerSetBy: number,
): number {
  let next = -1
  for (const timeoutCause of timeoutCauses) {
    const origin = findTimeoutCauseOrigin(history, timeoutCause, timerSetBy)
    const caption = captionText(history, timeoutCause.event, describeTimeoutCause(timeoutCause, server))
    const cause = origin.kind === 'event' ? replayEvent(history, origin.event) : null
    const isIntervention = cause?.what.kind === 'Act'
    // These causes are the intervention itself, which needs no second line.
    if (isIntervention && cause.event === timeoutCause.event && timeoutCause.kind !== 'NoLeader') {
      chain.push({ ...caption, origin: 'intervention' })
      next = -1
      continue
    }
    chain.push(caption)
    if (isIntervention) chain.push(captionEvent(history, cause))
    else if (origin.kind !== 'event') {
      const kind = origin.kind === 'start' ? 'start' : 'setting'
      chain.push({ ...captionText(history, -1, describeOrigin(origin)), origin: kind })
    }
    next = cause === null || isIntervention ? -1 : cause.event
  }
  return next
}

/** Captions the event that the history has just replayed, with only its most important sentences. */
function captionEvent<Verdict>(
  { world }: SimulationHistory<Verdict>,
  executed: ExecutedEvent,
): CaptionedEvent {
  const caption = buildEventCaption(executed, world.eventsNow, true)
  const notable = caption.sentences.filter(({ importance }) => importance === 'notable')
  const [first = describeEventWithoutFacts(executed.what)] = caption.sentences
  return {
    ...caption,
    sentences: notable.length > 0 ? notable.slice(0, 2) : [first],
    ...(executed.what.kind === 'Act' && { origin: 'intervention' }),
  }
}

function captionText<Verdict>(
  history: SimulationHistory<Verdict>,
  event: number,
  text: string,
): CaptionedEvent {
  history.seek(event + 1)
  const { now: at, eventsNow: skip } = history.world
  const sentence: EventSentence = {
    summary: [],
    subject: '',
    parts: [{ text }],
    rule: null,
    importance: 'notable',
  }
  return { event, at, skip, sentences: [sentence], targets: [], isStep: true }
}
