import { expect, test } from 'vitest'
import { classifyMessage } from './message-types.ts'

test.for([
  ['VoteRequest', 'RequestVote'],
  ['VoteGranted', 'RequestVoteReply'],
  ['VoteDenied', 'RequestVoteReply'],
  ['pre_vote_refused', 'PreVoteReply'],
  ['AppendAccepted', 'AppendEntriesReply'],
  ['AppendRejected', 'AppendEntriesReply'],
] as const)('a message named %s, with only a term, is a %s', ([type, kind]) => {
  expect(classifyMessage({ kind: 'Raw', type, fields: { term: 2 } }, new Map(), {}).kind).toBe(kind)
})
