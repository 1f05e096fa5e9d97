import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import type { Fact, FactKind } from '#core/simulation/facts.ts'

/** Test facts keyed by kind, with at least one sample for each wording that the formatter can produce. */
type FactSamples = {
  readonly [K in FactKind]: readonly Omit<Unbranded<Extract<Fact, { kind: K }>>, 'kind'>[]
}

const s5 = { server: 5, rule: '§5.2', term: 4 } as const
const candidacy = { ...s5, waited: 212_440, again: false } as const
const tally = { votes: 2, needed: 3, joint: null } as const
const joint = { votes: 2, needed: 3, joint: { votes: 1, needed: 2 } } as const
const behind = { kind: 'LogBehind', mine: { index: 7, term: 3 } } as const

const ELECTION_FACT_SAMPLES = {
  BecameCandidate: [
    { ...candidacy, why: 'TimedOut' },
    { ...candidacy, again: true, why: 'TimedOut' },
    { ...candidacy, why: 'Forced' },
    { ...candidacy, why: 'PreVotes' },
    { ...candidacy, why: 'FewPreVotes' },
    { ...candidacy, why: 'Transfer' },
    { ...candidacy, waited: null, why: 'TimedOut' },
    { ...candidacy, waited: null, again: true, why: 'TimedOut' },
    { ...candidacy, why: 'TimedOut', heldFor: [1, 2] },
  ],
  LeaderHasNoElectionTimer: [s5],
  VoteRetried: [
    { ...s5, to: 2 },
    { ...s5, to: 2, heldFor: [2] },
    { ...s5, rule: 'Thesis §9.6', to: 2 },
  ],
  VoteGranted: [
    { ...s5, candidate: 1, again: false },
    {
      ...s5,
      candidate: 1,
      again: false,
      logs: { mine: { index: 2, term: 1 }, theirs: { index: 3, term: 1 } },
    },
    { ...s5, candidate: 1, again: true },
    { ...s5, candidate: 1, again: false, mayHaveVoted: true },
    { ...s5, candidate: 1, again: false, mayHaveVoted: true, broke: ['voteWithoutComparing'] },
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
    { ...s5, voter: 2, granted: true, why: 'CountedBefore' },
    { ...s5, rule: 'Thesis §9.6', voter: 2, granted: true, why: 'PreVoteOver' },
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
    { ...s5, rule: 'Thesis §9.6', leader: 3 },
  ],
  PreVoteStarted: [
    { ...candidacy, rule: 'Thesis §9.6', forced: false },
    { ...candidacy, rule: 'Thesis §9.6', forced: false, again: true },
    { ...candidacy, rule: 'Thesis §9.6', forced: true },
    { ...candidacy, rule: 'Thesis §9.6', forced: false, again: true, waited: null },
  ],
  PreVoteGranted: [
    { ...s5, rule: 'Thesis §9.6', candidate: 1 },
    { ...s5, rule: 'Thesis §9.6', candidate: 1, broke: ['voteWithoutComparing'] },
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
  NotStanding: [
    { ...s5, rule: 'Thesis §4.2.2', why: 'NotAMember' },
    { ...s5, rule: 'Thesis §4.2.2', why: 'NoConfiguration' },
    { ...s5, rule: 'Thesis §6.4.1', why: 'Lends' },
    { ...s5, rule: 'Thesis §4.2.1', why: 'Learner' },
  ],
} satisfies Partial<FactSamples>

const s3 = { server: 3, rule: '§5.3' } as const
const toS5 = { ...s3, to: 5, first: 5, last: 7 } as const
const fromS3 = { server: 5, rule: '§5.3', leader: 3, first: 5, last: 7 } as const
const nextIndex = { ...s3, follower: 5, from: 7, to: 5, conflictTerm: 2 } as const
const reply = { ...s3, follower: 5, success: false } as const
const commit = { server: 3, rule: '§5.4.2', first: 7, last: 7, storedOn: [1, 2, 3], earlier: 0 } as const
const held = { server: 3, rule: '§5.4.2', index: 2, entryTerm: 2, term: 4 } as const

const REPLICATION_FACT_SAMPLES = {
  NoOpAppended: [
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
    { ...toS5, why: 'NewCommand', heldFor: [5] },
  ],
  EntryAdded: [
    { server: 1, rule: '§5.3', index: 4, term: 2, text: 'x=3' },
    { server: 1, rule: '§5.3', index: 4, term: 2, text: '' },
  ],
  AppendRefused: [
    { ...fromS3, rule: '§5.1', why: { kind: 'StaleTerm', mine: 4, theirs: 2 } },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 4 } },
    { ...fromS3, why: { kind: 'TermDiffers', index: 6, mine: 2, theirs: 3 } },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 4 }, heldFor: [3] },
    { ...fromS3, why: { kind: 'LogTooShort', prevLogIndex: 6, lastLogIndex: 0 }, staleMatchIndex: 6 },
  ],
  HeartbeatAccepted: [
    { ...fromS3, upTo: 6 },
    { ...fromS3, upTo: 0 },
  ],
  EntriesErased: [
    { ...fromS3, mine: 2, theirs: 3 },
    { ...fromS3, mine: 2, theirs: null },
  ],
  EntriesAppended: [fromS3],
  EntriesKnown: [fromS3, { ...fromS3, erasedRest: true }],
  MatchAdvanced: [
    { ...s3, follower: 5, from: 4, to: 7 },
    { ...s3, follower: 5, from: 4, to: 7, lostBy: [5] },
  ],
  NextBackedUp: [
    { ...nextIndex, why: 'PastTerm' },
    { ...nextIndex, why: 'ToOwnTerm' },
    { ...nextIndex, why: 'LogEnds', conflictTerm: null },
    { ...nextIndex, why: 'OneByOne', to: 6 },
    { ...nextIndex, why: 'ToMatchIndex' },
    { ...nextIndex, why: 'LogEnds', staleMatchIndex: 4 },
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
    { ...commit, first: 4, earlier: 3, committedBefore: 5 },
    { ...commit, committedBefore: commit.last },
    { ...commit, first: 5, earlier: 1 },
    { ...commit, first: 5, earlier: 2 },
    { ...commit, first: 6, earlier: 2 },
    { ...commit, storedOn: [1, 3], onMinority: true },
    { ...commit, first: 5, storedOn: [1, 3], onMinority: true },
    { ...commit, lostBy: [2] },
  ],
  CommitHeld: [
    held,
    { ...held, storedBy: 'Majorities' },
    { ...held, storedBy: 'Minority' },
    { ...held, alreadyCommitted: true },
    { ...held, lostBy: [2] },
  ],
  CommitLearned: [fromS3, { ...fromS3, first: 7 }],
  Applied: [fromS3],
} satisfies Partial<FactSamples>

