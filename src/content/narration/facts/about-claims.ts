// The sentences with which "Why?" answers about what the user has pointed at. `narrator/about` chooses them. Any of them
// can be the headline, so each names its subject. `entry` is `contents` at the start of a sentence, and `count` is the
// number of `servers` unless a sentence says otherwise.

import { msg } from '#core/i18n/translate.ts'

export const ABOUT_MESSAGES = {
  // Why a message has not told its recipient
  repliesOnTheirWay: msg(
    '{count, plural, one {{servers}’s reply is} other {The replies from {servers} are}} still on the way.',
  ),
  repliesWereLost: msg(
    '{count, plural, one {{servers}’s reply was} other {The replies from {servers} were}} lost.',
  ),
  repliesAwaitDisk: msg('{servers} {count, plural, one {replies} other {reply}} only after writing to disk.'),
  linksInAreCut: msg(
    'The {count, plural, one {link from {servers} to {server} is} other {links from {servers} to {server} are}} cut.',
  ),
  linksOutAreCut: msg(
    'The {count, plural, one {link from {server} to {servers} is} other {links from {server} to {servers} are}} cut.',
  ),
  messagesOnTheirWay: msg(
    '{server}’s {count, plural, one {message to {servers} is} other {messages to {servers} are}} still on the way.',
  ),
  messagesWereLost: msg(
    '{server}’s last {count, plural, one {message to {servers} was} other {messages to {servers} were}} lost.',
  ),
  messagesWereMissed: msg(
    '{servers} {count, plural, one {was} other {were}} down, and missed {server}’s last message.',
  ),
  messagesNotSent: msg('{server} has yet to send {servers} its next message.'),
  areStoppedNow: msg(
    '{servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
  ),

  // An entry's fate
  fateIsCommitted: msg('{entry} is committed, and cannot be lost while the disks keep their data.'),
  staysCommitted: msg('{entry} cannot be lost while the disks keep their data.'),
  fateIsEverywhere: msg('{entry} is on every disk, so it cannot be lost while the disks keep their data.'),
  fateIsOnMajority: msg(
    'A majority stores {contents} in the term that created it, so it cannot be lost while the disks keep their data.',
  ),
  fateIsDoomed: msg('{entry} can never be committed.'),
  fateIsRetried: msg(
    'This entry can never be committed, but the client sent {contents} again, and that is committed at index {index}.',
  ),
  fateIsOpen: msg('{entry} is not committed.'),
  fateCanBeLost: msg('{entry} is not committed, and can still be lost.'),
  fateWasCommitted: msg('{entry} has been committed.'),
  fateWasLost: msg('{entry} was committed, and then lost: no log has it.'),
  fateIsMissingFromLeader: msg('{entry} was committed, but the leader, {leader}, does not have it.'),
  confirmedByMajority: msg('{servers} confirmed it, and any majority of voters includes one of them.'),
  confirmedWithLaterEntry: msg('It was committed along with {contents}, which {servers} confirmed.'),
  indexIsTaken: msg('{entry} from term {term} is committed at the same index.'),
  followsConflict: msg('It follows an entry that conflicts with {contents}, which is committed.'),
  hasRivalEntry: msg(
    '{servers} {count, plural, one {has} other {have}} {contents} at that index, and neither entry is committed.',
  ),
  wasCommittedBy: msg('{leader} committed it while it was the leader.'),
  couldWinWithoutEntry: msg('{other} could become the leader without {contents}, and overwrite it.'),
  canStillCommit: msg('{entry} can still be committed.'),

  // Who has an entry, and who knows
  isStoredOnlyBy: msg(
    'Only {servers} {count, plural, one {has} other {have}} it, and a commit takes {needed} of all {total} voters.',
  ),
  isStoredBy: msg('{entry} is in {count, plural, one {the log} other {the logs}} of {servers}.'),
  hasEntryNow: msg('{server} has {contents}, from term {term}.'),
  knowsFewerCopies: msg(
    '{leader} knows of {count, plural, one {# copy} other {# copies}} of {contents}, but there are {copyCount}.',
  ),
  waitsForCount: msg('Nobody applies {contents} until {leader} has counted {needed} copies.'),
  waitsForOwnTerm: msg(
    '{entry} is from term {term}, so {leader} commits it only along with an entry from term {leaderTerm}.',
  ),
  waitsForLeader: msg('Only a leader commits entries, and there is no running leader.'),
  absentVotersCount: msg(
    '{servers} {count, plural, one {is} other {are}} down but still {count, plural, one {counts} other {count}}, because {leader} cannot tell down from cut off.',
  ),
  leaderWouldReplace: msg(
    'The leader, {leader}, does not have it, so {leader}’s first commit will rule it out.',
  ),
  latestLeaderLacks: msg(
    'The leader, {leader}, does not have {contents}, and entries flow only from the leader.',
  ),
  isUnawareOfCommit: msg('{entry} is committed, but {server} does not know that.'),
  forgotCommit: msg('{server} knew it, but its commitIndex was only in memory, and a crash erased it.'),
  leaderAwaitsOwnEntry: msg('The leader, {leader}, finds out only by committing an entry from its own term.'),
  learnsFromLeader: msg(
    'Only the leader counts copies, and {server} finds out from a later message of {leader}’s.',
  ),
  othersAreUnaware: msg(
    '{servers} {count, plural, one {does} other {do}} not know yet that {contents} is committed.',
  ),
  commitNeededNoMore: msg(
    '{servers} {count, plural, one {lacks} other {lack}} {contents}, but a commit needs only a majority.',
  ),
  keepsUntilConflict: msg('{server}’s copy of {contents} stays until a leader sends a conflicting entry.'),
  heartbeatEndsEarlier: msg('{leader}’s heartbeat carries no entry, and so deletes nothing.'),

  // What an entry is
  entryIsNoOp: msg(
    'It holds no command. A new leader appends such a no-op, so that it can commit the entries before it.',
  ),
  entryIsConfiguration: msg(
    'It is a configuration, in which {voters} vote. A server counts majorities by it as soon as it has it, even before the commit.',
  ),
  entryIsJointConfiguration: msg(
    'It is a joint configuration: each decision takes a majority of {voters}, and one of {newVoters}.',
  ),
  entryOpensSession: msg(
    'It opens a client’s session, by which every server recognizes a repeated request and applies it only once.',
  ),
  entryIsRead: msg(
    'It is a read. A replaced leader could return an old value, so the leader first proves by a commit that it still leads.',
  ),
  entryIsRepeated: msg(
    'Its request reached a leader twice, and is also at index {index}. {hasSession, select, true {The client’s session makes servers skip the repeat} other {Without a session, servers apply the request each time that it commits}}.',
  ),
  entryKeepsTerm: msg(
    '{entry} keeps the term in which it was created, {term}, although {server} is in term {currentTerm}.',
  ),
  // Here `entry` is the subject, and `contents` is what was at its index before.
  replacedEntry: msg('{entry} replaced {contents} from term {term} in {server}’s log.'),

  // An entry that a log lacks
  lacksEntryNow: msg('{server} does not have {contents}.'),
  noLogHasIndex: msg(
    'No log has an entry at index {index}. Only a leader adds one, at the end of its own log.',
  ),
  isInSnapshot: msg(
    '{server}’s snapshot has replaced its entries up to index {last}. They were applied, so the snapshot has their result.',
  ),
  snapshotIsOlder: msg('It holds the state as of index {last}, and {server} has applied more since.'),
  snapshotWasSent: msg(
    '{server} loaded its state up to index {last} from {leader}’s snapshot, instead of applying each entry.',
  ),
  deletedInConflict: msg(
    '{server} deleted {contents}, because {leader}’s entry at that index is from term {leaderTerm}.',
  ),
  deletedAfterConflict: msg(
    '{server} deleted {contents}, because its earlier entry {index} conflicted with {leader}’s.',
  ),
  lostUnwritten: msg('{server} lost {contents} in a crash, before it had reached the disk.'),
  leaderGuessesMatch: msg(
    '{leader} still guesses that {server} has it. A new leader assumes that every log matches its own, until a rejection corrects it.',
  ),
  rejectedForGap: msg(
    '{server} rejected {leader}’s last request, because its log ended before the entry that the request builds on.',
  ),
  rejectedForMismatch: msg(
    '{server} rejected {leader}’s last request, because their entries at index {index} are from different terms.',
  ),
  rejectedOldLeader: msg('{server} rejected {leader}’s last request, because it was from an earlier term.'),
  nobodySendsEntries: msg('Only a leader sends entries, and there is no running leader.'),

  // What a server does not know
  leadsUnaware: msg('{server} still leads term {oldTerm}, because it has not heard of term {term}.'),
  lagsInTerm: msg('{server} is still in term {oldTerm}, because it has not heard of term {term}.'),
  awaitsLaterTerm: msg(
    '{server} is still in term {oldTerm}, because {other}’s message from term {term} has yet to arrive.',
  ),
  isRemovedUnaware: msg(
    '{server} has been removed from the cluster, but its log lacks that change, so it still acts as a voter.',
  ),
  disregardedTerm: msg(
    '{server} stays in term {oldTerm}, because it disregards candidates while it believes that a leader is active.',
  ),
  campaignsUnaware: msg(
    '{server} is still a candidate, because it has not heard that {leader} won term {term}.',
  ),
  knowsFewerVotes: msg(
    '{server} knows of {votes, plural, one {# vote} other {# votes}}, but has been given {count}.',
  ),
  matchIndexIsBehind: msg(
    '{leader}’s matchIndex for {servers} is too low, because it moves only when a reply arrives.',
  ),
  nextIndexIsGuess: msg(
    '{leader}’s nextIndex for {servers} is a guess, and too high. Each rejection moves it back.',
  ),
  cannotTellCut: msg('{server} cannot reach a majority, but cannot tell that from a slow network.'),
  acceptsAnyway: msg(
    'It still accepts commands. That promises nothing, because it replies only after a commit.',
  ),
  followsStoppedLeader: msg(
    '{server} still follows {leader}, because nobody tells it that {leader} is {state, select, down {down} other {paused}}.',
  ),
  followsCutLeader: msg('{server} still follows {leader}, because nobody tells it that the link is cut.'),
  followsFormerLeader: msg(
    '{server} still follows {leader}, because nobody tells it that {leader} no longer leads.',
  ),
  keepsTryingAbsent: msg(
    '{servers} {count, plural, one {is} other {are}} out of reach, but {server} only notices silence, and keeps sending. A majority is enough.',
  ),
  missedRivalRequest: msg(
    'It added one to its own term. {other} was already a candidate in term {term}, but its request to {server} was lost.',
  ),
  precededRivalRequest: msg(
    'It added one to its own term. {other} was already a candidate in term {term}, but its request had not reached {server}.',
  ),
  logIsOutdated: msg(
    '{server} cannot see that {count, plural, one {the log of {servers} is} other {the logs of {servers} are}} more up-to-date than its own.',
  ),

  // What last changed in a server
  holdsRole: msg(
    '{server} is {role, select, leader {the leader} follower {a follower} other {a candidate}} in term {term}.',
  ),
  leadsByVotes: msg('{server} leads term {term}, because it got a majority of the votes, from {voters}.'),
  timedOutFirst: msg('Its random election timer ran out before any other server stood in term {term}.'),
  standsAfterTimeout: msg('{server} is a candidate in term {term}, because its election timer ran out.'),
  standsOnRequest: msg('{server} is a candidate in term {term}, because the leader asked it to take over.'),
  standsAfterPreVote: msg(
    '{server} is a candidate in term {term}, because a majority said that they would vote for it.',
  ),
  asksBeforeStanding: msg(
    '{server}’s timer ran out. It first asks whether it could win, and keeps its term until then.',
  ),
  restartedAsFollower: msg(
    '{server} became a follower when it restarted, because its disk keeps its term, vote and log, but not its role.',
  ),
  gaveWayToTerm: msg('{server} gave up its role when a message from {sender} showed term {term}.'),
  tookTermFrom: msg('{server} took term {term} from a message of {sender}’s, as it does any later term.'),
  gaveWayToWinner: msg('{server} became a follower again when it heard from the leader, {leader}.'),
  gaveWayWithoutQuorum: msg(
    '{server} stepped down, because no majority had answered it within an election timeout.',
  ),
  gaveWayWhenRemoved: msg('{server} stepped down, because it is no longer a voter.'),
  gaveVoteTo: msg(
    '{server} voted for {candidate}, the first to ask in term {term} with a log at least as up-to-date as its own.',
  ),
  refusedLaterLastTerm: msg('{server} refused {candidate}, because its own last entry is from a later term.'),
  refusedLongerLog: msg(
    '{server} refused {candidate}, because both logs end in the same term, and its own is longer.',
  ),
  refusedSpentVote: msg(
    '{server} refused {candidate}, because it had given its one vote to {isSelf, select, true {itself} other {{other}, which asked first}}.',
  ),
  refusedByBetterLogs: msg('{servers} refused {candidate}, because their logs are more up-to-date.'),
  refusedBySpentVotes: msg(
    '{servers} refused {candidate}, because each had already given its one vote in term {term}.',
  ),
  refusedOldTerm: msg('{server} refused {candidate}, because the request was from an earlier term.'),
  refusedWhileLed: msg(
    '{server} refused {candidate}, because {isSelf, select, true {it was the leader itself} other {it had recently heard from a leader}}.',
  ),
  isDownUnannounced: msg('{server} is down, and the others notice only its silence.'),
  isPausedUnannounced: msg(
    '{server} is paused, and the others notice only its silence. It will resume with its old beliefs.',
  ),
  areStillFollowing: msg(
    '{servers} still {count, plural, one {follows} other {follow}} it, until a timer runs out or a later term arrives.',
  ),
  stillCountsAsVoter: msg('It still counts as one of the {total} voters, so a majority is still {needed}.'),

  // What a server waits for
  leadsUntilLaterTerm: msg(
    '{server} has no election timer. It sends heartbeats, and steps down if it moves to a later term.',
  ),
  mustCommitOwnEntry: msg(
    '{server} can commit its entries from earlier terms only along with one from term {term}.',
  ),
  needsVotesOrRetries: msg(
    '{server} has counted {votes} of the {needed} votes that it needs. If its timer runs out first, it tries again.',
  ),
  needsMoreInReach: msg(
    '{server} cannot win until {needed} of all {total} voters are in reach, but it cannot tell that from a slow network.',
  ),
  retriesUntilHeard: msg('{server} tries again at every timeout, until it wins or hears from a leader.'),
  timerIsReset: msg(
    '{server} follows {leader}, whose messages reset its election timer. It starts an election only if none comes in time.',
  ),
  waitsForOwnTimer: msg(
    'Nobody knows who can win, so {server} starts an election only when its own random timer runs out.',
  ),
  waitsForSilence: msg('{server} starts an election if its timer runs out before it hears from a leader.'),
  isLearning: msg(
    '{server} is a learner. It receives entries but is no voter, so no majority has to wait for it to catch up.',
  ),
  hasNoVote: msg('{server} is not a voter in its latest configuration, so no majority there counts it.'),

  // A state machine
  stateWasErased: msg(
    '{server}’s state machine was only in memory, so the crash erased it. After a restart, {server} rebuilds it from its disk.',
  ),
  stateIsRebuilt: msg(
    'A crash erased {server}’s state machine. It applies its log again, as it learns what is committed.',
  ),
  stateLagsBy: msg('It has applied {count} of the {total} committed entries.'),
  stateIsStale: msg(
    '{server}’s state machine is stale: {contents} is committed, but {server} {hasEntry, select, true {does not know that} other {does not have it}}.',
  ),
  stateAwaitsCommit: msg(
    '{server} has not applied {contents}, because it applies only what it knows to be committed.',
  ),
  stateIsCurrent: msg('{server} has applied every committed entry, in the order of the log.'),
  stateIsEmpty: msg('{server} has applied nothing, because nothing is committed yet.'),
  stateHasApplied: msg(
    '{server} has applied {count, plural, =0 {no entries} one {its first entry} other {its first # entries}}.',
  ),
  readsUnchecked: msg('With these settings, {server} answers a read from this state, even if it is stale.'),

  // A message: where it is, and why it was sent. These say what it carries, and not its effect, since it may have none.
  isNotSentNow: msg('This message has not been sent at this point of the run.'),
  isUnderWay: msg('{message} is on its way to {recipient}.'),
  hasReached: msg('{message} has reached {recipient}.'),
  wasBlocked: msg('{message} did not arrive, because the link to {recipient} was cut.'),
  foundRecipientDown: msg('{message} was lost, because {recipient} was down.'),
  wasLostOnTheWay: msg('{message} to {recipient} was lost on the way.'),
  willBeBlocked: msg('{message} cannot cross the cut link to {recipient}, but {sender} cannot tell.'),
  willBeLost: msg('{message} to {recipient} will be lost on the way, but {sender} cannot tell.'),
  willFindDown: msg('{message} will be lost, unless {recipient} restarts before it arrives.'),
  awaitsResumption: msg('{message} will not be handled until {recipient} resumes.'),
  headsForStopped: msg(
    '{recipient} is {state, select, down {down} other {paused}}, but {sender} cannot tell.',
  ),
  outlivesSender: msg('{sender} has crashed since, but that does not stop a message that is already sent.'),
  senderGaveUpRole: msg(
    'It is from {sender}’s time as {role, select, leader {the leader} other {a candidate}}. {sender} has become a follower since.',
  ),
  carriedHeartbeat: msg('It was a heartbeat.'),
  carriedEntries: msg('It carried {entries}.'),
  keepsSentTerm: msg('It still carries term {oldTerm}, although {sender} has moved on to term {term}.'),
  isHeartbeatFor: msg('This heartbeat says that {sender} leads, and how much is committed.'),
  carriesUnconfirmed: msg(
    '{sender} sends {contents}, because {recipient} has not confirmed {length, plural, one {it} other {them}}.',
  ),
  recipientHasThem: msg('{recipient} already has {contents}, but {sender} did not know that.'),
  asksForVote: msg(
    '{sender} asks {recipient} for its vote in term {term}, and describes its own last entry.',
  ),
  confirmsMatch: msg('{sender} confirms that its log matches {recipient}’s up to index {last}.'),
  confirmsHeartbeat: msg('{sender} answered a heartbeat, to show {recipient} that it was still there.'),
  bringsCommand: msg(
    '{client} sends {command} to {recipient}. It cannot see who leads, and so has to try a server.',
  ),
  bringsResult: msg('{sender} sends {client} the result, which {client} knows only once a reply arrives.'),
  bringsRedirect: msg('{sender} is not the leader, so its reply says that {client} should try {leader}.'),
  bringsRefusal: msg('{sender} cannot take the command now, so {client} will have to try again.'),

  // What a message will do
  willRejectOldTerm: msg(
    '{recipient} will reject this request without looking at the rest, because term {oldTerm} is older than its own.',
  ),
  willIgnoreOldReply: msg(
    '{recipient} will not count this reply, because it has moved on from term {oldTerm}.',
  ),
  wouldTakeTerm: msg('If it arrives now, {recipient} moves to term {term} as a follower.'),
  wouldRejectGap: msg(
    'If it arrives now, {recipient} rejects it, because it has no entry {index} for the request to build on.',
  ),
  wouldRejectMismatch: msg(
    'If it arrives now, {recipient} rejects it, because its entry {index} is not from term {term}, as {sender}’s is.',
  ),
  wouldDelete: msg(
    'If it arrives now, {recipient} replaces its entries from index {index} on, because that one conflicts.',
  ),
  wouldAppend: msg('If it arrives now, {recipient} stores {contents}, and confirms that.'),
  wouldLearnCommit: msg(
    'If it arrives now, {recipient} learns that {contents} is committed, and applies it.',
  ),
  wouldKeepEntries: msg(
    'If it arrives now, {recipient} keeps {contents}, because nothing in the request conflicts with that.',
  ),
  wouldOnlyResetTimer: msg(
    'If it arrives now, {recipient} resets its election timer, and its log stays as it is.',
  ),
  wouldGrantVote: msg(
    'If it arrives now, {recipient} votes for {sender}: its vote is free, and {sender}’s log is at least as up-to-date.',
  ),
  wouldRefuseSpent: msg(
    'If it arrives now, {recipient} refuses, because it has given its one vote to {isSelf, select, true {itself} other {{other}}}.',
  ),
  wouldRefuseLog: msg('If it arrives now, {recipient} refuses, because its own log is more up-to-date.'),
  wouldCountVote: msg('If it arrives now, {recipient} has {votes} of the {needed} votes that it needs.'),
  voteIsSurplus: msg('{recipient} has already won, so this reply changes nothing.'),
  wouldCountCopy: msg('If it arrives now, {recipient} counts {sender}’s copy of {contents}.'),
  copyIsSurplus: msg('{entry} is already committed, but {recipient} keeps sending it until it is confirmed.'),
  wouldAppendCommand: msg(
    'If it arrives now, {recipient} appends it, and replies only once it is committed.',
  ),
  wouldRedirect: msg(
    'If it arrives now, {recipient} turns {client} away, because only the leader accepts writes.',
  ),

  // A client
  lacksResults: msg('{client} has no result for {commands}.'),
  noPromiseIsBroken: msg('Every write that was promised to {client} is safe.'),
  promisesHold: msg(
    '{client} was told that {commands} succeeded, and {count, plural, one {that write} other {those writes}} cannot be lost while the disks keep their data.',
  ),
  allPromisesHold: msg(
    'The writes that succeeded for {client} are committed, and cannot be lost while the disks keep their data.',
  ),
  nothingPromised: msg('{client} has not been told that any write succeeded, so no promise can be broken.'),
  promiseIsBroken: msg(
    '{client} was told that {command} succeeded, but {isNowhere, select, true {no log has it} other {the leader does not have it}}.',
  ),
  promisesAreUnsure: msg(
    'Raft’s guarantees do not cover this run, so even a write that {client} was told succeeded may be lost.',
  ),
  acceptedWhileCutOff: msg('{server} accepted {command}, but cannot reach a majority.'),
  acceptedAndFell: msg('{server} accepted {command}, but stopped leading before it was committed.'),
  replyToClientIsUnderWay: msg('A reply from {sender} is on its way.'),
  replyToClientWasLost: msg('{sender}’s last reply to {client} was lost.'),
  readWasStale: msg('{client} got a stale answer: {sender} returned a value that had already been replaced.'),
  writeRunsAgain: msg('{client} has no session, so its repeated request for {command} is applied again.'),
  believesFormerLeader: msg(
    '{client} still takes {server} for the leader, because no reply has named {leader}.',
  ),
  toldSuccess: msg('told that it succeeded'),
  toldResult: msg('got its result'),
  toldNothingYet: msg('no reply'),
  toldToRetry: msg('told to try again'),
  toldNothingAndGaveUp: msg('gave up without an answer'),
  waitsForSession: msg('waits for a session'),
  commandIsInNoLog: msg('in no log'),
  commandIsOpen: msg('on {servers}, not committed'),
  commandIsSafe: msg('on {servers}, and cannot be lost'),
  commandIsCommitted: msg('{count, plural, one {committed} =2 {committed twice} other {committed # times}}'),
  commandIsDoomed: msg(
    '{count, plural, =0 {erased from every log} other {still on {servers}, but can never be committed}}',
  ),

  // The labels of a diagram's groups
  groupInTerm: msg('in term {term}'),
}

export type AboutClaimId = keyof typeof ABOUT_MESSAGES
