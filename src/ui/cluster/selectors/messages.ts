import type { ClientId } from '#core/base/ids.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { ClientOperation } from '#core/simulation/clients.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import type { MessageId } from '#core/simulation/script.ts'
import type { Run } from '#engine/client/run/run.ts'

/** Whether `selection` refers to the given message. */
export function isMessageSelected(selection: SelectedServerOrMessage | null, name: MessageId): boolean {
  return selection?.kind === 'message' && isSameMessageId(selection.message, name)
}

/** Compares two message IDs by value. A duplicate has a different ID from its original. */
export const isSameMessageId = (a: MessageId, b: MessageId): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy

/** Whether an operation returned a value that was known to have been replaced before it was sent. */
export function isStaleRead(run: Run, client: ClientId, { cause }: ClientOperation): boolean {
  for (let i = run.records.factsUpTo(cause); run.records.facts[i]?.event === cause; i++) {
    const { fact } = run.records.facts[i] as FactRecord
    if (fact.kind === 'ClientAnswered' && fact.client === client) return fact.stale
  }
  return false
}
