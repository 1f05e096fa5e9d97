import { msg } from '#core/i18n/translate.ts'

/**
 * The sentences of an election's stages (§5.1, §5.2, §5.4.1), which are among `STAGE_MESSAGES`. Their oracles are in
 * `src/ui/cluster/testing/election-oracles.ts`. `count` is the number of `servers`.
 */
export const ELECTION_MESSAGES = {
  timesOut: msg('{server} hears from no leader, and times out.'),
  raisesTerm: msg(
    '{servers} {count, plural, one {raises its term to {term} and starts an election} other {raise their terms to {term} and compete}}.',
  ),
  asksForVotes: msg('{count, plural, one {It} other {Each}} votes for itself and asks the others.'),
  candidateLacksMajority: msg('But {server} cannot reach a majority.'),

  // A server takes a newer term.
  learnsTermFromRequest: msg('{server} learns of term {term} from {sender}’s vote request.'),
  learnsTermFromLeader: msg('{server} learns of term {term} from that term’s leader, {sender}.'),
  learnsTermFromRejection: msg('{server} learns of term {term} from {sender}’s rejection.'),
  takesTerm: msg('It takes that term, in which it has not voted yet.'),
  takesTermAndStepsDown: msg('It takes that term and steps down.'),
  takesTermAndWithdraws: msg('It takes that term and abandons its own election.'),

  // A voter compares the logs. That of `server` is more up-to-date than that of `other`.
  lastTermsDiffer: msg('{server}’s last entry is from term {term}, and {other}’s from term {oldTerm}.'),
  laterTermDecides: msg('The later term is more up-to-date, whichever log is longer.'),
  lastTermsAreEqual: msg('The logs of {server} and {other} both end in term {term}.'),
  lengthDecides: msg('Length breaks the tie, so {server}’s is more up-to-date.'),
  oneLogIsEmpty: msg('{other}’s log is empty, so {server}’s is more up-to-date.'),
  logRuleApplies: msg('A voter must refuse a log that is behind its own.'),
  ruleProtectsEntry: msg('This rule protects committed entry {index}, which {candidate} lacks.'),

  laterRequestsAreRefused: msg('A server that has voted refuses later requests.'),
  refuseSecondVote: msg(
    '{servers} {count, plural, one {refuses} other {refuse}} to vote again in term {term}.',
  ),

  // The outcome
  wonWithVotes: msg('The votes of {voters} make a majority: {votes} of {total}.'),
  wonJointVotes: msg('The votes of {voters} make a majority of both the old and new members.'),
  askedAgain: msg('It had to ask {servers} again.'),
  termIsSplit: msg('Split vote: nobody has the {needed} votes to win term {term}.'),
  holdsVotes: msg('{candidate} has its own and {count, plural, one {{voters}’s} other {those of {voters}}}.'),
  holdOwnVotes: msg('{servers} {count, plural, one {has only its own} other {have only their own}}.'),
  cannotWin: msg('{server} cannot win term {term}.'),
  lacksVotes: msg('{server} is short of a majority in term {term}.'),
  wasRefusedBy: msg('{servers} refused.'),
  hasNoAnswerFrom: msg('It has no answer from {servers}.'),

  announcesItself: msg('{leader}’s heartbeat tells {server} who leads term {term}.'),
  resetsTimer: msg('{server} resets its election timer.'),
}
