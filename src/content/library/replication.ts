import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenario,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  initialDiskState,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry } from '#core/scenario/tour-step.ts'
import type { ScriptItem } from '#core/simulation/script.ts'
import { defineExampleScenarioVariants, scenarioToLibraryEntry } from './entry.ts'

const minorityLeaderScenario = buildScenario({
  name: msg('A leader in the minority'),
  seed: 3,
  settings: LONG_CLIENT_TIMEOUTS,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(200, partitionNetwork([1, 2], [3, 4, 5])),
    scriptItemAtMs(220, clientRequest(1, buildPutCommand('x', '2'))),
    scriptItemAtMs(260, clientRequest(1, buildPutCommand('y', '2'))),
    scriptItemAtMs(520, clientRequest(3, buildPutCommand('x', '3'))),
    scriptItemAtMs(700, HEAL_NETWORK),
  ],
  view: buildScenarioViewState(690),
})

/** Example scenario: a leader in a minority partition accepts commands but cannot commit them (Raft §5.3). */
export const minorityLeaderExample = scenarioToLibraryEntry('Log replication', minorityLeaderScenario, {
  id: 'minority-leader',
  title: msg('A leader in the minority'),
  description: msg(
    'A partition leaves the leader, S1, in the minority. S1 cannot commit anything. Later, its extra entries are deleted.',
  ),
  watchFor: msg('Watch the logs of S1 and S2.'),
  targets: [highlightEntry(2, 1, 2), highlightEntry(3, 1, 2)],
  steps: [
    [
      701,
      msg(
        'The partition heals. S1 still believes that it is the leader, and it has two entries that S5 never saw.',
      ),
      highlightEntry(2, 1),
      highlightEntry(3, 1),
    ],
    [
      728,
      msg(
        'S5 is the leader of a higher term, so S1 steps down. The extra entries on S1 and S2 **are deleted**.',
      ),
    ],
    [
      760,
      msg(
        'No guarantee is broken: the entries were never committed, and no client was told that its write had succeeded. §5.3',
      ),
    ],
  ],
})

/** The scenario for Raft Figure 7: S1 is about to lead term 8, and S2 to S7 are followers (a) to (f). */
export const figure7Scenario = buildScenario({
  name: msg('Figure 7: six logs are repaired'),
  seed: 7,
  servers: 7,
  initial: [
    initialDiskState(7, 5, '1114455666'),
    initialDiskState(7, 5, '111445566'), // (a) lacks one entry
    initialDiskState(7, 5, '1114'), // (b) lacks many
    initialDiskState(6, 4, '11144556666'), // (c) led term 6 and has one extra entry
    initialDiskState(7, 5, '111445566677'), // (d) led term 7 and has two extra entries
    initialDiskState(4, 6, '1114444'), // (e) led term 4 and has both extra and missing entries
    initialDiskState(3, 7, '11122233333'), // (f) led terms 2 and 3 and heard nothing since
  ],
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(130, clientRequest(1, buildPutCommand('x', '8'))),
  ],
  view: buildScenarioViewState(30),
})

/** Example scenario: a new leader repairs the six divergent follower logs of Figure 7 (Raft §5.3). */
export const logRepairExample = scenarioToLibraryEntry('Log replication', figure7Scenario, {
  id: 'figure-7',
  title: msg('Log repair (Figure 7)'),
  description: msg(
    'Six logs differ from the leader’s in six different ways. Watch the leader find the last matching entry in each one.',
  ),
  watchFor: msg('Watch how far back S1 has to go in S7’s log.'),
  steps: [
    [42, msg('S1 is the leader of term 8. It has to make six logs match its own.')],
    [
      62,
      msg(
        'S1 starts from its last entry. S2, S3, S6 and S7 reject the request, because **they lack that entry**.',
      ),
      highlightEntry(10, 1),
    ],
    [91, msg('S1 backs up a whole term at a time. For S7, nextIndex is now 4.'), highlightEntry(4, 7)],
    [122, msg('S6 and S7 have deleted their conflicting entries and appended S1’s.')],
    [
      175,
      msg(
        'A new entry from term 8 repairs S4 and S5 as well. It is committed, along with everything before it. §5.3',
      ),
      highlightEntry(11),
    ],
  ],
})

/**
 * The script for stages (a) to (c) of Figure 8 in the Raft paper. In (c), S1 needs two elections, because S3
 * and S4 have already voted in term 3.
 */
