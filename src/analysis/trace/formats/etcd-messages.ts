import type { RecordedLogEntry, TraceMessage } from '../parsed-line.ts'

/** The fields of an etcd/raft message that appear in its logs and traces. */
export interface EtcdMessage {
  readonly type: string
  readonly from: string
  readonly to: string
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly commit: number
  readonly reject: boolean
}

/** Converts an etcd/raft message to a `TraceMessage`. Types other than votes and appends become `Other`. */
export function convertEtcdMessage(message: EtcdMessage, entries: readonly RecordedLogEntry[]): TraceMessage {
  const { type, term, index, logTerm, commit, reject } = message
  const place = { index, term: logTerm }
  switch (type) {
    case 'MsgVote':
      return { kind: 'RequestVote', term, last: place }
    case 'MsgVoteResp':
      return { kind: 'RequestVoteReply', term, granted: !reject }
    case 'MsgPreVote':
      return { kind: 'PreVote', term, last: place }
    case 'MsgPreVoteResp':
      return { kind: 'PreVoteReply', term, granted: !reject }
    case 'MsgApp':
      return {
        kind: 'AppendEntries',
        term,
        prev: place,
        entries,
        leaderCommit: commit,
      }
    case 'MsgAppResp':
      return { kind: 'AppendEntriesReply', term, success: !reject }
    default:
      // Heartbeats and other types carry no log position to check.
      return { kind: 'Other', name: type, term }
  }
}
