import type { CommitStatus, LogBoardAnalysis, ReachableLogsAnalysis } from '#analysis/log-board/analyze.ts'
import {
  findLogBoardCommit,
  findLogBoardLeader,
  getServerLabel,
  type LogBasedElectionResult,
  type LogBoardState,
} from '#analysis/log-board/board.ts'
import type { ContradictedClaim } from '#analysis/log-board/claims.ts'
import type { LogEntryOverwritePlan } from '#analysis/log-board/entry-loss.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from '#analysis/log-board/history.ts'
import type { UnreachableLogsReason } from '#analysis/log-board/unreachable.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { PaperSection } from '#core/raft/model/facts.ts'
import { formatNodeList } from './sentence.ts'

/** An explanation that cites the Raft paper: `rule` is the section, and `name` the safety property, if any. */
export interface ExplanationWithCitation {
  readonly sentences: readonly string[]
  readonly name: string | null
  readonly rule: PaperSection
}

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

/** Replaces the names `S1`, `S2` and so on in a sentence with the labels that the board gives its servers. */
export const withServerLabels = (text: string, board: LogBoardState): string =>
  text.replace(/\bS(\d)\b/g, (_, id) => getServerLabel(board, Number(id)))

/** States the board's leader and commit index, using its labels. Empty if it has neither. */
export function describeLeaderAndCommitIndex(board: LogBoardState): string {
  const leader = findLogBoardLeader(board)
  const commit = findLogBoardCommit(board)
  const sentences: string[] = []
  if (leader !== null) {
    const { term, label } = leader
    sentences.push(
      label === 'leader'
        ? t('The leader is in term {term}.', { term })
        : t('The leader of term {term} is {server}.', { term, server: getServerLabel(board, leader.server) }),
    )
  }
  if (commit !== null) {
    const { index } = commit
    sentences.push(
      commit.server === leader?.server
        ? t('Its commit index is {index}.', { index })
        : t('{server}’s commit index is {index}.', { index, server: getServerLabel(board, commit.server) }),
    )
  }
  return joinSentences(...sentences)
}

/** Says which simulated server stands for each labeled one, or returns `null` if there are no labels. */
export function describeServerLabels(board: LogBoardState): string | null {
  const servers = board.flatMap(({ label }, s) =>
    label === undefined ? [] : t('{server} for {label}', { server: `S${s + 1}`, label }),
  )
  return servers.length === 0
    ? null
    : t(/* id: simulatorNames */ 'The simulator uses {names}.', { names: formatList(servers) })
}

const explain = (rule: PaperSection, ...sentences: string[]): ExplanationWithCitation => ({
  sentences,
  name: null,
  rule,
})

/** Explains why no correct Raft cluster can produce the logs that the user entered. */
export function explainUnreachableLogs(reason: UnreachableLogsReason): ExplanationWithCitation {
  const [cell, otherCell] = reason.cells
  const [server, other] = [formatNodeName(cell.server), formatNodeName(otherCell.server)]
  const { index } = cell
  switch (reason.kind) {
    case 'TermsFall': {
      const [before, after] = reason.terms
      return explain(
        '§5.3',
        t('In {server}’s log, term {after} follows term {before}.', { server, before, after }),
        t('Terms in a log never decrease from one entry to the next.'),
      )
    }
    case 'TermAhead': {
      const { term, currentTerm } = reason
      return explain(
        '§5.1',
        t('{server} has an entry from term {term}, but its current term is only {currentTerm}.', {
          server,
          term,
          currentTerm,
        }),
        t('A server must enter a term before it can store entries from that term.'),
      )
    }
    case 'EntriesBefore': {
      const { term } = reason
      const sentences = [
        t('{server} and {other} both have an entry from term {term} at index {index}.', {
          server,
          other,
          term,
          index,
        }),
        t('Their logs must therefore be identical up to that index, but they differ.'),
      ]
      return { sentences, name: t('Log Matching'), rule: '§5.3' }
    }
    case 'TwoLeaders': {
      const values = { term: reason.term, server, index, other, otherIndex: otherCell.index }
      const sentences = [
        t('Term {term} begins at index {index} on {server}, but at index {otherIndex} on {other}.', values),
        t('That would require two leaders in one term, but a term has at most one.'),
      ]
      return { sentences, name: t('Election Safety'), rule: '§5.2' }
    }
    case 'NoCandidate': {
      const values = { server, candidate: other, term: reason.term }
      if (reason.votedFor === null)
        return explain(
          '§5.2',
          t(
            '{server} voted for {candidate} in term {term}, but {candidate} never reached that term.',
            values,
          ),
        )
      return explain(
        '§5.2',
        t('{server} voted for {candidate} in term {term}, but {candidate} did not vote for itself.', values),
        t('A candidate always votes for itself.'),
      )
    }
    case 'WrongVote':
      return explainWrongVote(reason)
    case 'NoMajority':
      return explainNoMajority(reason)
    default:
      return explainContradictedClaim(reason)
  }
}