const put = { kind: 'Put', key: 'x', value: '3' } as const
const get = { kind: 'Get', key: 'x' } as const
const add = { kind: 'ChangeMembers', add: [6], remove: [2] } as const
const atS3 = { server: 3, rule: '§8', client: 11, command: put } as const
const c1 = { client: 11, server: 3, command: put } as const
const answer = { ...c1, took: 48_030, stale: false, result: { kind: 'Done' } } as const
const session = { server: 1, rule: 'Thesis §6.3', client: 11, session: 2 } as const
const skipped = { server: 1, rule: 'Thesis §6.3', client: 11, index: 5, serial: 3 } as const
const read = { server: 1, rule: 'Thesis §6.4', client: 11, key: 'x' } as const
const found = { ...read, value: '3', index: 5 } as const

const CLIENT_FACT_SAMPLES = {
  CommandAppended: [{ ...atS3, rule: '§5.3', index: 7, term: 4 }],
  CommandRedirected: [
    { ...atS3, leader: 2 },
    { ...atS3, leader: null },
  ],
  CommandAnswered: [
    { ...atS3, index: 7, result: { kind: 'Done' }, skipped: null },
    { ...atS3, index: 7, result: { kind: 'Done' }, skipped: 'Repeated' },
    { ...atS3, index: 7, result: { kind: 'SessionExpired' }, skipped: 'SessionExpired' },
  ],
  CommandHeldOff: [{ ...atS3, rule: 'Thesis §3.10', to: 1 }],
  CommandSkipped: [
    { ...skipped, why: 'Repeated' },
    { ...skipped, why: 'Closed' },
    { ...skipped, why: 'SessionExpired' },
  ],
  SessionOpened: [session],
  SessionEnded: [session],
  ClientSent: [
    { ...c1, attempt: 1 },
    { ...c1, attempt: 2 },
    { ...c1, command: add, attempt: 1 },
  ],
  ClientIgnoredRedirect: [{ ...c1, leader: 2, next: 4 }],
  ClientSentOn: [{ ...c1, leader: 2 }],
  ClientToldNoLeader: [c1],
  ClientToldToWait: [c1],
  ClientNeedsSession: [c1],
  ClientLostSession: [c1],
  ClientTimedOut: [{ ...c1, waited: 250_000 }],
  CommandLost: [{ ...c1, serial: 1, index: 2, term: 1 }],
  ClientGaveUp: [{ ...c1, waited: 10_000_000 }],
  ClientAnswered: [
    answer,
    { ...answer, command: get, result: { kind: 'Found', value: null } },
    { ...answer, command: get, result: { kind: 'Found', value: '1' }, stale: true },
    { ...answer, command: get, result: { kind: 'Found', value: '1' }, stale: true, newerValueWasRead: true },
    { ...answer, command: { kind: 'OpenSession' }, result: { kind: 'SessionOpened', session: 2 } },
    { ...answer, command: add, result: { kind: 'ChangeRefused', why: 'NotCaughtUp' } },
  ],
  ClientReplyIgnored: [{ client: 12, server: 3, serial: 4 }],

  ReadStarted: [
    { ...read, index: 5 },
    { ...read, index: 5, askedOf: 'Majorities' },
    { ...read, index: 5, askedOf: 'Minority' },
    { ...read, index: 5, follower: 3 },
  ],
  ReadHeld: [{ ...read, term: 4 }],
  LeaseOver: [{ ...read, rule: 'Thesis §6.4.1' }],
  ReadAnswered: [
    { ...found, way: { kind: 'readIndex', heard: [2, 3] } },
    { ...found, way: { kind: 'readIndex', heard: [] } },
    { ...found, way: { kind: 'readIndex', heard: [2], unchecked: true } },
    { ...found, rule: 'Thesis §6.4.1', way: { kind: 'lease', left: 90_000 } },
    { ...found, value: null, way: { kind: 'local' } },
    { ...found, server: 3, way: { kind: 'follower', leader: 1, readIndex: 4 } },
    { ...found, server: 3, way: { kind: 'stale' } },
  ],
  ReadsDropped: [{ ...read, count: 1 }],
  ReadIndexRequested: [{ ...read, server: 3, leader: 1 }],
  ReadIndexGranted: [
    { server: 1, rule: 'Thesis §6.4', follower: 3, index: 5, byLease: false },
    { server: 1, rule: 'Thesis §6.4.1', follower: 3, index: 5, byLease: true },
  ],
  ReadIndexRefused: [
    { server: 1, rule: 'Thesis §6.4', follower: 3, why: 'NotLeader' },
    { server: 1, rule: 'Thesis §6.4', follower: 3, why: 'StaleTerm' },
  ],
  ReadIndexReplyIgnored: [{ server: 3, rule: 'Thesis §6.4', leader: 1 }],
  FollowerReadWaiting: [{ ...read, server: 3, index: 5, lastApplied: 3 }],
  FollowerReadFailed: [{ ...read, server: 3, leader: 1 }],
} satisfies Partial<FactSamples>

