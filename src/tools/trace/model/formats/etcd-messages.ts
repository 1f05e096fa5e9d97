// Converts etcd/raft's messages to the paper's RPCs, for the readers of its text log and of its state trace. etcd has
// one struct for all messages, so the meaning of `index` and `logTerm` depends on `type`.

import type { MessageKind } from '#core/raft/model/messages.ts'
import type { RecordedLogEntry, TraceMessage } from '../events/parsed-line.ts'

/** The ID that etcd/raft prints as the vote of a server that has not voted. */
export const NO_SERVER_ID = '0'

/** The fields of an etcd/raft message that appear in its logs and traces. */
interface EtcdMessage {
  readonly type: string
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly commit: number
  readonly reject: boolean
  /** `null` if the line does not show them. */
  readonly entries: readonly RecordedLogEntry[] | null
}

/** Converts an etcd/raft message (https://github.com/etcd-io/raft/blob/main/raftpb/raft.proto). */
export function convertEtcdMessage(message: EtcdMessage): TraceMessage {
  const { type, term, index, logTerm, commit, reject, entries } = message
  const entryId = { index, term: logTerm }
  switch (type) {
    case 'MsgVote':
      return { kind: 'RequestVote', term, last: entryId }
    case 'MsgVoteResp':
      return { kind: 'RequestVoteReply', term, granted: !reject }
    case 'MsgPreVote':
      return { kind: 'PreVote', term, last: entryId }
    case 'MsgPreVoteResp':
      return { kind: 'PreVoteReply', term, granted: !reject }
    case 'MsgApp':
      return { kind: 'AppendEntries', term, prev: entryId, entries, leaderCommit: commit }
    case 'MsgHeartbeat':
      return { kind: 'AppendEntries', term, prev: null, entries: [], leaderCommit: commit }
    case 'MsgAppResp':
      return { kind: 'AppendEntriesReply', term, success: !reject, match: reject ? null : index }
    case 'MsgSnap':
      return { kind: 'InstallSnapshot', term, last: null }
    default:
      return { kind: 'Other', name: type, term, isKnown: true }
  }
}

/** Returns the RPC that a type of message stands for, if it is one of the paper's or of the thesis. */
export function findRpcKind(type: string): MessageKind | undefined {
  if (type === 'MsgHeartbeatResp') return 'AppendEntriesReply'
  if (type === 'MsgTimeoutNow') return 'TimeoutNow'
  const unknownFields = { term: 0, logTerm: 0, index: 0, commit: 0, reject: false, entries: null }
  const { kind } = convertEtcdMessage({ type, ...unknownFields })
  return kind === 'Other' ? undefined : kind
}