export const figure8OpeningScript: readonly ScriptItem[] = [
  scriptItemAtMs(10, expireElectionTimer(1)), // (a) S1 leads term 2 and replicates index 2 to S2 only
  scriptItemAtMs(70, partitionNetwork([1, 2], [3, 4, 5])),
  scriptItemAtMs(75, clientRequest(1, buildPutCommand('y', '2'))),
  scriptItemAtMs(115, crashServer(1)), // (b) S5 leads term 3 with the votes of S3 and S4, and takes another entry at index 2
  scriptItemAtMs(120, HEAL_NETWORK),
  scriptItemAtMs(125, expireElectionTimer(5)),
  scriptItemAtMs(164, isolateServer(5)),
  scriptItemAtMs(170, clientRequest(5, buildPutCommand('y', '3'))),
  scriptItemAtMs(200, crashServer(5)), // (c) S1 is back, leads term 4, and replicates its old entry to S3: it is on a majority
  scriptItemAtMs(205, HEAL_NETWORK),
  scriptItemAtMs(210, restartServer(1)),
  scriptItemAtMs(215, expireElectionTimer(1)),
  scriptItemAtMs(260, expireElectionTimer(1)),
  scriptItemAtMs(292, partitionNetwork([1, 2, 3], [4, 5])),
]

/** The seed, initial logs and settings shared by all Figure 8 scenarios. */
export const figure8ScenarioOptions = {
  seed: 1,
  initial: [1, 2, 3, 4, 5].map(() => initialDiskState(1, 1, '1')),
  settings: LONG_CLIENT_TIMEOUTS,
}

/** The scenario for Raft Figure 8 (e): S1 commits an old entry by replicating one from its own term. */
const figure8eScenario = buildScenario({
  ...figure8ScenarioOptions,
  name: msg('Figure 8: on a majority, but not committed'),
  script: [
    ...figure8OpeningScript,
    scriptItemAtMs(370, clientRequest(1, buildPutCommand('z', '4'))),
    scriptItemAtMs(425, HEAL_NETWORK),
    scriptItemAtMs(430, restartServer(5)),
  ],
  view: buildScenarioViewState(330),
})

/** The scenario for Raft Figure 8 (d): S5 overwrites an old entry even though a majority stored it. */
export const figure8dScenario = buildScenario({
  ...figure8ScenarioOptions,
  name: msg('Figure 8: on a majority, but still erased'),
  script: [
    ...figure8OpeningScript,
    scriptItemAtMs(352, isolateServer(1)),
    scriptItemAtMs(353, clientRequest(1, buildPutCommand('z', '4'))),
    scriptItemAtMs(380, crashServer(1)), // (d) S5 leads again and overwrites the entry of term 2 on the others
    scriptItemAtMs(382, HEAL_NETWORK),
    scriptItemAtMs(385, restartServer(5)),
    scriptItemAtMs(387, expireElectionTimer(5)),
    scriptItemAtMs(425, expireElectionTimer(5)),
    scriptItemAtMs(490, restartServer(1)),
    scriptItemAtMs(560, clientRequest(5, buildPutCommand('z', '5'))),
  ],
  view: buildScenarioViewState(475),
})

/** Example scenario: an old-term entry commits only along with one from the current term (Raft §5.4.2). */
export const figure8CommittedExample = scenarioToLibraryEntry('Log replication', figure8eScenario, {
  id: 'figure-8',
  title: msg('An old entry on a majority (Figure 8)'),
  description: msg(
    'Three of the five servers have an entry from term 2, but it is not committed. S1 can commit it only by committing an entry from term 4.',
  ),
  watchFor: msg('Watch entry 2 in the logs of S1, S2 and S3.'),
  targets: [highlightEntry(2, 1, 2)],
  steps: [
    [
      350,
      msg(
        'Three of the five servers have entry 2. S1 **does not commit it**, because S5 could still overwrite it.',
      ),
      highlightEntry(2, 1, 2, 3),
    ],
    [
      418,
      msg(
        'An entry from S1’s current term (term 4) is now on three servers too. **That commits both entries.**',
      ),
      highlightEntry(3, 1, 2, 3),
    ],
    [
      475,
      msg(
        'S5 has restarted, but it cannot win an election because its log is out of date. S1 has overwritten S5’s entry. §5.4.2',
      ),
      highlightEntry(2, 1, 5),
    ],
  ],
})

