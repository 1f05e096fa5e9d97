import type { TraceProblem, TraceRuleViolation } from '../../../analysis/trace/checks/problem.ts'
import { unreachable } from '../../../core/base/assert.ts'
import { formatNodeName, type NodeId, type ServerId } from '../../../core/base/ids.ts'
import type { VoteRefusalReason } from '../../../core/raft/model/election-facts.ts'
import type { AppendEntriesRefusalReason } from '../../../core/raft/model/replication-facts.ts'
import { describeMessageKind } from '../messages.ts'
import { describeSafetyViolation, SAFETY_PROPERTY_TEXT } from '../safety/safety.ts'
import {
  formatEntryRange,
  formatPossessiveNodeName,
  formatNodeList as namesOf,
  pluralForm,
  spellOutNumber,
} from '../sentence.ts'
import { DEBUGGING_HINTS, OFFENDING_TRACE_FIELDS } from './hints.ts'

/** An explanation of one problem in a trace, written for the author of the traced Raft implementation. */
export interface TraceProblemDescription {
  /** What the server did that Raft forbids. */
  readonly sentence: string
  /** The values that prove the problem, or its possible consequences. */
  readonly detail: string
  /** Which part of the implementation to inspect. */
  readonly hint: string
  readonly section: string
  /** The offending field of the trace line; `null` if no single field is at fault. */
  readonly field: string | null
}

/**
 * Explains a problem found by the trace checker. `names` holds the trace's server names, in server ID order.
 */
export function describeTraceProblem(
  { server, what }: TraceProblem,
  names: readonly string[],
): TraceProblemDescription {
  const [sentence, detail, section] = describeFinding(formatNodeName(server), server, what)
  const hint =
    what.kind === 'PromiseBroken' ? DEBUGGING_HINTS[what.violation.kind] : DEBUGGING_HINTS[hintKeyFor(what)]
  const field = OFFENDING_TRACE_FIELDS[what.kind]
  return {
    sentence: substituteServerNames(sentence, names),
    detail: substituteServerNames(detail, names),
    hint,
    section,
    field,
  }
}

/** Illegal votes and appends have a separate hint for each check that the server skipped. */
function hintKeyFor(
  finding: Exclude<TraceRuleViolation, { kind: 'PromiseBroken' }>,
): keyof typeof DEBUGGING_HINTS {
  const { kind } = finding
  return kind === 'VotedAgainstRule' || kind === 'AcceptedAgainstRule' ? finding.fact.why.kind : kind
}

type FindingText = readonly [sentence: string, detail: string, section: string]

