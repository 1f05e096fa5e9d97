import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { type FailedRun, type FailureName, nameFailure } from '../failed-run.ts'

/** Each hint follows the failures that it applies to: violated rules, ways to stall, and kinds of error. */
const HINTS: readonly (readonly [failures: readonly FailureName[], hint: string])[] = [
  [['TimeoutRaisesTerm'], t('How would the others tell this election from the one before it?')],
  [['TimeoutAsksForVotes'], t('Who has to hear about the election, and which term do they hear of?')],
  [
    ['TimeoutMakesCandidate', 'RecordsVote'],
    t('If a rival asked this server for its vote now, what would it remember?'),
  ],
  [['TimeoutResetsTimer'], t('Suppose that all the requests are lost. What would this server do next?')],
  [
    ['RepliesToCandidate', 'RepliesToLeader'],
    t('Follow the highlighted lines to their end. What does the sender get back?'),
  ],
  [
    ['AppendEntriesIsComplete', 'RequestVoteIsComplete', 'RequestMatchesLeader', 'RequestVoteMatchesLog'],
    t('Compare each field of the request with the sender’s log. What will the receiver conclude?'),
  ],
  [
    ['NamesCandidate', 'NamesLeader'],
    t(
      'Compare the names of the request’s fields with those that its receiver reads. Who does it say it is from?',
    ),
  ],
  [
    ['OnlyLeaderSends', 'ElectedAsCandidate'],
    t('What can have happened to this server since it last checked its role?'),
  ],
  [
    ['VoteResetsTimer', 'LeaderResetsTimer', 'WinnerSendsHeartbeats', 'leaderDeposed'],
    t('Watch the rings around the followers. What should keep each of them from running out?'),
  ],
  [
    ['RefusalKeepsTimer', 'RejectionKeepsTimer'],
    t('Could a server that can never win keep the others from starting an election?'),
  ],
  [
    ['TermIncreases', 'RejectsStaleTerm', 'AdoptsHigherTerm', 'RepliesWithCurrentTerm'],
    t('Compare the message’s term with the server’s. Who is out of date, and how would they find out?'),
  ],
  [
    ['VoteIsKept', 'NewTermClearsVote', 'VotesOncePerTerm'],
    t('Step back and watch this server’s votedFor. For how long is a vote binding?'),
  ],
  [
    ['GrantsVote'],
    t('Which of your conditions refused this candidate? Is it one of the reasons in Figure 2?'),
  ],
  [
    ['ElectedByMajority', 'ElectionSafety'],
    t('Step back through the replies that were counted. Who sent each, and for which election?'),
  ],
  [
    ['noLeader'],
    t(
      'Step through one election. How many votes does the candidate have, and how many does it think it has?',
    ),
  ],
  [
    ['CandidateStepsDown'],
    t('What does this message prove about the election in which the receiver is running?'),
  ],
  [
    ['AnswersCommand', 'notAppended'],
    t('What does the client conclude from the value that you return? Is that true?'),
  ],
  [
    ['AppendsInOwnTerm', 'LeaderAppendOnly', 'LogMatching'],
    t('The others identify an entry by its index and term. Can they still rely on that?'),
  ],
  [
    ['AppliesNextEntry', 'AppliesLoggedCommand'],
    t('List what this state machine has received since the server started. Does it match the log?'),
  ],
  [
    ['AppliesCommittedEntry', 'StateMachineSafety', 'CommitsOnMajority'],
    t('Which servers are known to store this entry? Could the rest elect a leader without it?'),
  ],
  [
    ['MatchIndexIsAcknowledged'],
    t('What has this follower confirmed, and when? What has changed on the leader since?'),
  ],
  [['CommitIndexIncreases'], t('Can the sender of this message know less than its receiver?')],
  [
    ['ConsistencyCheck', 'AcceptsMatchingEntries'],
    t('Look at both logs just before the new entries. What does the reply tell the leader about them?'),
  ],
  [
    ['DeletesOnlyConflicts'],
    t('Does this request contradict the entries that were erased, or just not mention them?'),
  ],
  [
    ['StoresEntries', 'AppendsOnlyLeaderEntries'],
    t('At which index does the leader have each of these entries, and where did they end up?'),
  ],
  [
    ['FollowerCommitIndex'],
    t('How much of this follower’s log has the request shown to match the leader’s?'),
  ],
  [
    ['VotesForUpToDateLog', 'LeaderCompleteness'],
    t('Compare the ends of the logs. If this candidate leads, what happens to the entries that it lacks?'),
  ],
  [
    ['CommitsOwnTerm'],
    t(
      'Suppose that the leader crashes now. Who could win the next election, and what would become of this entry?',
    ),
  ],
  [
    ['SavesBeforeSending', 'SavesCountedEntries'],
    t('Crash this server now, and restart it. What has it forgotten that others rely on?'),
  ],
  [['StartsAsFollower'], t('What can have happened in the cluster while this server was down?')],
  [
    ['notReplicated'],
    t('Step through two requests to this follower. Does the second get any further than the first?'),
  ],
  [
    ['notCommitted'],
    t('Count the copies in the picture, and then as your code does. Where do the counts differ?'),
  ],
  [['commitNotLearned'], t('A follower cannot count copies. How does it find out what is committed?')],
  [
    ['notAppliedByLeader', 'notAppliedByFollower'],
    t('Find every place where commitIndex rises. What happens after each?'),
  ],
  [['flood'], t('How many requests can one reply lead to, and what ends the exchange?')],
  [
    ['exception', 'malformed'],
    t('Look at the arguments of this call, and open Variables. Which value did you not expect?'),
  ],
]

/**
 * Returns a hint for a failure, or `null` for an error whose message is advice enough. A hint asks a question that
 * leads to the bug, without saying what code to write.
 */
export function findHint({ failure, test }: FailedRun): string | null {
  const name = nameFailure(failure)
  const hint = HINTS.find(([names]) => names.includes(name))?.[1] ?? null
  if (hint === null) return null
  // A test's sequel continues the run after the failure, and so answers the hint's question.
  const hasSequel = test.sequels?.[name] !== undefined
  return hasSequel ? joinSentences(hint, t('Press Play to find out.')) : hint
}
