import type { WorkerResponseMap } from '../../protocol/protocol.ts'
import type { Run } from './run.ts'

/** The captioned events that led to a safety violation, oldest first. */
export type CausalChain = WorkerResponseMap['causes']['links']

/**
 * Asks the worker what led to the violation at event index `event`. Resolves to `null` if the request fails.
 */
export async function fetchCausalChain(run: Run, event: number): Promise<CausalChain | null> {
  const answer = await run.request({ kind: 'causes', event }).catch(() => null)
  return answer?.links ?? null
}
