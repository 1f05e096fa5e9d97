// The sentences about beats. `narrator/beats` chooses them, and their oracles are in `narrator/testing/stages`.
// `contents` are some log entries, named by their commands or their indexes. `count` is a number of servers and `length`
// one of entries, which select the singular or the plural. `copyCount` servers are known to have an entry.

import { msg } from '#core/i18n/translate.ts'

/** The ID of a sentence about a beat, such as the deletion of conflicting entries. */
export type BeatClaimId =
  | keyof typeof ELECTION_MESSAGES
  | keyof typeof COMMAND_MESSAGES
  | keyof typeof APPLYING_MESSAGES
  | keyof typeof REPAIR_MESSAGES

/** The sentences about the stages of an election (§5.1, §5.2, §5.4.1). */
export const ELECTION_MESSAGES = {
  timesOut: msg('{server} hears from no leader, and times out.'),
  raisesTerm: msg(
    '{servers} {count, plural, one {raises its term to {term} and starts an election} other {raise their terms to {term} and compete}}.',
  ),
  asksForVotes: msg('{count, plural, one {It} other {Each}} votes for itself and asks the others.'),
  nobodyWonTerm: msg('Nobody won term {term}.'),
  candidateLacksMajority: msg('But {server} cannot reach a majority.'),

  // A server takes a newer term.
  learnsTermFromRequest: msg('{server} learns of term {term} from {sender}’s vote request.'),
  learnsTermFromLeader: msg('{server} learns of term {term} from that term’s leader, {sender}.'),
  learnsTermFromRejection: msg('{server} learns of term {term} from {sender}’s rejection.'),
  learnsTermFromPreVote: msg('{server} learns of term {term} from {sender}’s refusal of its pre-vote.'),
  learnsTermFromReply: msg('{server} learns of term {term} from {sender}’s reply.'),
  takesTerm: msg('It takes that term, in which it has not voted yet.'),
  takesTermAndStepsDown: msg('It takes that term and steps down.'),
  healthyLeaderStepsDown: msg('Even a healthy leader must step down.'),
  takesTermAndWithdraws: msg('It takes that term and abandons its own election.'),

  // A voter compares the logs. That of `server` is more up-to-date than that of `other`.
  lastTermsDiffer: msg('{server}’s last entry is from term {term}, and {other}’s from term {oldTerm}.'),
  laterTermDecides: msg('The later term is more up-to-date, whichever log is longer.'),
  lastTermsAreEqual: msg('The logs of {server} and {other} both end in term {term}.'),
  lengthDecides: msg('Length breaks the tie, so {server}’s is more up-to-date.'),
  oneLogIsEmpty: msg('{other}’s log is empty, so {server}’s is more up-to-date.'),
  logRuleApplies: msg('A voter must refuse a log that is behind its own.'),
  ruleProtectsEntry: msg('This rule protects committed entry {index}, which {candidate} lacks.'),

  hasNewVote: msg('{count, plural, one {It has} other {They have}} a new vote in term {term}.'),
  laterRequestsAreRefused: msg('Each refuses any other candidate in this term.'),
  refuseSecondVote: msg(
    '{servers} {count, plural, one {refuses} other {refuse}} to vote again in term {term}.',
  ),

  // The outcome
  wonWithVotes: msg('The votes of {voters} make a majority: {votes} of {total}.'),
  wonJointVotes: msg('The votes of {voters} make a majority of both the old and new members.'),
  askedAgain: msg('It had to ask {servers} again.'),
  wonDespiteRefusal: msg(
    '{count, plural, one {One refusal does} other {# refusals do}} not stop a majority.',
  ),
  rivalStillLeads: msg('But {servers} still {count, plural, one {acts} other {act}} as leader.'),
  termIsSplit: msg('Split vote: nobody has the {needed} votes to win term {term}.'),
  holdsVotes: msg('{candidate} has its own and {count, plural, one {{voters}’s} other {those of {voters}}}.'),
  holdOwnVotes: msg(
    '{servers} {count, plural, one {has only its own vote} other {have only their own votes}}.',
  ),
  cannotWin: msg('{server} cannot win term {term}.'),
  lacksVotes: msg('{server} has {votes} of the {needed} votes that it needs.'),
  wasRefusedBy: msg('{servers} refused.'),
  cannotAnswer: msg('{servers} cannot answer.'),
  hasNoAnswerFrom: msg('It has no answer from {servers}.'),

  announcesItself: msg('{leader}’s heartbeat tells {server} who leads term {term}.'),
  resetsTimer: msg('{server} resets its election timer.'),
}

