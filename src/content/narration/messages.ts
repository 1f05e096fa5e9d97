import { t } from '#core/i18n/translate.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'

/** A bare RPC name is the same in every language, so it is not passed to `t`. */
const TITLES: Readonly<Record<MessageKind, string>> = {
  RequestVote: 'RequestVote',
  RequestVoteReply: t('RequestVote reply'),
  AppendEntries: 'AppendEntries',
  AppendEntriesReply: t('AppendEntries reply'),
  PreVote: 'PreVote',
  PreVoteReply: t('PreVote reply'),
  InstallSnapshot: 'InstallSnapshot',
  InstallSnapshotReply: t('InstallSnapshot reply'),
  TimeoutNow: 'TimeoutNow',
  ReadIndex: 'ReadIndex',
  ReadIndexReply: t('ReadIndex reply'),
  ClientRequest: t('Client request'),
  ClientReply: t('Client reply'),
}

/** Returns the heading for a message kind, using the paper's RPC name, such as `RequestVote reply`. */
export const formatMessageTitle = (kind: MessageKind): string => TITLES[kind]
