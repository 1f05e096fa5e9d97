// Converts the terms and indexes in a program's messages and entries to the paper's numbering.

import type { RecordedEntryId, RecordedLogEntry, TraceMessage } from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'

/** Returns 0 for a term that is unknown or older than any leader. */
export function renumberTerm(term: number, { firstTerm }: TraceConventions): number {
  return Math.max(0, term + 1 - firstTerm) || 0
}

/** Returns a commitIndex as the number of committed entries. */
export function renumberCommit(commit: number, { firstCommitIndex }: TraceConventions): number {
  return Math.max(0, commit + 1 - firstCommitIndex)
}

/** Returns `entry` itself if its term stays the same. */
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

/** For an empty log, many programs send index 0 whatever their convention. Its term is compared all the same. */
function renumberCandidateEntry(
  last: RecordedEntryId,
  conventions: TraceConventions,
): RecordedEntryId | null {
  const mayBeEmptyOrFirst = last.index === 0 && conventions.firstVoteIndex === 0 && Number.isNaN(last.term)
  if (mayBeEmptyOrFirst) return null
  const term = renumberTerm(last.term, conventions)
  const isEmpty = last.index === 0 && term === 0
  return { index: isEmpty ? 0 : Math.max(0, last.index + 1 - conventions.firstVoteIndex), term }
}

function renumberAppendEntries(
  request: Extract<TraceMessage, { kind: 'AppendEntries' }>,
  conventions: TraceConventions,
) {
  const { firstIndex, dummyEntry } = conventions
  // An index before the start of the log means that the dummy is sent too, or marks a bare heartbeat.
  const dummies = Math.max(0, firstIndex - 1 - (request.prev?.index ?? firstIndex))
  const entries =
    request.entries?.slice(dummyEntry ? dummies : 0).map((entry) => renumberEntry(entry, conventions)) ?? null
  const isBareHeartbeat = dummies > 0 && entries?.length === 0
  return {
    prev: isBareHeartbeat || request.prev === null ? null : renumberEntryId(request.prev, conventions),
    entries,
    leaderCommit: request.leaderCommit === null ? null : renumberCommit(request.leaderCommit, conventions),
  }
}
