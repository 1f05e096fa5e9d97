import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ClientId } from '#core/base/ids.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** Whether `selection` refers to the given message. */
export function isMessageSelected(selection: SelectedServerOrMessage | null, name: MessageId): boolean {
  return selection?.kind === 'message' && isSameMessageId(selection.message, name)
}

/** Whether a read returned a value that was known to have been replaced before the read was sent. */
export const isStaleRead = (
  facts: readonly FactRecord[],
  client: ClientId,
  operation: ClientOperation,
): boolean =>
  listCauseFacts(facts, operation).some(
    (fact) => fact.kind === 'ClientAnswered' && fact.client === client && fact.stale,
  )

/** Whether a client gave up an operation because a server replied that its session had expired (Thesis §6.3). */
export const wasSessionExpired = (facts: readonly FactRecord[], operation: ClientOperation): boolean =>
  operation.state === 'given up' &&
  listCauseFacts(facts, operation).some(({ kind }) => kind === 'ClientLostSession')

/** Lists the facts of the event that put an operation in its current state. */
function listCauseFacts(facts: readonly FactRecord[], { cause }: ClientOperation) {
  const countBefore = (end: number) => countLeadingMatches(facts, ({ event }) => event < end)
  return facts.slice(countBefore(cause), countBefore(cause + 1)).map(({ fact }) => fact)
}

/**
 * Returns how far a message has traveled, from 0 to 1, at simulated time `now` (µs). A message can change
 * speed in flight. Its current *leg*, at constant speed, began at time `legStartsAt` and at progress
 * `legStartProgress`.
 */
export function messageProgressFraction(
  { legStartsAt, legStartProgress, arrivesAt }: InFlightMessage,
  now: number,
): number {
  if (arrivesAt <= legStartsAt) return 1
  const legStart = legStartProgress / MESSAGE_PROGRESS_AT_ARRIVAL
  const shareOfLeg = (now - legStartsAt) / (arrivesAt - legStartsAt)
  const fraction = legStart + (1 - legStart) * shareOfLeg
  return Math.max(0, Math.min(1, fraction))
}

/** Lists the messages that are in flight or queued at a paused server. */
export const listUndelivered = ({ inFlightMessages, servers }: Frame): InFlightMessage[] => [
  ...inFlightMessages,
  ...servers.flatMap(({ waiting }) => waiting),
]

/** Returns a message if it is in flight in a frame. */
export const findFlight = (frame: Frame, message: MessageId): InFlightMessage | undefined =>
  frame.inFlightMessages.find(({ id }) => isSameMessageId(id, message))
