import type { FactSamples } from './samples.ts'

const s3 = { server: 3, rule: '§5.3' } as const
const toS5 = { ...s3, to: 5, first: 5, last: 7 } as const
const fromS3 = { server: 5, rule: '§5.3', leader: 3, first: 5, last: 7 } as const
const nextIndex = { ...s3, follower: 5, from: 7, to: 5, conflictTerm: 2 } as const
const reply = { ...s3, follower: 5, success: false } as const
const commit = { server: 3, rule: '§5.4.2', first: 7, last: 7, storedOn: [1, 2, 3], earlier: 0 } as const
const held = { server: 3, rule: '§5.4.2', index: 2, entryTerm: 2, term: 4 } as const

export const REPLICATION_FACT_SAMPLES = {
  NoOpAppended: [{ ...s3, rule: '§8', index: 5, term: 4 }],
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
  HeartbeatAccepted: [{ ...fromS3, upTo: 6 }],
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
    { ...nextIndex, why: 'LogEnds', staleMatchIndex: 4 },
  ],
  AppendReplyIgnored: [
    { ...reply, success: true, why: 'OldTerm' },
    { ...reply, why: 'LaterTerm' },
    { ...reply, why: 'NotLeader' },
    { ...reply, why: 'KnownToMatch' },
    { ...reply, why: 'KnownToMatch', staleMatchIndex: 6 },
    { ...reply, why: 'AlreadyBackedUp' },
    { ...reply, why: 'SnapshotUnderWay' },
    { ...reply, success: true, why: 'NothingNew' },
  ],
  Committed: [
    commit,
    { ...commit, first: 5 },
    { ...commit, first: 5, earlier: 1 },
    { ...commit, first: 5, earlier: 2 },
    { ...commit, first: 6, earlier: 2 },
    { ...commit, storedOn: [1, 3], onMinority: true },
    { ...commit, lostBy: [2] },
  ],
  CommitHeld: [
    held,
    { ...held, storedBy: 'Majorities' },
    { ...held, storedBy: 'Minority' },
    { ...held, alreadyCommitted: true },
    { ...held, lostBy: [2] },
  ],
  CommitLearned: [fromS3],
  Applied: [fromS3],
} satisfies Partial<FactSamples>
