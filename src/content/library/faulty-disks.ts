import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  restartServer,
  restartWithDataLoss,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants } from './entry.ts'

const CHAPTER = 'Faulty disks'

/** Returns a script in which S3 votes for S1, `fault` occurs, and S2 starts an election in the same term. */
const twoCandidates = (...fault: Parameters<typeof scriptItemAtMs>[1][]) => [
  scriptItemAtMs(5, partitionNetwork([1, 3], [2])),
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(70, partitionNetwork([2, 3], [1])),
  ...fault.map((act, i) => scriptItemAtMs(75 + i, act)),
  scriptItemAtMs(80, expireElectionTimer(2)),
  scriptItemAtMs(200, HEAL_NETWORK),
]

/**
 * Example scenarios in which a server restarts with and without its vote. A lost vote allows two leaders
 * (Raft §5.2).
 */
export const lostVoteExamples = defineExampleScenarioVariants(
  CHAPTER,
  { seed: 18, servers: 3, view: buildScenarioViewState(72, 3) },
  {
    id: 'kept-vote',
    title: msg('A remembered vote'),
    description: msg(
      'S3 voted for S1, crashed and restarted. S3’s vote is on disk, so it won’t vote for S2 in the same term (§5.1, §5.2).',
    ),
    watchFor: msg('Watch how S3 replies to S2.'),
    steps: [
      [77, msg('S3 has restarted and reloaded its vote for S1 from disk.')],
      [
        105,
        msg('S2 requests a vote in the same term. S3 **remembers its vote** and refuses. §5.2'),
        highlightMessage(3, 2, 1),
      ],
    ],
    script: twoCandidates(crashServer(3), restartServer(3)),
  },
  {
    id: 'lost-vote',
    title: msg('A forgotten vote'),
    description: msg(
      'Raft assumes that disks never lose data, but S3’s disk loses its vote. S3 votes again, and term 1 has two leaders (§5.2).',
    ),
    watchFor: msg('Watch how S3 replies to S2.'),
    steps: [
      [76, msg('S3 has restarted, but its disk has lost the vote for S1.')],
      [99, msg('S2 requests a vote in the same term, and **S3 votes again**.'), highlightMessage(3, 2, 1)],
      [110, msg('Now term 1 has two leaders: S1 and S2. §5.2')],
    ],
    script: twoCandidates(restartWithDataLoss(3, 'vote')),
    violatesSafety: true,
  },
)

/**
 * Returns a script in which only servers S1 and S3 store a committed entry. It then isolates S1 and applies
 * `fault`.
 */
const onTwoOfThree = (...fault: Parameters<typeof scriptItemAtMs>[1][]) => [
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(80, partitionNetwork([1, 3], [2])),
  scriptItemAtMs(90, clientRequest(1, buildPutCommand('x', '1'))),
  scriptItemAtMs(200, partitionNetwork([2, 3], [1])),
  ...fault.map((act, i) => scriptItemAtMs(205 + i, act)),
  scriptItemAtMs(900, HEAL_NETWORK),
]

/**
 * Example scenarios in which a follower restarts with and without its log. Without it, a committed entry is
 * lost (Raft §5.4.1).
 */
export const lostDiskExamples = defineExampleScenarioVariants(
  CHAPTER,
  { seed: 19, servers: 3, settings: LONG_CLIENT_TIMEOUTS, view: buildScenarioViewState(202, 3) },
  {
    id: 'kept-disk',
    title: msg('A committed entry survives'),
    description: msg(
      'S3 crashed and restarted with its log intact. It won’t vote for S2, which lacks the committed entry (§5.4.1).',
    ),
    watchFor: msg('Watch whether S2 gets S3’s vote.'),
    steps: [
      [207, msg('S3 has restarted and reloaded the committed entry from disk.'), highlightEntry(1, 3)],
      [
        275,
        msg('S2 lacks that entry, so **S3 won’t vote for S2**.'),
        highlightEntry(1, 3),
        highlightMessage(3, 2, 1),
      ],
      [447, msg('S3 wins instead, and the entry is safe. §5.4.1'), highlightEntry(1, 3)],
    ],
    script: onTwoOfThree(crashServer(3), restartServer(3)),
  },
  {
    id: 'lost-disk',
    title: msg('A committed entry is lost'),
    description: msg(
      'Raft assumes that disks never lose data, but S3 restarts with an empty disk. S3 then helps elect S2, which lacks a committed entry (§5.4.1).',
    ),
    watchFor: msg('Watch whether S2 gets S3’s vote.'),
    steps: [
      [206, msg('S3 has restarted with an empty disk.')],
      [274, msg('S3’s log is now empty, so it votes for S2.'), highlightMessage(3, 2, 1)],
      [293, msg('S2 is the leader, but it **lacks the committed entry**. §5.4.1'), highlightEntry(1, 1)],
    ],
    script: onTwoOfThree(restartWithDataLoss(3, 'disk')),
    violatesSafety: true,
  },
)
