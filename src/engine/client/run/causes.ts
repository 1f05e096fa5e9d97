import type { WorkerResponseMap } from '../../protocol/protocol.ts'
import type { Run } from './run.ts'

export type CausalChain = WorkerResponseMap['causes']['links']

/** How what was broken in an event came about; `null` if the worker cannot tell. */
export async function fetchCausalChain(run: Run, event: number): Promise<CausalChain | null> {
  const answer = await run.request({ kind: 'causes', event }).catch(() => null)
  return answer?.links ?? null
}
