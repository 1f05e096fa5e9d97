import type {
  CommitStatus,
  LogBoardAnalysis,
  ReachableLogsAnalysis,
} from '../../analysis/log-board/analyze.ts'
import {
  findLogBoardCommit,
  findLogBoardLeader,
  type LogBasedElectionResult,
  type LogBoardState,
} from '../../analysis/log-board/board.ts'
import type { ContradictedClaim } from '../../analysis/log-board/claims.ts'
import type { LogEntryOverwritePlan } from '../../analysis/log-board/entry-loss.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from '../../analysis/log-board/history.ts'
import type { UnreachableLogsReason } from '../../analysis/log-board/unreachable.ts'
import { unreachable } from '../../core/base/assert.ts'
import { formatNodeName, logIndex, type ServerId } from '../../core/base/ids.ts'
import { formatList } from '../../core/i18n/join.ts'
import type { PaperSection } from '../../core/raft/model/facts.ts'
import {
  capitalize,
  formatEntryRange,
  formatNodeList,
  formatPossessiveNodeName,
  pluralForm,
  pluralize,
  spellOutNumber,
} from './sentence.ts'

/** An explanation that cites the Raft paper: `rule` is the section, and `name` the safety property, if any. */
export interface ExplanationWithCitation {
  readonly text: string
  readonly name: string | null
  readonly rule: PaperSection
}

/** Returns the label of the server with this ID, or its default name such as `S1`. */
export const getServerLabel = (board: LogBoardState, id: number): string => board[id - 1]?.label ?? `S${id}`

/** Replaces the names `S1`, `S2` and so on in a sentence with the labels that the board gives its servers. */
export const withServerLabels = (text: string, board: LogBoardState): string =>
  text.replace(/\bS(\d)\b/g, (_, id) => getServerLabel(board, Number(id)))

/** States the board's leader and commit index, using its labels. Empty if it has neither. */
export function describeLeaderAndCommitIndex(board: LogBoardState): string {
  const leader = findLogBoardLeader(board)
  const commit = findLogBoardCommit(board)
  const sentences: string[] = []
  if (leader?.label === 'leader') sentences.push(`The leader is in term ${leader.term}.`)
  else if (leader !== null)
    sentences.push(`The leader of term ${leader.term} is ${getServerLabel(board, leader.server)}.`)
  if (commit?.server === leader?.server && commit !== null)
    sentences.push(`Its commit index is ${commit.index}.`)
  else if (commit !== null)
    sentences.push(`The commit index on ${getServerLabel(board, commit.server)} is ${commit.index}.`)
  return sentences.join(' ')
}

/** Says which simulated server stands for each labeled one, or returns `null` if there are no labels. */
export function describeServerLabels(board: LogBoardState): string | null {
  const pairs = board.flatMap(({ label }, s) => (label === undefined ? [] : `${label} is S${s + 1}`))
  return pairs.length === 0 ? null : `In the simulator, ${formatList(pairs)}.`
}

/** Explains why no correct Raft cluster can produce the logs that the user entered. */
export function explainUnreachableLogs(reason: UnreachableLogsReason): ExplanationWithCitation {
  const [cell, otherCell] = reason.cells
  switch (reason.kind) {
    case 'TermsFall': {
      const [before, after] = reason.terms
      const text = `In ${formatPossessiveNodeName(cell.server)} log, term ${after} follows term ${before}. Terms never go down along a log.`
      return { text, name: null, rule: '§5.3' }
    }
    case 'TermAhead': {
      const has = `${formatNodeName(cell.server)} has an entry from term ${reason.term}`
      const text = `${has}, but it is only in term ${reason.currentTerm}. A server reaches a term before it stores entries from that term.`
      return { text, name: null, rule: '§5.1' }
    }
    case 'EntriesBefore': {
      const both = `${formatNodeName(cell.server)} and ${formatNodeName(otherCell.server)} both have an entry ${cell.index} of term ${reason.term}`
      const text = `${both}. So their logs must be equal up to it, but they differ.`
      return { text, name: 'Log Matching', rule: '§5.3' }
    }
    case 'TwoLeaders': {
      const places = `at entry ${cell.index} on ${formatNodeName(cell.server)}, but at entry ${otherCell.index} on ${formatNodeName(otherCell.server)}`
      const text = `Term ${reason.term} begins ${places}. That takes two leaders, and a term has at most one.`
      return { text, name: 'Election Safety', rule: '§5.2' }
    }
    case 'NoCandidate': {
      const voted = `${formatNodeName(cell.server)} voted for ${formatNodeName(otherCell.server)} in term ${reason.term}`
      const text =
        reason.votedFor === null
          ? `${voted}, but ${formatNodeName(otherCell.server)} never reached that term.`
          : `${voted}, but ${formatNodeName(otherCell.server)} did not vote for itself. A candidate does.`
      return { text, name: null, rule: '§5.2' }
    }
    case 'WrongVote':
      return explainWrongVote(reason)
    case 'NoMajority':
      return {
        text: explainNoMajority(reason),
        name: null,
        rule: reason.newer.length > 0 ? '§5.4.1' : '§5.2',
      }
    default:
      return explainContradictedClaim(reason)
  }
}

