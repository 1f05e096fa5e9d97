import type { ClientId } from '../../../core/base/ids.ts'
import type { ClientOperation } from '../../../core/simulation/clients.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import type { Run } from '../../../engine/client/run/run.ts'

/** Whether an operation is a read that missed a write acknowledged before the read was sent. */
export function isStaleRead(run: Run, client: ClientId, { cause, command }: ClientOperation): boolean {
  if (command.kind !== 'Get') return false
  for (let i = run.records.factsUpTo(cause); run.records.facts[i]?.event === cause; i++) {
    const { fact } = run.records.facts[i] as FactRecord
    if (fact.kind === 'ClientAnswered' && fact.client === client) return fact.stale
  }
  return false
}
