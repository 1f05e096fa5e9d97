import {
  inferKeyValueAccess,
  type ObservedClientOperation,
  type StoredKeyValue,
} from '../client-operation.ts'
import {
  buildLinearizabilityEvidence,
  type LinearizabilityEvidence,
  replayClientOperationsOnKey,
  truncateClientHistory,
} from '../evidence.ts'
import { findLinearization, type TimedKeyOperation } from './wing-gong.ts'

/** Whether a complete client history is linearizable, with a valid order or the evidence against one. */
export type LinearizabilityResult =
  /** The history is linearizable. `orders` has a valid order for each key on which the search finished. */
  | { readonly kind: 'yes'; readonly orders: ReadonlyMap<string, readonly ObservedClientOperation[]> }
  | { readonly kind: 'no'; readonly evidence: LinearizabilityEvidence }
  /** The search gave up after `steps` steps. */
  | { readonly kind: 'unknown'; readonly steps: number }

const MAX_STEPS = 200_000

interface Failure {
  readonly ofKey: readonly ObservedClientOperation[]
  readonly last: ObservedClientOperation
  readonly possible: readonly StoredKeyValue[]
}

interface KeyStep extends TimedKeyOperation {
  readonly operation: ObservedClientOperation
}

/**
 * Checks whether a finished client history is linearizable. Keys start out absent and are checked separately
 * (Herlihy & Wing 1990, Theorem 1). It uses both `PerKeyLinearizationSet`, which copes with many concurrent
 * operations, and `findLinearization`, which also produces an order.
 */
export function checkLinearizabilityOffline(
  operations: readonly ObservedClientOperation[],
  maxSteps = MAX_STEPS,
): LinearizabilityResult {
  const orders = new Map<string, readonly ObservedClientOperation[]>()
  let unknown = 0
  let first: Failure | null = null
  for (const [key, ofKey] of byKey(operations)) {
    const verdict = replayClientOperationsOnKey(ofKey, true).states.verdict.kind
    const found = verdict === 'no' ? null : findLinearization(ofKey.map(stepOf), [null], maxSteps)
    if (found === null || found.kind === 'no') {
      const wrong = findFirstFailure(ofKey, maxSteps)
      if (first === null || answeredAt(wrong.last) < answeredAt(first.last)) first = wrong
    } else if (found.kind === 'yes') {
      orders.set(
        key,
        found.order.map(({ operation }) => operation),
      )
    } else if (verdict === 'unknown') unknown += found.steps
  }
  if (first !== null)
    return { kind: 'no', evidence: buildLinearizabilityEvidence(first.ofKey, first.last, first.possible) }
  return unknown > 0 ? { kind: 'unknown', steps: unknown } : { kind: 'yes', orders }
}

function byKey(operations: readonly ObservedClientOperation[]): Map<string, ObservedClientOperation[]> {
  const keys = new Map<string, ObservedClientOperation[]>()
  for (const operation of operations) {
    const ofKey = keys.get(operation.command.key)
    if (ofKey === undefined) keys.set(operation.command.key, [operation])
    else ofKey.push(operation)
  }
  return keys
}

function stepOf(operation: ObservedClientOperation): KeyStep {
  const { command, invoked, answered } = operation
  const effect = inferKeyValueAccess(command, answered?.result ?? null)
  return { ...effect, operation, invoked: invoked.place, answered: answeredAt(operation) }
}

const answeredAt = ({ answered }: ObservedClientOperation): number => answered?.place ?? Infinity

/** Finds the first response that makes the history non-linearizable. */
function findFirstFailure(ofKey: readonly ObservedClientOperation[], maxSteps: number): Failure {
  const { states, wrong } = replayClientOperationsOnKey(ofKey, false)
  if (states.verdict.kind === 'no' && wrong !== null)
    return { ofKey, last: wrong, possible: states.verdict.possible }
  // Every extension of an invalid history is invalid, so binary search applies.
  const answers = ofKey.filter(({ answered }) => answered !== null)
  answers.sort((a, b) => answeredAt(a) - answeredAt(b))
  let low = 0
  let high = answers.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if (isWrong(truncateClientHistory(ofKey, answers[middle] as ObservedClientOperation), maxSteps))
      high = middle
    else low = middle + 1
  }
  return { ofKey, last: answers[high] as ObservedClientOperation, possible: [] }
}

/** Whether this prefix of a history is proven to be non-linearizable. */
function isWrong(known: readonly ObservedClientOperation[], maxSteps: number): boolean {
  const verdict = replayClientOperationsOnKey(known, true).states.verdict.kind
  return (
    verdict === 'no' ||
    (verdict === 'unknown' && findLinearization(known.map(stepOf), [null], maxSteps).kind === 'no')
  )
}
