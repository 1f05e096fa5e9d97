// The sentences with which the log board answers questions about a board: who can win an election, whether an entry is
// safe, and what each leader did to produce the logs.
//
// The user may give the servers labels. A function that takes the board uses those labels by itself. Call any other
// inside `withServerLabels` or `withSimulatorNames`.

import {
  findLogBoardCommit,
  findLogBoardLeader,
  getLogBoardNumbering,
  getServerLabel,
  type LogBoardCell,
  type LogBoardState,
  toShownIndex,
} from '#analysis/logs/board.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommitStatus, ReachableLogsAnalysis } from '../analyze.ts'
import type { TermCommitPlan } from '../commit-plan.ts'
import type { LogEntryOverwritePlan } from '../entry-loss.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from '../history.ts'
import type { ElectionPrediction } from '../next-election.ts'
import { formatServerList, withServerLabels } from './server-labels.ts'

/** A short answer and the reason for it, each in whole sentences. Either may be empty. */
export interface VerdictWithReason {
  readonly verdict: string
  readonly reason: string
}

/** The short name of each commit status, as shown in the legend. */
export const COMMIT_STATUS_LABELS: Readonly<Record<CommitStatus, string>> = {
  yes: t('definitely committed'),
  maybe: t('possibly committed'),
  no: t('not committed'),
}

/** The commit statuses, in the order of a legend. */
export const COMMIT_STATUSES: readonly CommitStatus[] = ['yes', 'maybe', 'no']

/** States the board's leader and commit index, using its labels. Empty if it has neither. */
export function describeLeaderAndCommitIndex(board: LogBoardState): string {
  const leader = findLogBoardLeader(board)
  const commit = findLogBoardCommit(board)
  const sentences: string[] = []
  if (leader !== null) {
    const { term, label } = leader
    sentences.push(
      // Avoid "The leader of term 3 is leader."
      label === 'leader'
        ? t('The leader is in term {term}.', { term })
        : t('The leader of term {term} is {server}.', { term, server: getServerLabel(board, leader.server) }),
    )
  }
  if (commit !== null) {
    const index = toShownIndex(board, commit.index)
    sentences.push(
      commit.server === leader?.server
        ? t('Its commit index is {index}.', { index })
        : t('{server}’s commit index is {index}.', { index, server: getServerLabel(board, commit.server) }),
    )
  }
  return joinSentences(...sentences)
}

/** States what the answers assume about the entries before the first index shown. Empty if there are none. */
export function describeEarlierEntries(board: LogBoardState): string {
  const { firstIndex, placeholderCount } = getLogBoardNumbering(board)
  if (placeholderCount === 0) return ''
  return t(
    'The answers assume that every server has the same entries before index {index}. Example runs put them in term 1.',
    { index: firstIndex },
  )
}

/** Tells one possible history by its leaders, as in `Here is one way. S1 was the leader of terms 2 and 4.` */
export function describeLeaderHistory(history: LeaderTermHistory): string {
  if (history.length === 0) return t('Every cluster starts with empty logs.')
  const leaders = [...new Set(history.map(({ leader }) => leader))]
  const sentences = leaders.map((leader) => {
    const terms = history.filter((leaderTerm) => leaderTerm.leader === leader).map(({ term }) => `${term}`)
    return t(
      /* id: boardLedTerms */ '{server} was the leader of {count, plural, one {term} other {terms}} {terms}.',
      {
        server: formatNodeName(leader),
        count: terms.length,
        terms: formatList(terms),
      },
    )
  })
  return joinSentences(t('Here is one way.'), ...sentences)
}

/**
 * Describes who elected a leader, what it appended and who replicated it. The result contains `**bold**` markup.
 * @param voters The other servers whose votes the leader counted.
 */
