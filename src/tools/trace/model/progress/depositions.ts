// Finds the leaders in a traced run that were deposed by one of their own followers: the follower timed out and its
// RequestVote reached the leader, so the leader was running and within reach. A streak of such depositions suggests
// that heartbeats are too rare for the election timeout.

import type { TraceHistory } from '../history/history.ts'
import type { TraceTransition } from '../history/transition.ts'

/** This many depositions in a row are a pattern. */
export const MIN_DEPOSED_LEADERS = 4

/** The end of a leader's term because one of its followers timed out. */
export interface Deposition {
  /** The term that ended. */
  readonly term: number
  /** The transition at which the follower timed out and began the next term. */
  readonly timeout: TraceTransition
  /**
   * The follower's last receipt of a message from the leader. That is the leader's RequestVote if no heartbeat arrived.
   */
  readonly lastContact: TraceTransition
}

/** Lists the streaks of successive leaders that were all deposed by their own followers, in order. */
export function listDepositionStreaks(history: TraceHistory): Deposition[][] {
  const byTerm = new Map<number | null, Deposition>()
  for (const transition of history.transitions) {
    const deposition = findDeposition(transition, history)
    if (deposition !== null && !byTerm.has(deposition.term)) byTerm.set(deposition.term, deposition)
  }
  const ledTerms = new Set(
    history.transitions.filter(({ role }) => role === 'leader').map(({ term }) => term),
  )
  const streaks: Deposition[][] = [[]]
  for (const term of ledTerms) {
    const deposition = byTerm.get(term)
    // A leader whose term ended in any other way ends the streak.
    if (deposition === undefined) streaks.push([])
    else streaks.at(-1)?.push(deposition)
  }
  return streaks.filter((streak) => streak.length > 0)
}

/**
 * Returns the deposition that a transition shows, or `null`. It shows one if it is a leader's receipt of RequestVote
 * for the next term, from a follower that began that term by timing out.
 */
function findDeposition(transition: TraceTransition, history: TraceHistory): Deposition | null {
  const { node, received, messageTerm: nextTerm, peer: follower } = transition
  if (received?.kind !== 'RequestVote' || nextTerm === null) return null
  const term = nextTerm - 1
  const [stepDown] = history.inTerm(node, nextTerm).transitions
  const ledUntilThen =
    stepDown?.oldRole === 'leader' && stepDown.oldTerm === term && stepDown.received !== null
  const [timeout] = history.inTerm(follower, nextTerm).transitions
  if (!ledUntilThen || timeout?.event.kind !== 'timeout') return null
  const { transitions } = history.inTerm(follower, term)
  const lastContact = transitions.findLast(
    (transition) => transition.received !== null && transition.peer === node,
  )
  return lastContact === undefined ? null : { term, timeout, lastContact }
}