const three = { voters: [1, 2, 3], next: null } as const
const four = { voters: [1, 2, 3, 4], next: null } as const
const both = { voters: [1, 2, 3], next: [1, 2, 4] } as const
const one = { voters: [1], next: null } as const
const changed = { server: 1, rule: '§6', index: 5, was: three } as const
const change = { server: 1, rule: 'Thesis §4.1' } as const
const newcomer = { server: 1, rule: 'Thesis §4.2.1', learners: [4] } as const
const transfer = { server: 1, rule: 'Thesis §3.10', to: 3 } as const
const timeoutNow = { server: 3, rule: 'Thesis §3.10', leader: 1 } as const

const MEMBERSHIP_FACT_SAMPLES = {
  ConfigurationAppended: [
    { ...changed, configuration: four },
    { ...changed, configuration: both },
    { ...changed, configuration: one },
    { ...changed, configuration: { ...three, learners: [4] } },
    { ...changed, was: { ...three, learners: [4, 5] }, configuration: { ...four, learners: [5] } },
  ],
  ConfigurationAdopted: [
    { ...changed, server: 2, configuration: one },
    { ...changed, server: 4, configuration: { ...three, learners: [4] } },
  ],
  ConfigurationRolledBack: [
    { ...changed, was: four, configuration: three },
    { ...changed, server: 4, configuration: { voters: [], next: null } },
  ],
  ChangeHeld: [
    { ...change, why: 'CatchingUp' },
    { ...change, why: 'AnotherChange' },
    { ...change, why: 'AnotherChange', alreadyCommitted: true },
    { ...change, why: 'NoOwnEntry' },
  ],
  ChangeRefused: [
    { ...change, why: 'NotOneAtATime' },
    { ...change, why: 'NobodyLeft' },
    { ...change, why: 'AlreadyVoter' },
    { ...change, why: 'NotALearner' },
    { ...change, why: 'LearnerUnresponsive' },
    { ...change, why: 'LearnerBehind' },
  ],
  ChangeNeedless: [change],
  CatchUpStarted: [{ ...newcomer, learners: [4, 5], upTo: 5 }],
  CatchUpRoundDone: [
    { ...newcomer, round: 2, took: 45_000, fast: true },
    { ...newcomer, round: 2, took: 245_000, fast: false },
  ],
  CatchUpGivenUp: [{ ...newcomer, rounds: 1 }],
  TransferStarted: [
    { ...transfer, behind: false },
    { ...transfer, behind: true },
  ],
  TransferRefused: [
    { ...transfer, why: 'NotLeader' },
    { ...transfer, why: 'NotAVoter' },
    { ...transfer, to: 1, why: 'Itself' },
    { ...transfer, why: 'UnderWay' },
  ],
  TimeoutNowSent: [transfer],
  TimeoutNowTaken: [timeoutNow],
  TimeoutNowIgnored: [
    { ...timeoutNow, why: 'StaleTerm' },
    { ...timeoutNow, why: 'Leader' },
    { ...timeoutNow, why: 'Learner' },
    { ...timeoutNow, why: 'NotAMember' },
  ],
  TransferAbandoned: [transfer],
} satisfies Partial<FactSamples>

