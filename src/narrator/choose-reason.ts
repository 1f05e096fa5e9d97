// Chooses the reason that answers "Why?" for a caption. That is the rule that decided its beat, unless the caption
// says something more surprising, such as that there are two leaders.

import type { ViolationCause } from '#analysis/causes/violation-causes.ts'
import { findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { findRuleOfBeat } from '#analysis/story/rules.ts'
import { isFaultTopic } from '#analysis/story/topics.ts'
import { findDecidingRule } from '#content/algorithm/deciding-rule.ts'
import type { Claim, ClaimId } from '#content/narration/facts/claim.ts'
import type { ReasonId, SituationId } from '#content/reasons/reason-ids.ts'
import { BUG_DEFINITIONS } from '#core/bugs/definitions.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { findOvertakenRequest, findReappliedIndex } from './arguments/evidence.ts'
import type { ChosenCaption } from './caption-text.ts'
import type { CaptionSubject } from './subject/caption-subject.ts'

/** Lists, for each reason, what calls for it. The first reason that applies is chosen. */
type Triggers<Key> = readonly (readonly [ReasonId, ...Key[]])[]

/**
 * The sentences about a beat that choose the reason in place of the beat's own rule. Where the reason is another rule,
 * that rule blocks the cluster or also ran in the beat.
 */
const BEAT_TRIGGERS: Triggers<ClaimId> = [
  ['lostWrite', 'commandWasLost', 'commandsWereLost'],
  ['duplicate', 'committedAgain'],
  ['twoLeaders', 'rivalStillLeads', 'leaderWasSuperseded', 'stillLeadsOldTerm'],
  ['server.higherTerm', 'followsNewerTerm'],
  ['repair', 'leaderSendsEntries', 'leaderSendsHeartbeat'],
  ['requestVote.upToDate', 'candidateIsUpToDate'],
  ['leader.commit', 'writeIsStuck'],
  ['minorityWrite', 'appendsWithoutMajority'],
  ['futileCampaign', 'candidateLacksMajority'],
  ['candidate.majority', 'lacksVotes', 'cannotWin'],
  ['laterTerm', 'laterTermDecides'],
  ['longerLog', 'lengthDecides'],
  ['unknownCommit', 'commitIsUnknown', 'doesNotKnowCommit', 'couldNotTellCommit', 'learnedEarlierCommit'],
  // Followers have stored an entry, and their leader is not there to count it.
  ['unknownCommit', 'serversAreStopped'],
  ['removedServer', 'wasLeftOut'],
  ['unreliableMessages', 'sendsAgain', 'resentEntries'],
]

/** The sentences that choose the reason for a fault. In other beats they are only a reminder, and choose nothing. */
const FAULT_TRIGGERS: Triggers<ClaimId> = [
  ['noMajority', 'noLeaderPossible', 'noMajorityUp', 'everyServerDown'],
]

/** The sentences of a status. Headlines that say little by themselves, such as who leads, come last. */
const STATUS_TRIGGERS: Triggers<ClaimId> = [
  ['leader.commit', 'writeIsStuck'],
  ['membership.oneChange', 'mustPostponeChange'],
  ['duplicate', 'committedAgain', 'retryWouldDuplicate'],
  ['lostWrite', 'lostWithoutReply'],
  ['twoLeaders', 'rivals', 'rivalsWithOneMajority', 'rivalsWithoutMajority'],
  ['unknownCommit', 'commitIsUnknown'],
  ['leader.ownTerm', 'cannotCommitYet'],
  ['membership.ownEntry', 'cannotChangeYet'],
  ['strayEntries', 'strayEntries', 'strayCommands'],
  ['membership.catchUp', 'awaitsNewServers'],
  ['splitVote', 'votesKeepSplitting'],
  ['partialConnectivity', 'deposeEachOther', 'restoreLinkToSettle', 'healToSettle', 'thirdServerWillWin'],
  ['removedServer', 'wasLeftOut'],
  ['timing', 'electionsRepeat'],
  ['slowDisk', 'commitAwaitsDisks', 'disksAreSlow', 'diskIsSlow', 'disksHaveStalled'],
  ['noMajority', 'leadsWithoutMajority', 'leadsWithoutJointMajority', 'leadsOneWay'],
  ['noMajority', 'noLeaderAndNoMajority', 'tooFewUp'],
  ['pause', 'leaderIsPaused'],
  ['noLeader', 'noLeader'],
  ['noReply', 'noReply', 'noReplyMayRetry', 'committedWithoutReply', 'undelivered'],
  ['futileCampaign', 'termKeepsRising'],
  ['absentMinority', 'serversCutOff', 'serversStopped'],
  ['leader.send', 'stillCopying', 'stillCatchingUp'],
  ['unreliableMessages', 'networkIsSlow', 'networkReorders', 'networkLoses', 'linksAreSlow', 'linksLose'],
  ['partition', 'linkStaysCut', 'cannotHear', 'onlyHears', 'onlyReaches'],
  ['clock', 'clockIsFast', 'clockIsSlow'],
  ['snapshot.send', 'keepsSendingSnapshots'],
  ['request', 'workload'],
  ['leader.heartbeat', 'heartbeatsResetTimers'],
  ['replication', 'leads'],
]

/** The facts that no rule decides. */
const FACT_TRIGGERS: readonly (readonly [SituationId, ...FactKind[]])[] = [
  ['splitVote', 'VoteSplit'],
  ['membership', 'ServerAdded', 'ChangeRefused', 'ChangeNeedless'],
  ['request', 'ClientSent', 'ClientRedirected', 'ClientToldNoLeader'],
  ['noReply', 'ClientTimedOut', 'ClientGaveUp'],
  ['lostWrite', 'CommandLost'],
  ['duplicate', 'CommandDuplicated', 'ClientNeedsSession', 'ClientLostSession'],
  ['crash', 'ServerCrashed', 'SiteCrashed'],
  ['pause', 'ServerPaused', 'ServerResumed'],
  ['partition', 'Partitioned', 'Isolated', 'LinkCut', 'SiteDisconnected'],
  ['healing', 'Healed', 'LinkRestored', 'SiteReconnected'],
  ['unreliableMessages', 'MessageLost', 'MessageHeld', 'MessageDelayed', 'MessageDuplicated'],
  ['unreliableMessages', 'MessageExpedited', 'MessageArrived'],
  ['unreliableMessages', 'LinkChanged', 'SiteLatencyChanged'],
  ['slowDisk', 'DiskStalled', 'DiskRecovered', 'DiskChanged'],
  ['lostDisk', 'StorageLost', 'LogTailLost'],
  ['clock', 'ClockChanged', 'TimerEdited'],
  ['edit', 'VariableEdited', 'LogEdited', 'MessageEdited'],
  ['contradiction', 'Impossible'],
]

const FEATURE_REASONS: readonly (readonly [keyof Settings, ReasonId])[] = [
  ['preVote', 'preVote.start'],
  ['checkQuorum', 'checkQuorum.stepDown'],
  ['noOp', 'leader.noOp'],
  ['sessions', 'session.duplicate'],
  ['snapshotAt', 'snapshot.take'],
  ['catchUp', 'membership.catchUp'],
  ['reads', 'read'],
  ['followerReads', 'read.askLeader'],
  ['batchDelay', 'batch.collect'],
]

const REASON_OF_REPLY: Partial<Record<ClientCommand['kind'], SituationId>> = {
  Get: 'read',
  OpenSession: 'duplicate',
  ChangeMembers: 'membership',
  AddLearner: 'membership',
  PromoteLearner: 'membership',
}

/**
 * Returns the reason that explains a caption, or `null` if Raft has no part in it, as when an action changed nothing.
 * @param subject `null` for the opening, before anything has happened.
 */
export function chooseReason(
  subject: CaptionSubject | null,
  { claims, isStatus }: Pick<ChosenCaption, 'claims' | 'isStatus'>,
  moment: Pick<PlaybackMoment, 'frame' | 'facts'>,
): ReasonId | null {
  if (subject === null) return 'replication'
  if (isStatus) {
    const reason = chooseStatusReason(claims)
    // A status leaves out that too few servers are running once an earlier caption has said so.
    return reason === 'noLeader' && findRunningVoterShortage(moment.frame) !== null ? 'noMajority' : reason
  }
  const ids = claims.map(({ id }) => id)
  const { record, stage, neighbors, topic } = subject
  const triggers = topic && isFaultTopic(topic) ? FAULT_TRIGGERS : BEAT_TRIGGERS
  const facts = neighbors.map(({ fact }) => fact)
  const reason =
    'fact' in record
      ? (findTriggered<Claim['id']>(triggers, ids) ??
        findSpecialCase(record, moment) ??
        findRuleOfBeat(stage, record.fact, facts) ??
        findReasonOfFact(record.fact, facts))
      : null
  // A routine event, such as a heartbeat, is explained by the rule that the debugger emphasizes.
  const { lastEvent } = moment.frame
  const inputs = lastEvent?.event === record.event ? lastEvent.inputs : []
  const { rule = null, outcome } = findDecidingRule(inputs ?? [])?.evaluation ?? {}
  // Every message's term is checked, which explains nothing unless it is higher.
  return reason ?? (rule === 'server.higherTerm' && outcome === 'none' ? null : rule)
}

const REASON_OF_CAUSE: Readonly<Record<Exclude<ViolationCause['kind'], 'Bug' | 'Setting'>, ReasonId>> = {
  RepeatedWrite: 'duplicate',
  DataLoss: 'lostDisk',
  UnsafeEdit: 'edit',
  ForcedConfiguration: 'membership.force',
  UnconfirmedRead: 'read',
  OutlivedLease: 'read.lease',
  ConfigurationJump: 'membership.overlap',
  EarlyConfigurationChange: 'membership.ownEntry',
}

/** Returns the reason for the rule or the assumption whose breach a violation is blamed on. */
export function chooseReasonOfCause(cause: ViolationCause): ReasonId | null {
  if (cause.kind === 'Setting') return BUGS.find(({ key }) => key === cause.key)?.rules[0] ?? null
  return cause.kind === 'Bug' ? findReasonOfFact(cause.record.fact, []) : REASON_OF_CAUSE[cause.kind]
}

/** Returns the reason that explains some sentences about the state of a cluster, if any does. */
export const chooseStatusReason = (claims: readonly Claim[]): ReasonId | null =>
  findTriggered(
    STATUS_TRIGGERS,
    claims.map(({ id }) => id),
  )

/** Returns the reason for a fact that is surprising in a way that its usual rule does not explain. */
function findSpecialCase(
  record: FactRecord,
  { frame, facts }: Pick<PlaybackMoment, 'frame' | 'facts'>,
): SituationId | null {
  const { fact } = record
  if (fact.kind === 'CommandAppended' && fact.command.kind === 'Get') return 'loggedRead'
  if (fact.kind === 'TermAdopted' && fact.role === 'leader') return 'stepDown'
  if (findOvertakenRequest(record, frame) !== null) return 'strayEntries'
  return findReappliedIndex(record, facts) === null ? null : 'replay'
}

/** Returns the first optional feature that a fact switches on or off, with the reason for having it. */
export function findSwitchedFeature(fact: Fact): { readonly id: ReasonId; readonly isOn: boolean } | null {
  if (fact.kind !== 'SettingsChanged') return null
  const [key, id] = FEATURE_REASONS.find(([key]) => key in fact.settings) ?? []
  return key && id ? { id, isOn: Boolean(fact.settings[key]) } : null
}

function findReasonOfFact(fact: Fact, others: readonly Fact[]): ReasonId | null {
  switch (fact.kind) {
    case 'BugTriggered':
      return BUG_DEFINITIONS[fact.bug].rules[0] ?? null
    case 'RequestLost':
      // The surprise is that a client has tried a server that is down.
      return fact.why === 'ServerDown' ? 'request' : 'noReply'
    case 'SettingsChanged':
      return findSwitchedFeature(fact)?.id ?? 'settings'
    case 'ClientAnswered':
      return REASON_OF_REPLY[fact.command.kind] ?? 'reply'
    default:
      // A headline that sums up simultaneous faults has a kind of its own.
      return (
        findTriggered(FACT_TRIGGERS, [fact.kind]) ??
        findTriggered(
          FACT_TRIGGERS,
          others.map(({ kind }) => kind),
        )
      )
  }
}

const findTriggered = <Key>(triggers: Triggers<Key>, present: readonly Key[]): ReasonId | null =>
  triggers.find(([, ...keys]) => keys.some((key) => present.includes(key)))?.[0] ?? null
