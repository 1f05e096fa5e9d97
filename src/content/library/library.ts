import { fresh } from '../../core/scenario/fresh.ts'
import { checkQuorum, oneWayCut } from './check-quorum.ts'
import { reads, sessions } from './clients.ts'
import type { LibraryEntry } from './entry.ts'
import { lostDisk, lostVote } from './faulty-disks.ts'
import { logRepair } from './figure-7.ts'
import { oldEntry, oldEntryErased } from './figure-8.ts'
import { firstElection } from './first-election.ts'
import { leaderCrash } from './leader-crash.ts'
import { lossyNetwork } from './lossy-network.ts'
import {
  addServer,
  bugOf2015,
  disjointMajorities,
  jointConsensus,
  removedServer,
  removeLeader,
} from './members.ts'
import { minorityLeader } from './minority-leader.ts'
import { noOp } from './no-op.ts'
import { batching, parallelWrite, pipelining, unwritten } from './performance.ts'
import { preVote } from './pre-vote.ts'
import { snapshots } from './snapshots.ts'
import { splitVoteStory } from './split-vote.ts'
import { transfer } from './transfer.ts'

export type { LibraryEntry }

/** All of them, by chapter, the easiest first. */
export const LIBRARY: readonly LibraryEntry[] = [
  {
    id: 'fresh',
    title: 'Fresh cluster',
    about: 'Five servers have just started. Wait for a leader, or interfere.',
    chapter: 'Leader election',
    pair: null,
    breaks: false,
    scenario: fresh,
  },
  firstElection,
  splitVoteStory,
  leaderCrash,
  minorityLeader,
  logRepair,
  oldEntry,
  oldEntryErased,
  ...noOp,
  lossyNetwork,
  ...preVote,
  ...checkQuorum,
  ...oneWayCut,
  ...snapshots,
  ...addServer,
  removeLeader,
  ...jointConsensus,
  ...disjointMajorities,
  ...bugOf2015,
  ...removedServer,
  ...transfer,
  ...sessions,
  ...reads,
  ...batching,
  ...pipelining,
  ...parallelWrite,
  unwritten,
  ...lostVote,
  ...lostDisk,
]
