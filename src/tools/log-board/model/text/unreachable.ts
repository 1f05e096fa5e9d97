import { type LogBoardState, toShownIndex } from '#analysis/logs/board.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { PaperSection } from '#core/raft/model/facts.ts'
import type { UnreachableLogsReason } from '../unreachable.ts'
import { formatServerList } from './server-labels.ts'

/** An explanation that cites the Raft paper: `rule` is the section, and `name` the safety property, if any. */
export interface ExplanationWithCitation {
  readonly sentences: readonly string[]
  readonly name: string | null
  readonly rule: PaperSection
}

const explain = (rule: PaperSection, ...sentences: string[]): ExplanationWithCitation => ({
  sentences,
  name: null,
  rule,
})

/**
 * Explains why the board's servers cannot produce the logs that the user entered, using the user's indexes. Call it
 * inside `withServerLabels`.
 */
export function explainUnreachableLogs(
  reason: UnreachableLogsReason,
  board: LogBoardState,
): ExplanationWithCitation {
  const [cell, otherCell] = reason.cells
  // The placeholders that the sentences share. A reason without a term has no sentence that uses `{term}`.
  const values = {
    server: formatNodeName(cell.server),
    index: toShownIndex(board, cell.index),
    other: formatNodeName(otherCell.server),
    otherIndex: toShownIndex(board, otherCell.index),
    term: 'term' in reason ? reason.term : 0,
  }
  switch (reason.kind) {
    case 'TermsFall': {
      const [before, after] = reason.terms
      return explain(
        '§5.3',
        t('In {server}’s log, term {after} follows term {before}.', { ...values, before, after }),
        t('Terms in a log never decrease from one entry to the next.'),
      )
    }
    case 'TermAhead': {
      const { currentTerm } = reason
      return explain(
        '§5.1',
        t('{server} has an entry from term {term}, but its current term is only {currentTerm}.', {
          ...values,
          currentTerm,
        }),
        t('A server must enter a term before it can store entries from that term.'),
      )
    }
    case 'EntriesBefore': {
      const sentences = [
        t('{server} and {other} both have an entry from term {term} at index {index}.', values),
        t('Their logs must therefore be identical up to that index, but they differ.'),
      ]
      return { sentences, name: t('Log Matching'), rule: '§5.3' }
    }
    case 'TwoLeaders': {
      const sentences = [
        t('Term {term} begins at index {index} on {server}, but at index {otherIndex} on {other}.', values),
        t('That would require two leaders in one term, but a term has at most one.'),
      ]
      return { sentences, name: t('Election Safety'), rule: '§5.2' }
    }
    case 'NoCandidate': {
      const vote = { ...values, candidate: values.other }
      // `votedFor` is the supposed candidate's own vote. It is `null` if that server never reached the term.
      if (reason.votedFor === null)
        return explain(
          '§5.2',
          t('{server} voted for {candidate} in term {term}, but {candidate} never reached that term.', vote),
        )
      return explain(
        '§5.2',
        t('{server} voted for {candidate} in term {term}, but {candidate} did not vote for itself.', vote),
        t('A candidate always votes for itself.'),
      )
    }
    case 'WrongVote':
      return explainWrongVote(reason)
    case 'NoMajority':
      return explainNoMajority(reason, board)
    case 'LeaderVote':
      return explain(
        '§5.2',
        t(
          '{server} cannot be the leader of term {term} without having voted for itself in that term.',
          values,
        ),
      )
    case 'LaterTerm':
      return explain(
        '§5.1',
        t(
          '{server} cannot be the current leader in term {term}, because {other} has reached term {laterTerm}.',
          { ...values, laterTerm: reason.later },
        ),
        t('It may still act as leader until it sees that term. To check these logs, remove its mark.'),
      )
    case 'LeaderLacksEntry':
      return explain(
        '§5.3',
        t('{other} has an entry from term {term} at index {index} that {server} lacks.', {
          ...values,
          index: values.otherIndex,
        }),
        t('The leader of a term has every entry from that term.'),
      )
    case 'LeaderLacksVotes':
      return explain(
        '§5.4.1',
        t(/* id: cannotHaveWon */ '{server} cannot have won the election in term {term}.', values),
        t(
          'The logs, terms or votes shown rule out a vote from {servers}, and the remaining servers are not a majority.',
          {
            servers: formatServerList(reason.refusing, 'disjunction'),
          },
        ),
      )
    case 'LeaderImpossible':
      return explain(
        '§5.4.1',
        t('These logs can occur, but not with {server} as the leader of term {term}.', values),
        t('Try a later term or another leader.'),
      )
    case 'CommitBeyondLog':
      return explain(
        '§5.3',
        t('The commit index is {index}, but {server} has no entry at that index.', values),
      )
    case 'CommitNotOnLeader': {
      const sentences = [
        t('{server}’s entry at index {index} is committed, but {other} lacks it.', values),
        t('The current leader has every committed entry.'),
      ]
      return { sentences, name: t('Leader Completeness'), rule: '§5.4.1' }
    }
    case 'CommitOnMinority':
      return explain(
        '§5.3',
        t(
          /* id: commitIndexOnMinority */ 'The commit index is {index}, but {server}’s entry at that index is on only {count} of {total} servers.',
          { ...values, count: reason.holders, total: reason.servers },
        ),
        t('A committed entry is always stored on a majority of the servers.'),
      )
    case 'CommitImpossible':
      return explain(
        '§5.4.2',
        t('Entry {index} is stored on a majority, but it cannot have been committed yet.', values),
        t(
          'Neither this entry nor any later one can have been replicated to a majority in the term in which it was created.',
        ),
      )
    default:
      return unreachable(reason)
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

/**
 * Explains a lost election: the `newerLogs` servers had more up-to-date logs, and the `serversBehindTerm` ones never
 * saw the term.
 */
function explainNoMajority(
  {
    leader,
    term,
    lengthAtElection,
    newerLogs,
    serversBehindTerm,
  }: UnreachableLogsReason & { kind: 'NoMajority' },
  board: LogBoardState,
): ExplanationWithCitation {
  const sentences = [
    t('{server} cannot have won the election in term {term}.', { server: formatNodeName(leader), term }),
  ]
  if (newerLogs.length > 0) {
    const values = {
      index: toShownIndex(board, lengthAtElection),
      servers: formatServerList(newerLogs.map(({ server }) => server)),
      count: newerLogs.length,
    }
    sentences.push(
      lengthAtElection === 0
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
  if (serversBehindTerm.length > 0)
    sentences.push(t('{servers} never reached that term.', { servers: formatServerList(serversBehindTerm) }))
  return explain(newerLogs.length > 0 ? '§5.4.1' : '§5.2', ...sentences)
}
