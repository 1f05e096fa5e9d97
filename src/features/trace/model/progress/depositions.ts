// Finds the leaders that lost office to a timeout although they were running and within reach.

import type { TraceHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'

/** This many depositions in a row are a pattern. */
export const MIN_DEPOSED_LEADERS = 4

/** The end of a leader's term through the `timeout` of one of its followers. */
export interface Deposition {
  readonly term: number
  readonly timeout: TraceStep
  /** The follower's last request from the leader, which is RequestVote if no heartbeat arrived. */
  readonly lastContact: TraceStep
}

/** Lists the streaks of successive leaders that were all deposed by their own followers, in order. */
export function listDepositionStreaks(history: TraceHistory): Deposition[][] {
  const byTerm = new Map<number | null, Deposition>()
  for (const step of history.steps) {
    const deposition = findDeposition(step, history)
    if (deposition !== null && !byTerm.has(deposition.term)) byTerm.set(deposition.term, deposition)
  }
  const ledTerms = new Set(history.steps.filter(({ role }) => role === 'leader').map(({ term }) => term))
  const streaks: Deposition[][] = [[]]
  for (const term of ledTerms) {
    const deposition = byTerm.get(term)
    if (deposition === undefined) streaks.push([])
    else streaks.at(-1)?.push(deposition)
  }
  return streaks.filter((streak) => streak.length > 0)
}

/** Returns the timeout behind a step, if the step is a leader's receipt of RequestVote from one of its followers. */
function findDeposition(step: TraceStep, history: TraceHistory): Deposition | null {
  const { node, received, messageTerm: nextTerm, peer: follower } = step
  if (received?.kind !== 'RequestVote' || nextTerm === null) return null
  const term = nextTerm - 1
  const [stepDown] = history.inTerm(node, nextTerm).steps
  const ledUntilThen =
    stepDown?.oldRole === 'leader' && stepDown.oldTerm === term && stepDown.received !== null
  const [timeout] = history.inTerm(follower, nextTerm).steps
  if (!ledUntilThen || timeout?.event.kind !== 'timeout') return null
  const { steps } = history.inTerm(follower, term)
  const lastContact = steps.findLast((other) => other.received !== null && other.peer === node)
  return lastContact === undefined ? null : { term, timeout, lastContact }
}