function describeFinding(serverName: string, server: ServerId, finding: TraceRuleViolation): FindingText {
  switch (finding.kind) {
    case 'VotedAgainstRule': {
      const { candidate, term, why, rule } = finding.fact
      return [...describeIllegalVote(serverName, formatNodeName(candidate), term, why), rule]
    }
    case 'AcceptedAgainstRule': {
      const { leader, why, rule } = finding.fact
      return [...describeIllegalAppend(serverName, formatNodeName(leader), why), rule]
    }
    case 'EntryMissing': {
      const { leader, index, term } = finding
      return [
        `${serverName} told ${formatNodeName(leader)} that it has entry ${index}, but its log lacks it.`,
        `${formatNodeName(leader)} sent an entry ${index} of term ${term}. It will count ${serverName} as a server that stores it.`,
        '§5.3',
      ]
    }
    case 'ConflictKept': {
      const { first, last, mine, theirs, leader } = finding.fact
      return [
        `${serverName} replaced entry ${first}, but kept the entries after it.`,
        `Its entry ${first} was of term ${mine}; ${formatPossessiveNodeName(leader)} is of term ${theirs}. So all up to ${last} had to go.`,
        '§5.3',
      ]
    }
    case 'ErasedWithoutConflict': {
      const { leader, first, last } = finding
      return [
        `${serverName} erased ${formatEntryRange(first, last)}, though nothing from ${formatNodeName(leader)} conflicts with ${first === last ? 'it' : 'them'}.`,
        'A late or repeated AppendEntries is shorter than the log. The leader may already count on the rest.',
        '§5.3',
      ]
    }
    case 'CommittedErased':
      return [
        `${serverName} lost entry ${finding.index}, which it had counted as committed.`,
        `Its commitIndex was ${finding.commitIndex}. Committed entries never change.`,
        '§5.3',
      ]
    case 'CommittedTooMuch': {
      const { leader, commitIndex, allowed, leaderCommit } = finding
      return [
        `${serverName} set its commitIndex to ${commitIndex}, but may know only of ${allowed}.`,
        `${formatNodeName(leader)} has committed up to ${leaderCommit}, and the logs are known to agree up to ${allowed}.`,
        '§5.3',
      ]
    }
    case 'CommittedByCounting': {
      const { index, entryTerm, term, rule } = finding.fact
      return [
        `${serverName} committed entry ${index} of term ${entryTerm} by counting, though it leads term ${term}.`,
        'A majority may store an entry of an earlier term, and a later leader can still erase it (Figure 8).',
        rule,
      ]
    }
    case 'ElectedByMinority': {
      const { term, voters, servers } = finding
      return [
        `${serverName} became leader of term ${term} without a majority.`,
        `Of ${spellOutNumber(servers)} servers, only ${namesOf(voters)} voted for it in that term.`,
        '§5.2',
      ]
    }
    case 'CommittedByMinority': {
      const { index, holders, servers } = finding
      return [
        `${serverName} committed entry ${index}, though no majority stores it.`,
        `Of ${spellOutNumber(servers)} servers, only ${namesOf(holders)} ${pluralForm(holders.length, 'has', 'have')} the entry.`,
        '§5.3',
      ]
    }
    case 'VoteNotKept': {
      const { candidate, term, votedFor } = finding
      const kept =
        votedFor === null ? 'for nobody' : `for ${votedFor === server ? 'itself' : formatNodeName(votedFor)}`
      return [
        `${serverName} voted for ${formatNodeName(candidate)} in term ${term}, but did not keep that vote.`,
        `Its state has a vote ${kept}, so it can vote once more in the same term.`,
        '§5.2',
      ]
    }
    case 'TermNotRaised':
      return [
        `${serverName} started an election in term ${finding.term}, in which it was a follower.`,
        'Each election needs a new term. If not, one term can get two leaders.',
        '§5.2',
      ]
    case 'KeptLeading':
      return [
        `${serverName} stayed leader when it went from term ${finding.was} to term ${finding.term}.`,
        `A leader leads only the term that it was elected in. No server voted for ${serverName} in term ${finding.term}.`,
        '§5.1',
      ]
    case 'AddedForOtherTerm':
      return [
        `${serverName} added entry ${finding.index} with term ${finding.entryTerm}, though it leads term ${finding.term}.`,
        'An entry has the term of the leader that added it. Logs are compared by these terms.',
        '§5.3',
      ]
    case 'ClaimedOtherLog': {
      const { to, claimed, mine } = finding
      return [
        `${serverName} told ${formatNodeName(to)} that its log ends with ${formatLastEntry(claimed)}, but it ends with ${formatLastEntry(mine)}.`,
        'Servers vote by what a candidate says here, so a wrong leader can win.',
        '§5.4.1',
      ]
    }
    case 'SentOtherEntry': {
      const { to, index, mine, theirs } = finding
      const own = mine === null ? `has no entry ${index}` : `has one of term ${mine} there`
      return [
        `${serverName} sent ${formatNodeName(to)} an entry ${index} of term ${theirs} that is not in its own log.`,
        `${serverName} ${own}. A leader sends its own entries, and names the one before them.`,
        '§5.3',
      ]
    }
    case 'AnnouncedTooMuch': {
      const { to, leaderCommit, commitIndex } = finding
      return [
        `${serverName} told ${formatNodeName(to)} that entry ${leaderCommit} is committed, though it knows only of ${commitIndex}.`,
        `${formatNodeName(to)} may apply entries that a later leader replaces.`,
        '§5.3',
      ]
    }
    case 'EntryForgotten': {
      const { index, term, leader } = finding
      return [
        `${serverName} had told ${formatNodeName(leader)} that it has entry ${index}, and lost it in a restart.`,
        `The entry was of term ${term}. ${formatNodeName(leader)} may already count on it.`,
        'Fig. 2',
      ]
    }
    case 'StaleSnapshotInstalled': {
      const { lastIncludedIndex, commitIndex, leader, rule } = finding.fact
      return [
        `${serverName} installed a snapshot that is older than its own state.`,
        `${formatPossessiveNodeName(leader)} snapshot ends at entry ${lastIncludedIndex}, but ${serverName} had committed up to ${commitIndex}.`,
        rule,
      ]
    }
    case 'KeptAfterSnapshot': {
      const { leader, index, mine, theirs } = finding
      return [
        `${serverName} kept the entries after ${formatPossessiveNodeName(leader)} snapshot, though its log differs there.`,
        `The snapshot ends with entry ${index} of term ${theirs}; ${formatPossessiveNodeName(server)} entry ${index} was of term ${mine}.`,
        '§7',
      ]
    }
    case 'SnapshotAgainstRule': {
      const { leader, why, rule } = finding.fact
      const terms = why.kind === 'StaleTerm' ? why : null
      return [
        `${serverName} installed a snapshot from ${formatNodeName(leader)}, whose term was over.`,
        `${formatNodeName(leader)} sent it in term ${terms?.theirs}, but ${serverName} was in term ${terms?.mine} already.`,
        rule,
      ]
    }
    case 'SnapshotOfOtherTerm': {
      const { leader, index, mine, theirs } = finding
      return [
        `${serverName} installed ${formatPossessiveNodeName(leader)} snapshot, but took its last entry for one of term ${mine}.`,
        `Entry ${index} is of term ${theirs}. Servers compare this term when they vote, and before they add entries.`,
        '§7',
      ]
    }
    case 'SnapshotTooLong':
      return [
        `${serverName} took a snapshot up to entry ${finding.index}, which was not committed yet.`,
        `Its commitIndex was ${finding.commitIndex}. A new leader can still replace entry ${finding.index}.`,
        '§7',
      ]
    case 'HigherTermIgnored': {
      const { from, message, was, term, role, rule } = finding.fact
      const stays = role === 'follower' ? 'stayed' : `stayed ${role}`
      return [
        `${serverName} ${stays} in term ${was}, though ${formatPossessiveNodeName(from)} ${describeMessageKind(message)} has term ${term}.`,
        'A server that hears of a higher term adopts it and becomes a follower.',
        rule,
      ]
    }
    case 'AppliedEarly':
      return [
        `${serverName} applied entry ${finding.index} before it was committed.`,
        `Its commitIndex was ${finding.commitIndex}. A new leader can still replace entry ${finding.index}.`,
        '§5.3',
      ]
    case 'AppliedOutOfOrder':
      return [
        finding.index === finding.before
          ? `${serverName} applied entry ${finding.index} twice.`
          : `${serverName} applied entry ${finding.index} after entry ${finding.before}.`,
        'Servers stay equal only if each applies every entry once, in the order of the log.',
        'Fig. 2',
      ]
    case 'AppliedDifferently': {
      const { index, mine, other, theirs } = finding
      return [
        `${serverName} and ${formatNodeName(other)} applied different commands as entry ${index}.`,
        `${serverName} applied “${truncate(mine)}”, ${formatNodeName(other)} “${truncate(theirs)}”.`,
        'Fig. 3',
      ]
    }
    case 'PromiseBroken': {
      const { violation } = finding
      return [...describeSafetyViolation(violation), SAFETY_PROPERTY_TEXT[violation.kind].section]
    }
    default:
      return unreachable(finding)
  }
}

