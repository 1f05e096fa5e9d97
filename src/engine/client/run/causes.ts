import type { Answers } from '../../protocol/protocol.ts'
import type { Run } from './run.ts'

export type Causes = Answers['causes']['links']

/** How what was broken in an event came about; `null` if the worker cannot tell. */
export async function causesOf(run: Run, event: number): Promise<Causes | null> {
  const answer = await run.ask({ kind: 'causes', event }).catch(() => null)
  return answer?.links ?? null
}