function explainContradictedClaim(claim: ContradictedClaim): ExplanationWithCitation {
  const [{ server, index }, evidence] = claim.cells
  const [name, other] = [formatNodeName(server), formatNodeName(evidence.server)]
  const explain = (rule: PaperSection, text: string) => ({ text, name: null, rule })
  switch (claim.kind) {
    case 'LeaderDown':
      return explain(
        '§5.1',
        `${name} is down, so it cannot be the current leader. Bring it back, or choose no leader.`,
      )
    case 'LeaderVote':
      return explain(
        '§5.2',
        `${name} cannot lead term ${claim.term} without having voted for itself in that term.`,
      )
    case 'LaterTerm':
      return explain(
        '§5.1',
        `${name} cannot be the current leader in term ${claim.term}, because ${other} has reached term ${claim.later}.`,
      )
    case 'LeaderLacksEntry':
      return explain(
        '§5.3',
        `${other} has an entry from term ${claim.term} at index ${evidence.index} that ${name} lacks. The leader of a term has every entry from that term.`,
      )
    case 'LeaderLacksVotes':
      return explain(
        '§5.4.1',
        `${name} cannot have won term ${claim.term}. The logs, terms or votes of ${formatNodeList(claim.refusing)} rule out their votes, which leaves no majority.`,
      )
    case 'LeaderImpossible':
      return explain(
        '§5.4.1',
        `These logs can occur, but not with ${name} as the leader of term ${claim.term}. Try a later term or another leader.`,
      )
    case 'CommitBeyondLog':
      return explain('§5.3', `The commit index is ${index}, but ${name} has no entry at that index.`)
    case 'CommitOnMinority':
      return explain(
        '§5.3',
        `The commit index is ${index}, but ${formatPossessiveNodeName(server)} entry at that index is on only ${spellOutNumber(claim.holders)} of ${pluralize(claim.servers, 'server')}. A committed entry is on a majority.`,
      )
    case 'CommitImpossible':
      return explain(
        '§5.4.2',
        `A majority has entry ${index}, but it cannot be committed yet. Neither it nor a later entry can have reached a majority during its own term.`,
      )
    default:
      return unreachable(claim)
  }
}

function explainWrongVote({
  cells: [{ server }],
  term,
  votedFor,
  hasEntries,
}: UnreachableLogsReason & { kind: 'WrongVote' }): ExplanationWithCitation {
  const name = formatNodeName(server)
  if (votedFor === 'nobody')
    return {
      text: `${name} cannot be in term ${term} without a vote. It must have voted.`,
      name: null,
      rule: '§5.2',
    }
  if (votedFor === server) {
    const text = `${name} cannot have voted for itself in term ${term}. The leader of that term needed its vote.`
    return { text, name: null, rule: '§5.2' }
  }
  const text = `${name} cannot have voted for ${formatNodeName(votedFor)} in term ${term}. ${hasEntries ? 'Its own log was newer, or another' : 'Another'} candidate needed its vote.`
  return { text, name: null, rule: '§5.4.1' }
}

function explainNoMajority({
  leader,
  term,
  from,
  newer,
  absent,
}: UnreachableLogsReason & { kind: 'NoMajority' }): string {
  const log = from === 0 ? 'Its log was empty then' : `Its log ended at entry ${from} then`
  const servers = newer.map(({ server }) => server)
  const refused = `${log}, and ${formatNodeList(servers)} had ${pluralForm(servers.length, 'a newer log', 'newer logs')}.`
  return [
    `${formatNodeName(leader)} cannot have won term ${term}.`,
    ...(servers.length > 0 ? [refused] : []),
    ...(absent.length > 0 ? [`${formatNodeList(absent)} never reached that term.`] : []),
  ].join(' ')
}

/** Lists which server led which terms, as in `S1 led terms 2 and 4. S5 led term 3.` */
export function describeLeaderHistory(history: LeaderTermHistory): string {
  if (history.length === 0) return 'Every cluster starts with empty logs.'
  const leaders = [...new Set(history.map(({ leader }) => leader))]
  return leaders
    .map((leader) => {
      const terms = history.filter((leaderTerm) => leaderTerm.leader === leader).map(({ term }) => `${term}`)
      return `${formatNodeName(leader)} led ${pluralForm(terms.length, 'term')} ${formatList(terms)}.`
    })
    .join(' ')
}