const snapshot = { server: 3, rule: '§7', lastIncludedIndex: 10 } as const
const sent = { ...snapshot, to: 5, offset: 0, bytes: 45, total: 45 } as const
const got = { ...snapshot, server: 5, leader: 3 } as const

const SNAPSHOT_FACT_SAMPLES = {
  SnapshotTaken: [
    { ...snapshot, first: 6, last: 10, bytes: 45 },
    { ...snapshot, first: 6, last: 10, bytes: 45, retained: 3 },
  ],
  SnapshotSent: [
    { ...sent, why: 'TooFarBehind' },
    { ...sent, why: 'TooFarBehind', bytes: 16 },
    { ...sent, why: 'CompactedAgain' },
    { ...sent, why: 'NextChunk', offset: 16, bytes: 16 },
    { ...sent, why: 'ChunkMissing', offset: 0, bytes: 16 },
    { ...sent, why: 'Unanswered' },
  ],
  ChunkReceived: [{ ...got, received: 32, total: 45 }],
  SnapshotRefused: [
    { ...got, why: { kind: 'StaleTerm', mine: 4, theirs: 2 } },
    { ...got, why: { kind: 'ChunkMissing', received: 16, offset: 32 } },
  ],
  SnapshotIgnored: [{ ...got, commitIndex: 12 }],
  SnapshotInstalled: [
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 0 },
    { ...got, lastIncludedTerm: 2, kept: 2, dropped: 0 },
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 3 },
  ],
  SnapshotAcknowledged: [{ ...snapshot, follower: 5 }],
  SnapshotReplyIgnored: [
    { ...snapshot, follower: 5 },
    { ...snapshot, follower: 5, laterTerm: true },
  ],
} satisfies Partial<FactSamples>

const pipelining = { server: 3, rule: 'Thesis §10.2.2' } as const

const PERFORMANCE_FACT_SAMPLES = {
  BatchStarted: [{ ...pipelining, due: 20_000 }],
  BatchSent: [{ ...pipelining, first: 5, last: 7 }],
  PipelineFull: [{ ...pipelining, to: 5, inFlight: 4 }],
  ModeChanged: [
    { ...pipelining, follower: 5, mode: 'replicate', why: 'Matched' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'Refused' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'Unanswered' },
    { ...pipelining, follower: 5, mode: 'probe', why: 'TurnedOff' },
  ],
  WriteDone: [{ ...pipelining, rule: 'Thesis §10.2.1', upTo: 7 }],
} satisfies Partial<FactSamples>

