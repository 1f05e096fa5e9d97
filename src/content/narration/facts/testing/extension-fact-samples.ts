import type { FactSamples } from './fact-sample-types.ts'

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

/** Sample facts about clients, sessions and reads. */
export const CLIENT_FACT_SAMPLES = {
  CommandAppended: [{ ...atS3, rule: '§5.3', index: 7, term: 4 }],
  CommandRedirected: [
    { ...atS3, leader: 2 },
    { ...atS3, leader: null },
  ],
  CommandAnswered: [
    { ...atS3, index: 7, result: { kind: 'Done' }, skipReason: null },
    { ...atS3, index: 7, result: { kind: 'Done' }, skipReason: 'Repeated' },
    { ...atS3, index: 7, result: { kind: 'SessionExpired' }, skipReason: 'SessionExpired' },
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
  ClientRedirected: [
    { ...c1, leader: 2 },
    { ...c1, command: add, leader: 2 },
  ],
  ClientToldNoLeader: [c1],
  ClientToldToWait: [c1],
  ClientNeedsSession: [c1],
  ClientLostSession: [c1],
  ClientTimedOut: [{ ...c1, waited: 250_000 }],
  CommandLost: [
    { ...c1, serial: 1, index: 2, term: 1 },
    { ...c1, serial: 1, index: 2, term: 1, hasOtherAttempt: true },
  ],
  CommandDuplicated: [
    { ...c1, index: 2, copyCount: 2, hasSession: true },
    { ...c1, index: 3, copyCount: 3, hasSession: false },
  ],
  ClientGaveUp: [
    { ...c1, waited: 10_000_000 },
    { ...c1, waited: 10_000_000, wasRetried: true },
  ],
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
    { ...found, method: { kind: 'readIndex', heard: [2, 3] } },
    { ...found, method: { kind: 'readIndex', heard: [] } },
    { ...found, rule: 'Thesis §6.4.1', method: { kind: 'lease', left: 90_000 } },
    { ...found, method: { kind: 'early', readIndex: 9 } },
    { ...found, value: null, method: { kind: 'local' } },
    { ...found, server: 3, method: { kind: 'follower', leader: 1, readIndex: 4 } },
    { ...found, server: 3, method: { kind: 'stale' } },
  ],
  ReadsDropped: [{ ...read, count: 1 }],
  ReadIndexRequested: [{ ...read, server: 3, leader: 1 }],
  ReadIndexGranted: [
    { server: 1, rule: 'Thesis §6.4', follower: 3, index: 5, byLease: false },
    { server: 1, rule: 'Thesis §6.4.1', follower: 3, index: 5, byLease: true },
    { server: 1, rule: 'Thesis §6.4', follower: 3, index: 5, byLease: false, unconfirmed: true },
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
const changed = { server: 1, rule: '§6', index: 5, oldConfiguration: three } as const
const change = { server: 1, rule: 'Thesis §4.1' } as const
const newcomer = { server: 1, rule: 'Thesis §4.2.1', learners: [4] } as const
const transfer = { server: 1, rule: 'Thesis §3.10', to: 3 } as const
const timeoutNow = { server: 3, rule: 'Thesis §3.10', leader: 1 } as const

/** Sample facts about membership changes and leadership transfers. */
export const MEMBERSHIP_FACT_SAMPLES = {
  ConfigurationAppended: [
    { ...changed, configuration: four },
    { ...changed, configuration: both },
    { ...changed, configuration: one },
    { ...changed, configuration: { ...three, learners: [4] } },
    {
      ...changed,
      oldConfiguration: { ...three, learners: [4, 5] },
      configuration: { ...four, learners: [5] },
    },
  ],
  ConfigurationAdopted: [
    { ...changed, server: 2, configuration: one },
    { ...changed, server: 4, configuration: { ...three, learners: [4] } },
  ],
  ConfigurationRolledBack: [
    { ...changed, oldConfiguration: four, configuration: three },
    { ...changed, server: 4, configuration: { voters: [], next: null } },
  ],
  ChangeHeld: [
    { ...change, why: 'CatchingUp' },
    { ...change, why: 'AnotherChange' },
    { ...change, why: 'AnotherChange', alreadyCommitted: true },
    { ...change, why: 'NoOwnEntry', rule: '2015 erratum' },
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
    { ...newcomer, round: 2, took: 45_000, isCaughtUp: true },
    { ...newcomer, round: 2, took: 245_000, isCaughtUp: false },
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
  TimeoutNowSent: [transfer, { ...transfer, afterEdit: true }],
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

/** Sample facts about snapshots. */
export const SNAPSHOT_FACT_SAMPLES = {
  SnapshotTaken: [
    { ...snapshot, first: 6, last: 10, bytes: 45 },
    { ...snapshot, first: 6, last: 10, bytes: 45, retained: 3 },
  ],
  SnapshotSent: [
    { ...sent, why: 'TooFarBehind' },
    { ...sent, why: 'TooFarBehind', bytes: 16 },
    { ...sent, why: 'TooFarBehind', isOutdated: true },
    { ...sent, why: 'CompactedAgain' },
    { ...sent, why: 'NextChunk', offset: 16, bytes: 16 },
    { ...sent, why: 'ChunkMissing', offset: 0, bytes: 16 },
    { ...sent, why: 'Unanswered' },
  ],
  ChunkReceived: [{ ...got, received: 32, total: 45 }],
  SnapshotRefused: [
    { ...got, why: { kind: 'StaleTerm', ownTerm: 4, leaderTerm: 2 } },
    { ...got, why: { kind: 'ChunkMissing', received: 16, offset: 32 } },
  ],
  SnapshotIgnored: [{ ...got, commitIndex: 12 }],
  SnapshotInstalled: [
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 0 },
    { ...got, lastIncludedTerm: 2, kept: 2, dropped: 0 },
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 3 },
    {
      ...got,
      lastIncludedTerm: 2,
      kept: 0,
      dropped: 3,
      removed: [{ index: got.lastIncludedIndex, term: 1, command: { kind: 'NoOp' }, request: null }],
    },
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 0, partial: true },
    { ...got, lastIncludedTerm: 2, kept: 0, dropped: 0, isOutdated: true },
  ],
  SnapshotAcknowledged: [{ ...snapshot, follower: 5 }],
  SnapshotReplyIgnored: [
    { ...snapshot, follower: 5 },
    { ...snapshot, follower: 5, laterTerm: true },
  ],
} satisfies Partial<FactSamples>

const pipelining = { server: 3, rule: 'Thesis §10.2.2' } as const

/** Sample facts about batching, pipelining and parallel writes. */
export const PERFORMANCE_FACT_SAMPLES = {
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