/**
 * Describes who elected a leader, what it appended and who replicated it. The result contains `**bold**` markup.
 * @param voters The other servers whose votes the leader counted.
 */
export function describeLeaderActionsInTerm(
  { leader, term, from, to, recipients }: ReconstructedLeaderTerm,
  voters: readonly ServerId[],
): string {
  const elected = voters.length === 0 ? '' : ` ${formatNodeList(voters)} voted for it.`
  const added = to > from ? ` It adds ${formatEntryRange(logIndex(from + 1), logIndex(to))}.` : ''
  const lengths = [...new Set(recipients.map(({ length }) => length))].sort((a, b) => b - a)
  const copied = lengths.map((length) => {
    const servers = recipients
      .filter((recipient) => recipient.length === length)
      .map(({ server }) => server)
      .sort((a, b) => a - b)
    const part = length === to ? '' : ` up to entry ${length}`
    return ` ${formatNodeList(servers)} ${pluralForm(servers.length, 'copies', 'copy')} its log${part}.`
  })
  return `**${formatNodeName(leader)} leads term ${term}.**${elected}${added}${copied.join('')}`
}

/**
 * Describes a server's election result given the user-entered logs, as in `wins with S2 and S3`. `servers` is
 * the cluster size.
 */
export function describeElectionResultFromLogs(
  { up, wins, voters, newer }: LogBasedElectionResult,
  servers: number,
): string {
  if (!up) return 'is down, so it cannot ask for votes'
  if (wins) return voters.length === 0 ? 'wins' : `wins with ${formatNodeList(voters)}`
  if ((voters.length + newer.length + 1) * 2 <= servers)
    return `loses: ${describeTooFewUp(voters.length + newer.length + 1, servers)}`
  return `loses: ${formatNodeList(newer)} ${pluralForm(newer.length, 'has a newer log', 'have newer logs')}`
}

/**
 * Answers "Is this entry safe from being overwritten?" for logs that the user entered.
 * @param holders How many servers store the entry.
 * @param servers The cluster size.
 * @param loss An election that would overwrite the entry, if any.
 */
export function describeWhetherEntryIsSafe(
  status: CommitStatus | null,
  holders: number,
  servers: number,
  loss: LogEntryOverwritePlan | null,
): string {
  if (status === 'yes') return 'Yes. It is committed, so every later leader has it.'
  if (loss === null) return 'Every server that can win now has it.'
  const has = pluralForm(holders, 'has', 'have')
  const count = `${capitalize(spellOutNumber(holders))} of ${pluralize(servers, 'server')} ${has} it.`
  const { winner, voters, winnerMustRestart, votersMustRestart } = loss
  const back = votersMustRestart
    ? 'If all servers come back, '
    : winnerMustRestart
      ? `If ${formatNodeName(winner)} comes back, `
      : ''
  const subject = winnerMustRestart && !votersMustRestart ? 'it' : formatNodeName(winner)
  const votes = voters.length === 0 ? '' : ` with ${formatNodeList(voters)}`
  return `No. ${count} ${back}${subject} can win${votes} and erase it.`
}

const describeTooFewUp = (up: number, servers: number): string =>
  `only ${spellOutNumber(up)} of ${spellOutNumber(servers)} servers ${pluralForm(up, 'is', 'are')} up`

/**
 * Summarizes a run that produces the user-entered logs: its leaders, and the number of elections and entries.
 */
export function summarizeRunThatProducesLogs({ history }: ReachableLogsAnalysis): string {
  if (history.length === 0) return describeLeaderHistory(history)
  const written = history.reduce((sum, { from, to }) => sum + to - from, 0)
  const steps = history.length + written
  const elections = `${history.length} ${pluralForm(history.length, 'election')}`
  const entries = written === 0 ? '' : ` and ${written} new ${pluralForm(written, 'entry', 'entries')}`
  return `${describeLeaderHistory(history)} The run takes ${steps} ${pluralForm(steps, 'step')}: ${elections}${entries}.`
}

/** Returns text on whether a correct Raft cluster can produce the user-entered logs, and how or why not. */
export function describeWhetherLogsCanOccur(analysis: LogBoardAnalysis): string {
  switch (analysis.kind) {
    case 'possible':
      return `A correct cluster can get here. ${summarizeRunThatProducesLogs(analysis)}`
    case 'impossible': {
      const { text, name, rule } = explainUnreachableLogs(analysis.why)
      return [
        'A correct cluster cannot get here.',
        text,
        name === null ? `(${rule})` : `(${name}, ${rule})`,
      ].join(' ')
    }
    case 'undecided':
      return 'Not decided. No run that leads here was found, but there may be one.'
    default:
      return unreachable(analysis)
  }
}
