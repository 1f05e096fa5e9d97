import { serverId } from '../../base/ids.ts'
import { t } from '../../i18n/translate.ts'
import {
  crashServer,
  cutLink,
  delayNthMessage as delay,
  dropNthMessage,
  HEAL_NETWORK,
  initialDiskState,
  isolateServer,
  restartServer,
  expireElectionTimer as timeOut,
} from '../../simulation/model/script-builders.ts'
import type { BugText } from './bug.ts'
import { type Demonstration, put } from './demonstration.ts'

/** S3 misses two writes. S1 compacts them, and at 100 ms it finds that S3 needs its snapshot. */
const S3_FALLS_BEHIND: Demonstration['script'] = [
  [1, timeOut(1)],
  [40, isolateServer(3), put(1, 'x', '1'), put(1, 'y', '1')],
  [90, HEAL_NETWORK],
]

/** S3 falls behind and then S2 crashes, so the next write cannot be committed until S3 has caught up. */
const S3_IS_NEEDED: Demonstration = {
  settings: { snapshotAt: 2 },
  script: [...S3_FALLS_BEHIND, [130, crashServer(2), put(1, 'z', '1')]],
  outcome: { kind: 'stall', missing: 'Committed', fromMs: 130, atMs: 600 },
}

/** The text and demonstration of each bug that `core/bugs/snapshots.ts` implements (§7). */
export const SNAPSHOT_BUG_TEXT = {
  ignoreSnapshotBoundary: {
    label: t('Ignore the last entry in a snapshot'),
    about: t(
      'The last entry in a snapshot is ignored when logs are compared. A server with only a snapshot can vote for a candidate that is behind.',
    ),
    warning: t(
      'Leader Completeness can be violated. To see this, let a server that lacks entries request a vote from one that has only a snapshot.',
    ),
    // S2's log is empty after its snapshot, so S3's empty log looks just as up-to-date.
    demonstration: {
      settings: { snapshotAt: 1 },
      script: [
        [1, timeOut(1)],
        [40, isolateServer(3), put(1, 'x', '1')],
        [120, crashServer(1), HEAL_NETWORK, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 140 },
    },
  },
  acceptStaleSnapshot: {
    label: t('Accept a stale snapshot'),
    about: t(
      'A delayed snapshot rolls a follower back. The follower loses entries that it has already acknowledged.',
    ),
    warning: t(
      'Commit indexes can go backward. To see this, delay an InstallSnapshot or let it arrive twice.',
    ),
    demonstration: {
      settings: { snapshotAt: 2 },
      script: [...S3_FALLS_BEHIND, [105, delay(1, 3, 5, 200)], [180, put(1, 'z', '1')]],
      outcome: { kind: 'violation', property: 'CommitRises', atMs: 311 },
    },
  },
  snapshotWithoutSessions: {
    label: t('Leave sessions out of a snapshot'),
    about: t(
      'A snapshot holds the keys but not the client sessions. A server that loads it then skips commands that the others apply.',
    ),
    warning: t(
      'State machines can diverge. To see this, turn on client sessions, restart a server that has a snapshot, then send another command.',
    ),
    // S2 restarts from its snapshot without the client's session, so it skips the second write.
    demonstration: {
      settings: { snapshotAt: 2, sessions: true },
      script: [
        [1, timeOut(1)],
        [30, put(1, 'x', '1')],
        [160, crashServer(2), restartServer(2), put(1, 'y', '1')],
      ],
      outcome: { kind: 'violation', property: 'StoreFollowsLog', atMs: 230 },
    },
  },
  neverSendSnapshot: {
    label: t('Never send a snapshot'),
    about: t(
      'A follower that needs compacted entries gets only heartbeats and stays behind. If the majority depends on it, nothing can be committed.',
    ),
    demonstration: S3_IS_NEEDED,
  },
  keepNextIndexAfterSnapshot: {
    label: t('Keep nextIndex after a snapshot'),
    about: t(
      'The leader sends the same snapshot again instead of the entries after it. If the majority depends on that follower, commits stall.',
    ),
    demonstration: S3_IS_NEEDED,
  },
  installPartialSnapshot: {
    label: t('Install a partial snapshot'),
    about: t(
      'A follower installs a snapshot after its first chunk. Its state machine then lacks the keys in the other chunks.',
    ),
    warning: t(
      'State machines can diverge. To see this, send snapshots in small chunks, and let a follower fall behind.',
    ),
    // The first chunk, of 36 bytes, holds the snapshot's header and x, but not y.
    demonstration: {
      settings: { snapshotAt: 2, snapshotChunk: 36 },
      script: S3_FALLS_BEHIND,
      outcome: { kind: 'violation', property: 'StoreFollowsLog', atMs: 111 },
    },
  },
  discardLogOnSnapshot: {
    label: t('Always discard the log for a snapshot'),
    about: t(
      'A follower discards its whole log, even if it matches the snapshot. The leader can then count entries that the follower no longer has.',
    ),
    warning: t(
      'Committed entries can be lost. To see this, let a snapshot reach a follower that has already acknowledged later entries.',
    ),
    // S3's reply for entry 1 is lost, so S1 sends S3 a snapshot of that entry. S3 acknowledges entry 2 before the
    // snapshot arrives, and then discards entry 2.
    demonstration: {
      settings: { snapshotAt: 1 },
      script: [
        [1, timeOut(1)],
        [40, put(1, 'x', '1')],
        [55, put(1, 'y', '1')],
        [62, dropNthMessage(3, 1, 3), cutLink(1, 2)],
        [72, { kind: 'Heartbeat', server: serverId(1) }],
        [100, crashServer(1), timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 120 },
    },
  },
  keepLogOnSnapshot: {
    label: t('Keep a log that conflicts with a snapshot'),
    about: t(
      'A follower keeps the entries after a snapshot, although they belong to a different history. Its log can then end in an older term than its snapshot.',
    ),
    warning: t(
      'Terms in a log can go backward. To see this, give a cut-off leader entries that no other server has, then let its successor send it a snapshot.',
    ),
    demonstration: {
      settings: { snapshotAt: 2 },
      initial: [
        initialDiskState(2, null, '2'),
        initialDiskState(2, null, '2'),
        initialDiskState(2, null, '111'),
      ],
      script: [
        [1, timeOut(1), isolateServer(3)],
        [30, put(1, 'y', '1')],
        [70, HEAL_NETWORK],
      ],
      outcome: { kind: 'violation', property: 'LogTermsRise', atMs: 100 },
    },
  },
  keepStateOnSnapshot: {
    label: t('Do not load a snapshot’s state'),
    about: t(
      'A follower saves the snapshot and advances lastApplied, but keeps its old keys and values. It misses the writes that the snapshot covers.',
    ),
    warning: t(
      'State machines can diverge. To see this, let a follower fall behind until it needs a snapshot.',
    ),
    demonstration: {
      settings: { snapshotAt: 2 },
      script: S3_FALLS_BEHIND,
      outcome: { kind: 'violation', property: 'StoreFollowsLog', atMs: 111 },
    },
  },
} satisfies Record<string, BugText>
