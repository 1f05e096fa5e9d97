import { expect, it } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { describeMessageKind } from './message-phrases.ts'
import { formatMessageTitle } from './messages.ts'

it.each<[MessageKind, string, string]>([
  ['RequestVote', 'vote request', 'RequestVote'],
  ['RequestVoteReply', 'vote reply', 'RequestVote reply'],
  ['AppendEntries', 'AppendEntries', 'AppendEntries'],
  ['AppendEntriesReply', 'AppendEntries reply', 'AppendEntries reply'],
  ['ClientRequest', 'command', 'Client request'],
  ['ClientReply', 'reply', 'Client reply'],
])('names %s in a sentence and in a title', (kind, text, title) => {
  expect([describeMessageKind(kind, serverId(1)), formatMessageTitle(kind)]).toEqual([`S1’s ${text}`, title])
})
