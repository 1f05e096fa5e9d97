// Explains how something came about in a trace. A trace does not record causes, so they are inferred: a receipt is
// caused by its send, and a send by what the sender did before.

import type { CausalEvent } from '#analysis/causes/causal-events.ts'
import type { TraceEvent } from '../model/events/event.ts'
import { isReplyMessage } from '../model/events/parsed-line.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import type { TraceReplay } from '../model/replay/replay.ts'

/** How many of the latest crashes an explanation includes. */
const MAX_CRASHES = 6
/** The index that stands for no event, here and in the results of `TraceReplay`. */
const NOT_FOUND = -1

/**
 * Returns the events that explain a violation at a trace event, oldest first: the event's chain of causes, the chain
 * behind its server's last change of log or vote, and recent crashes. The event and that change are *milestones*,
 * which the explanation must show even if nothing notable happened in them.
 */
export function findTraceViolationCauses(replay: TraceReplay, violationIndex: number): CausalEvent[] {
  const milestones = [violationIndex, findLastLogOrVoteChange(replay, violationIndex)]
  const eventIndexes = new Set([
    ...milestones.flatMap((milestone) => chainTo(replay, milestone)),
    ...listRecentCrashes(replay, violationIndex),
  ])
  return [...eventIndexes]
    .sort((a, b) => a - b)
    .map((eventIndex) => {
      const link = toCausalEvent(replay, eventIndex)
      return milestones.includes(eventIndex) ? { ...link, isMilestone: true } : link
    })
}

/** Returns a trace event and its chain of causes, newest first. */
export const findTraceCausalChain = (replay: TraceReplay, eventIndex: number): CausalEvent[] =>
  chainTo(replay, eventIndex).map((index) => toCausalEvent(replay, index))

function toCausalEvent(replay: TraceReplay, eventIndex: number): CausalEvent {
  const at = replay.timeOf(eventIndex)
  const countBeforeThatTime = replay.countEventsUpTo(at - 1)
  const skip = eventIndex + 1 - countBeforeThatTime
  return {
    event: eventIndex,
    at,
    skip,
    subject: { kind: 'facts', facts: deriveReplayFacts(replay, eventIndex) },
    isMilestone: false,
  }
}

/** Returns an event, its cause, the cause of that, and so on. The chain of `NOT_FOUND` is empty. */
function chainTo(replay: TraceReplay, eventIndex: number): number[] {
  const chain: number[] = []
  let current = eventIndex
  while (current !== NOT_FOUND && !chain.includes(current)) {
    chain.push(current)
    current = causeOf(replay, current)
  }
  return chain
}

/** Returns the event that directly caused the given one, or `NOT_FOUND`. */
function causeOf(replay: TraceReplay, eventIndex: number): number {
  const { events, sendEvents } = replay.timeline
  const { kind, message, node, peer, after } = events[eventIndex] as TraceEvent
  if (kind === 'recv') return sendEvents[eventIndex] as number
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

/** Returns the same server's last earlier event that changed its log or cast a vote, or `NOT_FOUND`. */
function findLastLogOrVoteChange(replay: TraceReplay, eventIndex: number): number {
  const { node } = replay.timeline.events[eventIndex] as TraceEvent
  return replay.findLastEventIndex(node, eventIndex, ({ before, after }) => {
    const hasVoted = replay.votedFor(after) !== null && after.vote !== before.vote
    return before.log !== after.log || hasVoted
  })
}

/** Returns the last few crashes before an event, ignoring any earlier runs of the cluster in the same trace. */
function listRecentCrashes(replay: TraceReplay, eventIndex: number): number[] {
  const runStart = replay.runStartOf(eventIndex)
  const crashes = replay.statusChanges.filter(
    ({ event, state }) => event >= runStart && event < eventIndex && state === 'down',
  )
  return crashes.slice(-MAX_CRASHES).map((crash) => crash.event)
}
