import type { FactSamples } from './fact-sample-types.ts'

const s5 = { server: 5, rule: '§5.2', term: 4 } as const
const candidacy = { ...s5, waited: 212_440, isRepeat: false } as const
const tally = { votes: 2, needed: 3, joint: null } as const
const joint = { votes: 2, needed: 3, joint: { votes: 1, needed: 2 } } as const
const behind = { kind: 'LogBehind', voterLast: { index: 7, term: 3 } } as const

/** Sample facts about terms, votes and elections. */
export const ELECTION_FACT_SAMPLES = {
  BecameCandidate: [
    { ...candidacy, why: 'TimedOut' },
    { ...candidacy, isRepeat: true, why: 'TimedOut' },
    { ...candidacy, why: 'Forced' },
    { ...candidacy, why: 'PreVotes' },
    { ...candidacy, why: 'FewPreVotes' },
    { ...candidacy, why: 'Transfer' },
    { ...candidacy, why: 'StaleTransfer' },
    { ...candidacy, waited: null, why: 'TimedOut' },
    { ...candidacy, waited: null, isRepeat: true, why: 'TimedOut' },
    { ...candidacy, why: 'TimedOut', heldFor: [1, 2] },
  ],
  LeaderHasNoElectionTimer: [s5],
  VoteRetried: [
    { ...s5, rule: '§5.1', to: 2, afterDrop: [2] },
    { ...s5, to: 2 },
    { ...s5, to: 2, heldFor: [2] },
    { ...s5, rule: 'Thesis §9.6', to: 2 },
  ],
  VoteGranted: [
    { ...s5, candidate: 1, isRepeat: false },
    {
      ...s5,
      candidate: 1,
      isRepeat: false,
      logs: { voterLast: { index: 2, term: 1 }, candidateLast: { index: 3, term: 1 } },
    },
    { ...s5, candidate: 1, isRepeat: true },
    { ...s5, candidate: 1, isRepeat: true, afterDrop: [1] },
    { ...s5, candidate: 1, isRepeat: false, mayHaveVoted: true },
    { ...s5, candidate: 1, isRepeat: false, mayHaveVoted: true, bugs: ['voteWithoutComparing'] },
    { ...s5, candidate: 1, isRepeat: false, bugs: ['voteTwice'] },
    { ...s5, candidate: 1, isRepeat: false, bugs: ['voteWithoutComparing'] },
    { ...s5, candidate: 1, isRepeat: false, bugs: ['voteTwice', 'ignoreSnapshotBoundary'] },
  ],
  VoteRefused: [
    { ...s5, rule: '§5.1', candidate: 1, why: { kind: 'StaleTerm', ownTerm: 6 } },
    { ...s5, candidate: 1, why: { kind: 'AlreadyVoted', votedFor: 2 } },
    { ...s5, candidate: 1, why: { kind: 'AlreadyVoted', votedFor: 5 } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, candidateLast: { index: 9, term: 2 } } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, candidateLast: { index: 5, term: 3 } } },
    { ...s5, rule: '§5.4.1', candidate: 1, why: { ...behind, candidateLast: { index: 0, term: 0 } } },
    {
      ...s5,
      rule: '§5.4.1',
      candidate: 1,
      why: { ...behind, kind: 'LogShorter', candidateLast: { index: 5, term: 4 } },
    },
    { ...s5, rule: 'Thesis §4.2.3', candidate: 1, why: { kind: 'HearsLeader', leader: 3 } },
  ],
  VoteCounted: [
    { ...s5, voter: 2, ...tally },
    { ...s5, voter: 2, ...joint },
  ],
  OwnVoteWritten: [{ ...s5, ...tally, votes: 1 }],
  VoteDenied: [{ ...s5, voter: 2 }],
  VoteReplyIgnored: [
    { ...s5, voter: 2, granted: true, why: 'OldElection' },
    { ...s5, voter: 2, granted: true, why: 'LaterElection' },
    { ...s5, voter: 2, granted: false, why: 'NotCandidate' },
    { ...s5, voter: 2, granted: true, why: 'NotCandidate', isSurplus: true },
    { ...s5, voter: 2, granted: true, why: 'CountedBefore' },
    { ...s5, rule: 'Thesis §9.6', voter: 2, granted: true, why: 'PreVoteOver' },
  ],
  VoteSplit: [
    { term: 4, tallies: [2, 5].map((candidate) => ({ candidate, votes: 2 })), needed: 3 },
    { term: 4, tallies: [1, 2, 3, 4].map((candidate) => ({ candidate, votes: 1 })), needed: 3 },
  ],
  BecameLeader: [
    { ...s5, server: 3, voters: [3, 1, 2], servers: 5 },
    { ...s5, server: 3, voters: [3, 1], servers: 5 },
    { ...s5, server: 3, voters: [1, 2], servers: 3 },
    { ...s5, server: 3, voters: [3], servers: 1 },
    { ...s5, server: 3, voters: [], servers: 5 },
  ],
  TermAdopted: [
    { ...s5, rule: '§5.1', oldTerm: 2, role: 'leader', from: 3, message: 'AppendEntries' },
    { ...s5, rule: '§5.1', oldTerm: 2, role: 'candidate', from: 3, message: 'RequestVote' },
    { ...s5, rule: '§5.1', oldTerm: 2, role: 'follower', from: 3, message: 'RequestVoteReply' },
  ],
  YieldedToLeader: [
    { ...s5, leader: 3 },
    { ...s5, rule: 'Thesis §9.6', leader: 3 },
  ],
  PreVoteStarted: [
    { ...candidacy, rule: 'Thesis §9.6', forced: false },
    { ...candidacy, rule: 'Thesis §9.6', forced: false, isRepeat: true },
    { ...candidacy, rule: 'Thesis §9.6', forced: true },
    { ...candidacy, rule: 'Thesis §9.6', forced: false, isRepeat: true, waited: null },
  ],
  PreVoteGranted: [
    { ...s5, rule: 'Thesis §9.6', candidate: 1 },
    { ...s5, rule: 'Thesis §9.6', candidate: 1, bugs: ['voteWithoutComparing'] },
  ],
  PreVoteRefused: [
    { ...s5, rule: 'Thesis §9.6', candidate: 1, why: { kind: 'HearsLeader', leader: 3 } },
    { ...s5, rule: 'Thesis §9.6', candidate: 1, why: { kind: 'HearsLeader', leader: null } },
    { ...s5, rule: 'Thesis §9.6', candidate: 1, why: { kind: 'HearsLeader', leader: 5 } },
  ],
  PreVoteCounted: [{ ...s5, rule: 'Thesis §9.6', voter: 2, ...tally }],
  PreVoteDenied: [{ ...s5, rule: 'Thesis §9.6', voter: 2 }],
  SteppedDown: [
    { ...s5, rule: 'Thesis §6.2', why: { kind: 'NoQuorum', heard: [] } },
    { ...s5, rule: 'Thesis §6.2', why: { kind: 'NoQuorum', heard: [2] } },
    { ...s5, rule: '§6', why: { kind: 'Removed' } },
  ],
  ElectionNotStarted: [
    { ...s5, rule: 'Thesis §4.2.2', why: 'NotAMember' },
    { ...s5, rule: 'Thesis §4.2.2', why: 'NoConfiguration' },
    { ...s5, rule: 'Thesis §6.4.1', why: 'LeaseMayBeValid' },
    { ...s5, rule: 'Thesis §4.2.1', why: 'Learner' },
  ],
} satisfies Partial<FactSamples>

