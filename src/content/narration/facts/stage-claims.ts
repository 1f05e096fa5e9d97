import { msg } from '#core/i18n/translate.ts'
import { ELECTION_MESSAGES } from './election-claims.ts'

export type StageClaimId = keyof typeof STAGE_MESSAGES

/**
 * The sentences that `stageClaim` can return, by ID. They walk a learner through replicating a command or repairing a
 * log (§5.3), and have their oracles in `src/ui/cluster/testing/stage-claim-oracles.ts`.
 *
 * The less obvious placeholders are:
 * - `contents`: some log entries, named by their commands or by their indexes.
 * - `count` and `length`: the number of servers and the number of entries, which select singular or plural.
 * - `copyCount`: how many servers the leader knows to have the entry.
 */
export const STAGE_MESSAGES = {
  ...ELECTION_MESSAGES,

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
  serversApply: msg(
    '{servers} {count, plural, one {applies} other {apply}} {length, plural, one {it} other {them}}.',
  ),
  carriesLeaderCommit: msg(
    '{leader}’s next AppendEntries carries leaderCommit: {contents} {length, plural, one {is} other {are}} committed.',
  ),

  // Some of the committed entries hold no command, or a session skips theirs (Thesis §6.3).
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

  // A command cannot be committed.
  writeIsStuck: msg('{leader} cannot commit {contents} without a majority.'),
  tooFewCopies: msg('It has counted {copyCount, plural, one {# copy} other {# copies}} and needs {needed}.'),
  votersAreCutOff: msg('{servers} {count, plural, one {is} other {are}} cut off from {leader}.'),
  serversAreStopped: msg(
    '{servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
  ),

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
