import { expect, test } from 'vitest'
import type { Fact } from '#core/simulation/model/facts.ts'
import { listCards } from './decision-cards.ts'

/** The candidate's last entry and the voter's, each as its term and index. */
const logs = (candidateLast: number[], voterLast: number[]) => ({
  candidateLast: { term: candidateLast[0], index: candidateLast[1] },
  voterLast: { term: voterLast[0], index: voterLast[1] },
})
const grant = (compared: object, bugs?: string[]) => ({ kind: 'VoteGranted', logs: compared, bugs })
const refusal = (kind: string, details: object) => ({ kind: 'VoteRefused', why: { kind, ...details } })

/** Reads the color and words of the longest card for a decision that S2 made about S1 in term 4. */
function readCard(fields: object): string {
  const [card] = listCards({ server: 2, candidate: 1, leader: 1, term: 4, ...fields } as unknown as Fact)
  const parts = card?.rows.flat().flatMap((part) => {
    if ('text' in part) return [part.text]
    return 'term' in part ? [`${part.term}`] : []
  })
  return `${card?.color ?? 'none'}: ${parts?.join(' ')}`
}

test.for<[string, object, RegExp]>([
  ['a shorter but newer log', grant(logs([3, 1], [2, 5])), /^granted.*term 3 > 2 S1.*up-to-date/],
  ['an equal log', grant(logs([2, 5], [2, 5])), /2 = 2 length 5 = 5.*up-to-date/],
  ['two empty logs', grant(logs([0, 0], [0, 0])), /term 4.*vote for S1/],
  ['an empty voter', grant(logs([1, 1], [0, 0])), /my log.*up-to-date/],
  ['an empty candidate', refusal('LogBehind', logs([0, 0], [1, 1])), /S1.*empty.*behind/],
  ['a longer but older log', refusal('LogBehind', logs([2, 5], [3, 1])), /^refused.*2 < 3 S1.*behind/],
  ['a shorter log', refusal('LogBehind', logs([2, 4], [2, 5])), /length 4 < 5.*behind/],
  ['a bug that counts only length', refusal('LogShorter', logs([3, 1], [2, 5])), /1 < 5 breaks/],
  ['a bug that ignores the logs', grant(logs([1, 1], [2, 2]), ['bug']), /^warning.*1 < 2.*anyway/],
  ['a bug that votes twice', grant(logs([2, 2], [2, 2]), ['bug']), /^warning.*S1 breaks/],
  ['a stale candidate', refusal('StaleTerm', { ownTerm: 6 }), /4 < 6 S1.*stale/],
  ['a vote for another', refusal('AlreadyVoted', { votedFor: 3 }), /S1.*voted for S3/],
  ['a rival', refusal('AlreadyVoted', { votedFor: 2 }), /myself/],
  ['a voter with a leader', refusal('HearsLeader', { leader: 3 }), /hears S3/],
  [
    'a stale leader',
    { kind: 'AppendRefused', why: { kind: 'StaleTerm', leaderTerm: 1, ownTerm: 2 } },
    /1 < 2 S1/,
  ],
  ['a deposed leader', { kind: 'TermAdopted', role: 'leader', oldTerm: 3 }, /3 < 4 steps down/],
  ['a follower’s new term', { kind: 'TermAdopted', role: 'follower', oldTerm: 3 }, /^none/],
  ['a removed leader', { kind: 'SteppedDown', why: { kind: 'Removed' } }, /not a member/],
  ['a won pre-vote', { kind: 'BecameCandidate', why: 'PreVotes' }, /^granted.*majority/],
  ['a lease read', { kind: 'ReadAnswered', method: { kind: 'lease' } }, /^granted.*lease/],
  ['a local read', { kind: 'ReadAnswered', method: { kind: 'local' } }, /^warning/],
])('the card for %s', ([, fact, expected]) => {
  expect(readCard(fact)).toMatch(expected)
})
