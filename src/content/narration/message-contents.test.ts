import { expect, test } from 'vitest'
import type { Message } from '#core/raft/model/messages.ts'
import { describeMessageContents } from './message-contents.ts'

test.for<[Message['kind'], object, RegExp]>([
  ['RequestVoteReply', { voteGranted: true, term: 2, requestTerm: 2 }, /Granted.*2/],
  ['RequestVoteReply', { voteGranted: false, term: 3, requestTerm: 2 }, /Refused.*2/],
  ['AppendEntries', { entries: [] }, /Heartbeat/],
  ['AppendEntries', { entries: [{ index: 2 }, { index: 3 }] }, /2–3/],
  ['AppendEntriesReply', { success: true, prevLogIndex: 1, lastNewEntryIndex: 3 }, /Accepted.*3/],
  ['AppendEntriesReply', { success: false, prevLogIndex: 1, lastNewEntryIndex: 3 }, /Rejected.*1/],
  ['ReadIndexReply', { readIndex: 0 }, /0/],
  ['ClientReply', { from: 1, result: null, leader: 1 }, /again/],
  ['ClientReply', { from: 1, result: null, leader: 2 }, /S2/],
  ['ClientReply', { from: 1, result: null, leader: null }, /No.*leader/],
])('%s with %j is summed up as %s', ([kind, fields, expected]) => {
  expect(describeMessageContents({ kind, ...fields } as Message)).toMatch(expected)
})