const formatLastEntry = ({ index, term }: { readonly index: number; readonly term: number }): string =>
  index === 0 ? 'no entry' : `entry ${index} of term ${term}`

type SentenceAndDetail = readonly [sentence: string, detail: string]

function describeIllegalVote(
  serverName: string,
  candidate: string,
  term: number,
  refusal: VoteRefusalReason,
): SentenceAndDetail {
  switch (refusal.kind) {
    case 'LogBehind': {
      const { mine, theirs } = refusal
      const own = `${serverName}’s log ends with entry ${mine.index} of term ${mine.term}`
      const other = theirs.index === 0 ? 'is empty' : `ends with entry ${theirs.index} of term ${theirs.term}`
      return [
        `${serverName} voted for ${candidate}, though ${serverName}’s own log is newer.`,
        `${own}; ${candidate}’s ${other}.`,
      ]
    }
    case 'AlreadyVoted': {
      const first = formatNodeName(refusal.votedFor)
      return [
        `${serverName} voted for ${candidate} in term ${term}, though it had voted for ${first === serverName ? 'itself' : first}.`,
        'With two votes of one server, a term can get two leaders.',
      ]
    }
    case 'StaleTerm':
      return [
        `${serverName} voted for ${candidate} in term ${term}, which was over.`,
        `${serverName} was in term ${refusal.mine} already.`,
      ]
    case 'HearsLeader':
      return [`${serverName} voted for ${candidate}, though it heard from a leader.`, '']
    default:
      return unreachable(refusal)
  }
}

