import type { FactSamples } from './samples.ts'

const s5 = { server: 5, rule: '§5.2', term: 4 } as const
const candidacy = { ...s5, waited: 212_440, again: false } as const
const tally = { votes: 2, needed: 3, joint: null } as const
const joint = { votes: 2, needed: 3, joint: { votes: 1, needed: 2 } } as const
const behind = { kind: 'LogBehind', mine: { index: 7, term: 3 } } as const

export const ELECTION_FACT_SAMPLES = {
  BecameCandidate: [
    { ...candidacy, why: 'TimedOut' },
    { ...candidacy, again: true, why: 'TimedOut' },
    { ...candidacy, why: 'Forced' },
    { ...candidacy, why: 'PreVotes' },
    { ...candidacy, why: 'FewPreVotes' },
    { ...candidacy, why: 'Transfer' },
    { ...candidacy, waited: null, why: 'TimedOut' },
  ],
  LeaderHasNoElectionTimer: [s5],
  VoteRetried: [
    { ...s5, to: 2 },
    { ...s5, rule: 'D 9.6', to: 2 },
  ],
  VoteGranted: [
    { ...s5, candidate: 1, again: false },
    { ...s5, candidate: 1, again: true },
    { ...s5, candidate: 1, again: false, broke: ['voteTwice'] },
    { ...s5, candidate: 1, again: false, broke: ['voteWithoutComparing'] },
    { ...s5, candidate: 1, again: false, broke: ['voteTwice', 'ignoreSnapshotBoundary'] },
  ],
  VoteRefused: [
    { ...s5, rule: '§5.1', candidate: 1, why: { kind: 'StaleTerm', mine: 6 } },
    { ...s5, candidate: 1, why: { kind: 'AlreadyVoted', votedFor: 2 } },
    { ...s5, candidate: 1, why: { kind: 'AlreadyVoted', votedFor: 5 } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, theirs: { index: 9, term: 2 } } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, theirs: { index: 5, term: 3 } } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, theirs: { index: 0, term: 0 } } },
    { ...s5, rule: 'D 4.2.3', candidate: 1, why: { kind: 'HearsLeader', leader: 3 } },
  ],
  VoteCounted: [
    { ...s5, voter: 2, ...tally },
    { ...s5, voter: 2, ...joint },
  ],
  OwnVoteWritten: [{ ...s5, ...tally, votes: 1 }],
  VoteDenied: [{ ...s5, voter: 2 }],
  VoteReplyIgnored: [
    { ...s5, voter: 2, granted: true, why: 'OldElection' },
    { ...s5, voter: 2, granted: false, why: 'NotCandidate' },
    { ...s5, voter: 2, granted: true, why: 'CountedBefore' },
    { ...s5, rule: 'D 9.6', voter: 2, granted: true, why: 'OldElection' },
  ],
  BecameLeader: [
    { ...s5, server: 3, voters: [3, 1, 2], servers: 5 },
    { ...s5, server: 3, voters: [3], servers: 1 },
    { ...s5, server: 3, voters: [], servers: 5 },
  ],
  TermAdopted: [
    { ...s5, rule: '§5.1', was: 2, role: 'leader', from: 3, message: 'AppendEntries' },
    { ...s5, rule: '§5.1', was: 2, role: 'candidate', from: 3, message: 'RequestVote' },
    { ...s5, rule: '§5.1', was: 2, role: 'follower', from: 3, message: 'RequestVoteReply' },
  ],
  YieldedToLeader: [
    { ...s5, leader: 3 },
    { ...s5, rule: 'D 9.6', leader: 3 },
  ],
  PreVoteStarted: [
    { ...candidacy, rule: 'D 9.6', forced: false },
    { ...candidacy, rule: 'D 9.6', forced: false, again: true },
    { ...candidacy, rule: 'D 9.6', forced: true },
  ],
  PreVoteGranted: [
    { ...s5, rule: 'D 9.6', candidate: 1 },
    { ...s5, rule: 'D 9.6', candidate: 1, broke: ['voteWithoutComparing'] },
  ],
  PreVoteRefused: [
    { ...s5, rule: 'D 9.6', candidate: 1, why: { kind: 'HearsLeader', leader: 3 } },
    { ...s5, rule: 'D 9.6', candidate: 1, why: { kind: 'HearsLeader', leader: null } },
    { ...s5, rule: 'D 9.6', candidate: 1, why: { kind: 'HearsLeader', leader: 5 } },
  ],
  PreVoteCounted: [{ ...s5, rule: 'D 9.6', voter: 2, ...tally }],
  PreVoteDenied: [{ ...s5, rule: 'D 9.6', voter: 2 }],
  SteppedDown: [
    { ...s5, rule: 'D 6.2', why: { kind: 'NoQuorum', heard: [] } },
    { ...s5, rule: 'D 6.2', why: { kind: 'NoQuorum', heard: [2] } },
    { ...s5, rule: '§6', why: { kind: 'Removed' } },
  ],
  NotStanding: [
    { ...s5, rule: 'D 4.2.2', why: 'NotAMember' },
    { ...s5, rule: 'D 4.2.2', why: 'NoConfiguration' },
    { ...s5, rule: 'D 6.4.1', why: 'Lends' },
  ],
} satisfies Partial<FactSamples>
