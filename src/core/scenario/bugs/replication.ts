import { logIndex } from '../../base/ids.ts'
import { t } from '../../i18n/translate.ts'
import {
  crashServer,
  cutLink,
  delayNthMessage as delay,
  dropNthMessage,
  HEAL_NETWORK,
  initialDiskState,
  isolateServer,
  partitionNetwork,
  restartServer,
  expireElectionTimer as timeOut,
} from '../../simulation/model/script-builders.ts'
import type { BugText } from './bug.ts'
import { type Demonstration, get, put } from './demonstration.ts'

/** S3 is down, so the leader, S1, needs S2 for a majority. But S2 lacks the first entry in S1's log. */
const FOLLOWER_IS_BEHIND = {
  initial: [initialDiskState(1, 1, '1'), initialDiskState(1, 1, ''), initialDiskState(1, 1, '1')],
  script: [
    [1, crashServer(3), timeOut(1)],
    [40, put(1, 'x', '2')],
  ],
  outcome: { kind: 'stall', missing: 'Committed', fromMs: 0, atMs: 300 },
} satisfies Demonstration

/** S1 is cut off and appends x←1. S2 becomes the leader, and appends x←2 at the same index. */
const RIVAL_WRITES: Demonstration['script'] = [
  [1, timeOut(1)],
  [35, isolateServer(1), put(1, 'x', '1'), timeOut(2)],
  [60, put(2, 'x', '2')],
]