export function describeLeaderActionsInTerm(
  { leader, term, lengthAtElection, finalLength, recipients }: ReconstructedLeaderTerm,
  voters: readonly ServerId[],
): string {
  const sentences = [
    t('**{server} is the leader of term {term}.**', { server: formatNodeName(leader), term }),
  ]
  if (voters.length > 0) sentences.push(t('{voters} voted for it.', { voters: formatServerList(voters) }))
  const firstNewIndex = lengthAtElection + 1
  if (finalLength === firstNewIndex) sentences.push(t('It appends entry {index}.', { index: finalLength }))
  else if (finalLength > firstNewIndex)
    sentences.push(t('It appends entries {first}–{last}.', { first: firstNewIndex, last: finalLength }))
  // The followers that end up with the same log length share a sentence.
  const lengths = [...new Set(recipients.map(({ length }) => length))].sort((a, b) => b - a)
  for (const index of lengths) {
    const ids = recipients.filter(({ length }) => length === index).map(({ server }) => server)
    const servers = formatServerList(ids.sort((a, b) => a - b))
    sentences.push(
      index === finalLength
        ? t('It replicates its log to {servers}.', { servers })
        : t('It replicates its log up to index {index} to {servers}.', { index, servers }),
    )
  }
  return joinSentences(...sentences)
}

/**
 * Says what a leader commits, and which replies are lost so that it does not pass the commit index that the user
 * entered. Empty if neither happens in its term.
 */
export const describeCommitInTerm = ({ commitIndex, loseRepliesAfter }: TermCommitPlan): string =>
  joinSentences(
    commitIndex === null ? '' : t('It commits the entries up to index {index}.', { index: commitIndex }),
    loseRepliesAfter === null
      ? ''
      : t('The replies for the entries after index {index} are lost.', { index: loseRepliesAfter }),
  )

/** Describes a server's election result given the user-entered logs, as in `S1 wins.` and `S2 votes for it.` */
export const describeElectionResultFromLogs = (
  result: ElectionPrediction,
  board: LogBoardState,
): VerdictWithReason => withServerLabels(board, () => describeElectionResult(result, board.length))

/** `total` is the cluster size. Of the other running servers, `voters` grant their vote and `newer` refuse it. */
function describeElectionResult(
  { server: id, up, wins, voters, newer, retry }: ElectionPrediction,
  total: number,
): VerdictWithReason {
  const server = formatNodeName(id)
  if (!up) return { verdict: t('{server} is down.', { server }), reason: t('It cannot request votes.') }
  if (retry !== undefined)
    return {
      verdict: t('{server} wins from term {term}.', { server, term: retry.term }),
      reason: explainRetry(retry, voters),
    }
  if (wins) {
    const values = { voters: formatServerList(voters), count: voters.length }
    const reason =
      voters.length === 0
        ? ''
        : t(/* id: boardVoters */ '{voters} {count, plural, one {votes} other {vote}} for it.', values)
    return { verdict: t(/* id: boardWins */ '{server} wins.', { server }), reason }
  }
  const running = voters.length + newer.length + 1
  const lacksRunningMajority = running * 2 <= total
  const reason = lacksRunningMajority
    ? t('Only {count} of {total} servers {count, plural, one {is} other {are}} up.', {
        count: running,
        total,
      })
    : t(
        /* id: boardNewerLogs */ '{servers} {count, plural, one {has a more up-to-date log} other {have more up-to-date logs}}.',
        {
          servers: formatServerList(newer),
          count: newer.length,
        },
      )
  return { verdict: t(/* id: boardLoses */ '{server} loses.', { server }), reason }
}

/** Says what stops a server's first election, and who votes for it in the second. */
function explainRetry(
  { term, cause, servers }: NonNullable<ElectionPrediction['retry']>,
  voters: readonly ServerId[],
): string {
  const values = { servers: formatServerList(servers), count: servers.length, term: term - 1 }
  return joinSentences(
    cause === 'already-voted'
      ? t('{servers} {count, plural, one {has} other {have}} already voted in term {term}.', values)
      : t(
          '{servers} {count, plural, one {is} other {are}} already in term {term}, so a victory in an earlier term would not last.',
          values,
        ),
    t('In term {term}, {voters} {count, plural, one {votes} other {vote}} for it.', {
      term,
      voters: formatServerList(voters),
      count: voters.length,
    }),
  )
}

