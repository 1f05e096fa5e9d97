import { expect, test } from 'vitest'
import { findRuleForTraceFinding } from './algorithm-rules.ts'

test.each([
  ['RejectsStaleTerm', { kind: 'AppendEntries' }, 'appendEntries.term'],
  ['RejectsStaleTerm', { kind: 'RequestVote' }, 'requestVote.term'],
  ['RejectsStaleTerm', { kind: 'InstallSnapshot' }, 'installSnapshot.term'],
  ['VoteIsKept', { isRestart: true }, 'server.restart'],
  ['VoteIsKept', { isRestart: false }, 'requestVote.votedFor'],
  ['LogMatching', {}, null],
] as const)('a finding of %s with %o is shown at the rule %s', (rule, details, expected) => {
  expect(findRuleForTraceFinding(rule, details)).toBe(expected)
})