const threeVoters = { voters: [1, 2, 3], next: null } as const
const message = { from: 1, to: 4, message: 'RequestVote' } as const
const slow = { latencyMin: 1000, latencyMax: 2000, loss: 1, duplicate: 0, reorder: 1_000_000 } as const

const WORLD_FACT_SAMPLES = {
  MessageLost: [
    { ...message, why: 'Loss' },
    { ...message, why: 'Cut' },
    { ...message, why: 'ServerDown' },
    { ...message, why: 'ServerCrashed' },
    { from: 11, to: 3, message: 'ClientRequest', why: 'Cut' },
    { ...message, why: 'Dropped' },
  ],
  MessageHeld: [message],
  MessageDelayed: [{ ...message, by: 20_000 }],
  MessageDuplicated: [
    { ...message, byHand: true },
    { ...message, byHand: false },
  ],
  MessageHurried: [message],

  MessagesReleased: [{ server: 4, count: 2 }],
  ServerCrashed: [
    { server: 4, lastIndex: 5, unwritten: 0, diskIncomplete: true },
    { server: 4, lastIndex: 5, unwritten: 0 },
    { server: 4, lastIndex: 5, unwritten: null },
    { server: 4, lastIndex: 1, unwritten: 1 },
    { server: 4, lastIndex: 0, unwritten: 2 },
    { server: 4, lastIndex: 0, unwritten: 2, diskIncomplete: true, unsynced: true },
    { server: 4, lastIndex: 2, unwritten: 0, diskIncomplete: true, unsynced: true },
  ],
  ServerRestarted: [
    { server: 4, lastIndex: 5 },
    { server: 4, lastIndex: 0 },
  ],
  ServerPaused: [{ server: 4 }],
  ServerResumed: [
    { server: 4, waiting: 0 },
    { server: 4, waiting: 1 },
  ],
  Partitioned: [{ groups: [threeVoters.voters, [4, 5]] }, { groups: [threeVoters.voters] }],
  Isolated: [{ server: 4 }],
  LinkCut: [{ from: 1, to: 2 }],
  LinkMended: [{ from: 1, to: 2 }],
  LinkSetBothWays: [
    { from: 1, to: 2, cut: 'both' },
    { from: 1, to: 2, cut: 'forward' },
    { from: 1, to: 2, cut: 'none' },
  ],
  ServersCrashed: [
    { servers: [1, 2, 3], unwritten: [], unsynced: [] },
    { servers: [1, 2, 3], unwritten: [1], unsynced: [] },
    { servers: [1, 2, 3], unwritten: [1, 2], unsynced: [1, 2] },
  ],
  ServersRestarted: [{ servers: [1, 2, 3] }],
  ServersAdded: [{ servers: [4, 5] }],
  Healed: [{}],
  NothingToDo: [
    { why: { kind: 'ServerDown', server: 4 } },
    { why: { kind: 'ServerUp', server: 4 } },
    { why: { kind: 'ServerNotPaused', server: 4 } },
    { why: { kind: 'ServerPaused', server: 4 } },
    { why: { kind: 'DiskNotStalled', server: 4 } },
    { why: { kind: 'NoEntriesOnDisk', server: 4 } },
    { why: { kind: 'NotLeader', server: 4 } },
    { why: { kind: 'NothingUnanswered', server: 4, peer: 2 } },
    { why: { kind: 'NoSuchServer', server: 9 } },
    { why: { kind: 'NoSuchSite', site: 'West' } },
    { why: { kind: 'SiteDown', site: 'West' } },
    { why: { kind: 'SiteUp', site: 'West' } },
    { why: { kind: 'SiteDisconnected', site: 'West' } },
    { why: { kind: 'SiteConnected', site: 'West' } },
    { why: { kind: 'NoSuchMessage', from: 1, to: 11 } },
    { why: { kind: 'NoSuchCommand', client: 11 } },
    { why: { kind: 'EnoughCopies', from: 1, to: 11, most: 31 } },
  ],
  TooManyMessages: [{ most: 20_000 }],
  TooLong: [
    { what: 'events', most: 250_000_000 },
    { what: 'entries', most: 300_000 },
    { what: 'commands', most: 300_000 },
    { what: 'terms', most: 300_000 },
  ],
  StorageLost: [
    { server: 4, what: 'vote' },
    { server: 4, what: 'disk' },
  ],
  LogTailLost: [{ server: 4, first: 6, last: 7 }],
  DiskStalled: [{ server: 4, duration: 2_000_000 }],
  DiskRecovered: [{ server: 4 }],
  CacheFlushed: [{ server: 4, upTo: 7 }],
  ConfigurationForced: [
    { server: 3, voters: [3], lost: null },
    { server: 4, voters: [4, 5], lost: { first: 3, last: 3, writes: [] } },
    {
      server: 4,
      voters: [4, 5],
      lost: {
        first: 3,
        last: 6,
        writes: [
          { index: 4, key: 'y', command: null },
          { index: 6, key: 'x', command: put },
        ],
      },
    },
  ],
  ServerAdded: [{ server: 6 }],
  DiskChanged: [
    { server: 4, latency: 20_000 },
    { server: 4, latency: 0 },
    { server: 4, latency: null },
  ],
  ClockChanged: [{ server: 4, rate: 1500 }],
  SettingsChanged: [
    { settings: { loss: 50_000, heartbeatInterval: 60_000, backUp: 'one', maxEntries: 1 } },
    { settings: { preVote: true, noOp: false, snapshotAt: 0, snapshotChunk: 16, reads: 'readIndex' } },
    { settings: { membership: 'joint', pipeline: 4, batchDelay: 20_000, mostSessions: 2 } },
    { settings: {} },
  ],
  SitesChanged: [
    {
      sites: [
        { name: 'East', servers: [1, 2] },
        { name: 'West', servers: [] },
      ],
    },
    { sites: [] },
  ],
  ServerPlaced: [{ server: 3, site: 'West' }],
  SiteLatencyChanged: [
    { site: 'East', other: 'West', latency: 40_000 },
    { site: 'East', other: 'East', latency: 500 },
  ],
  SiteCrashed: [{ site: 'West', servers: [4, 5] }],
  SiteRestarted: [{ site: 'West', servers: [4] }],
  SiteDisconnected: [{ site: 'West' }],
  SiteReconnected: [{ site: 'West' }],
  ClientPlaced: [
    { client: 11, place: { kind: 'site', site: 'West' } },
    { client: 12, place: { kind: 'server', server: 4 } },
    { client: 11, place: null },
  ],
  LinkChanged: [
    { from: 1, to: 2, settings: null },
    { from: 1, to: 2, settings: slow },
  ],
} satisfies Partial<FactSamples>

