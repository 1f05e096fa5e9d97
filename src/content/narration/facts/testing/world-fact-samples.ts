import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import type { FactSamples } from './fact-sample-types.ts'

const threeVoters = { voters: [1, 2, 3], next: null } as const
const message = { from: 1, to: 4, message: 'RequestVote' } as const
const linksToS3 = [1, 2].map((id) => [id, 3] as const)
const linksOfS3 = [...linksToS3, [3, 1], [3, 2]] as const
const slow = { latencyMin: 1000, latencyMax: 2000, loss: 1, duplicate: 0, reorder: 1_000_000 } as const

/** Sample facts about the network, faults and interventions. */
export const WORLD_FACT_SAMPLES = {
  MessageLost: [
    { ...message, why: 'Loss' },
    { ...message, why: 'Cut' },
    { ...message, why: 'ServerDown' },
    { ...message, why: 'ServerCrashed' },
    { from: 11, to: 3, message: 'ClientRequest', why: 'Cut' },
    { ...message, why: 'Dropped' },
  ],
  RequestLost: (['Loss', 'ServerDown'] as const).map((why) => ({
    client: 11,
    server: 1,
    command: { kind: 'Put', key: 'x', value: '1' },
    why,
  })),
  MessageArrived: [
    { server: 2, from: 1, message: 'AppendEntries', isCopy: false, outdated: 'leaderCommit' },
    { server: 2, from: 1, message: 'RequestVote', isCopy: false, outdated: 'term' },
    { server: 2, from: 1, message: 'RequestVote', isCopy: true, outdated: null },
  ],
  EditedTimerReset: [{ server: 2, leader: 1 }],
  MessageHeld: [message],
  MessageDelayed: [
    { ...message, by: 20_000 },
    { ...message, by: HOLD_DELAY },
  ],
  MessageDuplicated: [
    { ...message, byHand: true },
    { ...message, byHand: false },
  ],
  MessageExpedited: [message, { ...message, by: 2000 }],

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
  Partitioned: [
    { groups: [threeVoters.voters, [4, 5]] },
    { groups: [threeVoters.voters, [4], [5]] },
    { groups: [threeVoters.voters] },
  ],
  Isolated: [{ server: 4 }],
  LinkCut: [{ from: 1, to: 2 }],
  LinkRestored: [{ from: 1, to: 2 }],
  LinkSetBothWays: [
    { from: 1, to: 2, cut: 'both' },
    { from: 1, to: 2, cut: 'forward' },
    { from: 1, to: 2, cut: 'none' },
  ],
  LinksSet: [
    { cut: linksToS3, restored: [] },
    { cut: linksOfS3, restored: [] },
    { cut: [], restored: linksToS3 },
    { cut: [], restored: linksOfS3 },
    { cut: [[1, 2]], restored: linksOfS3 },
    { cut: [1, 2, 3, 4, 5, 6, 7].map((id) => [id, id + 1] as const), restored: [] },
  ],
  LinksChanged: [
    {
      links: linksOfS3,
      settings: { latencyMin: 25_000, latencyMax: 25_000, loss: 0, duplicate: 0, reorder: 0 },
    },
    { links: linksToS3, settings: null },
    { links: [[1, 2], ...linksOfS3] },
  ],
  LinkChangedBothWays: [
    { from: 1, to: 2, settings: null },
    { from: 1, to: 2, settings: slow },
    { from: 1, to: 2, settings: slow, reverse: null },
    {
      from: 1,
      to: 2,
      settings: { latencyMin: 20_000, latencyMax: 20_000, loss: 0, duplicate: 0, reorder: 0 },
      reverse: { latencyMin: 30_000, latencyMax: 30_000, loss: 0, duplicate: 0, reorder: 0 },
    },
    {
      from: 1,
      to: 2,
      settings: { latencyMin: 25_000, latencyMax: 25_000, loss: 0, duplicate: 0, reorder: 0 },
    },
  ],
  ServersCrashed: [
    { servers: [1, 2, 3], unwritten: [], unsynced: [] },
    { servers: [1, 2, 3], unwritten: [1], unsynced: [] },
    { servers: [1, 2, 3], unwritten: [1, 2], unsynced: [1, 2] },
  ],
  ServersRestarted: [{ servers: [1, 2, 3] }],
  ServersAdded: [{ servers: [4, 5] }],
  TimersEdited: [{ servers: [2, 3], remaining: 90_000 }],
  Healed: [{}],
  NothingToDo: [
    { why: { kind: 'ServerDown', server: 4 } },
    { why: { kind: 'ServerUp', server: 4 } },
    { why: { kind: 'ServerNotPaused', server: 4 } },
    { why: { kind: 'ServerPaused', server: 4 } },
    { why: { kind: 'DiskNotStalled', server: 4 } },
    { why: { kind: 'NoEntriesOnDisk', server: 4 } },
    { why: { kind: 'SameValue' } },
    { why: { kind: 'NoVolatileState', server: 4 } },
    { why: { kind: 'NoLeaderState', server: 4 } },
    { why: { kind: 'NotAPeer', server: 1, peer: 4 } },
    { why: { kind: 'NoElectionTimer', server: 1 } },
    { why: { kind: 'PastEndOfLog', server: 1, index: 9, lastIndex: 3 } },
    { why: { kind: 'InSnapshot', server: 1, lastIndex: 3 } },
    { why: { kind: 'NoSuchField', from: 1, message: 'RequestVote', field: 'success' } },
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
    { why: { kind: 'EnoughCopies', from: 1, to: 11, limit: 31 } },
  ],
  TooManyMessages: [{ limit: 20_000 }],
  TooLong: [
    { what: 'events', limit: 250_000_000 },
    { what: 'entries', limit: 300_000 },
    { what: 'commands', limit: 300_000 },
    { what: 'terms', limit: 300_000 },
  ],
  StorageLost: [
    { server: 4, what: 'vote' },
    { server: 4, what: 'disk' },
  ],
  LogTailLost: [{ server: 4, first: 6, last: 7 }],
  VariableEdited: [
    { server: 1, name: 'nextIndex', peer: 2, before: 4, value: 9, isTolerated: true },
    { server: 1, name: 'currentTerm', before: 4, value: 2, isTolerated: false },
    { server: 1, name: 'votedFor', before: null, value: 2, isTolerated: true },
    { server: 1, name: 'votedFor', before: 2, value: 3, isTolerated: false },
    { server: 1, name: 'votedFor', before: 2, value: null, isTolerated: false },
  ],
  LogEdited: [
    { server: 4, first: 3, lastIndex: 2, isRolledBack: true, isTolerated: false },
    { server: 4, first: 1, lastIndex: 0, isRolledBack: false, isTolerated: false },
    { server: 4, first: 3, lastIndex: 5, isRolledBack: false, isTolerated: false },
  ],
  TimerEdited: [
    { server: 4, remaining: 20_000, isTolerated: true },
    { server: 4, remaining: 20_000, isTolerated: false },
  ],
  MessageEdited: [
    { ...message, field: 'lastLogTerm', before: 1, value: 3, isTolerated: false },
    { ...message, message: 'AppendEntries', field: 'entries', before: 2, value: 1, isTolerated: true },
    { ...message, message: 'AppendEntries', field: 'entries', before: 2, value: 2, isTolerated: false },
  ],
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
          { index: 6, key: 'x', command: { kind: 'Put', key: 'x', value: '3' } },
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

/** Sample facts about bugs. */
export const BUG_FACT_SAMPLES = {
  BugTriggered: [{ server: 2, rule: '§5.2', bug: 'voteTwice' }],
  Impossible: [
    { ...figure3, invariant: { kind: 'TwoLeaders', term: 4, other: 2 } },
    { ...figure3, invariant: { kind: 'CommitMovesBack', from: 7, to: 5 } },
    { ...figure3, invariant: { kind: 'AcknowledgedPastLog', follower: 2, acknowledged: 7, lastIndex: 5 } },
    { ...figure3, invariant: { kind: 'ErasesCommitted', index: 5, commitIndex: 7, leader: 2 } },
    { ...figure3, invariant: { kind: 'TwoLeaders', term: 4, other: 2 }, brokenAssumption: 'UnsafeEdit' },
    { ...figure3, invariant: { kind: 'TwoLeaders', term: 4, other: 2 }, brokenAssumption: 'DataLoss' },
    {
      ...figure3,
      invariant: { kind: 'TwoLeaders', term: 4, other: 2 },
      brokenAssumption: 'ForcedConfiguration',
    },
    { ...figure3, invariant: { kind: 'Contradiction', assumed: 'the log has an entry 9' } },
  ],
} satisfies Partial<FactSamples>
