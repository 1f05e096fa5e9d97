import {
  findLogBoardCommit,
  getLogBoardNumbering,
  type LogBoardState,
  toShownIndex,
} from '#analysis/logs/board.ts'
import { formatNodeName, MAX_SERVERS, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { LogBoardAnalysis } from '../analyze.ts'
import { hasTooManyTermsForVotes } from '../history.ts'
import { holdsForAnyClusterSize } from '../unreachable.ts'
import { summarizeRunThatProducesLogs } from './answers.ts'
import { formatServerList, withServerLabels } from './server-labels.ts'
import { type ExplanationWithCitation, explainUnreachableLogs } from './unreachable.ts'

/** Whether a correct cluster can reach a board, in whole sentences that use the board's labels and indexes. */
export interface ReachabilityAnswer {
  readonly verdict: string
  /** How the servers on the board can reach it on their own, or why they cannot. */
  readonly reasons: readonly string[]
  /** If `reasons` are a proof, its source in the paper: `rule` is the section, and `name` the safety property. */
  readonly citation: Pick<ExplanationWithCitation, 'name' | 'rule'> | null
  /** What more servers would change. Empty if the question does not arise. */
  readonly withMoreServers: readonly string[]
}

/**
 * Says whether a correct cluster can reach a board. This is the answer that the page, its exported image, the puzzles
 * and the command line all give.
 */
export function answerWhetherLogsCanOccur(
  analysis: LogBoardAnalysis,
  board: LogBoardState,
): ReachabilityAnswer {
  return withServerLabels(analysis.largerCluster?.board ?? board, () => {
    const proof = analysis.kind === 'impossible' ? explainUnreachableLogs(analysis.why, board) : null
    return {
      verdict: stateVerdict(analysis, board.length),
      reasons: [...describeOwnCluster(analysis, board), ...(proof?.sentences ?? [])],
      citation: proof,
      withMoreServers: describeLargerClusters(analysis, board),
    }
  })
}

/** Returns the answer of `answerWhetherLogsCanOccur` as one paragraph. */
export function describeWhetherLogsCanOccur(analysis: LogBoardAnalysis, board: LogBoardState): string {
  const { verdict, reasons, citation, withMoreServers } = answerWhetherLogsCanOccur(analysis, board)
  return joinSentences(
    verdict,
    ...reasons,
    citation === null ? '' : formatCitation(citation),
    ...withMoreServers,
  )
}

/** Returns `(Log Matching, §5.3)`, or `(§5.3)` if no safety property is named. */
const formatCitation = ({ name, rule: section }: NonNullable<ReachabilityAnswer['citation']>): string =>
  name === null ? `(${section})` : `(${name}, ${section})`

/** Returns the headline of the answer. `count` is the number of servers that the user entered. */
function stateVerdict(analysis: LogBoardAnalysis, count: number): string {
  if (analysis.kind === 'possible')
    return analysis.replay.matchesCommitIndex
      ? t(/* id: logsReachable */ 'A correct cluster can reach this state.')
      : t('A correct cluster can produce these logs.')
  if (analysis.kind === 'undecided')
    return analysis.largerCluster
      ? t('A larger cluster can reach this state.')
      : t('The search was inconclusive.')
  if (analysis.why.kind === 'LaterTerm') return t('The board takes only a leader of the latest term.')
  if (holdsForAnyClusterSize(analysis.why))
    return t(/* id: logsUnreachable */ 'No correct cluster can reach this state.')
  return analysis.largerCluster
    ? t(
        /* id: logsNeedServers */ 'This state needs more than {count, plural, one {# server} other {# servers}}.',
        { count },
      )
    : t('A cluster of {count, plural, one {# server} other {# servers}} cannot reach this state.', { count })
}

/** Says what the entered servers can do without any others. The caller adds the proof of an impossibility. */
function describeOwnCluster(analysis: LogBoardAnalysis, board: LogBoardState): string[] {
  if (analysis.kind === 'impossible')
    return analysis.largerCluster ? [t('The servers shown cannot reach it on their own.')] : []
  if (analysis.kind === 'undecided')
    return [
      t('The search found no run that reaches this state with only the servers shown, but one may exist.'),
      ...(hasTooManyTermsForVotes(board)
        ? [
            t(
              /* id: tooManyTermsForVotes */ 'These logs have too many different terms to check every vote. Leave out the votes or some entries.',
            ),
          ]
        : []),
    ]
  return [
    analysis.replay.matchesCommitIndex
      ? summarizeRunThatProducesLogs(analysis)
      : describeMissedCommitIndex(board),
  ]
}

/**
 * Says that the entered commit index can be reached, but that no run was found that stops exactly there.
 * Returns an empty string if the user entered no commit index.
 */
export function describeMissedCommitIndex(board: LogBoardState): string {
  const commit = findLogBoardCommit(board)
  if (commit === null) return ''
  return t(
    /* id: commitIndexMissed */ 'The servers shown can commit entry {index}, but the search found no run of theirs in which {server}’s commit index ends at exactly {index}.',
    { index: toShownIndex(board, commit.index), server: formatNodeName(commit.server) },
  )
}

/** Reports the outcome of the search with added servers. Empty if there is nothing to report. */
function describeLargerClusters(analysis: LogBoardAnalysis, board: LogBoardState): string[] {
  const larger = analysis.largerCluster?.board
  if (larger !== undefined)
    return [
      t(/* id: largerClusterReaches */ 'A correct cluster of {count} servers can reach this state.', {
        count: larger.length,
      }),
      ...describeAddedLogs(larger, board.length),
    ]
  const wasSearched =
    analysis.kind === 'impossible' && !holdsForAnyClusterSize(analysis.why) && board.length < MAX_SERVERS
  return wasSearched
    ? [
        t('The search also tried adding servers, up to {count} in all, and found no run.', {
          count: MAX_SERVERS,
        }),
      ]
    : []
}

/** Returns a sentence for each distinct log of the servers after the first `enteredCount`. */
function describeAddedLogs(board: LogBoardState, enteredCount: number): string[] {
  // Leave out the hidden entries.
  const { placeholderCount } = getLogBoardNumbering(board)
  const added = board
    .map(({ log }, s) => ({ id: serverId(s + 1), log: log.slice(placeholderCount).join(', ') }))
    .slice(enteredCount)
  return [...new Set(added.map(({ log }) => log))].map((log) => {
    const servers = formatServerList(added.filter((server) => server.log === log).map(({ id }) => id))
    return log === ''
      ? t('{servers} could have none of these entries.', { servers })
      : t('{servers} could have the log [{log}].', { servers, log })
  })
}
