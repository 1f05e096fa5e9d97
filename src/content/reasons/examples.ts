// Where to see a reason at work.

import type { BugName } from '#core/scenario/bugs/bug.ts'
import type { ReasonId } from './reason-ids.ts'

export interface Examples {
  /** The bug whose demonstration shows the harm that the reason names. */
  readonly bug?: BugName
  /** The step of the course that sets up its situation, by the IDs of the lesson and the step. */
  readonly lesson?: readonly [lesson: string, step: string]
}

/** Chosen by hand. A reason without a good match has none. */
export const EXAMPLES: Readonly<Partial<Record<ReasonId, Examples>>> = {
  'appendEntries.term': { bug: 'accept-stale-leader', lesson: ['append-entries', 'term'] },
  'appendEntries.prevLog': { bug: 'skip-consistency-check', lesson: ['append-entries', 'next-and-match'] },
  // Its bug deletes too much, and not too little.
  'appendEntries.truncate': { lesson: ['whose-log-is-right', 'either-can-win'] },
  'appendEntries.append': { lesson: ['when-is-a-command-safe', 'append'] },
  'appendEntries.commit': { lesson: ['empty-entry', 'leader-knows'] },

  // Its bug only wastes a vote, and casts no second one.
  'requestVote.term': { lesson: ['timeout-too-short', 'short-timeout'] },
  'requestVote.votedFor': { bug: 'vote-twice', lesson: ['two-ask-at-once', 'rivals'] },
  'requestVote.upToDate': { bug: 'vote-without-comparing', lesson: ['which-can-win', 'what-to-compare'] },
  'requestVote.grant': { bug: 'vote-twice', lesson: ['who-decides-who-leads', 'candidate'] },

  'server.higherTerm': { bug: 'lead-in-higher-term', lesson: ['two-leaders', 'stubborn-leader'] },
  'server.apply': { bug: 'apply-uncommitted', lesson: ['when-is-a-command-safe', 'applied'] },
  'server.persist': { bug: 'reply-before-fsync', lesson: ['what-must-be-on-disk', 'when-to-save'] },
  'server.restart': { bug: 'forget-vote', lesson: ['what-must-be-on-disk', 'crash'] },
  'server.retry': { bug: 'never-retry', lesson: ['who-decides-who-leads', 'asked-again'] },
  'server.staleReply': { bug: 'count-late-votes', lesson: ['whose-log-is-right', 'held-reply'] },

  // Its bug resets the timer too often, and not too seldom.
  'follower.resetTimer': { lesson: ['who-decides-who-leads', 'silent-leader'] },
  'follower.timeout': { bug: 'ignore-election-timeout', lesson: ['who-decides-who-leads', 'candidate'] },
  'follower.redirect': { lesson: ['is-my-request-lost', 'redirect'] },

  'candidate.start': { bug: 'retry-in-same-term', lesson: ['who-decides-who-leads', 'candidate'] },
  // In the demonstration of `count-minority`, the harm comes from a commit. Each winner would get a majority anyway.
  'candidate.majority': { lesson: ['more-than-half-down', 'no-quorum'] },
  'candidate.yield': { lesson: ['two-ask-at-once', 'rivals'] },
  'candidate.timeout': { bug: 'retry-in-same-term', lesson: ['two-ask-at-once', 'split-the-vote'] },

  // Its bug stalls a follower, and commits nothing too early.
  'leader.initialize': { lesson: ['append-entries', 'next-and-match'] },
  'leader.noOp': { lesson: ['empty-entry', 'leader-knows'] },
  'leader.heartbeat': { bug: 'skip-heartbeats', lesson: ['who-decides-who-leads', 'silent-leader'] },
  'leader.append': { bug: 'reply-before-commit', lesson: ['when-is-a-command-safe', 'append'] },
  'leader.send': { lesson: ['append-entries', 'next-and-match'] },
  'leader.success': { bug: 'match-own-last-index', lesson: ['append-entries', 'next-and-match'] },
  'leader.backUp': { bug: 'never-back-up', lesson: ['whose-log-is-right', 'back-up'] },
  'leader.commit': { bug: 'count-minority', lesson: ['when-is-a-command-safe', 'append'] },
  'leader.ownTerm': { bug: 'commit-old-terms', lesson: ['is-a-majority-enough', 'stage-a'] },

  'snapshot.take': { lesson: ['log-too-long', 'snapshot'] },
  'snapshot.send': { bug: 'never-send-snapshot', lesson: ['log-too-long', 'install'] },
  'snapshot.resume': { bug: 'keep-next-index-after-snapshot', lesson: ['install-snapshot', 'behind'] },
  'installSnapshot.term': { lesson: ['install-snapshot', 'chunks'] },
  'installSnapshot.stale': { bug: 'accept-stale-snapshot', lesson: ['install-snapshot', 'turn-back-time'] },
  'installSnapshot.chunk': { bug: 'install-partial-snapshot', lesson: ['install-snapshot', 'chunks'] },
  'installSnapshot.keepLog': {
    bug: 'discard-log-on-snapshot',
    lesson: ['install-snapshot', 'prefix'],
  },
  'installSnapshot.discardLog': { bug: 'keep-log-on-snapshot', lesson: ['install-snapshot', 'behind'] },
  'installSnapshot.load': { bug: 'keep-state-on-snapshot', lesson: ['install-snapshot', 'behind'] },

  'preVote.start': { lesson: ['returning-server', 'needless-election'] },
  'preVote.leaderContact': { lesson: ['returning-server', 'needless-election'] },
  'preVote.grant': { lesson: ['returning-server', 'needless-election'] },
  'preVote.majority': { lesson: ['returning-server', 'needless-election'] },
  'checkQuorum.stepDown': { bug: 'lead-without-quorum', lesson: ['leader-without-quorum', 'write-waits'] },
  // Its bug's demonstration is about a lease, and not about a disruptive server.
  'checkQuorum.disregard': { lesson: ['leader-removes-itself', 'disruption'] },

  'session.open': { lesson: ['carried-out-twice', 'sessions'] },
  'session.duplicate': { bug: 'no-sessions', lesson: ['carried-out-twice', 'sessions'] },
  'session.expired': { lesson: ['carried-out-twice', 'rejected'] },

  'read.ownEntry': { bug: 'read-before-own-entry', lesson: ['may-the-leader-answer-alone', 'own-entry'] },
  'read.lease': { bug: 'drifting-clocks', lesson: ['may-the-leader-answer-alone', 'lease'] },
  'read.start': {
    bug: 'reuse-heartbeat-round',
    lesson: ['may-the-leader-answer-alone', 'read-an-old-value'],
  },
  'read.confirm': { bug: 'read-locally', lesson: ['may-the-leader-answer-alone', 'read-an-old-value'] },
  'read.askLeader': { bug: 'stale-follower-reads', lesson: ['stale-follower-read', 'no-such-key'] },
  'read.followerAnswer': { bug: 'read-before-applying', lesson: ['stale-follower-read', 'no-such-key'] },

  'membership.oneChange': { lesson: ['completing-a-change', 'grow'] },
  'membership.ownEntry': { bug: 'change-before-own-entry', lesson: ['completing-a-change', 'rivals'] },
  'membership.overlap': { bug: 'jump-between-configurations', lesson: ['not-all-at-once', 'configuration'] },
  'membership.catchUp': { lesson: ['new-empty-server', 'fourth-voter'] },
  'membership.promote': { lesson: ['new-empty-server', 'promoted'] },
  'membership.abort': { lesson: ['new-empty-server', 'abandoned'] },
  'membership.force': { lesson: ['data-center-lost', 'report'] },
  'membership.adopt': { lesson: ['completing-a-change', 'never-both'] },
  'membership.leaveJoint': { lesson: ['completing-a-change', 'old-and-new'] },
  'membership.stepDown': { lesson: ['leader-removes-itself', 'remove'] },

  'transfer.abort': { bug: 'never-abort-transfer' },

  replication: { lesson: ['replicated-state-machine', 'state-machine'] },
  noLeader: { lesson: ['timeout-too-short', 'timing-requirement'] },
  noMajority: { bug: 'count-minority', lesson: ['more-than-half-down', 'no-quorum'] },
  absentMinority: { lesson: ['more-than-half-down', 'two-down'] },
  twoLeaders: { bug: 'accept-stale-leader', lesson: ['two-leaders', 'two-terms'] },
  stepDown: { bug: 'lead-in-higher-term', lesson: ['two-leaders', 'stubborn-leader'] },
  splitVote: { lesson: ['two-ask-at-once', 'split-the-vote'] },
  minorityWrite: { bug: 'count-minority', lesson: ['two-leaders', 'two-terms'] },
  futileCampaign: { lesson: ['returning-server', 'isolate'] },
  longerLog: { bug: 'vote-without-comparing', lesson: ['which-can-win', 'up-to-date'] },
  laterTerm: { bug: 'compare-length-only', lesson: ['which-can-win', 'up-to-date'] },
  strayEntries: { bug: 'truncate-always', lesson: ['late-message', 'harmful-duplicate'] },
  replay: { lesson: ['what-must-be-on-disk', 'crash'] },
  unknownCommit: { lesson: ['empty-entry', 'leader-knows'] },
  membership: { lesson: ['not-all-at-once', 'configuration'] },
  removedServer: { lesson: ['leader-removes-itself', 'disruption'] },
  timing: { lesson: ['timeout-too-short', 'timing-requirement'] },
  partialConnectivity: { lesson: ['partial-connectivity', 'report'] },

  request: { lesson: ['when-is-a-command-safe', 'append'] },
  reply: { bug: 'reply-before-commit', lesson: ['when-is-a-command-safe', 'append'] },
  noReply: { lesson: ['is-my-request-lost', 'lose-it'] },
  lostWrite: { lesson: ['is-my-request-lost', 'lose-it'] },
  read: { bug: 'read-locally', lesson: ['may-the-leader-answer-alone', 'read-an-old-value'] },
  duplicate: { lesson: ['carried-out-twice', 'lose-the-reply'] },

  crash: { lesson: ['failure-model', 'lost-messages'] },
  pause: { lesson: ['failure-model', 'lost-messages'] },
  partition: { lesson: ['two-leaders', 'one-leader'] },
  healing: { lesson: ['two-leaders', 'two-terms'] },
  unreliableMessages: { lesson: ['failure-model', 'lost-messages'] },
  slowDisk: { bug: 'reply-before-fsync', lesson: ['stalled-leader-disk', 'report'] },
  lostDisk: { bug: 'forget-vote', lesson: ['what-must-be-on-disk', 'forget-log'] },
  clock: { lesson: ['who-decides-who-leads', 'terms'] },
  edit: { lesson: ['failure-model', 'byzantine'] },
  contradiction: { lesson: ['failure-model', 'byzantine'] },
}
