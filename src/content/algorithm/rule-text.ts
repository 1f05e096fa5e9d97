// The wording of every rule of Raft that the app lists, for example in the Algorithm panel: those of the paper's
// Figure 2, followed by those of extensions such as snapshots. Each rule cites the paper or Ongaro's thesis.

import { t } from '#core/i18n/translate.ts'
import { isLeaderStickinessEnabled } from '#core/raft/election/check-quorum.ts'
import type { PaperSection } from '#core/raft/model/facts.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { RaftSettings } from '#core/raft/model/settings.ts'

/** How a rule is worded and cited, and when it is in use. */
export interface RuleText {
  readonly text: string
  readonly citation: PaperSection
  /** Whether the rule is in use under these settings. Defaults to always. */
  readonly isEnabled?: (settings: RaftSettings) => boolean
}

const rule = (
  text: string,
  citation: PaperSection,
  availability?: Omit<RuleText, 'text' | 'citation'>,
): RuleText => ({
  text,
  citation,
  ...availability,
})

// The conditions under which the rules of each extension are in use.
const SNAPSHOTS = { isEnabled: ({ snapshotAt }: RaftSettings) => snapshotAt > 0 }
const PRE_VOTE = { isEnabled: ({ preVote }: RaftSettings) => preVote }
const CHECK_QUORUM = { isEnabled: isLeaderStickinessEnabled }
const CATCH_UP = { isEnabled: ({ catchUp }: RaftSettings) => catchUp }
const SESSIONS = { isEnabled: ({ sessions }: RaftSettings) => sessions }
const READ_INDEX = {
  isEnabled: ({ reads, followerReads }: RaftSettings) =>
    reads === 'readIndex' || reads === 'lease' || followerReads === 'readIndex',
}
const BATCHING = { isEnabled: ({ batchDelay }: RaftSettings) => batchDelay > 0 }
const PIPELINING = { isEnabled: ({ pipeline }: RaftSettings) => pipeline > 0 }