function explainContradictedClaim(claim: ContradictedClaim): ExplanationWithCitation {
  const [cell, evidence] = claim.cells
  const [server, other] = [formatNodeName(cell.server), formatNodeName(evidence.server)]
  const { index } = cell
  switch (claim.kind) {
    case 'LeaderDown':
      return explain(
        '§5.1',
        t('{server} is down, so it cannot be the current leader.', { server }),
        t('Mark it as up, or leave the leader unspecified.'),
      )
    case 'LeaderVote':
      return explain(
        '§5.2',
        t('{server} cannot be the leader of term {term} without having voted for itself in that term.', {
          server,
          term: claim.term,
        }),
      )
    case 'LaterTerm': {
      const values = { server, other, term: claim.term, laterTerm: claim.later }
      return explain(
        '§5.1',
        t(
          '{server} cannot be the current leader in term {term}, because {other} has reached term {laterTerm}.',
          values,
        ),
      )
    }
    case 'LeaderLacksEntry': {
      const values = { server, other, term: claim.term, index: evidence.index }
      return explain(
        '§5.3',
        t('{other} has an entry from term {term} at index {index} that {server} lacks.', values),
        t('The leader of a term has every entry from that term.'),
      )
    }
    case 'LeaderLacksVotes':
      return explain(
        '§5.4.1',
        t(/* id: cannotHaveWon */ '{server} cannot have won the election in term {term}.', {
          server,
          term: claim.term,
        }),
        t(
          'The logs, terms or votes shown rule out a vote from {servers}, and the remaining servers are not a majority.',
          {
            servers: formatList(claim.refusing.map(formatNodeName), 'disjunction'),
          },
        ),
      )
    case 'LeaderImpossible':
      return explain(
        '§5.4.1',
        t('These logs can occur, but not with {server} as the leader of term {term}.', {
          server,
          term: claim.term,
        }),
        t('Try a later term or another leader.'),
      )
    case 'CommitBeyondLog':
      return explain(
        '§5.3',
        t('The commit index is {index}, but {server} has no entry at that index.', { index, server }),
      )
    case 'CommitOnMinority': {
      const values = { index, server, count: claim.holders, total: claim.servers }
      return explain(
        '§5.3',
        t(
          /* id: commitIndexOnMinority */ 'The commit index is {index}, but {server}’s entry at that index is on only {count} of {total} servers.',
          values,
        ),
        t('A committed entry is always stored on a majority of the servers.'),
      )
    }
    case 'CommitImpossible':
      return explain(
        '§5.4.2',
        t('Entry {index} is stored on a majority, but it cannot have been committed yet.', { index }),
        t(
          'Neither this entry nor any later one can have been replicated to a majority in the term in which it was created.',
        ),
      )
    default:
      return unreachable(claim)
  }
}

