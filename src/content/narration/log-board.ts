import type {
  CommitStatus,
  LogBoardAnalysis,
  ReachableLogsAnalysis,
} from '../../analysis/log-board/analyze.ts'
import type { LogBasedElectionResult } from '../../analysis/log-board/board.ts'
import type { LogEntryOverwritePlan } from '../../analysis/log-board/entry-loss.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from '../../analysis/log-board/history.ts'
import type { UnreachableLogsReason } from '../../analysis/log-board/unreachable.ts'
import { unreachable } from '../../core/base/assert.ts'
import { formatNodeName, logIndex } from '../../core/base/ids.ts'
import type { PaperSection } from '../../core/raft/model/facts.ts'
import {
  capitalize,
  formatEntryRange,
  formatList,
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
      const has = `${formatNodeName(cell.server)} has an entry of term ${reason.term}`
      const text = `${has}, but it is only in term ${reason.currentTerm}. A server reaches a term before it takes entries of it.`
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
      return unreachable(reason)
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

/** Describes what one leader appended and who replicated it. The result contains `**bold**` markup. */
export function describeLeaderActionsInTerm({
  leader,
  term,
  from,
  to,
  recipients,
}: ReconstructedLeaderTerm): string {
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
  return `**${formatNodeName(leader)} leads term ${term}.**${added}${copied.join('')}`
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