/** The text and demonstration of each bug that `replication.ts` and `majority.ts` in `core/bugs` implement. */
export const REPLICATION_BUG_TEXT = {
  countMinority: {
    label: t('Count a minority as a majority'),
    about: t(
      'A quorum is one server smaller than a majority. Two disjoint groups can then each elect a leader and commit entries.',
    ),
    warning: t(
      'Election Safety can be violated. To see this, partition the cluster and let each side elect a leader.',
    ),
    demonstration: {
      servers: 5,
      script: [
        [1, timeOut(1)],
        [35, partitionNetwork([1, 2]), put(1, 'x', '1')],
        [80, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 100 },
    },
  },
  stopCommitAtOldTerm: {
    label: t('Stop committing at an older term’s entry'),
    about: t(
      'A leader’s search for entries to commit ends at the first one from an earlier term. If its log has such an entry after commitIndex, it commits nothing, not even its own entries.',
    ),
    // Every server stores entry 2, from S1's own term, but S1 does not look past entry 1.
    demonstration: {
      initial: [initialDiskState(1, 1, '1'), initialDiskState(1, 1, '1'), initialDiskState(1, 1, '1')],
      script: [
        [1, timeOut(1)],
        [45, put(1, 'x', '2')],
      ],
      outcome: { kind: 'stall', missing: 'Committed', fromMs: 0, atMs: 500 },
    },
  },
  commitOldTerms: {
    label: t('Commit old entries by counting'),
    about: t(
      'A leader commits an entry from an earlier term once a majority has it. A later leader can still erase that entry (Figure 8).',
    ),
    warning: t(
      'Leader Completeness can be violated. To see this, let a reelected leader replicate an old entry to a majority, then let a server that lacks the entry win an election.',
    ),
    // Figure 8 on three servers: S1 copies its entry from term 1 to S2, but S3, with an entry from term 2, is elected.
    demonstration: {
      initial: [initialDiskState(2, null, '1'), initialDiskState(2, 3, ''), initialDiskState(2, 3, '2')],
      script: [
        [1, timeOut(1)],
        [15, isolateServer(3)],
        [65, crashServer(1), HEAL_NETWORK, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 85 },
    },
  },
  truncateAlways: {
    label: t('Truncate on every AppendEntries'),
    about: t(
      'A follower deletes everything after the last entry in each message. A delayed message can then erase newer entries.',
    ),
    warning: t(
      'Stored entries can disappear. To see this, delay an AppendEntries until later ones have arrived.',
    ),
    demonstration: {
      script: [
        [1, crashServer(3), timeOut(1)],
        [22, delay(1, 2, 2, 50)],
        [40, put(1, 'x', '1')],
        [90, crashServer(1), restartServer(3), timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 110 },
    },
  },
  skipConsistencyCheck: {
    label: t('Skip the consistency check'),
    about: t(
      'A follower appends entries without checking the preceding entry. Two logs can then share an entry but differ before it.',
    ),
    warning: t(
      'Log Matching can be violated. To see this, give a follower entries that no other server has, then let another leader replicate to that follower.',
    ),
    demonstration: {
      initial: [
        { ...initialDiskState(2, 1, '2'), commitIndex: logIndex(1) },
        { ...initialDiskState(2, 1, '2'), commitIndex: logIndex(1) },
        initialDiskState(1, 3, '1'),
      ],
      script: [[1, timeOut(1)]],
      outcome: { kind: 'violation', property: 'StateMachineSafety', atMs: 31 },
    },
  },
  applyUncommitted: {
    label: t('Apply before commit'),
    about: t(
      'Servers apply entries before they are committed. A later leader can still replace those entries.',
    ),
    warning: t(
      'Servers apply entries that can still be lost. To see this, send a command to a leader that is cut off.',
    ),
    demonstration: {
      script: RIVAL_WRITES,
      outcome: { kind: 'violation', property: 'StateMachineSafety', atMs: 70 },
    },
  },
  commitPastLastNewEntry: {
    label: t('Commit past the last new entry'),
    about: t(
      'A follower takes leaderCommit without limiting it to the entries that the request matched, even if it rejects the request. It can then apply entries that the leader does not have.',
    ),
    // S3 misses the request that would replace its stale entry. While that request is unanswered, heartbeats to S3
    // carry leaderCommit but no entries.
    demonstration: {
      settings: { pipeline: 1 },
      initial: [initialDiskState(1, 3, ''), initialDiskState(1, 3, ''), initialDiskState(1, 3, '1')],
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '2')],
        [55, dropNthMessage(1, 3, 3)],
      ],
      outcome: { kind: 'violation', property: 'StateMachineSafety', atMs: 110 },
    },
  },
  lowerCommitIndex: {
    label: t('Let commitIndex decrease'),
    about: t(
      'A follower sets commitIndex from every request that it accepts. A new leader may not know yet how much is committed, so the follower’s commitIndex can decrease. Nothing that it has applied is undone.',
    ),
    // S1 commits x←1. S2 is elected without knowing that, so its first heartbeat lowers S1's commitIndex.
    demonstration: {
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '1')],
        [75, timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'CommitRises', atMs: 105 },
    },
  },
  acceptStaleReplies: {
    label: t('Accept replies from an earlier term'),
    about: t(
      'A reelected leader acts on an acknowledgment from its earlier term. Its log may have changed since then, so it can commit an entry that only a minority has.',
    ),
    // S2's acknowledgment of index 2 is delayed. Meanwhile S3 replaces S1's log, and S1 is reelected and appends
    // another entry at that index. When the old acknowledgment arrives, S1 commits the new entry, which only it stores.
    demonstration: {
      initial: [initialDiskState(2, null, '11'), initialDiskState(2, 3, ''), initialDiskState(2, 3, '2')],
      script: [
        [1, timeOut(1)],
        [25, dropNthMessage(1, 3, 2)],
        [55, delay(2, 1, 3, 99), crashServer(2), timeOut(3)],
        [110, timeOut(1)],
        [135, crashServer(3), put(1, 'x', '5')],
        [175, crashServer(1), restartServer(2), restartServer(3), timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 195 },
    },
  },
  acceptStaleLeader: {
    label: t('Accept entries from a deposed leader'),
    about: t(
      'A follower accepts AppendEntries from an earlier term. A deposed leader can then overwrite entries that its successor has committed.',
    ),
    demonstration: {
      script: [...RIVAL_WRITES, [92, crashServer(2), HEAL_NETWORK], [120, timeOut(3)]],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 140 },
    },
  },
  appendDuplicates: {
    label: t('Append entries twice'),
    about: t(
      'A follower appends the entries of a repeated request again. The copies take indexes at which the leader puts other commands.',
    ),
    // S2's acknowledgment is lost, so the next heartbeat carries x←1 again.
    demonstration: {
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '1')],
        [65, dropNthMessage(2, 1, 3)],
        [115, put(1, 'x', '2')],
      ],
      outcome: { kind: 'violation', property: 'LogMatching', atMs: 125 },
    },
  },
  matchOwnLastIndex: {
    label: t('Set matchIndex to the last index'),
    about: t(
      'On success, a leader sets matchIndex to its own last index. Its log may have grown since it sent the request, so it can commit an entry that only a minority has.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '1')],
        [55, put(1, 'x', '2')],
        [62, cutLink(1, 2), cutLink(1, 3)],
        [85, crashServer(1), timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 105 },
    },
  },
  lowerMatchIndex: {
    label: t('Let matchIndex decrease'),
    about: t(
      'A delayed or reordered acknowledgment lowers matchIndex and nextIndex. The leader resends entries that the follower has, and commits can take longer. Nothing is lost, because commitIndex does not decrease.',
    ),
    // S2's reply to the first heartbeat arrives after its acknowledgment of entry 1, so S1 sends that entry again.
    demonstration: {
      script: [
        [1, timeOut(1)],
        [35, delay(2, 1, 2, 40), put(1, 'x', '1')],
      ],
      outcome: { kind: 'harmless', atMs: 150 },
    },
  },
  replyBeforeCommit: {
    label: t('Reply before commit'),
    about: t(
      'A leader reports success as soon as it has appended a write. A later leader can still replace that entry, so an acknowledged write can be lost.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [35, isolateServer(1), put(1, 'x', '1')],
        [60, timeOut(2)],
        [90, get(2, 'x')],
      ],
      outcome: { kind: 'violation', property: 'Linearizability', atMs: 130 },
    },
  },
  assumeLogsMatch: {
    label: t('Assume that all logs match'),
    about: t(
      'A new leader starts matchIndex at its own last index. It never backtracks below matchIndex, so a follower that is behind does not get the entries that it lacks.',
    ),
    demonstration: FOLLOWER_IS_BEHIND,
  },
  neverBackUp: {
    label: t('Never lower nextIndex'),
    about: t(
      'A leader keeps nextIndex after a failed consistency check. A follower that is behind rejects the same request again and again.',
    ),
    demonstration: FOLLOWER_IS_BEHIND,
  },
  backUpOnStaleRejection: {
    label: t('Lower nextIndex on every rejection'),
    about: t(
      'A leader lowers nextIndex again when a duplicate or delayed rejection arrives, so it may resend entries that the follower has. That only wastes work here, because nextIndex stays above matchIndex. Without that limit, it could fall to 0.',
    ),
    // S2 lacks only entry 3, but rejects two requests for it. S1 backs up twice, and also resends entry 2.
    demonstration: {
      initial: [initialDiskState(1, 1, '111'), initialDiskState(1, 1, '11'), initialDiskState(1, 1, '111')],
      script: [
        [1, timeOut(1)],
        [25, { kind: 'Duplicate', message: { from: 1, to: 2, n: 2, copy: 0 } }],
        [70, put(1, 'x', '2')],
      ],
      outcome: { kind: 'harmless', atMs: 120 },
    },
  },
  skipHeartbeats: {
    label: t('Skip periodic heartbeats'),
    about: t(
      'A leader announces its election, but sends no heartbeats while it is idle. Its followers time out and start needless elections.',
    ),
    demonstration: {
      script: [[1, timeOut(1)]],
      outcome: { kind: 'disruption', fromMs: 31, atMs: 331 },
    },
  },
  neverRetry: {
    label: t('Never resend a request'),
    about: t(
      'A server does not resend an unanswered request. After a lost vote request, a candidate may have to wait for another election. With pipelining, a follower that misses entries can stay behind for the rest of the term.',
    ),
    demonstration: {
      script: [
        [1, crashServer(3), timeOut(1)],
        [5, dropNthMessage(1, 2, 1)],
      ],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 0, atMs: 150 },
    },
  },
  waitForHeartbeat: {
    label: t('Hold new entries until a heartbeat'),
    about: t(
      'A leader does not send a new entry right away. It goes out with the next heartbeat at the latest, so commands only take longer.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '1')],
      ],
      outcome: { kind: 'harmless', atMs: 101 },
    },
  },
  neverRedirect: {
    label: t('Never redirect clients'),
    about: t(
      'A server that is not the leader ignores client requests. The client times out and tries another server, so commands only take longer.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [40, put(3, 'x', '1')],
      ],
      outcome: { kind: 'harmless', atMs: 600 },
    },
  },
} satisfies Record<string, BugText>
