// The scripts with leases begin at 151 ms, because with leases a server that has just started takes no part in an
// election for one election timeout (150 ms).

import { millis } from '../../base/ids.ts'
import { t } from '../../i18n/translate.ts'
import type { Intervention } from '../../simulation/model/script.ts'
import {
  crashServer,
  cutLink,
  delayNthMessage as delay,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  setClockRate,
  expireElectionTimer as timeOut,
  transferLeadershipTo as transfer,
} from '../../simulation/model/script-builders.ts'
import type { BugText } from './bug.ts'
import { type Demonstration, disconnect, get, put, staleReadAt } from './demonstration.ts'

/**
 * S2 stops hearing from the leader, S1, and asks for S3's vote just after S3 has renewed S1's lease. S2 then commits a
 * write, which a read from S1 misses. The actions in `beforeElection` happen just before S2 times out.
 */
const electS2DuringLease = (...beforeElection: Intervention[]): Demonstration => ({
  settings: { reads: 'lease', noOp: true },
  script: [
    [151, timeOut(1)],
    [200, ...disconnect(1, 2)],
    [345, isolateServer(1), ...beforeElection, timeOut(2)],
    [360, put(2, 'x', '1')],
    [401, get(1, 'x')],
  ],
  outcome: staleReadAt(421),
})

/**
 * S1 starts to transfer its leadership to S2, and the TimeoutNow is delayed by `ms`. It is S1's third message to S2,
 * after a RequestVote and the no-op.
 */
const delayTransfer = (ms: number): Demonstration['script'] => [
  [151, timeOut(1)],
  [200, transfer(1, 2)],
  [207, delay(1, 2, 3, ms)],
]

/**
 * The text and demonstration of each bug that `core/bugs/extensions.ts` implements: ReadIndex and lease reads (Thesis
 * §6.4), CheckQuorum (Thesis §6.2) and leadership transfer (Thesis §3.10).
 */
