import { formatNodeName, type NodeId } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'

const NOUN_PHRASES: Readonly<Record<MessageKind, string>> = {
  RequestVote: msg('{sender}’s vote request'),
  RequestVoteReply: msg('{sender}’s vote reply'),
  AppendEntries: msg('{sender}’s AppendEntries'),
  AppendEntriesReply: msg('{sender}’s AppendEntries reply'),
  PreVote: msg('{sender}’s PreVote request'),
  PreVoteReply: msg('{sender}’s PreVote reply'),
  InstallSnapshot: msg('{sender}’s snapshot'),
  InstallSnapshotReply: msg('{sender}’s snapshot reply'),
  TimeoutNow: msg('{sender}’s TimeoutNow'),
  ReadIndex: msg('{sender}’s ReadIndex request'),
  ReadIndexReply: msg('{sender}’s ReadIndex reply'),
  ClientRequest: msg('{sender}’s command'),
  ClientReply: msg('{sender}’s reply'),
}

/** Names a message by its kind and sender, for use within a sentence: `S1’s vote request`. */
export const describeMessageKind = (kind: MessageKind, sender: NodeId): string =>
  t(NOUN_PHRASES[kind], { sender: formatNodeName(sender) })
