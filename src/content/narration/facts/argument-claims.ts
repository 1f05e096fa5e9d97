// The sentences with which "Why?" argues about one run. `narrator/arguments` chooses them, and an argument has about 30
// words. `contents` are some log entries, named by their commands or their indexes, and `needed` servers are a majority.
// `peers` are the servers that the diagram's example of a majority shares with the group.

import { msg } from '#core/i18n/translate.ts'

export const ARGUMENT_MESSAGES = {
  // A commit
  haveConfirmed: msg('{servers} have confirmed {contents}, and will refuse a candidate without it.'),
  haveConfirmedOwnEntry: msg(
    '{servers} have confirmed {contents}. It is from this term, so no log without it can outrank theirs.',
  ),
  laterLeadersHaveIt: msg(
    'Any {needed} voters include one of them (here, {peers}), so every later leader has {contents}.',
  ),
  laterLeadersHaveAll: msg(
    'Any {needed} voters include one of them (here, {peers}), so every later leader has {contents} and all before it.',
  ),

  // A victory
  groupsMustOverlap: msg(
    'Of {total} voters, {copyCount} confirmed {contents} and {votes} elected {leader}, so the groups must overlap.',
  ),
  voterIsInBoth: msg('{voter} is in both, and would have refused a candidate without {contents}.'),
  winnerIsInBoth: msg('{leader} itself is in both, so the new leader has {contents}.'),
  gaveTheirVotes: msg('{servers} voted for {leader} in term {term}.'),
  noRivalCanWin: msg(
    'Any {needed} voters include one of them (here, {peers}), and nobody votes twice in a term. So no rival can win it.',
  ),
  refusedOverEntry: msg(
    '{voter} refused because {leader} lacks {contents}, but that entry is not committed.',
  ),
  voterWouldHaveRefused: msg(
    'If it were, a majority would have it, and one of {leader}’s voters would have refused too.',
  ),

  // A candidate without a majority
  needsMoreVotes: msg(
    '{candidate} needs {needed} of all {total} voters, running or not. If {votes} would do, the others could elect a second leader.',
  ),
  refusedOverLog: msg('{servers} refused because its log is behind.'),
  votedForOthers: msg('{servers} had already voted in term {term}.'),

  // A write without a majority
  onlySomeStore: msg('Only {servers} {count, plural, one {stores} other {store}} {contents}.'),
  onlySomeVotersStore: msg(
    'Of the voters, only {servers} {count, plural, one {stores} other {store}} {contents}.',
  ),
  othersCouldElect: msg(
    'The other {count} would be enough to elect a leader without it, so {leader} cannot promise anything.',
  ),
  lacksReplies: msg('{servers} store {contents}, but {leader} has heard of too few of those copies.'),
  halfIsTooFew: msg('That is {count} of {total}, and two halves need not share a server.'),
  cannotPromise: msg('So {leader} cannot promise anything.'),

  // Two leaders
  isUnawareOfSuccessor: msg('{server} does not know that it was replaced.'),
  arePastTerm: msg('But {servers} have moved on from term {oldTerm}, and would reject its requests.'),
  anyCopiesIncludeOne: msg(
    'A commit takes {needed} copies, and any {needed} include one of them (here, {peers}).',
  ),

  // A split vote
  dividedTheVotes: msg('{servers} have divided the votes, and nobody has the {needed} that it takes.'),

  // The labels of a diagram's groups. `servers` are the group.
  groupConfirmed: msg('confirmed {contents}'),
  groupElected: msg('elected {leader}'),
  groupVotedFor: msg('for {candidate}'),
  groupCounted: msg('counted by {candidate}'),
  groupStores: msg('{count, plural, one {stores} other {store}} {contents}'),
  groupLacks: msg('{count, plural, one {lacks it} other {lack it}}'),
  groupPastTerm: msg('in a later term'),
  groupAnyVoters: msg('any {needed} voters'),
  groupAnyCopies: msg('any {needed} copies'),

  // A refusal, a deletion and a lost write
  candidateLacksEntry: msg('{voter} has {contents} from term {term}, and {candidate} does not.'),
  candidateCouldErase: msg(
    'A leader makes the other logs match its own, so as leader, {candidate} could erase it.',
  ),
  hadConflictingEntry: msg(
    '{server} had {contents} from term {term}, but {leader}’s entry at that index is from term {leaderTerm}.',
  ),
  deletionBreaksNoPromise: msg(
    '{leader} was elected without it, and that is possible only if it was not committed. So deleting it breaks no promise to a client.',
  ),
  wasNeverCommitted: msg(
    '{commands} {count, plural, one {was} other {were}} appended in term {oldTerm}, but never committed.',
  ),
  wonWithoutIt: msg(
    'So {leader} could win term {term} without {count, plural, one {it} other {them}}, and the leader’s log prevails.',
  ),
  wasNeverPromised: msg(
    'A leader replies only after a commit, so no promise is broken, and it is up to {client} to try again.',
  ),
  hasLaterEntry: msg('{server} already has {contents}, which this older request does not reach.'),
  keepsLaterEntry: msg(
    'Nothing conflicts with it, so {server} keeps it. Deleting it could erase a copy that {leader} has counted.',
  ),

  // A step-down
  successorHasMajority: msg('{leader} has won term {term}, so a majority now rejects term {oldTerm}.'),
  couldCommitNothingNew: msg(
    '{server} could not commit any new write, and its clients would wait in vain. So it gives way.',
  ),
  handsOver: msg(
    '{server} has asked {candidate} to take over, and that takes an election in a new term. So {server} steps down as it intended.',
  ),
  doesNotAwaitWinner: msg(
    '{sender} has reached term {term}, and {server} does not wait to see whether that term gets a winner.',
  ),
  givesWayInCase: msg(
    'If it does, a majority rejects term {oldTerm}. So {server} gives way, even if that costs a needless election.',
  ),

  // An entry from an earlier term, and one that is applied again
  entryIsOlder: msg('{leader} leads term {term}, but {contents} is from term {oldTerm}.'),
  rivalCouldOverwrite: msg(
    '{other}’s log ends in term {entryTerm}, so it could still be elected, and overwrite {contents} on every server.',
  ),
  ownEntryWillCommitIt: msg(
    'Once a majority stores an entry from term {term}, every winner has that entry, and so {contents} too.',
  ),
  appliedBeforeCrash: msg('{server} had applied {contents}, but its crash erased its state machine.'),
  rebuildsFromLog: msg('So {server} applies the committed entries again, to rebuild that state.'),
}

export type ArgumentClaimId = keyof typeof ARGUMENT_MESSAGES
