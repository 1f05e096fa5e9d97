import type { FactSamples } from './samples.ts'

const threeVoters = { voters: [1, 2, 3], next: null } as const
const message = { from: 1, to: 4, message: 'RequestVote' } as const
const slow = { latencyMin: 1000, latencyMax: 2000, loss: 1, duplicate: 0, reorder: 1_000_000 } as const

export const WORLD_FACT_SAMPLES = {
  MessageLost: [
    { ...message, why: 'Loss' },
    { ...message, why: 'Cut' },
    { ...message, why: 'ServerDown' },
    { ...message, why: 'ServerCrashed' },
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
  Healed: [{}],
  NothingToDo: [
    { why: { kind: 'ServerDown', server: 4 } },
    { why: { kind: 'ServerUp', server: 4 } },
    { why: { kind: 'ServerNotPaused', server: 4 } },
    { why: { kind: 'ServerPaused', server: 4 } },
    { why: { kind: 'NotLeader', server: 4 } },
    { why: { kind: 'NothingUnanswered', server: 4, peer: 2 } },
    { why: { kind: 'NoSuchServer', server: 9 } },
    { why: { kind: 'NoSuchMessage', from: 1, to: 11 } },
    { why: { kind: 'NoSuchCommand', client: 11 } },
    { why: { kind: 'EnoughCopies', from: 1, to: 11, most: 31 } },
  ],
  TooManyMessages: [{ most: 20_000 }],
  TooLong: [
    { what: 'events', most: 250_000_000 },
    { what: 'terms', most: 300_000 },
  ],
  StorageLost: [
    { server: 4, what: 'vote' },
    { server: 4, what: 'disk' },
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
  LinkChanged: [
    { from: 1, to: 2, settings: null },
    { from: 1, to: 2, settings: slow },
  ],
} satisfies Partial<FactSamples>