function explainWrongVote({
  cells: [cell],
  term,
  votedFor,
  hasEntries,
}: UnreachableLogsReason & { kind: 'WrongVote' }): ExplanationWithCitation {
  const server = formatNodeName(cell.server)
  if (votedFor === 'nobody')
    return explain(
      '§5.2',
      t('{server} cannot be in term {term} without having voted in that term.', { server, term }),
    )
  if (votedFor === cell.server)
    return explain(
      '§5.2',
      t('{server} cannot have voted for itself in term {term}.', { server, term }),
      t('The leader of that term needed this server’s vote to win.'),
    )
  const candidate = formatNodeName(votedFor)
  return explain(
    '§5.4.1',
    t('{server} cannot have voted for {candidate} in term {term}.', { server, candidate, term }),
    hasEntries
      ? t('Either the voter’s log was more up-to-date, or another candidate needed that vote to win.')
      : t('Another candidate needed that vote to win.'),
  )
}

function explainNoMajority({
  leader,
  term,
  from,
  newer,
  absent,
}: UnreachableLogsReason & { kind: 'NoMajority' }): ExplanationWithCitation {
  const sentences = [
    t('{server} cannot have won the election in term {term}.', { server: formatNodeName(leader), term }),
  ]
  if (newer.length > 0) {
    const values = {
      index: from,
      servers: formatNodeList(newer.map(({ server }) => server)),
      count: newer.length,
    }
    sentences.push(
      from === 0
        ? t(
            'At the time, its log was empty, and {servers} had {count, plural, one {a more up-to-date log} other {more up-to-date logs}}.',
            values,
          )
        : t(
            'At the time, its log ended at index {index}, and {servers} had {count, plural, one {a more up-to-date log} other {more up-to-date logs}}.',
            values,
          ),
    )
  }
  if (absent.length > 0)
    sentences.push(t('{servers} never reached that term.', { servers: formatNodeList(absent) }))
  return explain(newer.length > 0 ? '§5.4.1' : '§5.2', ...sentences)
}

/** Lists which server led which terms, as in `S1 was the leader of terms 2 and 4. S5 was the leader of term 3.` */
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
  return joinSentences(...sentences)
}

/**
 * Describes who elected a leader, what it appended and who replicated it. The result contains `**bold**` markup.
 * @param voters The other servers whose votes the leader counted.
 */
export function describeLeaderActionsInTerm(
  { leader, term, from, to, recipients }: ReconstructedLeaderTerm,
  voters: readonly ServerId[],
): string {
  const sentences = [
    t('**{server} is the leader of term {term}.**', { server: formatNodeName(leader), term }),
  ]
  if (voters.length > 0) sentences.push(t('{voters} voted for it.', { voters: formatNodeList(voters) }))
  if (to === from + 1) sentences.push(t('It appends entry {index}.', { index: to }))
  else if (to > from) sentences.push(t('It appends entries {first}–{last}.', { first: from + 1, last: to }))
  const lengths = [...new Set(recipients.map(({ length }) => length))].sort((a, b) => b - a)
  for (const index of lengths) {
    const ids = recipients.filter(({ length }) => length === index).map(({ server }) => server)
    const servers = formatNodeList(ids.sort((a, b) => a - b))
    sentences.push(
      index === to
        ? t('It replicates its log to {servers}.', { servers })
        : t('It replicates its log up to index {index} to {servers}.', { index, servers }),
    )
  }
  return joinSentences(...sentences)
}

/**
 * Describes a server's election result given the user-entered logs, as in `S1 wins.` and `S2 votes for it.`
 * @param total The cluster size.
 */
