import { millis } from '../../base/ids.ts'
import { t } from '../../i18n/translate.ts'
import {
  clientRequest,
  crashServer,
  isolateServer,
  membershipChange,
  partitionNetwork,
  restartServer,
  setClockRate,
  expireElectionTimer as timeOut,
} from '../../simulation/model/script-builders.ts'
import type { Bug } from './bug.ts'
import { get, put, staleReadAt } from './demonstration.ts'

/**
 * The bugs that are unsafe values of ordinary membership, read, disk or session settings, such as local reads. They are
 * described like the other bugs, so that the page can list both together.
 */
export const UNSAFE_SETTING_BUGS: readonly Bug[] = [
  {
    name: 'jump-between-configurations',
    harm: 'safety',
    rules: ['membership.overlap'],
    requirement: t('Keep old and new majorities overlapping'),
    key: 'membership',
    label: t('Jump between configurations'),
    about: t(
      'All members change at once. The old and the new members can each form a majority of their own.',
    ),
    section: '§6',
    unsafeSettings: { membership: 'jump' },
    safeSettings: { membership: 'single' },
    demonstration: {
      settings: { catchUp: false },
      script: [
        [1, timeOut(1)],
        [30, put(1, 'x', '1')],
        [80, membershipChange([4, 5], [2, 3]), partitionNetwork([1, 4, 5], [2, 3])],
        [145, put(1, 'x', '2')],
        [190, timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 210 },
    },
  },
  {
    name: 'change-before-own-entry',
    harm: 'safety',
    rules: ['membership.ownEntry'],
    requirement: t('Commit an entry in the new term before changing members'),
    key: 'changeAfterOwnEntry',
    label: t('Change members before the first commit'),
    about: t(
      'A new leader’s membership change can be committed by a majority that does not overlap that of an earlier change (a bug found in 2015).',
    ),
    section: '2015 erratum',
    unsafeSettings: { membership: 'single', changeAfterOwnEntry: false },
    safeSettings: { changeAfterOwnEntry: true },
    demonstration: {
      servers: 4,
      script: [
        [1, timeOut(1)],
        [30, put(1, 'x', '1')],
        [80, isolateServer(1), membershipChange([], [4])],
        [100, timeOut(2)],
        [125, partitionNetwork([1, 3], [2, 4]), membershipChange([], [3])],
        [190, put(2, 'x', '2')],
        [235, timeOut(1)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 255 },
    },
  },
  {
    name: 'read-locally',
    harm: 'safety',
    rules: ['read.confirm'],
    requirement: t('Confirm leadership before serving a read'),
    key: 'reads',
    label: t('Answer reads locally'),
    about: t(
      'A leader serves reads without checking with the other servers. If it has been deposed or was just elected, the value can be stale.',
    ),
    section: 'Thesis §6.4',
    unsafeSettings: { reads: 'local' },
    safeSettings: { reads: 'log' },
    demonstration: {
      script: [
        [1, timeOut(1)],
        [50, isolateServer(1), timeOut(2)],
        [80, put(2, 'x', '1')],
        [130, get(1, 'x')],
      ],
      outcome: staleReadAt(150),
    },
  },
  {
    name: 'stale-follower-reads',
    harm: 'safety',
    rules: ['read.askLeader'],
    requirement: t('Get a readIndex from the leader before serving a follower read'),
    key: 'followerReads',
    label: t('Stale follower reads'),
    about: t(
      'A follower serves reads without checking with the leader. If the follower is behind or cut off, the value can be stale.',
    ),
    section: 'Thesis §6.4',
    unsafeSettings: { followerReads: 'stale' },
    safeSettings: { followerReads: 'readIndex' },
    demonstration: {
      script: [
        [1, timeOut(1)],
        [50, put(1, 'x', '1')],
        [91, get(2, 'x')],
      ],
      outcome: staleReadAt(111),
    },
  },
  {
    name: 'drifting-clocks',
    harm: 'safety',
    rules: [],
    alsoAffects: ['read.lease'],
    requirement: t('Use leases only with clocks that run at the same rate'),
    key: 'reads',
    label: t('Lease with drifting clocks'),
    about: t(
      'If the leader’s clock is slow, its lease lasts too long. To see this, change the speed of a server’s clock.',
    ),
    section: 'Thesis §6.4.1',
    unsafeSettings: { reads: 'lease' },
    safeSettings: { reads: 'log' },
    needsClockDrift: true,
    // S1's clock runs at a quarter of the normal rate, so its lease of 150 ms lasts for 600 ms.
    demonstration: {
      settings: { noOp: true },
      script: [
        [151, timeOut(1)],
        [220, setClockRate(1, 250), isolateServer(1)],
        [480, put(2, 'x', '1')],
        [560, get(1, 'x')],
      ],
      outcome: staleReadAt(580),
    },
  },
  {
    name: 'reply-before-fsync',
    harm: 'safety',
    rules: ['server.persist'],
    requirement: t('Sync entries to disk before acknowledging them'),
    key: 'replyBeforeFsync',
    label: t('Reply before fsync'),
    about: t(
      'Servers acknowledge entries that are only in the page cache. A power failure can then erase a committed write.',
    ),
    section: 'Fig. 2',
    unsafeSettings: { replyBeforeFsync: true },
    safeSettings: { replyBeforeFsync: false },
    demonstration: {
      script: [
        [1, timeOut(1)],
        [30, put(1, 'x', '1')],
        [80, crashServer(1), crashServer(2), crashServer(3)],
        [100, restartServer(1), restartServer(2), restartServer(3)],
        [110, timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 130 },
    },
  },
  {
    name: 'no-sessions',
    harm: 'safety',
    rules: ['session.duplicate'],
    requirement: t('Detect repeated commands with client sessions'),
    key: 'sessions',
    label: t('No client sessions'),
    about: t('If a reply is lost, the client retries the command, which can then be applied twice.'),
    section: '§8',
    unsafeSettings: { sessions: false },
    safeSettings: { sessions: true },
    // The first write also opens a session when the same script runs with sessions on.
    demonstration: {
      settings: { clientTimeout: millis(100) },
      script: [
        [1, timeOut(1)],
        [30, put(1, 'x', '1')],
        [120, clientRequest(1, { kind: 'Increment', key: 'x' })],
        [145, crashServer(1), timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'ExactlyOnce', atMs: 250 },
    },
  },
]