/** Joins a verdict and its reason into plain text. */
export const formatVerdict = ({ verdict, reason }: VerdictWithReason): string =>
  joinSentences(verdict, reason)

/**
 * Answers "Is this entry safe from being overwritten?" for logs that the user entered.
 * @param holders How many servers store the entry.
 * @param loss An election that would overwrite the entry, or `null` if there can never be one.
 */
export function describeWhetherEntryIsSafe(
  status: CommitStatus | null,
  holders: number,
  board: LogBoardState,
  loss: LogEntryOverwritePlan | null,
): VerdictWithReason {
  const total = board.length
  if (loss !== null) {
    const stored = t('It is stored on {count} of {total} servers.', { count: holders, total })
    const howItIsLost = withServerLabels(board, () => describeEntryLoss(loss))
    return { verdict: t('No, it is not safe.'), reason: joinSentences(stored, howItIsLost) }
  }
  const verdict = t('Yes, it is safe.')
  if (status === 'yes') return { verdict, reason: t('It is committed, so every future leader will have it.') }
  return {
    verdict,
    reason:
      holders === total
        ? t('Every server has it, so every future leader will have it, whether or not it is committed yet.')
        : t(
            'No server that lacks it can ever win an election, so every future leader will have it, whether or not it is committed yet.',
          ),
  }
}

/** Returns the question that `describeWhetherEntryIsSafe` answers, using the user's index. */
export const askWhetherEntryIsSafe = (board: LogBoardState, { server, index }: LogBoardCell): string =>
  t('Is entry {index} from term {term} safe?', {
    index: toShownIndex(board, index),
    term: board[server - 1]?.log[index - 1] ?? 0,
  })

/**
 * Describes the election after which an entry is overwritten. No sentence covers a winner that needs no other votes:
 * the winner lacks an entry that another server has, so the cluster has at least two servers.
 */
function describeEntryLoss({
  winner,
  voters,
  winnerMustRestart,
  votersMustRestart,
  needsOtherLeaders,
}: LogEntryOverwritePlan): string {
  const values = { server: formatNodeName(winner), voters: formatServerList(voters), count: voters.length }
  if (needsOtherLeaders)
    return t(
      'No server that lacks it can win yet, but other leaders can first replace later entries with older ones. {server} can then win and overwrite the entry.',
      values,
    )
  if (votersMustRestart)
    return t(
      'If all crashed servers restart, {server} can win with {count, plural, one {a vote} other {votes}} from {voters} and overwrite the entry.',
      values,
    )
  return winnerMustRestart
    ? t(
        /* id: boardRestartOverwrites */ 'If {server} restarts, it can win with {count, plural, one {a vote} other {votes}} from {voters} and overwrite the entry.',
        values,
      )
    : t(
        '{server} can win with {count, plural, one {a vote} other {votes}} from {voters} and overwrite the entry.',
        values,
      )
}

/** Summarizes a run that produces the user-entered logs: its leaders, and the elections won and entries. */
export function summarizeRunThatProducesLogs({ history }: ReachableLogsAnalysis): string {
  if (history.length === 0) return describeLeaderHistory(history)
  const elections = history.length
  const entries = history.reduce(
    (sum, { lengthAtElection, finalLength }) => sum + finalLength - lengthAtElection,
    0,
  )
  return joinSentences(
    describeLeaderHistory(history),
    entries === 0
      ? t(
          'The run involves {elections, plural, one {# successful election} other {# successful elections}}.',
          { elections },
        )
      : t(
          /* id: runInvolves */ 'The run involves {elections, plural, one {# successful election} other {# successful elections}} and {entries, plural, one {# new entry} other {# new entries}}.',
          { elections, entries },
        ),
  )
}
