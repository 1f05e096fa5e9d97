// Explains how something came about in a *trace*, the event log of the user's own Raft implementation. A trace does not
// record causes, so they are inferred: a receipt is caused by its send, and a send by what the sender did before.
//
// A *transition* is one line of the trace, with the server's state before and after. The functions here identify a
// transition, or its event, by its index in playback order.

import type { CausalEvent } from '#analysis/causes/causal-events.ts'
import type { TraceEvent } from '../model/events/event.ts'
import { isReplyMessage } from '../model/events/parsed-line.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import type { TraceReplay } from '../model/replay/replay.ts'

/** How many of the latest crashes an explanation includes. */
const MAX_CRASHES = 6
/** The index that stands for no transition, here and in the results of `TraceReplay`. */
const NOT_FOUND = -1

/**
 * Returns the events that led to a trace event, oldest first: its chain of causes, the chain behind its server's last
 * change of log or vote, and recent crashes. The event and that change are marked as milestones.
 */
export function findTraceEventCauses(replay: TraceReplay, event: number): CausalEvent[] {
  const milestones = [event, lastChangeBefore(replay, event)]
  const eventIndexes = new Set([
    ...milestones.flatMap((milestone) => chainTo(replay, milestone)),
    ...recentCrashes(replay, event),
  ])
  return [...eventIndexes]
    .sort((a, b) => a - b)
    .map((eventIndex) => {
      const link = toCausalEvent(replay, eventIndex)
      return milestones.includes(eventIndex) ? { ...link, isMilestone: true } : link
    })
}

/** Returns a trace event and its chain of causes, newest first. */
export const findTraceCausalChain = (replay: TraceReplay, event: number): CausalEvent[] =>
  chainTo(replay, event).map((eventIndex) => toCausalEvent(replay, eventIndex))

function toCausalEvent(replay: TraceReplay, eventIndex: number): CausalEvent {
  const at = replay.timeOf(eventIndex)
  // Several transitions can share a time. `skip` is this one's place among them, counted from 1.
  const countBeforeThatTime = replay.transitionsBy(at - 1)
  const skip = eventIndex + 1 - countBeforeThatTime
  return {
    event: eventIndex,
    at,
    skip,
    subject: { kind: 'facts', facts: deriveReplayFacts(replay, eventIndex) },
    isMilestone: false,
  }
}

/** Returns `event` followed by its transitive causes, newest first. */
function chainTo(replay: TraceReplay, event: number): number[] {
  const chain: number[] = []
  for (
    let eventIndex = event;
    eventIndex !== NOT_FOUND && !chain.includes(eventIndex);
    eventIndex = causeOf(replay, eventIndex)
  )
    chain.push(eventIndex)
  return chain
}

/** Returns the transition that directly caused the given one, or `NOT_FOUND`. */
function causeOf(replay: TraceReplay, eventIndex: number): number {
  const { events, senders } = replay.timeline
  const { kind, message, node, peer, after } = events[eventIndex] as TraceEvent
  if (kind === 'recv') return senders[eventIndex] as number
  if (kind !== 'send' || message === null) return NOT_FOUND
  // A reply is caused by its request, which is taken to be the last message received from that peer.
  if (isReplyMessage(message))
    return replay.findLastEventIndex(
      node,
      eventIndex,
      (earlier) => earlier.kind === 'recv' && earlier.peer === peer,
    )
  // A request with entries is caused by the last change to the sender's log.
  if (message.kind === 'AppendEntries' && (message.entries?.length ?? 0) > 0)
    return replay.findLastEventIndex(node, eventIndex, (earlier) => earlier.before.log !== earlier.after.log)
  // Any other request is caused by the sender's entering its current role and term.
  return replay.findLastEventIndex(
    node,
    eventIndex,
    (earlier) => earlier.before.role !== after.role || earlier.before.term !== after.term,
  )
}

/** Returns the same server's last transition before `event` that changed its log or cast a vote, or `NOT_FOUND`. */
function lastChangeBefore(replay: TraceReplay, event: number): number {
  const { node } = replay.timeline.events[event] as TraceEvent
  return replay.findLastEventIndex(node, event, ({ before, after }) => {
    const hasVoted = replay.votedFor(after) !== null && after.vote !== before.vote
    return before.log !== after.log || hasVoted
  })
}

/** Returns the last few crashes before `event`, ignoring any earlier runs of the cluster in the same trace. */
function recentCrashes(replay: TraceReplay, event: number): number[] {
  const start = replay.runStartOf(event)
  const crashes = replay.statusChanges.filter(
    ({ event: eventIndex, state }) => eventIndex >= start && eventIndex < event && state === 'down',
  )
  return crashes.slice(-MAX_CRASHES).map((crash) => crash.event)
}