/** The sentences about the stages of a command (§5.3). */
export const COMMAND_MESSAGES = {
  // A command is replicated, committed and applied.
  asksAllToStore: msg('{leader} asks its followers to store {contents}.'),
  asksSomeToStore: msg('{leader} asks {servers} to store {contents}.'),
  sentEntryNeedsMajority: msg('Committing it takes a majority.'),
  storeAndReply: msg(
    '{servers} {count, plural, one {stores {contents} and replies} other {store {contents} and reply}} to {leader}.',
  ),
  writeBeforeReplying: msg(
    '{servers} {count, plural, one {writes} other {write}} {contents} to disk before replying.',
  ),
  cannotApplyYet: msg('{length, plural, one {It} other {They}} cannot be applied yet.'),
  leaderCannotHear: msg('But {leader} cannot hear {peers}.'),
  sendsAgain: msg('{leader} sends {contents} again.'),
  requestsWereLost: msg(
    'The {count, plural, one {request to {servers} was} other {requests to {servers} were}} lost.',
  ),
  repliesWereLost: msg(
    'The {count, plural, one {reply from {servers} was} other {replies from {servers} were}} lost.',
  ),
  committedByCount: msg(
    '{commands} {length, plural, one {is committed: {copyCount} of {total} servers confirmed it} other {are committed: {copyCount} of {total} servers confirmed them}}.',
  ),
  committedByOwnEntry: msg(
    '{copyCount} of {total} servers confirmed entry {index} from the current term, which commits all before it.',
  ),
  carriesLeaderCommit: msg(
    '{leader}’s next AppendEntries carries leaderCommit: {contents} {length, plural, one {is} other {are}} committed.',
  ),

  // A command cannot be committed.
  appendsWithoutMajority: msg(
    '{leader} appends {contents} but cannot commit {length, plural, one {it} other {them}} without a majority.',
  ),
  writeIsStuck: msg('{leader} cannot commit {contents} without a majority.'),
  tooFewCopies: msg('It has counted {copyCount, plural, one {# copy} other {# copies}} and needs {needed}.'),
  votersAreCutOff: msg('{servers} {count, plural, one {is} other {are}} cut off from {leader}.'),
  serversAreStopped: msg(
    '{servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
  ),
}

/** The sentences about what state machines do with committed entries (Thesis §6.3). */
export const APPLYING_MESSAGES = {
  serversApply: msg(
    '{servers} {count, plural, one {applies} other {apply}} {length, plural, one {it} other {them}}.',
  ),
  applyNamedCommands: msg('{servers} {count, plural, one {applies} other {apply}} {commands}.'),
  applyAllCommands: msg('{servers} {count, plural, one {applies} other {apply}} the commands among them.'),
  skipRepeated: msg(
    '{servers} {count, plural, one {skips} other {skip}} {length, plural, one {the duplicate} other {# duplicates}}.',
  ),
  skipClosed: msg(
    '{servers} {count, plural, one {skips} other {skip}} {length, plural, one {a command} other {# commands}} that no client is waiting for.',
  ),
  skipExpired: msg(
    '{servers} {count, plural, one {skips} other {skip}} {length, plural, one {a command} other {# commands}} whose session has expired.',
  ),
  valueStays: msg('So {key} stays {value}.'),
}

/** The sentences about the stages of a log repair (§5.3). */
export const REPAIR_MESSAGES = {
  // A repair begins with a request.
  leaderSendsEntries: msg('{leader}, the leader of term {term}, sends {contents} to {server}.'),
  leaderSendsHeartbeat: msg('{leader}, the leader of term {term}, sends a heartbeat to {server}.'),
  requestWasInFlight: msg('{server} gets a request that {leader} sent as the leader of term {term}.'),
  followsNewerTerm: msg('{server} follows it, because that term is newer than its own.'),
  isInLeadersTerm: msg('{server} is already in that term.'),
  stillLeadsOldTerm: msg('{server} still acts as the leader of term {oldTerm}.'),

  // The leader finds where the logs agree, and the follower deletes its conflicting entries.
  failsCheck: msg('{server} rejects {leader}’s AppendEntries.'),
  expectsOtherTerm: msg(
    '{leader} expects entry {index} to be from term {leaderTerm}, but {server}’s is from term {term}.',
  ),
  expectsMissingEntry: msg('{leader} expects it to have entry {index}, but its log is too short.'),
  lowersNextIndex: msg('{leader} lowers {server}’s nextIndex from {from} to {to} and tries again.'),
  skipsConflictingTerm: msg('That skips {server}’s conflicting entries from term {term}.'),
  skipsToLogEnd: msg('Entry {index} is the first that {server} lacks.'),
  shareEntry: msg('{server} and {leader} both have entry {index} from term {term}.'),
  passesCheck: msg('{server} accepts {leader}’s entries after index {index}.'),
  logsAgree: msg('So their logs agree up to there.'),
  deletesConflict: msg(
    'Entry {index} conflicts with {leader}’s, so {server} deletes {length, plural, one {it} other {it and all after it}}.',
  ),
  neverCommitted: msg('{length, plural, one {It was} other {They were}} never committed.'),

  // A repair ends: the follower receives the entries that it lacks.
  copiesEntries: msg('{server} stores {contents} from {leader}.'),
  copiesAndCatchesUp: msg('{server} stores {contents} from {leader} and catches up.'),
  learnsOfCommit: msg('{server} learns that {contents} {length, plural, one {is} other {are}} committed.'),
  learnsAndApplies: msg(
    '{server} learns that {contents} {length, plural, one {is committed, and applies it} other {are committed, and applies them}}.',
  ),
}
