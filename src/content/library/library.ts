import { t } from '#core/i18n/translate.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { clientSessionExamples, staleReadExamples } from './clients.ts'
import {
  firstElectionExample,
  leaderCrashExample,
  leadershipTransferExamples,
  splitVoteExample,
} from './elections.ts'
import type { ScenarioLibraryEntry } from './entry.ts'
import { lostDiskExamples, lostVoteExamples } from './faulty-disks.ts'
import { asymmetricPartitionExamples, checkQuorumExamples, preVoteExamples } from './leader-stability.ts'
import {
  addServerExamples,
  disjointMajoritiesExamples,
  jointConsensusExamples,
  removedServerExamples,
  removeLeaderExample,
  singleServerChangeBugExamples,
} from './membership.ts'
import {
  batchingExamples,
  crashBeforeWriteExample,
  parallelWriteExamples,
  pipeliningExamples,
} from './performance.ts'
import {
  figure8CommittedExample,
  figure8OverwrittenExample,
  logRepairExample,
  lossyNetworkExample,
  minorityLeaderExample,
  noOpEntryExamples,
} from './replication.ts'
import { siteFailureExamples } from './sites.ts'
import { snapshotExamples } from './snapshots.ts'

export type { ScenarioLibraryEntry as LibraryEntry }

/** All built-in example scenarios, grouped by chapter and ordered from easiest to hardest. */
export const SCENARIO_LIBRARY: readonly ScenarioLibraryEntry[] = [
  {
    id: 'fresh',
    title: t('Fresh cluster'),
    description: t('Five servers have just started. Wait for a leader, or intervene.'),
    chapter: 'Leader election',
    variantGroup: null,
    violatesSafety: false,
    scenario: FRESH_SCENARIO,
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
  ...siteFailureExamples,
  ...preVoteExamples,
  ...checkQuorumExamples,
  ...asymmetricPartitionExamples,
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