const figure3 = { server: 3, rule: 'Fig. 3' } as const

const BROKEN_RULE_FACT_SAMPLES = {
  RuleBroken: [{ server: 2, rule: '§5.2', broken: 'voteTwice' }],
  Impossible: [
    { ...figure3, what: { kind: 'TwoLeaders', term: 4, other: 2 } },
    { ...figure3, what: { kind: 'LeaderOverwrites', term: 4, index: 5 } },
    { ...figure3, what: { kind: 'CommitMovesBack', from: 7, to: 5 } },
    { ...figure3, what: { kind: 'VouchesForMore', follower: 2, vouched: 7, lastIndex: 5 } },
    { ...figure3, what: { kind: 'ErasesCommitted', index: 5, commitIndex: 7, leader: 2 } },
    { ...figure3, what: { kind: 'Contradiction', assumed: 'the log has an entry 9' } },
  ],
} satisfies Partial<FactSamples>

/** Sample facts of every kind. A missing kind is a compile error. */
export const FACT_SAMPLES: FactSamples = {
  ...ELECTION_FACT_SAMPLES,
  ...REPLICATION_FACT_SAMPLES,
  ...CLIENT_FACT_SAMPLES,
  ...MEMBERSHIP_FACT_SAMPLES,
  ...SNAPSHOT_FACT_SAMPLES,
  ...PERFORMANCE_FACT_SAMPLES,
  ...WORLD_FACT_SAMPLES,
  ...BROKEN_RULE_FACT_SAMPLES,
}