/** Example scenario: an old-term entry is overwritten although a majority stores it (Raft §5.4.2). */
export const figure8OverwrittenExample = scenarioToLibraryEntry('Log replication', figure8dScenario, {
  id: 'figure-8-overwritten',
  title: msg('Why counting is not enough (Figure 8 d)'),
  description: msg(
    'Three of the five servers have the same entry from term 2. Even so, S5 is elected in term 5 and overwrites that entry everywhere.',
  ),
  watchFor: msg('Watch entry 2 in the logs of S2 and S3.'),
  targets: [highlightEntry(2, 2, 3)],
  steps: [
    [
      499,
      msg('S2 and S3 have accepted S5’s entry instead. **An entry that was on a majority is gone.**'),
      highlightEntry(2, 2, 3),
    ],
    [
      549,
      msg(
        'S1 loses the entry too. It was never committed, so no client was told that the write had succeeded.',
      ),
      highlightEntry(2, 1),
    ],
    [
      600,
      msg('S5 commits an entry from its current term (term 5), along with everything before it. §5.4.2'),
      highlightEntry(3),
    ],
  ],
})

/**
 * Example scenarios in which a new leader inherits an old-term entry, without and with a no-op to commit it
 * (Raft §8).
 */
export const noOpEntryExamples = defineExampleScenarioVariants(
  'Log replication',
  {
    seed: 2,
    settings: LONG_CLIENT_TIMEOUTS,
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(80, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(130, crashServer(1)),
      scriptItemAtMs(280, expireElectionTimer(2)),
      scriptItemAtMs(1100, clientRequest(2, buildPutCommand('y', '2'))),
    ],
    view: buildScenarioViewState(300, 2),
  },
  {
    id: 'old-tail',
    title: msg('An old entry has to wait'),
    description: msg(
      'C1’s write was committed, but the next leader does not know that. It cannot apply the write until a client writes again (§5.4.2, §8).',
    ),
    watchFor: msg('Watch entry 1: it stays pale.'),
    targets: [highlightEntry(1)],
    steps: [
      [
        311,
        msg('S2 is the leader of term 2. It has entry 1 but cannot know that S1 committed it.'),
        highlightEntry(1, 2),
      ],
      [
        339,
        msg(
          'Three servers have entry 1. It is from an earlier term, so S2 **must not commit it by counting replicas**.',
        ),
        highlightEntry(1, 2, 3, 4, 5),
      ],
      [
        1144,
        msg(
          'A client has written again. The new entry is from term 2, and by committing it, S2 learns that the old one is committed too. §5.4.2',
        ),
        highlightEntry(2),
      ],
    ],
  },
  {
    id: 'old-tail-no-op',
    title: msg('A no-op ends the wait'),
    description: msg(
      'After the same crash, the next leader appends a no-op entry. By committing the no-op, it learns that the old entry is committed (§8, Thesis §6.4).',
    ),
    watchFor: msg('Watch the no-op entry that S2 appends.'),
    steps: [
      [
        311,
        msg('S2 is the leader of term 2. It immediately appends a no-op, an entry without a command.'),
        highlightEntry(3, 2),
      ],
      [
        339,
        msg(
          'Three servers have the no-op. It is from term 2, so S2 commits it and **learns that the old entry is committed too**. §8',
        ),
        highlightEntry(3),
      ],
    ],
    settings: { noOp: true },
  },
)

const lossyNetworkScenario = buildScenario({
  name: msg('A lossy network'),
  seed: 4,
  settings: { loss: 100_000, duplicate: 80_000, reorder: 150_000, clientRate: 8, sessions: true },
  view: buildScenarioViewState(285),
})

/** Example scenario: logs converge despite lost, duplicated and reordered messages (Raft §5.1, §5.3). */
export const lossyNetworkExample = scenarioToLibraryEntry('Unreliable networks', lossyNetworkScenario, {
  id: 'lossy-network',
  title: msg('A lossy network'),
  description: msg('One message in ten is lost, and others arrive twice or late. The logs still converge.'),
  watchFor: msg('Watch the messages in flight: the ones that burst are lost.'),
  steps: [
    [
      370,
      msg('S2 is the leader. Its first entry is committed, even though some messages were lost.'),
      highlightEntry(1),
    ],
    [
      709,
      msg(
        'C2 got no reply and retried its command. The servers detect the duplicate and apply the command only once.',
      ),
    ],
    [800, msg('Lost messages have been resent, and the logs converge entry by entry. §5.3')],
  ],
})
