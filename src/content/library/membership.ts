import { millis } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  forceClientTimeout,
  HEAL_NETWORK,
  initialDiskState,
  LONG_CLIENT_TIMEOUTS,
  membershipChange,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightMessage } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants, defineLibraryEntry } from './entry.ts'

const CHAPTER = 'Membership changes'

/**
 * Example scenarios that add an empty server while another is down, without and with catch-up (Thesis
 * §4.2.1).
 */
export const addServerExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 3,
    servers: 3,
    initial: [1, 2, 3].map(() => initialDiskState(1, 1, '111111111111')),
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true, maxEntries: 1 },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(150, crashServer(3)),
      scriptItemAtMs(200, membershipChange([4], [])),
      scriptItemAtMs(260, clientRequest(1, buildPutCommand('z', '1'))),
    ],
    view: buildScenarioViewState(195, 4),
  },
  {
    id: 'new-server',
    title: msg('A new server stops all commits'),
    description: msg(
      'S4 joins with an empty log but becomes a voter at once. With S3 down, nothing is committed until S4 has the whole log (Thesis §4.2.1).',
    ),
    watchFor: msg('Watch how long C1 waits for a reply.'),
    steps: [
      [
        215,
        msg(
          'S4 is already a voter, so a majority is now three of four servers. But S3 is down, and S4’s log is empty.',
        ),
      ],
      [
        294,
        msg('C1 has sent a command, and S1 and S2 have stored it. **Two of four is not a majority.**'),
        highlightEntry(15, 1, 2),
      ],
      [743, msg('S4 has finally caught up, and C1 gets its reply after 482 ms. Thesis §4.2.1')],
    ],
    settings: { catchUp: false },
  },
  {
    id: 'new-server-catch-up',
    title: msg('A new server catches up first'),
    description: msg(
      'S4 receives the log before it can vote. The cluster keeps committing entries, and S4 becomes a voter afterward (Thesis §4.2.1).',
    ),
    watchFor: msg('Watch how long C1 waits for a reply.'),
    steps: [
      [
        215,
        msg(
          'S4 is receiving the log but cannot vote yet. Two of the three voters are still enough to commit.',
        ),
      ],
      [323, msg('C1 gets its reply after 63 ms, while S4 is still catching up.')],
      [695, msg('S4 has caught up. **Only now does it become a voter.** Thesis §4.2.1')],
    ],
    settings: { catchUp: true },
  },
)

/** Example scenario: a leader commits its own removal, then steps down (Raft §6, Thesis §4.2.2). */
export const removeLeaderExample = defineLibraryEntry(
  CHAPTER,
  {
    seed: 6,
    settings: { noOp: true },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
      scriptItemAtMs(200, membershipChange([], [1])),
      scriptItemAtMs(700, { kind: 'Command', server: null, command: buildPutCommand('x', '1') }),
    ],
    view: buildScenarioViewState(195, 1),
  },
  {
    id: 'remove-leader',
    title: msg('A leader removes itself'),
    description: msg(
      'S1 commits its own removal without counting its own copy of the entry. Then it steps down, and another server takes over (§6, Thesis §4.2.2).',
    ),
    watchFor: msg('Watch which servers count toward the majority.'),
    steps: [
      [
        215,
        msg('S1 is no longer a member, but it remains the leader until the change is committed.'),
        highlightEntry(3, 1),
      ],
      [
        247,
        msg('S2, S3 and S4, three of the remaining four servers, have stored the change. **S1 steps down.**'),
        highlightEntry(3, 2, 3, 4),
      ],
      [411, msg('S4 has timed out and is now the leader of the remaining four servers. Thesis §4.2.2')],
    ],
  },
)

