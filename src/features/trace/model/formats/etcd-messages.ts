import type { RecordedLogEntry, TraceMessage } from '../events/parsed-line.ts'

/** The fields of an etcd/raft message that appear in its logs and traces. */
interface EtcdMessage {
  readonly type: string
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly commit: number
  readonly reject: boolean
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
