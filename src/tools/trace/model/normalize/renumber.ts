// Converts the terms and indexes in a traced program's messages and entries to the paper's numbering. If the program's
// `firstIndex` is 0, for example, every index goes up by 1. A dummy entry has no counterpart in the paper.

import type { RecordedEntryId, RecordedLogEntry, TraceMessage } from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'

/** Converts a term. Returns 0 for one that is unknown (`NaN`) or lower than any leader's. */
export function renumberTerm(term: number, { firstTerm }: TraceConventions): number {
  return Number.isNaN(term) ? 0 : Math.max(0, term + 1 - firstTerm)
}

/** Returns a commitIndex as the number of committed entries. `firstCommitIndex` is its value for one such entry. */
export function renumberCommit(commit: number, { firstCommitIndex }: TraceConventions): number {
  return Math.max(0, commit + 1 - firstCommitIndex)
}

/** Converts an entry's term. Returns `entry` itself if the term stays the same. */
export function renumberEntry(entry: RecordedLogEntry, conventions: TraceConventions): RecordedLogEntry {
  const term = renumberTerm(entry.term, conventions)
  return term === entry.term ? entry : { term, command: entry.command }
}

/** Returns a message with all its terms and indexes converted, and without any dummy entry. */
export function renumberMessage(message: TraceMessage, conventions: TraceConventions): TraceMessage {
  const { firstIndex } = conventions
  const term = message.term === null ? null : renumberTerm(message.term, conventions)
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return { ...message, term, last: message.last && renumberCandidateEntry(message.last, conventions) }
    case 'InstallSnapshot':
      return { ...message, term, last: message.last && renumberEntryId(message.last, conventions) }
    case 'AppendEntries':
      return { ...message, term, ...renumberAppendEntries(message, conventions) }
    case 'AppendEntriesReply':
      return { ...message, term, match: message.match === null ? null : message.match + 1 - firstIndex }
    default:
      return term === message.term ? message : { ...message, term }
  }
}

function renumberEntryId(id: RecordedEntryId, conventions: TraceConventions): RecordedEntryId {
  const index = Math.max(0, id.index + 1 - conventions.firstIndex)
  return { index, term: index === 0 ? 0 : renumberTerm(id.term, conventions) }
}

/**
 * Converts a RequestVote's lastLogIndex and lastLogTerm, or returns `null` if they are ambiguous. `firstVoteIndex` is
 * the lastLogIndex that the program sends for a log with one entry.
 */
function renumberCandidateEntry(
  last: RecordedEntryId,
  conventions: TraceConventions,
): RecordedEntryId | null {
  // Many programs send index 0 for an empty log. If one entry also gives index 0, only the term tells the two apart.
  const mayHaveZeroOrOneEntry =
    last.index === 0 && conventions.firstVoteIndex === 0 && Number.isNaN(last.term)
  if (mayHaveZeroOrOneEntry) return null
  const term = renumberTerm(last.term, conventions)
  const isEmpty = last.index === 0 && term === 0
  // Unlike `renumberEntryId`, this keeps a term that comes with index 0, because voters still compare it.
  return { index: isEmpty ? 0 : Math.max(0, last.index + 1 - conventions.firstVoteIndex), term }
}

function renumberAppendEntries(
  request: Extract<TraceMessage, { kind: 'AppendEntries' }>,
  conventions: TraceConventions,
) {
  const { firstIndex, dummyEntry } = conventions
  // prevLogIndex is `firstIndex - 1` when a request starts with the first entry. A lower one means that the request
  // carries the dummy entry too, or that it is a heartbeat that refers to no entry. For example, with a dummy at
  // index 0, prevLogIndex -1 and the entries [dummy, x] become prevLogIndex 0 and the entries [x].
  const slotsBeforeFirstEntry = request.prev === null ? 0 : Math.max(0, firstIndex - 1 - request.prev.index)
  const realEntries = request.entries?.slice(dummyEntry ? slotsBeforeFirstEntry : 0)
  const entries = realEntries?.map((entry) => renumberEntry(entry, conventions)) ?? null
  const isBareHeartbeat = slotsBeforeFirstEntry > 0 && entries?.length === 0
  return {
    prev: isBareHeartbeat || request.prev === null ? null : renumberEntryId(request.prev, conventions),
    entries,
    leaderCommit: request.leaderCommit === null ? null : renumberCommit(request.leaderCommit, conventions),
  }
}