/** Example scenarios that replace two servers at once, which is refused without joint consensus (Raft §6). */
export const jointConsensusExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 8,
    servers: 3,
    settings: { noOp: true, preVote: true },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
      scriptItemAtMs(200, membershipChange([4, 5], [2, 3])),
      scriptItemAtMs(600, { kind: 'Command', server: null, command: buildPutCommand('x', '1') }),
    ],
    view: buildScenarioViewState(195, 1),
  },
  {
    id: 'replace-two',
    title: msg('A multi-server change is rejected'),
    description: msg(
      'An operator tries to replace S2 and S3 with S4 and S5. The leader refuses, because only single-server changes are allowed (Thesis §4.1).',
    ),
    watchFor: msg('Watch how S1 replies.'),
    steps: [
      [
        214,
        msg('S1 refuses, because only one server may join or leave at a time.'),
        highlightMessage(1, 11, 2),
      ],
      [659, msg('Nothing has changed. S1, S2 and S3 carry on as before. Thesis §4.1')],
    ],
    settings: { membership: 'single' },
  },
  {
    id: 'replace-two-joint',
    title: msg('Joint consensus'),
    description: msg(
      'At first, decisions need majorities of both the old and new configurations. Then a majority of the new one is enough (§6).',
    ),
    watchFor: msg('Watch which majorities S1 needs.'),
    steps: [
      [
        273,
        msg(
          'S4 and S5 have caught up. S1 now needs a majority of the old members **and** a majority of the new ones.',
        ),
        highlightEntry(3, 1),
      ],
      [
        307,
        msg('Both majorities have agreed. Now a majority of the new members is enough.'),
        highlightEntry(3),
      ],
      [
        329,
        msg('The change is complete. At no point could two groups make decisions independently. §6'),
        highlightEntry(4),
      ],
    ],
    settings: { membership: 'joint' },
  },
)

/**
 * Example scenarios of a partition during a membership change, without and with joint consensus (Raft Figure
 * 10).
 */
export const disjointMajoritiesExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 8,
    servers: 3,
    settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true, preVote: true },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
      scriptItemAtMs(200, membershipChange([4, 5], [2, 3])),
      scriptItemAtMs(205, partitionNetwork([1, 4, 5], [2, 3])),
      scriptItemAtMs(700, clientRequest(2, buildPutCommand('x', '1'))),
      scriptItemAtMs(1200, HEAL_NETWORK),
    ],
    view: buildScenarioViewState(200, 1),
  },
  {
    id: 'disjoint-majorities',
    title: msg('Two disjoint majorities (Figure 10)'),
    description: msg(
      'The configuration changes in a single step. Two leaders act independently, and a committed entry is lost (§6).',
    ),
    watchFor: msg('Watch the two groups: S1, S4 and S5 on one side, and S2 and S3 on the other.'),
    steps: [
      [
        273,
        msg(
          'S1’s configuration is S1, S4 and S5. The change has not reached S2 or S3, so their configuration is still S1, S2 and S3.',
        ),
        highlightEntry(3, 1),
      ],
      [
        303,
        msg('S1 commits an entry that is stored on two of the three members of its configuration.'),
        highlightEntry(3, 1, 4, 5),
      ],
      [
        443,
        msg(
          'S3 wins an election with two of the three votes in **its own** configuration, but it lacks the committed entry. §6',
        ),
        highlightEntry(3, 1, 4, 5),
      ],
    ],
    settings: { membership: 'jump' },
    violatesSafety: true,
  },
  {
    id: 'disjoint-majorities-joint',
    title: msg('The same partition, with joint consensus'),
    description: msg(
      'S1 cannot commit anything without the old members. They elect another leader, and S1’s change is rolled back (§6).',
    ),
    watchFor: msg('Watch whether S1 can commit its change.'),
    steps: [
      [
        273,
        msg('S1 also needs a majority of the old members, but it cannot reach enough of them.'),
        highlightEntry(3, 1),
      ],
      [443, msg('S2 and S3 elect S3. **Now only one group can commit.**')],
      [1210, msg('The partition heals. S1 steps down, and its change is overwritten. §6')],
    ],
    settings: { membership: 'joint' },
  },
)

/**
 * Example scenarios of the single-server membership change bug that Diego Ongaro reported in July 2015, and
 * its fix (Thesis §4.1). Competing changes by different leaders can produce disjoint majorities.
 */
