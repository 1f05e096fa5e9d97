// The caption sentences that describe the state of the cluster, as opposed to one event: who leads, what is wrong, and
// what the user can do about it. A caption often pairs two of them, so "it" refers to the sentence before.
//
// Tests check each sentence against the run by its ID, in `src/narrator/testing/oracles`. They check a piece
// of advice by following it in a copy of the run.

import { msg } from '#core/i18n/translate.ts'
import { ONE_WAY_MESSAGES } from '../one-way-links.ts'
import { OPENING_MESSAGES } from '../opening.ts'
import { QUORUM_MESSAGES } from '../quorum.ts'

export type StateClaimId = keyof typeof STATE_MESSAGES

/** The sentences that ask the user to do something about a problem. */
export const ADVICE_MESSAGES = {
  bringBackToCatchUp: msg(
    '{state, select, down {Restart} other {Resume}} {servers} to let {count, plural, one {it} other {them}} catch up.',
  ),
  bringBackAndSend: msg(
    'Send a command and {state, select, down {restart} other {resume}} {servers} to make the logs match.',
  ),
  bringBackForMajority: msg('Resume or restart servers to restore the majority.'),
  restartForMajority: msg(
    /* id: restartForMajority */ 'Restart {count, plural, one {a server} other {# servers}} to restore the majority.',
  ),
  restartAndHeal: msg('Restart {count, plural, one {a server} other {# servers}} and heal the network.'),
  healAndRestart: msg('Heal the network, and restart {servers}.'),
  healForMajority: msg('Heal the network so that a majority can communicate.'),
  healToRejoin: msg(/* id: healToRejoin */ 'Heal the network to let {servers} rejoin.'),
  // These let the cluster settle on one leader when elections keep repeating.
  healToSettle: msg('Heal the network to end this.'),
  restoreLinkToSettle: msg('Restore the link to end this.'),
  stopLossToSettle: msg('Set the loss to 0% to end this.'),
  shutDownToSettle: msg('Shut down {servers} to end this.'),
  usePreVoteToSettle: msg('Or turn on PreVote.'),
  resetClockToSettle: msg('Set its speed to 100% to end this.'),
  remediesToSettle: msg('Try {remedies}.'),
}

/**
 * The sentences that `stateClaim` can return, by ID. `count` usually selects singular or plural for the list in
 * `servers` or `commands`, and `state` is `down` or `paused`.
 */
