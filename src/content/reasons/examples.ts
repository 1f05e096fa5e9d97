// Where to see a reason at work.

import type { BugName } from '#core/scenario/bugs/bug.ts'
import type { ReasonId } from './reasons.ts'

export interface Examples {
  /** The bug whose demonstration shows the harm that the reason names. */
  readonly bug?: BugName
  /** The step of the course that teaches it, by the IDs of the lesson and the step. */
  readonly lesson?: readonly [lesson: string, step: string]
}

/** Chosen by hand. A reason without a good match has none. */
export const EXAMPLES: Readonly<Partial<Record<ReasonId, Examples>>> = {
  'appendEntries.term': { bug: 'accept-stale-leader', lesson: ['append-entries', 'term'] },
  'appendEntries.prevLog': { bug: 'skip-consistency-check', lesson: ['append-entries', 'consistency-check'] },
  // Its bug deletes too much, and not too little.
  'appendEntries.truncate': { lesson: ['whose-log-is-right', 'all-agree'] },
  'appendEntries.append': { lesson: ['when-is-a-command-safe', 'stored'] },
  'appendEntries.commit': { lesson: ['append-entries', 'leader-commit'] },

  // Its bug only wastes a vote, and casts no second one.
  'requestVote.term': { lesson: ['timeout-too-short', 'outdated-request'] },
  'requestVote.votedFor': { bug: 'vote-twice', lesson: ['two-ask-at-once', 'one-vote'] },
  'requestVote.upToDate': { bug: 'vote-without-comparing', lesson: ['which-can-win', 'what-to-compare'] },
  'requestVote.grant': { bug: 'vote-twice', lesson: ['two-ask-at-once', 'one-vote'] },

  'server.higherTerm': { bug: 'lead-in-higher-term', lesson: ['two-leaders', 'higher-term'] },
  'server.apply': { bug: 'apply-uncommitted', lesson: ['when-is-a-command-safe', 'applied'] },
  'server.persist': { bug: 'reply-before-fsync', lesson: ['what-must-be-on-disk', 'when-to-save'] },
  'server.restart': { bug: 'forget-vote', lesson: ['what-must-be-on-disk', 'crash'] },
  'server.retry': { bug: 'never-retry', lesson: ['who-decides-who-leads', 'asked-again'] },
  'server.staleReply': { bug: 'count-late-votes', lesson: ['whose-log-is-right', 'ignored'] },

  // Its bug resets the timer too often, and not too seldom.
  'follower.resetTimer': { lesson: ['who-decides-who-leads', 'heartbeats'] },
  'follower.timeout': { bug: 'ignore-election-timeout', lesson: ['who-decides-who-leads', 'candidate'] },
  'follower.redirect': { lesson: ['is-my-request-lost', 'redirect'] },

  'candidate.start': { bug: 'retry-in-same-term', lesson: ['who-decides-who-leads', 'candidate'] },
  // In the demonstration of `count-minority`, the harm comes from a commit. Each winner would get a majority anyway.
  'candidate.majority': { lesson: ['more-than-half-down', 'two-votes'] },
  'candidate.yield': { lesson: ['two-ask-at-once', 'loser'] },
  'candidate.timeout': { bug: 'retry-in-same-term', lesson: ['two-ask-at-once', 'equal-timeouts'] },

  // Its bug stalls a follower, and commits nothing too early.
  'leader.initialize': { lesson: ['append-entries', 'next-and-match'] },
  'leader.noOp': { lesson: ['empty-entry', 'no-op'] },
  'leader.heartbeat': { bug: 'skip-heartbeats', lesson: ['who-decides-who-leads', 'heartbeats'] },
  'leader.append': { bug: 'reply-before-commit', lesson: ['when-is-a-command-safe', 'append'] },
  'leader.send': { lesson: ['append-entries', 'previous-entry'] },
  'leader.success': { bug: 'match-own-last-index', lesson: ['append-entries', 'reply'] },
  'leader.backUp': { bug: 'never-back-up', lesson: ['whose-log-is-right', 'back-up'] },
  'leader.commit': { bug: 'count-minority', lesson: ['when-is-a-command-safe', 'second-reply'] },
  'leader.ownTerm': { bug: 'commit-old-terms', lesson: ['is-a-majority-enough', 'own-term'] },

  'snapshot.take': { lesson: ['log-too-long', 'snapshot'] },
  'snapshot.send': { bug: 'never-send-snapshot', lesson: ['log-too-long', 'install'] },
  'snapshot.resume': { bug: 'keep-next-index-after-snapshot', lesson: ['install-snapshot', 'load'] },
  'installSnapshot.term': { lesson: ['install-snapshot', 'chunks'] },
  'installSnapshot.stale': { bug: 'accept-stale-snapshot', lesson: ['install-snapshot', 'stale-snapshot'] },
  'installSnapshot.chunk': { bug: 'install-partial-snapshot', lesson: ['install-snapshot', 'chunks'] },
  'installSnapshot.keepLog': {
    bug: 'discard-log-on-snapshot',
    lesson: ['install-snapshot', 'always-discard'],
  },
  'installSnapshot.discardLog': { bug: 'keep-log-on-snapshot', lesson: ['install-snapshot', 'last-chunk'] },
  'installSnapshot.load': { bug: 'keep-state-on-snapshot', lesson: ['install-snapshot', 'load'] },

  'preVote.start': { lesson: ['returning-server', 'pre-vote'] },
  'preVote.leaderContact': { lesson: ['returning-server', 'pre-vote'] },
  'preVote.grant': { lesson: ['returning-server', 'pre-vote'] },
  'preVote.majority': { lesson: ['returning-server', 'pre-vote'] },
  'checkQuorum.stepDown': { bug: 'lead-without-quorum', lesson: ['leader-without-quorum', 'remedy'] },
  // Its bug's demonstration is about a lease, and not about a disruptive server.
  'checkQuorum.disregard': { lesson: ['leader-removes-itself', 'disregard'] },

  'session.open': { lesson: ['carried-out-twice', 'sessions'] },
  'session.duplicate': { bug: 'no-sessions', lesson: ['carried-out-twice', 'exactly-once'] },
  'session.expired': { lesson: ['carried-out-twice', 'rejected'] },

  'read.ownEntry': { bug: 'read-before-own-entry', lesson: ['may-the-leader-answer-alone', 'own-entry'] },
  'read.lease': { bug: 'drifting-clocks', lesson: ['may-the-leader-answer-alone', 'lease'] },
  'read.start': { bug: 'reuse-heartbeat-round', lesson: ['may-the-leader-answer-alone', 'read-index'] },
  'read.confirm': { bug: 'read-locally', lesson: ['may-the-leader-answer-alone', 'read-index'] },
  'read.askLeader': { bug: 'stale-follower-reads', lesson: ['stale-follower-read', 'remedy'] },
  'read.followerAnswer': { bug: 'read-before-applying', lesson: ['stale-follower-read', 'remedy'] },

  'membership.oneChange': { lesson: ['completing-a-change', 'grow'] },
  'membership.ownEntry': { bug: 'change-before-own-entry', lesson: ['completing-a-change', 'own-entry'] },
  'membership.overlap': { bug: 'jump-between-configurations', lesson: ['not-all-at-once', 'disjoint'] },
  'membership.catchUp': { lesson: ['new-empty-server', 'learner'] },
  'membership.promote': { lesson: ['new-empty-server', 'promoted'] },
  'membership.abort': { lesson: ['new-empty-server', 'abandoned'] },
  'membership.force': { lesson: ['data-center-lost', 'remedy'] },
  'membership.adopt': { lesson: ['completing-a-change', 'never-both'] },
  'membership.leaveJoint': { lesson: ['completing-a-change', 'second-phase'] },
  'membership.stepDown': { lesson: ['leader-removes-itself', 'step-down'] },

  'transfer.abort': { bug: 'never-abort-transfer' },

  replication: { lesson: ['replicated-state-machine', 'state-machine'] },
  noLeader: { lesson: ['timeout-too-short', 'timing-requirement'] },
  noMajority: { bug: 'count-minority', lesson: ['more-than-half-down', 'no-quorum'] },
  absentMinority: { lesson: ['more-than-half-down', 'two-down'] },
  twoLeaders: { bug: 'accept-stale-leader', lesson: ['two-leaders', 'two-terms'] },
  stepDown: { bug: 'lead-in-higher-term', lesson: ['two-leaders', 'higher-term'] },
  splitVote: { lesson: ['two-ask-at-once', 'random-timeouts'] },
  minorityWrite: { bug: 'count-minority', lesson: ['when-is-a-command-safe', 'second-reply'] },
  futileCampaign: { lesson: ['returning-server', 'isolate'] },
  longerLog: { bug: 'vote-without-comparing', lesson: ['which-can-win', 'up-to-date'] },
  laterTerm: { bug: 'compare-length-only', lesson: ['which-can-win', 'up-to-date'] },
  strayEntries: { bug: 'truncate-always', lesson: ['whose-log-is-right', 'extra-entries'] },
  replay: { lesson: ['what-must-be-on-disk', 'rebuild'] },
  unknownCommit: { lesson: ['is-my-request-lost', 'committed-untold'] },
  membership: { lesson: ['not-all-at-once', 'configuration'] },
  removedServer: { lesson: ['leader-removes-itself', 'depose'] },
  timing: { lesson: ['timeout-too-short', 'timing-requirement'] },
  partialConnectivity: { lesson: ['partial-connectivity', 'leader-deposed'] },

  request: { lesson: ['is-my-request-lost', 'redirect'] },
  reply: { bug: 'reply-before-commit', lesson: ['when-is-a-command-safe', 'first-reply'] },
  noReply: { lesson: ['is-my-request-lost', 'same-silence'] },
  lostWrite: { lesson: ['two-leaders', 'minority-write'] },
  read: { bug: 'read-locally', lesson: ['may-the-leader-answer-alone', 'read-an-old-value'] },
  duplicate: { lesson: ['is-my-request-lost', 'twice'] },

  crash: { lesson: ['failure-model', 'crashes'] },
  pause: { lesson: ['failure-model', 'silence'] },
  partition: { lesson: ['two-leaders', 'partition'] },
  healing: { lesson: ['raft-in-ten-minutes', 'heal'] },
  unreliableMessages: { lesson: ['failure-model', 'lost-messages'] },
  slowDisk: { bug: 'reply-before-fsync', lesson: ['what-must-be-on-disk', 'when-to-save'] },
  lostDisk: { bug: 'forget-vote', lesson: ['what-must-be-on-disk', 'forget-log'] },
  clock: { lesson: ['who-decides-who-leads', 'terms'] },
  edit: { lesson: ['failure-model', 'byzantine'] },
  contradiction: { lesson: ['failure-model', 'inside-the-model'] },
}