export const singleServerChangeBugExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 9,
    servers: 4,
    settings: { ...LONG_CLIENT_TIMEOUTS, electionTimeoutMin: millis(1500), electionTimeoutMax: millis(2500) },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(200, membershipChange([5], [])), // S1 adds S5: only these two know
      scriptItemAtMs(201, partitionNetwork([1, 5], [2, 3, 4])),
      scriptItemAtMs(320, crashServer(1)),
      scriptItemAtMs(330, expireElectionTimer(2)), // S2 leads term 2 and removes S1: only S2 and S3 know, two of the three that remain
      scriptItemAtMs(375, partitionNetwork([1, 4, 5], [2, 3])),
      scriptItemAtMs(380, membershipChange([], [1])),
      scriptItemAtMs(385, forceClientTimeout(3)),
      scriptItemAtMs(480, restartServer(1)), // S1 leads term 3 with S4 and S5, three of its five
      scriptItemAtMs(485, expireElectionTimer(1)),
      scriptItemAtMs(520, expireElectionTimer(1)),
      scriptItemAtMs(700, HEAL_NETWORK),
      scriptItemAtMs(800, clientRequest(1, buildPutCommand('y', '2'))),
    ],
    view: buildScenarioViewState(195, 1),
  },
  {
    id: 'bug-of-2015',
    title: msg('The 2015 membership bug'),
    description: msg(
      'S2 changes the configuration before it has committed an entry from its own term. An older change resurfaces, and a committed entry is lost (Thesis §4.1).',
    ),
    watchFor: msg('Watch which configuration each leader uses.'),
    steps: [
      [
        321,
        msg('S1 added S5, but only S1 and S5 stored the change. Then S1 crashed.'),
        highlightEntry(2, 1, 5),
      ],
      [
        430,
        msg(
          'S2 is now the leader and removes S1. S2 and S3 are a majority of the three remaining members, so the change is committed.',
        ),
        highlightEntry(2, 2, 3),
      ],
      [
        553,
        msg(
          'S1 restarts with its five-server configuration, and S4 and S5 vote for it. **S1 lacks the committed entry.** Thesis §4.1',
        ),
        highlightEntry(2, 2, 3),
      ],
    ],
    settings: { changeAfterOwnEntry: false },
    violatesSafety: true,
  },
  {
    id: 'bug-of-2015-mended',
    title: msg('The 2015 membership bug, fixed'),
    description: msg(
      'S2 must first commit an entry from its own term, so it postpones its change. The two changes no longer conflict (Thesis §4.1).',
    ),
    watchFor: msg('Watch whether S2 can change the configuration.'),
    steps: [
      [
        400,
        msg(
          'S2 is the leader but has committed nothing in its own term, so it **must not change the configuration yet**.',
        ),
      ],
      [553, msg('S1 restarts and wins with votes from S4 and S5. Nothing was committed while it was down.')],
      [
        842,
        msg(
          'The partition heals. Committing a new entry commits all earlier ones, and nothing is lost. Thesis §4.1',
        ),
        highlightEntry(3),
      ],
    ],
    settings: { changeAfterOwnEntry: true },
  },
)

/**
 * Example scenarios in which a removed server deposes leaders, unless CheckQuorum or PreVote is on (Thesis
 * §4.2.3).
 */
export const removedServerExamples = defineExampleScenarioVariants(
  CHAPTER,
  {
    seed: 10,
    settings: { noOp: true },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
      scriptItemAtMs(200, membershipChange([], [5])),
      scriptItemAtMs(2500, crashServer(5)),
    ],
    view: buildScenarioViewState(395, 5),
  },
  {
    id: 'removed-server',
    title: msg('A removed server disrupts the cluster'),
    description: msg(
      'S5 has been removed but does not know it. It starts one election after another, deposing each leader (Thesis §4.2.3).',
    ),
    watchFor: msg('Watch S5, which is no longer a member.'),
    steps: [
      [405, msg('S5 gets no heartbeats, because it is not a member. It starts an election for term 2.')],
      [418, msg('S1 sees the higher term and **steps down**.')],
      [584, msg('S4 is now the leader.')],
      [865, msg('S5 tries again and deposes S4 as well. The cycle will not stop on its own. Thesis §4.2.3')],
    ],
  },
  {
    id: 'removed-server-check-quorum',
    title: msg('A removed server is ignored'),
    description: msg(
      'Servers that have recently heard from a leader refuse S5’s vote requests and ignore its term. The leader stays in place (Thesis §4.2.3).',
    ),
    watchFor: msg('Watch how the others reply to S5.'),
    steps: [
      [420, msg('S5 requests votes. The others have just heard from S1, so **they ignore S5**.')],
      [870, msg('S5 has reached term 4, but S1 is still the leader of term 1. Thesis §4.2.3')],
    ],
    settings: { checkQuorum: true },
  },
  {
    id: 'removed-server-pre-vote',
    title: msg('A removed server fails its pre-vote'),
    description: msg(
      'S5 first asks whether it could win an election. Every server says no, so S5 never increments its term (PreVote, Thesis §9.6).',
    ),
    watchFor: msg('Watch S5’s term.'),
    steps: [
      [
        410,
        msg('S5 gets no heartbeats, so it asks whether it could win an election.'),
        highlightMessage(5, 1, 7),
        highlightMessage(5, 2, 1),
        highlightMessage(5, 3, 1),
        highlightMessage(5, 4, 1),
      ],
      [
        870,
        msg(
          'S5 keeps asking, and every server says no. **S5 never starts a new term**, and S1 remains the leader. Thesis §9.6',
        ),
      ],
    ],
    settings: { preVote: true },
  },
)