/** Every rule in display order. The numbers in the texts are those of the RPC steps in Figures 2 and 13. */
export const RULE_TEXT: Readonly<Record<RuleId, RuleText>> = {
  'appendEntries.term': rule(t('1. Reject a request from an older term.'), '§5.1'),
  'appendEntries.prevLog': rule(t('2. Reject if the previous entry does not match.'), '§5.3'),
  'appendEntries.truncate': rule(t('3. Truncate the log only where it conflicts.'), '§5.3'),
  'appendEntries.append': rule(t('4. Append the entries that are missing.'), '§5.3'),
  'appendEntries.commit': rule(t('5. Advance commitIndex toward leaderCommit.'), '§5.3'),

  'requestVote.term': rule(t('1. Refuse a candidate from an older term.'), '§5.1'),
  'requestVote.votedFor': rule(t('2a. Refuse if this term’s vote went to another server.'), '§5.2'),
  'requestVote.upToDate': rule(t('2b. Refuse if the candidate’s log is less up-to-date.'), '§5.4.1'),
  'requestVote.grant': rule(t('2c. Otherwise, grant the vote.'), '§5.2'),

  'server.higherTerm': rule(t('Adopt a higher term and become a follower.'), '§5.1'),
  'server.apply': rule(t('Apply entries in order once they are committed.'), '§5.3'),
  'server.persist': rule(t('Flush a write to disk before relying on it.'), 'Fig. 2'),
  'server.restart': rule(t('Restart with the saved term, vote and log.'), 'Fig. 2'),
  'server.retry': rule(t('Resend a request that goes unanswered.'), '§5.1'),
  'server.staleReply': rule(t('Ignore a reply that no longer applies.'), '§5.1'),

  'follower.resetTimer': rule(
    t('Reset the election timer on hearing from the current leader or granting a vote.'),
    '§5.2',
  ),
  'follower.timeout': rule(t('If the timer expires, start an election.'), '§5.2'),
  'follower.redirect': rule(t('Redirect clients to the leader.'), '§8'),

  'candidate.start': rule(
    t('Start a new term, vote for yourself, reset the timer and send RequestVote to all other servers.'),
    '§5.2',
  ),
  'candidate.majority': rule(t('With votes from a majority, become leader.'), '§5.2'),
  'candidate.yield': rule(t('On hearing from this term’s leader, follow it.'), '§5.2'),
  'candidate.timeout': rule(t('If the timer expires again, start a new election.'), '§5.2'),

  'leader.initialize': rule(t('Once elected, reset nextIndex and matchIndex.'), '§5.3'),
  'leader.noOp': rule(t('Once elected, append a no-op entry.'), '§8', { isEnabled: ({ noOp }) => noOp }),
  'leader.heartbeat': rule(t('Send heartbeats to prevent elections.'), '§5.2'),
  'leader.append': rule(t('Append each client command, and reply once it is applied.'), '§5.3'),
  'leader.send': rule(t('Send each follower the entries starting at nextIndex.'), '§5.3'),
  'leader.success': rule(t('On success, raise matchIndex and nextIndex.'), '§5.3'),
  'leader.backUp': rule(t('On a mismatch, lower nextIndex and retry.'), '§5.3'),
  'leader.commit': rule(t('Commit the last entry that a majority stores.'), '§5.3'),
  'leader.ownTerm': rule(t('But wait if that entry is from an earlier term.'), '§5.4.2'),

  'snapshot.take': rule(t('Replace the applied entries with a snapshot.'), '§7', SNAPSHOTS),
  'snapshot.send': rule(
    t('Send the snapshot if a follower needs entries that were compacted.'),
    '§7',
    SNAPSHOTS,
  ),
  'snapshot.resume': rule(t('Once the follower has the snapshot, resume sending entries.'), '§7', SNAPSHOTS),

  'installSnapshot.term': rule(t('1. Reject a snapshot from an older term.'), '§5.1', SNAPSHOTS),
  'installSnapshot.stale': rule(
    t('Not in Figure 13: ignore a snapshot that has nothing new.'),
    '§7',
    SNAPSHOTS,
  ),
  'installSnapshot.chunk': rule(t('2–4. Store chunks until the last one arrives.'), '§7', SNAPSHOTS),
  'installSnapshot.keepLog': rule(
    t('6. If the log has the snapshot’s last entry, keep the entries after it.'),
    '§7',
    SNAPSHOTS,
  ),
  'installSnapshot.discardLog': rule(t('7. Otherwise, discard the whole log.'), '§7', SNAPSHOTS),
  'installSnapshot.load': rule(t('5, 8. Save the snapshot and load its state.'), '§7', SNAPSHOTS),

  'preVote.start': rule(t('Ask for pre-votes before starting a new term.'), 'Thesis §9.6', PRE_VOTE),
  'preVote.leaderContact': rule(
    t('Refuse pre-votes while a leader is known to be active.'),
    'Thesis §9.6',
    PRE_VOTE,
  ),
  'preVote.grant': rule(t('Grant a pre-vote if a vote would be granted.'), 'Thesis §9.6', PRE_VOTE),
  'preVote.majority': rule(t('With pre-votes from a majority, start the election.'), 'Thesis §9.6', PRE_VOTE),

  'checkQuorum.stepDown': rule(t('Step down if a majority stops replying.'), 'Thesis §6.2', CHECK_QUORUM),
  'checkQuorum.disregard': rule(
    t('Leader stickiness: disregard a candidate, and its term, while a leader is active.'),
    'Thesis §4.2.3',
    CHECK_QUORUM,
  ),

  'session.open': rule(
    t('Open a session, evicting the least recently used one if there is no room.'),
    'Thesis §6.3',
    SESSIONS,
  ),
  'session.duplicate': rule(t('Do not apply a retried command again.'), 'Thesis §6.3', SESSIONS),
  'session.expired': rule(t('Reject a command whose session has expired.'), 'Thesis §6.3', SESSIONS),

  'read.ownEntry': rule(
    t('Hold reads until an entry from this term is committed.'),
    'Thesis §6.4',
    READ_INDEX,
  ),
  'read.lease': rule(t('Answer immediately while the lease is valid.'), 'Thesis §6.4.1', {
    isEnabled: ({ reads }) => reads === 'lease',
  }),
  'read.start': rule(t('Save commitIndex as the readIndex, and send heartbeats.'), 'Thesis §6.4', READ_INDEX),
  'read.confirm': rule(t('Answer once a majority confirms leadership.'), 'Thesis §6.4', {
    isEnabled: ({ reads, followerReads }) => reads !== 'log' || followerReads === 'readIndex',
  }),
  'read.askLeader': rule(t('As a follower, ask the leader for a readIndex.'), 'Thesis §6.4', {
    isEnabled: ({ followerReads }) => followerReads !== 'off',
  }),
  'read.followerAnswer': rule(
    t('As a follower, answer once the log is applied up to the readIndex.'),
    'Thesis §6.4',
    {
      isEnabled: ({ followerReads }) => followerReads === 'readIndex',
    },
  ),

  'batch.collect': rule(t('Collect commands for a short time.'), 'Thesis §10.2.2', BATCHING),
  'batch.send': rule(t('Then send the commands together.'), 'Thesis §10.2.2', BATCHING),
  'pipeline.mode': rule(
    t('Pipeline requests only while the logs are known to match.'),
    'Thesis §10.2.2',
    PIPELINING,
  ),
  'pipeline.limit': rule(t('Wait while the pipeline is full.'), 'Thesis §10.2.2', PIPELINING),

  'membership.oneChange': rule(
    t('Defer a membership change until the previous one has finished.'),
    'Thesis §4.1',
  ),
  'membership.ownEntry': rule(
    t('Defer a membership change until an entry from this term is committed.'),
    '2015 erratum',
  ),
  'membership.overlap': rule(t('Add or remove one server at a time, or use joint consensus.'), '§6'),
  'membership.catchUp': rule(t('Let new servers catch up as learners first.'), 'Thesis §4.2.1', CATCH_UP),
  'membership.promote': rule(
    t('Promote the learners to voters once a catch-up round finishes quickly enough.'),
    'Thesis §4.2.1',
    CATCH_UP,
  ),
  'membership.abort': rule(
    t('Abort the change if the new servers do not catch up.'),
    'Thesis §4.2.1',
    CATCH_UP,
  ),
  'membership.promoteLearner': rule(t('Promote a learner only if it is keeping up.'), 'Thesis §4.2.1'),
  'membership.force': rule(t('Outside Raft: let an operator replace the configuration.'), '§6', {
    // No setting enables this rule. The panel lists it only while it runs or has a breakpoint.
    isEnabled: () => false,
  }),
  'membership.adopt': rule(t('Use the latest configuration in the log, committed or not.'), '§6'),
  'membership.leaveJoint': rule(t('Once the joint configuration is committed, append the new one.'), '§6', {
    isEnabled: ({ membership }) => membership === 'joint',
  }),
  'membership.stepDown': rule(t('Step down once your own removal is committed.'), '§6'),

  'transfer.start': rule(t('On request, start transferring leadership to another voter.'), 'Thesis §3.10'),
  'transfer.rejectCommand': rule(t('Reject commands during the transfer.'), 'Thesis §3.10'),
  'transfer.timeoutNow': rule(t('Send TimeoutNow once the target has the whole log.'), 'Thesis §3.10'),
  'transfer.elect': rule(t('On TimeoutNow, start an election immediately.'), 'Thesis §3.10'),
  'transfer.abort': rule(t('Abort the transfer if it exceeds an election timeout.'), 'Thesis §3.10'),
}

