import type { CausalEvent } from '#analysis/causes/causal-events.ts'
import type { TraceEvent } from '../model/events/event.ts'
import { isReplyMessage } from '../model/events/parsed-line.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import type { TraceReplay } from '../model/replay/replay.ts'

const MAX_CRASHES = 6

/**
 * Returns the events that led to a trace event, oldest first. They also cover recent crashes,
 * and explain why the server last changed its log or vote.
 */
export function findTraceEventCauses(replay: TraceReplay, event: number): CausalEvent[] {
  const anchors = [event, lastChangeBefore(replay, event)]
  const steps = new Set([
    ...anchors.flatMap((anchor) => chainTo(replay, anchor)),
    ...recentCrashes(replay, event),
  ])
  return [...steps]
    .sort((a, b) => a - b)
    .map((step) => {
      const link = toCausalEvent(replay, step)
      return anchors.includes(step) ? { ...link, isMilestone: true } : link
    })
}

/** Returns a trace event and its chain of causes, newest first. */
export const findTraceCausalChain = (replay: TraceReplay, event: number): CausalEvent[] =>
  chainTo(replay, event).map((step) => toCausalEvent(replay, step))

function toCausalEvent(replay: TraceReplay, step: number): CausalEvent {
  const at = replay.timeOf(step)
  const skip = step + 1 - replay.stepsBy(at - 1)
  return {
    event: step,
    at,
    skip,
    subject: { kind: 'facts', facts: deriveReplayFacts(replay, step) },
    isMilestone: false,
  }
}

/** Returns `event` followed by its transitive causes, newest first. */
function chainTo(replay: TraceReplay, event: number): number[] {
  const chain: number[] = []
  for (let step = event; step >= 0 && !chain.includes(step); step = causeOf(replay, step)) chain.push(step)
  return chain
}

/** Returns the index of the trace event that directly caused the given one, or -1 if it is unknown. */
function causeOf(replay: TraceReplay, step: number): number {
  const { events, senders } = replay.timeline
  const { kind, message, node, peer, after } = events[step] as TraceEvent
  if (kind === 'recv') return senders[step] as number
  if (kind !== 'send' || message === null) return -1
  // A reply is caused by its request; a request, by a change of the sender's log, role or term.
  if (isReplyMessage(message))
    return replay.lastStep(node, step, (earlier) => earlier.kind === 'recv' && earlier.peer === peer)
  if (message.kind === 'AppendEntries' && (message.entries?.length ?? 0) > 0)
    return replay.lastStep(node, step, (earlier) => earlier.before.log !== earlier.after.log)
  return replay.lastStep(
    node,
    step,
    (earlier) => earlier.before.role !== after.role || earlier.before.term !== after.term,
  )
}

/**
 * Returns the index of the last trace event before `event` that changed the same server's log or vote, or -1.
 */
function lastChangeBefore(replay: TraceReplay, event: number): number {
  const { node } = replay.timeline.events[event] as TraceEvent
  return replay.lastStep(node, event, ({ before, after }) => {
    const hasVoted = replay.votedFor(after) !== null && after.vote !== before.vote
    return before.log !== after.log || hasVoted
  })
}

function recentCrashes(replay: TraceReplay, event: number): number[] {
  const start = replay.runStartOf(event)
  const crashes = replay.statusChanges.filter(
    ({ event: step, state }) => step >= start && step < event && state === 'down',
  )
  return crashes.slice(-MAX_CRASHES).map((crash) => crash.event)
}
