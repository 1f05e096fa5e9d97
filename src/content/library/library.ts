import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import { checkQuorumExamples, oneWayCutExamples } from './check-quorum.ts'
import { clientSessionExamples, staleReadExamples } from './clients.ts'
import type { LibraryEntry } from './entry.ts'
import { lostDiskExamples, lostVoteExamples } from './faulty-disks.ts'
import { logRepairExample } from './figure-7.ts'
import { figure8CommittedExample, figure8OverwrittenExample } from './figure-8.ts'
import { firstElectionExample } from './first-election.ts'
import { leaderCrashExample } from './leader-crash.ts'
import { lossyNetworkExample } from './lossy-network.ts'
import {
  addServerExamples,
  disjointMajoritiesExamples,
  jointConsensusExamples,
  removedServerExamples,
  removeLeaderExample,
  singleServerChangeBugExamples,
} from './members.ts'
import { minorityLeaderExample } from './minority-leader.ts'
import { noOpEntryExamples } from './no-op.ts'
import {
  batchingExamples,
  crashBeforeWriteExample,
  parallelWriteExamples,
  pipeliningExamples,
} from './performance.ts'
import { preVoteExamples } from './pre-vote.ts'
import { snapshotExamples } from './snapshots.ts'
import { splitVoteExample } from './split-vote.ts'
import { leadershipTransferExamples } from './transfer.ts'

export type { LibraryEntry }

/** All built-in example scenarios, grouped by chapter and ordered from easiest to hardest. */
export const SCENARIO_LIBRARY: readonly LibraryEntry[] = [
  {
    id: 'fresh',
    title: 'Fresh cluster',
    description: 'Five servers have just started. Wait for a leader, or interfere.',
    chapter: 'Leader election',
    variantGroup: null,
    violatesSafety: false,
    scenario: DEFAULT_SCENARIO,
  },
  firstElectionExample,
  splitVoteExample,
  leaderCrashExample,
  minorityLeaderExample,
  logRepairExample,
  figure8CommittedExample,
  figure8OverwrittenExample,
  ...noOpEntryExamples,
  lossyNetworkExample,
  ...preVoteExamples,
  ...checkQuorumExamples,
  ...oneWayCutExamples,
  ...snapshotExamples,
  ...addServerExamples,
  removeLeaderExample,
  ...jointConsensusExamples,
  ...disjointMajoritiesExamples,
  ...singleServerChangeBugExamples,
  ...removedServerExamples,
  ...leadershipTransferExamples,
  ...clientSessionExamples,
  ...staleReadExamples,
  ...batchingExamples,
  ...pipeliningExamples,
  ...parallelWriteExamples,
  crashBeforeWriteExample,
  ...lostVoteExamples,
  ...lostDiskExamples,
]