export function describeElectionResultFromLogs(
  { server: id, up, wins, voters, newer }: LogBasedElectionResult,
  total: number,
): VerdictWithReason {
  const server = formatNodeName(id)
  if (!up) return { verdict: t('{server} is down.', { server }), reason: t('It cannot request votes.') }
  if (wins) {
    const values = { voters: formatNodeList(voters), count: voters.length }
    const reason =
      voters.length === 0
        ? ''
        : t(/* id: boardVoters */ '{voters} {count, plural, one {votes} other {vote}} for it.', values)
    return { verdict: t(/* id: boardWins */ '{server} wins.', { server }), reason }
  }
  const running = voters.length + newer.length + 1
  const reason =
    running * 2 <= total
      ? t('Only {count} of {total} servers {count, plural, one {is} other {are}} up.', {
          count: running,
          total,
        })
      : t(
          /* id: boardNewerLogs */ '{servers} {count, plural, one {has a more up-to-date log} other {have more up-to-date logs}}.',
          {
            servers: formatNodeList(newer),
            count: newer.length,
          },
        )
  return { verdict: t(/* id: boardLoses */ '{server} loses.', { server }), reason }
}

/** Joins a verdict and its reason into plain text. */
export const formatVerdict = ({ verdict, reason }: VerdictWithReason): string =>
  joinSentences(verdict, reason)

/**
 * Answers "Is this entry safe from being overwritten?" for logs that the user entered. There is no verdict if the
 * entry may be uncommitted but cannot be lost in the next election.
 * @param holders How many servers store the entry.
 * @param total The cluster size.
 * @param loss An election that would overwrite the entry, if any.
 */
export function describeWhetherEntryIsSafe(
  status: CommitStatus | null,
  holders: number,
  total: number,
  loss: LogEntryOverwritePlan | null,
): VerdictWithReason {
  if (status === 'yes')
    return { verdict: t('It is safe.'), reason: t('It is committed, so every future leader will have it.') }
  if (loss === null)
    return { verdict: '', reason: t('Every server that can currently win an election has this entry.') }
  const stored = t('It is stored on {count} of {total} servers.', { count: holders, total })
  return { verdict: t('It is not safe.'), reason: joinSentences(stored, describeEntryLoss(loss)) }
}

/** The winner lacks an entry that another server has, so it is never alone and always needs other votes. */
function describeEntryLoss({
  winner,
  voters,
  winnerMustRestart,
  votersMustRestart,
}: LogEntryOverwritePlan): string {
  const values = { server: formatNodeName(winner), voters: formatNodeList(voters), count: voters.length }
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

/**
 * Summarizes a run that produces the user-entered logs: its leaders, and the number of elections and entries.
 */
export function summarizeRunThatProducesLogs({ history }: ReachableLogsAnalysis): string {
  if (history.length === 0) return describeLeaderHistory(history)
  const elections = history.length
  const entries = history.reduce((sum, { from, to }) => sum + to - from, 0)
  return joinSentences(
    describeLeaderHistory(history),
    entries === 0
      ? t('The run involves {elections, plural, one {# election} other {# elections}}.', { elections })
      : t(
          'The run involves {elections, plural, one {# election} other {# elections}} and {entries, plural, one {# new entry} other {# new entries}}.',
          { elections, entries },
        ),
  )
}

/** Says in one sentence whether a correct Raft cluster can produce the user-entered logs. */
export const REACHABILITY_VERDICTS: Readonly<Record<LogBoardAnalysis['kind'], string>> = {
  possible: t('A correct cluster can reach this state.'),
  impossible: t(/* id: logsUnreachable */ 'A correct cluster cannot reach this state.'),
  undecided: t('The search found no run that reaches this state, but one may exist.'),
}

/** Returns text on whether a correct Raft cluster can produce the user-entered logs, and how or why not. */
export function describeWhetherLogsCanOccur(analysis: LogBoardAnalysis): string {
  const verdict = REACHABILITY_VERDICTS[analysis.kind]
  switch (analysis.kind) {
    case 'possible':
      return joinSentences(verdict, summarizeRunThatProducesLogs(analysis))
    case 'impossible': {
      const { sentences, name, rule } = explainUnreachableLogs(analysis.why)
      return joinSentences(verdict, ...sentences, name === null ? `(${rule})` : `(${name}, ${rule})`)
    }
    case 'undecided':
      return verdict
    default:
      return unreachable(analysis)
  }
}