function describeIllegalAppend(
  serverName: string,
  leader: string,
  refusal: AppendEntriesRefusalReason,
): SentenceAndDetail {
  switch (refusal.kind) {
    case 'StaleTerm':
      return [
        `${serverName} accepted entries from ${leader}, whose term was over.`,
        `${leader} sent them in term ${refusal.theirs}, but ${serverName} was in term ${refusal.mine} already.`,
      ]
    case 'LogTooShort':
      return [
        `${serverName} accepted an AppendEntries from ${leader}, though it lacks the entry before the new ones.`,
        `prevLogIndex is ${refusal.prevLogIndex}, but ${serverName}’s log ends at ${refusal.lastLogIndex}.`,
      ]
    case 'TermDiffers':
      return [
        `${serverName} accepted an AppendEntries from ${leader}, though their logs differ before the new entries.`,
        `${serverName}’s entry ${refusal.index} is of term ${refusal.mine}; ${leader} has one of term ${refusal.theirs} there.`,
      ]
    default:
      return unreachable(refusal)
  }
}

const truncate = (text: string): string => (text.length > 40 ? `${text.slice(0, 39)}…` : text)

/** Describes a suspected problem that could also be explained by lines missing from the trace. */
export const describeInconclusiveProblem = (problem: TraceProblem, names: readonly string[]): string =>
  `Line ${problem.line.toLocaleString('en')} looks wrong: ${describeTraceProblem(problem, names).sentence} ` +
  'But this trace has lost lines, and one of them may explain it. Write the whole state in each line to be sure.'

/** Prefixes a numeric server name with `S`, and leaves other names unchanged. */
const formatTraceServerName = (name: string): string => (/^\d+$/.test(name) ? `S${name}` : name)

/** Replaces the positional names S1, S2, … in `text` with the names that the trace uses. */
function substituteServerNames(text: string, names: readonly string[]): string {
  const replacements = new Map(
    names.map((name, i) => [formatNodeName((i + 1) as NodeId), formatTraceServerName(name)]),
  )
  return text.replace(/\b[SC]\d+\b/g, (match) => replacements.get(match) ?? match)
}