export const STATE_MESSAGES = {
  // Who leads
  leads: OPENING_MESSAGES.leads,
  leadsWithoutMajority: msg('{server} leads, but it cannot reach a majority.'),
  leadsWithoutJointMajority: msg('{server} leads, but it needs majorities of both the old and new members.'),
  leadsOneWay: msg(/* id: statusOneWay */ '{server} leads, but it cannot exchange messages with a majority.'),
  leaderIsPaused: msg('The leader, {server}, is paused.'),
  noLeader: msg('There is no leader.'),
  noLeaderAndNoMajority: msg('There is no leader, and no server can reach a majority.'),
  rivals: msg('{servers} each think they are the leader.'),
  rivalsWithoutMajority: msg('{servers} each act as leader, but cannot reach a majority.'),
  rivalsWithOneMajority: msg('{servers} each act as leader, but only {leader} has a majority.'),
  heartbeatsResetTimers: msg('Its heartbeats (gray dots) reset the election timers (rings).'),
  isOwnMajority: msg('As the only server, it is a majority by itself.'),
  workload: msg('{leader} leads, and {client} keeps sending commands.'),
  ...QUORUM_MESSAGES,

  // Who is out of reach
  serversCutOff: msg('{leader} leads, but {servers} {count, plural, one {is} other {are}} cut off from it.'),
  serversStopped: msg(
    '{leader} leads, and {servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
  ),
  serversArePaused: msg('{servers} {count, plural, one {is} other {are}} paused.'),
  keepTimingOut: msg('{servers} will keep timing out.'),
  termKeepsRising: msg(
    '{count, plural, one {{servers}’s term rises} other {The terms of {servers} rise}} with each timeout.',
  ),
  ...ONE_WAY_MESSAGES,

  // Faults that the cluster copes with
  majorityRemains: msg('A majority is still running.'),
  networkIsSlow: msg('The network’s latency is up to {delay}.'),
  networkReorders: msg('The network delays some messages, so others can overtake them.'),
  linksAreSlow: msg('The latency of {links} is up to {delay}.'),
  messageIsHeld: msg('{message} to {recipient} is held until delivered.'),
  messagesAreHeld: msg('{count} messages are held until delivered.'),
  linkStaysCut: msg('The link between {servers} is cut.'),
  disksAreSlow: msg('A disk write takes {delay}.'),
  diskIsSlow: msg('A disk write on {server} takes {delay}.'),
  disksHaveStalled: msg(
    '{count, plural, one {{servers}’s disk has} other {The disks of {servers} have}} stalled.',
  ),

  // How the logs differ
  stillCopying: msg('{leader} is still copying entries to its followers.'),
  keepsSendingSnapshots: msg('{leader} keeps sending snapshots.'),
  discardsEntriesTooSoon: msg('It discards entries that a slower follower still needs.'),
  stillCatchingUp: msg('{servers} {count, plural, one {is} other {are}} still catching up.'),
  awaitsNewServers: msg('{leader} is waiting for {servers} to catch up.'),
  mustPostponeChange: msg('{server} must postpone {command}, because its previous change is not committed.'),
  logsDiffer: msg('The log on {servers} differs from {server}’s.'),
  lackEntries: msg('{servers} {count, plural, one {is} other {are}} missing entries.'),
  lackCommands: msg('{servers} {count, plural, one {lacks} other {lack}} {commands}.'),
  uncommittedEntries: msg('There are uncommitted entries on {servers}.'),
  uncommittedCommands: msg(
    '{commands} {count, plural, one {is} other {are}} on {servers}, but not committed.',
  ),
  doomedCommands: msg(
    '{commands} {count, plural, one {is} other {are}} on {servers}, but can never be committed.',
  ),
  strayEntries: msg('{leader} leads, but old entries are still on {servers}.'),
  strayCommands: msg(
    '{leader} leads, but {commands} {count, plural, one {is} other {are}} still on {servers}.',
  ),
  cannotCommitYet: msg(
    '{leader} leads, but cannot commit {count, plural, =0 {its older entries} other {{commands}}} yet.',
  ),
  cannotChangeYet: msg('{leader} leads, but cannot change the members yet.'),
  commitAwaitsDisks: msg('{leader} leads, but cannot commit until a majority can write.'),
  commitIsUnknown: msg(
    '{leader} leads, but does not know that {count, plural, =0 {its last entry is} one {{commands} is} other {{commands} are}} committed.',
  ),
  needsOwnEntry: msg('It needs an entry from its own term first.'),

  // Commands without a reply
  noReply: msg('{client} has no reply for {commands}.'),
  noReplyMayRetry: msg('{client} has no reply for {commands} and may retry.'),
  committedWithoutReply: msg(
    '{commands} {count, plural, one {is} other {are}} committed, but {client} has no reply.',
  ),
  lostWithoutReply: msg('{commands} {count, plural, one {is} other {are}} lost, and {client} has no reply.'),
  undelivered: msg(
    '{commands} {count, plural, one {has} other {have}} not reached a leader, so {client} has no reply.',
  ),
  keepsRetrying: msg('It keeps retrying until a leader replies or it gives up.'),
  mayWaitOrRetry: msg('It cannot tell what happened, so it can only wait or retry.'),
  mustRetry: msg('It is up to the client to retry.'),
  mustRetryLostCommand: msg('Raft protects only committed entries, so it is up to the client to retry.'),
  retryWouldDuplicate: msg('A retry would get one, but would also commit a duplicate.'),

  // Why an election has started
  heartbeatsCut: msg('A cut link blocked {server}’s heartbeats.'),
  heartbeatsLost: msg('Heartbeats from {server} were lost.'),
  heartbeatsLate: msg('Heartbeats from {server} were too slow.'),
  heartbeatsAwaitedDisk: msg('{server}’s disk held up its heartbeats.'),
  heartbeatsTooRare: msg('A timer ran out between heartbeats.'),
  votesCut: msg('A cut link cost {server} votes.'),
  votesLost: msg('Message loss cost {server} votes.'),
  votesLate: msg('Votes for {server} did not arrive in time.'),
  votesAwaitedDisk: msg('A slow disk held up votes for {server}.'),
  wasPaused: msg('{server} was paused and sent nothing.'),
  wasLeftOut: msg('{server} is not a member, so it gets no heartbeats.'),
  clockIsFast: msg('{server}’s clock runs fast.'),
  clockIsSlow: msg('{server}’s clock runs slow.'),

  // Why elections keep repeating
  electionsRepeat: msg('Elections keep repeating.'),
  deposeEachOther: msg('{servers} keep deposing each other.'),
  neitherHears: msg('Their link is cut, so neither hears the other’s heartbeats.'),
  cannotHear: msg(
    '{server} cannot hear {servers}, because {count, plural, one {the link is} other {those links are}} cut.',
  ),
  networkLoses: msg('The network loses {percent}% of messages.'),
  linksLose: msg('Message loss is {percent}% on {links}.'),
  latencyNearTimeout: msg('A message can take {delay}, and a timer can run out in {timeout}.'),
  diskNearTimeout: msg('A disk write on {server} takes {delay}, and a timer can run out in {timeout}.'),
  intervalNearTimeout: msg('Heartbeats are {delay} apart, and a timer can run out in {timeout}.'),
  votesKeepSplitting: msg('Servers time out together and split the vote.'),

  // What would end a problem described above
  nextCommandReplaces: msg('The next command will replace {count, plural, one {{commands}} other {them}}.'),
  nextCommandCommits: msg('The next command will commit {count, plural, one {{commands}} other {them}} too.'),
  nextCommandRevealsCommit: msg('It will find out with the next command.'),
  nextCommandEndsWait: msg('The next command will end this wait.'),
  thirdServerWillWin: msg('This ends when a third server wins.'),
  tieWillBreak: msg('Random timeouts will break the tie.'),
  ...ADVICE_MESSAGES,
}