export const EXTENSION_BUG_TEXT = {
  readBeforeOwnEntry: {
    label: t('Read before the first commit'),
    about: t(
      'A new leader serves a read before it knows which entries are committed. The read can miss the latest write.',
    ),
    warning: t(
      'Reads can be stale. To see this, ask a new leader for a value before it has committed an entry from its own term.',
    ),
    demonstration: {
      settings: { reads: 'readIndex' },
      script: [
        [1, timeOut(1)],
        [50, put(1, 'x', '1')],
        [91, crashServer(1), timeOut(2)],
        [120, get(2, 'x')],
        // With the rule, the read waits for this write.
        [165, put(2, 'y', '1')],
      ],
      outcome: staleReadAt(160),
    },
  },
  reuseHeartbeatRound: {
    label: t('Confirm a read with earlier heartbeats'),
    about: t(
      'A leader answers a read at once if a majority replied within the last heartbeat interval. Another leader may have committed a write since those replies were sent.',
    ),
    warning: t(
      'Reads that use ReadIndex can be stale. To see this, delay a heartbeat’s reply until another leader has committed a write.',
    ),
    // S1 last heard from a majority at 141 ms, which is less than a heartbeat interval before the read.
    demonstration: {
      settings: { reads: 'readIndex', noOp: true, heartbeatInterval: millis(100) },
      script: [
        [1, timeOut(1)],
        [142, isolateServer(1), timeOut(2)],
        [160, put(2, 'x', '1')],
        [201, get(1, 'x')],
      ],
      outcome: staleReadAt(221),
    },
  },
  startLeaseOnReply: {
    label: t('Start the lease when replies arrive'),
    about: t(
      'A slow reply makes the lease last longer than the followers wait. They can elect another leader while the old one still serves reads.',
    ),
    warning: t(
      'Reads can be stale. To see this, delay a heartbeat’s reply, and cut the leader off once the reply has arrived.',
    ),
    // S3 replies to S1's last heartbeat at 231 ms, but the reply takes 110 ms. S1's lease therefore still runs after
    // S3 has elected S2.
    demonstration: {
      settings: { reads: 'lease', noOp: true },
      script: [
        [151, timeOut(1)],
        [235, delay(3, 1, 3, 100)],
        [245, cutLink(1, 2), cutLink(1, 3), cutLink(2, 1)],
        [385, timeOut(2)],
        [400, put(2, 'x', '1')],
        [441, get(1, 'x')],
      ],
      outcome: staleReadAt(461),
    },
  },
  readBeforeApplying: {
    label: t('Read before applying the readIndex'),
    about: t(
      'A follower answers as soon as it has a readIndex. If it has not applied that many entries, the value can be stale.',
    ),
    warning: t('Reads can be stale. To see this, send a read to a follower that has just missed a write.'),
    // With its lease, S1 sends the readIndex at once, before S3 has learned that the write is committed.
    demonstration: {
      settings: { reads: 'lease', followerReads: 'readIndex', heartbeatInterval: millis(100) },
      script: [
        [151, timeOut(1)],
        [180, put(1, 'x', '1')],
        [221, get(3, 'x')],
      ],
      outcome: staleReadAt(261),
    },
  },
  forgetLeaseOnRestart: {
    label: t('Forget a lease on restart'),
    about: t(
      'A server that has just renewed a leader’s lease restarts and votes at once. A new leader can then commit writes while the old one still serves reads.',
    ),
    warning: t(
      'Reads can be stale. To see this, cut one follower off from the leader, and restart the other just before it is asked for its vote.',
    ),
    // S3 renews S1's lease at 331 ms, restarts, and votes for S2.
    demonstration: electS2DuringLease(crashServer(3), restartServer(3)),
  },
  leadWithoutQuorum: {
    label: t('Keep leading without a majority'),
    about: t(
      'A leader that can send but not receive commits nothing, while its heartbeats keep the others from electing a new leader.',
    ),
    demonstration: {
      settings: { checkQuorum: true },
      script: [
        [1, timeOut(1)],
        [50, cutLink(2, 1), cutLink(3, 1)],
        [500, put(3, 'x', '1')],
      ],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 50, atMs: 760 },
    },
  },
  clearVoteOnLostQuorum: {
    label: t('Clear the vote on losing the quorum'),
    about: t(
      'A leader that steps down for lack of a quorum forgets that it voted for itself. It can then vote for a rival, who becomes the second leader of that term.',
    ),
    // S2 elects S1 and crashes. S3, whose clock is slow, starts its election for term 1 just after S1 steps down.
    demonstration: {
      settings: { checkQuorum: true },
      script: [
        [1, setClockRate(3, 250), ...disconnect(1, 3), timeOut(1)],
        [15, crashServer(2)],
        [330, HEAL_NETWORK, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 350 },
    },
  },
  voteDespiteLeader: {
    label: t('Vote while a leader is active'),
    about: t(
      'A server votes although it has just heard from a leader. A new leader can then commit writes while the old one still holds a lease.',
    ),
    warning: t(
      'Reads can be stale. To see this, cut one follower off from the leader, and let the other follower vote for it.',
    ),
    demonstration: electS2DuringLease(),
  },
  keepLeaseDuringTransfer: {
    label: t('Keep the lease during a transfer'),
    about: t(
      'Voters do not wait for the lease to end when the target of a transfer asks for their votes. It can take over while the old leader still serves reads.',
    ),
    warning: t(
      'Reads can be stale. To see this, delay a TimeoutNow until the leader has abandoned the transfer, then cut the leader off.',
    ),
    // TimeoutNow arrives at 510 ms, just after S1 has abandoned the transfer. S2 takes over and commits a write, which
    // a read under S1's lease misses.
    demonstration: {
      settings: { reads: 'lease', noOp: true },
      script: [...delayTransfer(300), [511, isolateServer(1)], [530, put(2, 'x', '1')], [571, get(1, 'x')]],
      outcome: staleReadAt(591),
    },
  },
  obeyStaleTimeoutNow: {
    label: t('Obey a TimeoutNow from an older term'),
    about: t(
      'A delayed TimeoutNow deposes a leader that never asked for a transfer. Voters do not wait for that leader’s lease to end, so its reads can be stale.',
    ),
    warning: t(
      'Reads can be stale. To see this, delay a TimeoutNow until another server leads, then cut that leader off.',
    ),
    // S1 abandons the transfer to S2 and hands over to S3. S2 receives the old TimeoutNow at 610 ms, takes over and
    // commits a write, which a read under S3's lease misses.
    demonstration: {
      settings: { reads: 'lease', noOp: true },
      script: [
        ...delayTransfer(400),
        [510, transfer(1, 3)],
        [611, isolateServer(3)],
        [630, put(2, 'x', '1')],
        [671, get(3, 'x')],
      ],
      outcome: staleReadAt(691),
    },
  },
  neverAbortTransfer: {
    label: t('Never abort a transfer'),
    about: t('If the target does not take over, the leader keeps waiting and rejects every command.'),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [50, crashServer(2), transfer(1, 2), put(1, 'x', '1')],
      ],
      outcome: { kind: 'stall', missing: 'Committed', fromMs: 50, atMs: 1000 },
    },
  },
} satisfies Record<string, BugText>
