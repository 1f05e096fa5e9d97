import { logIndex, type ServerId, type Term, term } from '#core/base/ids.ts'
import { NO_CONFIGURATION } from '#core/raft/model/configuration.ts'
import type { PeerMessage } from '#core/raft/model/messages.ts'
import { isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { TraceLogBuilder } from '../normalize/log-builder.ts'

const UNRECORDED_FIELDS = { leader: null, rpcId: 0 } as const
/** Stands in for an index and term that the trace does not show. */
const NO_ENTRY = { index: 0, term: 0 } as const
/** A trace never shows what a snapshot contains. */
const EMPTY_SNAPSHOT_CONTENT = {
  store: new Map<string, string>(),
  sessions: new Map(),
  configuration: { index: logIndex(0), configuration: NO_CONFIGURATION },
} as const

/**
 * Converts a trace message to the simulator's type, so that it can be drawn. Missing fields get defaults. Returns
 * `null` for `Other`, and if a field that decides how the message is drawn is unknown: a request's term or entries, or
 * a reply's outcome.
 */
export function toPeerMessage(
  message: TraceMessage,
  /** The request that the message replies to, if known. */
  request: TraceMessage | null,
  from: ServerId,
  to: ServerId,
  logs: TraceLogBuilder,
): PeerMessage | null {
  if (isRequestWithoutTerm(message)) return null
  const envelope = { ...UNRECORDED_FIELDS, from, to, term: (message.term ?? 0) as Term }
  const requestTerm = envelope.term
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote': {
      const last = message.last ?? NO_ENTRY
      const candidateFields = {
        candidateId: from,
        lastLogIndex: logIndex(last.index),
        lastLogTerm: term(last.term),
      }
      return message.kind === 'PreVote'
        ? { ...envelope, ...candidateFields, kind: message.kind }
        : { ...envelope, ...candidateFields, kind: message.kind, transfer: false }
    }
    case 'RequestVoteReply':
    case 'PreVoteReply':
      if (message.granted === null) return null
      return { ...envelope, kind: message.kind, voteGranted: message.granted, requestTerm }
    case 'AppendEntries': {
      if (message.entries === null) return null
      const prev = message.prev ?? NO_ENTRY
      return {
        ...envelope,
        kind: message.kind,
        leaderId: from,
        prevLogIndex: logIndex(prev.index),
        prevLogTerm: term(prev.term),
        entries: message.entries.map((entry, i) => logs.entry(prev.index + 1 + i, entry)),
        leaderCommit: logIndex(message.leaderCommit ?? 0),
      }
    }
    case 'AppendEntriesReply': {
      if (message.success === null) return null
      return {
        ...envelope,
        kind: message.kind,
        success: message.success,
        requestTerm,
        ...findAcknowledgedRange(request),
        conflict: null,
      }
    }
    case 'InstallSnapshot': {
      const last = message.last ?? NO_ENTRY
      const included = { lastIncludedIndex: logIndex(last.index), lastIncludedTerm: term(last.term) }
      // The snapshot is presented as a single chunk of one byte.
      const snapshot = { ...included, ...EMPTY_SNAPSHOT_CONTENT, bytes: 1 }
      return {
        ...envelope,
        ...included,
        kind: message.kind,
        leaderId: from,
        offset: 0,
        bytes: 1,
        done: true,
        snapshot,
      }
    }
    case 'InstallSnapshotReply': {
      const lastIncludedIndex = findSnapshotIndex(request)
      return { ...envelope, kind: message.kind, lastIncludedIndex, received: 1, done: true, requestTerm }
    }
    case 'Other':
      return null
  }
}

/** Whether a message is a request without a term. It cannot be drawn, because its label would show that term. */
const isRequestWithoutTerm = (message: TraceMessage): boolean =>
  message.term === null && !isReplyMessage(message)

/** Returns the part of the log that a reply to `request` acknowledges. It is empty if the request is unknown. */
function findAcknowledgedRange(request: TraceMessage | null) {
  const { prev, entries } = request?.kind === 'AppendEntries' ? request : { prev: null, entries: [] }
  const { index } = prev ?? NO_ENTRY
  return { prevLogIndex: logIndex(index), lastNewEntryIndex: logIndex(index + (entries?.length ?? 0)) }
}

/** Returns the lastIncludedIndex of an InstallSnapshot request, or 0 if it is unknown. */
function findSnapshotIndex(request: TraceMessage | null) {
  const last = request?.kind === 'InstallSnapshot' ? request.last : null
  return logIndex((last ?? NO_ENTRY).index)
}
