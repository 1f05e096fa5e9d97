import type { FactSamples } from './samples.ts'

const snapshot = { server: 3, rule: '§7', lastIncludedIndex: 10 } as const
const sent = { ...snapshot, to: 5, offset: 0, bytes: 45, total: 45 } as const
const got = { ...snapshot, server: 5, leader: 3 } as const

export const SNAPSHOT_FACT_SAMPLES = {
  SnapshotTaken: [{ ...snapshot, first: 6, last: 10, bytes: 45 }],
  SnapshotSent: [
    { ...sent, why: 'TooFarBehind' },
    { ...sent, why: 'TooFarBehind', bytes: 16 },
    { ...sent, why: 'NextChunk', offset: 16, bytes: 16 },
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
