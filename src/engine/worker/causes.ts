import { captionCounterexample, type NarratedEvent } from '../../content/counterexample/captions.ts'
import { captionsToTourSteps } from '../../content/counterexample/counterexample-scenario.ts'
import type { WorkerResponseMap } from '../protocol/protocol.ts'
import { type CheckedHistory, findViolationAtEvent } from './safety-frame.ts'

/**
 * Returns the causal chain of the violation at `event`, as captions and as tour steps. Both are empty if
 * there is no violation.
 */
export function findViolationCauses(history: CheckedHistory, event: number): WorkerResponseMap['causes'] {
  const links = buildCausalChain(history, event)
  return { links, stops: captionsToTourSteps(links) }
}

function buildCausalChain(history: CheckedHistory, event: number): readonly NarratedEvent[] {
  const violation = findViolationAtEvent(history, event)
  if (violation !== null) return captionCounterexample(history, { ...violation, violation })
  const { end } = history
  if (end?.event !== event || end.fact?.kind !== 'Impossible') return []
  const { at } = end
  const { server, what } = end.fact
  return captionCounterexample(history, { kind: what.kind, at, event, servers: [server], violation: null })
}
