import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ClientId } from '#core/base/ids.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { MessageId } from '#core/simulation/model/script.ts'

/** Whether `selection` refers to the given message. */
export function isMessageSelected(selection: SelectedServerOrMessage | null, name: MessageId): boolean {
  return selection?.kind === 'message' && isSameMessageId(selection.message, name)
}

/** Compares two message IDs by value. A duplicate has a different ID from its original. */
export const isSameMessageId = (a: MessageId, b: MessageId): boolean =>
  a.from === b.from && a.to === b.to && a.n === b.n && a.copy === b.copy

/** Whether an operation returned a value that was known to have been replaced before it was sent. */
export function isStaleRead(
  facts: readonly FactRecord[],
  client: ClientId,
  { cause }: ClientOperation,
): boolean {
  for (let i = countLeadingMatches(facts, ({ event }) => event < cause); facts[i]?.event === cause; i++) {
    const { fact } = facts[i] as FactRecord
    if (fact.kind === 'ClientAnswered' && fact.client === client) return fact.stale
  }
  return false
}

/** Returns how far a message has traveled, from 0 to 1, at simulated time `now` (µs). */
export function messageProgressFraction({ legAt, legFrom, arrivesAt }: InFlightMessage, now: number): number {
  if (arrivesAt <= legAt) return 1
  const ofLeg = (now - legAt) / (arrivesAt - legAt)
  return Math.max(0, Math.min(1, legFrom / 1e6 + (1 - legFrom / 1e6) * ofLeg))
}