/** Every rule's ID, in display order. */
export const RULE_IDS = Object.keys(RULE_TEXT) as readonly RuleId[]

/** The part of a rule's ID before the dot, such as `leader` in `leader.commit`. */
type SectionKey = RuleId extends `${infer Prefix}.${string}` ? Prefix : never

/** The heading of each group of rules. */
const SECTION_TITLES: Readonly<Record<SectionKey, string>> = {
  appendEntries: 'AppendEntries',
  requestVote: 'RequestVote',
  server: t('All servers'),
  follower: t('Followers'),
  candidate: t('Candidates'),
  leader: t('Leaders'),
  snapshot: t('Log compaction'),
  installSnapshot: 'InstallSnapshot',
  preVote: 'PreVote',
  checkQuorum: t('CheckQuorum and leader stickiness'),
  session: t('Client sessions'),
  read: t('Reads'),
  batch: t('Batching'),
  pipeline: t('Pipelining'),
  membership: t('Membership changes'),
  transfer: t('Leadership transfer'),
}

const getSectionKey = (id: RuleId) => id.split('.')[0] as SectionKey

/** Returns the heading of the section that lists a rule, such as `AppendEntries`. */
export const getRuleSectionTitle = (id: RuleId): string => SECTION_TITLES[getSectionKey(id)]

/** Names a rule outside its section, as in `Leaders: Send heartbeats to prevent elections.` */
export const formatRuleTitle = (id: RuleId): string =>
  t('{section}: {rule}', { section: getRuleSectionTitle(id), rule: RULE_TEXT[id].text })

/** A heading and its rules, in display order. */
export interface RuleSection {
  readonly title: string
  readonly rules: readonly RuleId[]
}

/** Groups rules into sections. The sections of the `leading` rules come first, in that order. */
export function groupRulesIntoSections(rules: readonly RuleId[], leading: readonly RuleId[]): RuleSection[] {
  const keys = new Set([...leading, ...rules].map(getSectionKey))
  return [...keys].map((key) => ({
    title: SECTION_TITLES[key],
    rules: rules.filter((id) => getSectionKey(id) === key),
  }))
}