const s3 = { server: 3, rule: '§5.3' } as const
const toS5 = { ...s3, to: 5, first: 5, last: 7 } as const
const fromS3 = { server: 5, rule: '§5.3', leader: 3, first: 5, last: 7 } as const
const nextIndex = { ...s3, follower: 5, from: 7, to: 5, conflictTerm: 2 } as const
const reply = { ...s3, follower: 5, success: false } as const
const commit = {
  server: 3,
  rule: '§5.4.2',
  first: 7,
  last: 7,
  storedOn: [1, 2, 3],
  oldTermEntryCount: 0,
} as const
const held = { server: 3, rule: '§5.4.2', index: 2, entryTerm: 2, term: 4 } as const

/** Sample facts about replication and commitment. */
export const REPLICATION_FACT_SAMPLES = {
  NoOpAppended: [
    { ...s3, index: 5, term: 4, afterEdit: true },
    { ...s3, rule: '§8', index: 5, term: 4 },
    { ...s3, rule: '§8', index: 5, term: 4, alreadyCommitted: true },
  ],
  HeartbeatsSent: [
    { ...s3, rule: '§5.2', to: [1, 2, 4], behind: [] },
    { ...s3, rule: '§5.2', to: [1, 2, 4], behind: [2] },
    { ...s3, rule: '§5.2', to: [1, 2, 4], behind: [2], heldFor: [2] },
  ],
  EntriesSent: [
    { ...toS5, why: 'NewCommand' },
    { ...toS5, last: 5, why: 'StillBehind' },
    { ...toS5, why: 'AfterRefusal' },
    { ...toS5, why: 'AfterSnapshot' },
    { ...toS5, why: 'Unanswered' },
    { ...toS5, why: 'Unanswered', afterDrop: [5] },
    { ...toS5, why: 'NewCommand', heldFor: [5] },
  ],
  EntryAdded: [
    { server: 1, rule: '§5.3', index: 4, term: 2, text: 'x=3' },
    { server: 1, rule: '§5.3', index: 4, term: 2, text: '' },
  ],
  AppendRefused: [
    { ...fromS3, rule: '§5.1', why: { kind: 'StaleTerm', ownTerm: 4, leaderTerm: 2 } },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 4 } },
    { ...fromS3, why: { kind: 'TermDiffers', index: 6, ownTerm: 2, leaderTerm: 3 } },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 4 }, heldFor: [3] },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 0 }, staleMatchIndex: 6 },
    {
      ...fromS3,
      why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 0 },
      staleMatchIndex: 6,
      isMiscounted: true,
    },
  ],
  HeartbeatAccepted: [
    { ...fromS3, upTo: 6 },
    { ...fromS3, upTo: 0 },
  ],
  EntriesErased: [
    { ...fromS3, ownTerm: 2, leaderTerm: 3, wasOnMajority: true },
    { ...fromS3, ownTerm: 2, leaderTerm: null },
  ],
  EntriesAppended: [fromS3, { ...fromS3, catchUp: 'complete' }],
  EntriesKnown: [
    fromS3,
    { ...fromS3, erasedRest: true },
    { ...fromS3, appendedAgain: true },
    { ...fromS3, afterEdit: true },
  ],
  MatchAdvanced: [
    { ...s3, follower: 5, from: 4, to: 7 },
    { ...s3, follower: 5, from: 4, to: 7, afterEdit: true },
    { ...s3, follower: 5, from: 4, to: 7, lostBy: [5] },
    { ...s3, follower: 5, from: 4, to: 7, lostBy: [5], isMiscounted: true },
  ],
  NextBackedUp: [
    { ...nextIndex, why: 'PastTerm' },
    { ...nextIndex, why: 'PastTerm', afterEdit: true },
    { ...nextIndex, why: 'ToOwnTerm' },
    { ...nextIndex, why: 'LogEnds', conflictTerm: null },
    { ...nextIndex, why: 'OneByOne', to: 6 },
    { ...nextIndex, why: 'OneByOne', from: 2 },
    { ...nextIndex, why: 'ToMatchIndex' },
    { ...nextIndex, why: 'LogEnds', staleMatchIndex: 4 },
  ],
  NextCorrected: [
    { server: 1, rule: '§5.3', follower: 2, from: 9, to: 4 },
    { server: 1, rule: '§5.3', follower: 2, from: 1, to: 4 },
  ],
  AppendReplyIgnored: [
    { ...reply, success: true, why: 'OldTerm' },
    { ...reply, why: 'LaterTerm' },
    { ...reply, why: 'NotLeader' },
    { ...reply, why: 'Removed' },
    { ...reply, why: 'NotAMember' },
    { ...reply, why: 'KnownToMatch' },
    { ...reply, why: 'KnownToMatch', staleMatchIndex: 6 },
    { ...reply, why: 'AlreadyBackedUp' },
    { ...reply, why: 'SnapshotUnderWay' },
    { ...reply, success: true, why: 'NothingNew' },
  ],
  Committed: [
    commit,
    { ...commit, first: 5 },
    { ...commit, first: 4, oldTermEntryCount: 3, committedBefore: 5 },
    { ...commit, committedBefore: commit.last },
    { ...commit, first: 5, oldTermEntryCount: 1 },
    { ...commit, first: 5, oldTermEntryCount: 2 },
    { ...commit, first: 6, oldTermEntryCount: 2 },
    { ...commit, storedOn: [1, 3], onMinority: true },
    { ...commit, first: 5, storedOn: [1, 3], onMinority: true },
    { ...commit, afterEdit: true },
    { ...commit, committedBefore: 7, afterEdit: true },
    { ...commit, lostBy: [2] },
    { ...commit, lostBy: [2], isMiscounted: true },
  ],
  CommitHeld: [
    held,
    { ...held, storedBy: 'Majorities' },
    { ...held, storedBy: 'Minority' },
    { ...held, alreadyCommitted: true },
    { ...held, afterEdit: true },
    { ...held, lostBy: [2] },
    { ...held, lostBy: [2], isMiscounted: true },
  ],
  CommitLearned: [
    fromS3,
    { ...fromS3, first: 7 },
    { ...fromS3, isUnverified: true },
    { ...fromS3, afterEdit: true },
  ],
  Applied: [fromS3],
} satisfies Partial<FactSamples>
