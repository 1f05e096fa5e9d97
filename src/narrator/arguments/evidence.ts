// What a frame and the facts show about an entry.

import type { AppendEntries } from '#core/raft/model/messages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { findTermAt } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getServer } from '../subject/conditions.ts'

/** Returns the term of a server's entry, or `undefined` if the frame does not have it. */
export const findEntryTerm = (server: ServerViewModel, index: number): number | undefined =>
  index === server.lastIndex
    ? server.lastTerm
    : (findTermAt(server, index) ?? server.entries.find((entry) => entry.index === index)?.term)

/** Whether a server's log has an entry, or `undefined` if the frame does not show that. */
export function hasEntry(
  server: ServerViewModel,
  entry: { index: number; term: number },
): boolean | undefined {
  if (server.lastIndex < entry.index || server.lastTerm < entry.term) return false
  const term = findEntryTerm(server, entry.index)
  return term === undefined ? undefined : term === entry.term
}

/** If a follower learns of a commit that it knew of before a crash, returns the last entry that it applies again. */
export function findReappliedIndex({ fact, event }: FactRecord, facts: readonly FactRecord[]): number | null {
  if (fact.kind !== 'CommitLearned') return null
  const before = facts.findLast(
    ({ fact: other, event: otherEvent }) =>
      otherEvent < event &&
      (other.kind === 'Committed' || other.kind === 'CommitLearned') &&
      other.server === fact.server &&
      other.last >= fact.first,
  )?.fact
  return before && 'last' in before ? Math.min(before.last, fact.last) : null
}

/** Returns a request that has just arrived late, if its follower already has later entries of the same term. */
export function findOvertakenRequest({ fact, event }: FactRecord, frame: Frame): AppendEntries | null {
  const request = frame.lastEvent?.event === event ? frame.lastEvent.delivered?.message : undefined
  if (fact.kind !== 'MessageArrived' || request?.kind !== 'AppendEntries') return null
  const { currentTerm, lastTerm, lastIndex } = getServer(frame, request.to)
  const isOfSameTerm = currentTerm === request.term && lastTerm === request.term
  return isOfSameTerm && lastIndex > request.prevLogIndex + request.entries.length ? request : null
}
