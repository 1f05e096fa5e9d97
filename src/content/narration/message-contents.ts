// Sums up a message for the debugger. The home page needs the names in messages.ts, but not these.

import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { ClientReply, Message } from '#core/raft/model/messages.ts'
import { formatEntryRange } from './sentence.ts'

/** Returns a message's most important contents, to be shown after its title: `Granted for term 3`. */
export function describeMessageContents(message: Message): string {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'TimeoutNow':
      return t('Term {term}', { term: displayTerm(message.term) })
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return message.voteGranted
        ? t('Granted for term {term}', { term: displayTerm(message.requestTerm) })
        : t('Refused for term {term}', { term: displayTerm(message.requestTerm) })
    case 'InstallSnapshot':
      return t('Up to entry {index}', { index: displayIndex(message.lastIncludedIndex) })
    case 'InstallSnapshotReply':
      return t('{count, plural, one {# byte} other {# bytes}} received', { count: message.received })
    case 'ReadIndex':
      return formatCommandAsInLog({ kind: 'Get', key: message.key })
    case 'ReadIndexReply':
      return message.readIndex === null
        ? t('Refused')
        : t('Index {index}', { index: displayIndex(message.readIndex) })
    case 'AppendEntries': {
      const first = message.entries[0]
      const last = message.entries.at(-1)
      if (first === undefined || last === undefined) return t('Heartbeat')
      return t('With {entries}', { entries: formatEntryRange(first.index, last.index) })
    }
    case 'AppendEntriesReply':
      return message.success
        ? t('Accepted up to index {index}', { index: displayIndex(message.lastNewEntryIndex) })
        : t('Rejected entries after index {index}', { index: displayIndex(message.prevLogIndex) })
    case 'ClientRequest':
      return formatCommandAsInLog(message.command)
    case 'ClientReply':
      return describeClientReply(message)
    default:
      return unreachable(message)
  }
}

function describeClientReply({ from, result, leader }: ClientReply): string {
  if (result !== null) return t('Result')
  // The server refused the command, although it names itself as the leader, so there is nowhere to redirect to.
  if (leader === from) return t('Try again later')
  if (leader !== null) return t('Redirect to {leader}', { leader: formatNodeName(leader) })
  return t('No known leader')
}
